import { inFooter, type Omission, type Omissions, omissionOrder } from './omissions';

/** How much of the status is drawn. */
export interface StatusLayout {
  readonly omitted: Omissions;
  /** The number of rows in the table of partitions. */
  readonly partitions: number;
}

type Fits = (layout: StatusLayout) => boolean;

const bare: Omissions = new Set([...inFooter, ...omissionOrder]);
const worthMoreThanPartitions = omissionOrder.filter((each) => each !== 'healthyBrokers');

/**
 * The layout with all partitions, and the context that takes no room from them. Undefined if they do not fit.
 * @param freeRows the height of the screen
 */
export function layoutWithAll(partitions: number, freeRows: number, fits: Fits): StatusLayout | undefined {
  if (partitions > freeRows || !fits({ omitted: bare, partitions })) return undefined;
  const complete = { omitted: new Set(inFooter), partitions };
  return fits(complete) ? complete : withContext({ omitted: bare, partitions }, omissionOrder, fits);
}

/** For a user who has asked for partitions: all without the brokers, or as many as fit, but at least one. */
export function layoutOfList(partitionCount: number, freeRows: number, fits: Fits): StatusLayout {
  for (const further of [['brokers'], ['brokers', 'blankLines']] as const) {
    const whole: StatusLayout = { omitted: new Set([...bare, ...further]), partitions: partitionCount };
    if (partitionCount <= freeRows && fits(whole)) return whole;
  }
  let partitions = 1;
  while (partitions < partitionCount && fits({ omitted: bare, partitions: partitions + 1 })) partitions++;
  return withContext({ omitted: bare, partitions }, worthMoreThanPartitions, fits);
}

function without(omitted: Omissions, part: Omission): Omissions {
  return new Set([...omitted].filter((each) => each !== part));
}

/** Brings back each of these parts that fits, the last one first. */
function withContext(layout: StatusLayout, parts: readonly Omission[], fits: Fits): StatusLayout {
  let { omitted } = layout;
  for (const part of parts.toReversed())
    if (omitted.has(part) && fits({ ...layout, omitted: without(omitted, part) })) omitted = without(omitted, part);
  return { ...layout, omitted };
}
