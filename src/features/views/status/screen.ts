import { noOmissions, type Omission, type Omissions, omissionOrder } from './omissions';

/** How much of the status is drawn. */
export interface StatusLayout {
  readonly omitted: Omissions;
  /** The number of rows in the table of topics, and in that of partitions. */
  readonly topics: number;
  readonly partitions: number;
}

type Fits = (layout: StatusLayout) => boolean;

/** Beside the rows of the topics, the worst partitions are examples. */
const examplePartitions = 3;
const worthMoreThanExamples = omissionOrder.filter((each) => each !== 'identity' && each !== 'healthyBrokers');

/**
 * The layout that shows most of what the user has asked for: all partitions, or else a row for each topic and the worst
 * partitions. Context stays where it takes no room from these.
 * @param whole the layout without a screen
 * @param topicCount 0 if rows for the topics would not help
 * @param freeRows the height of the screen
 */
export function fittingLayout(whole: StatusLayout, topicCount: number, freeRows: number, fits: Fits): StatusLayout {
  const bare: StatusLayout = {
    omitted: new Set(omissionOrder),
    topics: Math.min(whole.topics, freeRows),
    partitions: Math.min(whole.partitions, freeRows),
  };
  if (bare.partitions === whole.partitions && fits(bare)) {
    const complete = { ...bare, omitted: noOmissions };
    return fits(complete) ? complete : withContext(bare, omissionOrder, fits);
  }
  // One more partition is worth less than the row that says which brokers are down.
  let layout: StatusLayout = { omitted: without(bare.omitted, 'brokers'), topics: 0, partitions: 1 };
  if (topicCount > 0 && whole.partitions > topicCount + examplePartitions) {
    layout = grown({ ...layout, topics: 1, partitions: 0 }, 'topics', Math.min(topicCount, freeRows), fits);
    layout = withContext(grown(layout, 'partitions', examplePartitions, fits), worthMoreThanExamples, fits);
  }
  return withContext(grown(layout, 'partitions', bare.partitions, fits), worthMoreThanExamples, fits);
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

/** The layout with as many rows of a table as fit, up to `maxRows`. */
function grown(layout: StatusLayout, table: 'topics' | 'partitions', maxRows: number, fits: Fits): StatusLayout {
  let rows = layout[table];
  while (rows < maxRows && fits({ ...layout, [table]: rows + 1 })) rows++;
  return { ...layout, [table]: rows };
}
