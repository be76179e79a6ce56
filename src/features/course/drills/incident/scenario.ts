import type { ProfileId } from '../../../../base/profiles/profile';
import { CliRefusal } from '../../../common/command/context';
import type { DrillCatalog, DrillFile } from '../format/catalog';
import { distractions } from './distractions';
import { randomFor } from './random';

/** Level 1 has one fault, level 2 also a distraction, and level 3 two faults. */
export const maxLevel = 3;

/** The text of each placeholder, such as "2" for {a}. */
export type Values = Record<string, string>;

/** A drill with the values of its placeholders. The set-up adds the values that only the cluster knows. */
export interface Incident {
  readonly file: DrillFile;
  readonly values: Values;
}

/** Everything that a seed and a level decide. */
export interface Scenario {
  readonly seed: number;
  readonly level: number;
  readonly profile: ProfileId;
  /** The drill. At level 3 a second one follows, which affects the other topic. */
  readonly incidents: readonly [Incident, ...Incident[]];
  /** Harmless commands that run before the set-up, from level 2 on. */
  readonly distraction: (typeof distractions)[number] | undefined;
}

/** Each topic has one producer and one consumer group. */
export const services = [
  { topic: 'orders', producer: 'checkout', group: 'shipping' },
  { topic: 'payments', producer: 'cashier', group: 'billing' },
  { topic: 'bookings', producer: 'frontdesk', group: 'ticketing' },
  { topic: 'invoices', producer: 'sales', group: 'accounting' },
  { topic: 'signups', producer: 'website', group: 'mailer' },
  { topic: 'trades', producer: 'exchange', group: 'settlement' },
] as const;

/** Choices that `lab lint` makes in place of the seed, to try each of them. */
export interface FixedChoices {
  readonly profile?: ProfileId;
  readonly second?: string;
  readonly distraction?: number;
}

/** @throws CliRefusal if the drill has no second fault for level 3 */
export function scenarioOf(
  catalog: DrillCatalog,
  file: DrillFile,
  seed: number,
  level: number,
  fixed: FixedChoices = {},
): Scenario {
  const { drill } = file;
  const random = randomFor(seed, 'scenario');
  const brokers = random.shuffled(Array.from({ length: drill.brokers }, (_, index) => index + 1));
  const controllers = random.shuffled([101, 102, 103]);
  const [own, other] = random.shuffled(services) as [Service, Service];
  const profiles = random.shuffled(drill.profiles);
  const distraction = distractions[fixed.distraction ?? -1] ?? random.shuffled(distractions)[0];
  const first = { file, values: valuesOf(brokers, controllers, own, other) };
  const common = { seed, level, distraction: level === 2 ? distraction : undefined };
  if (level < maxLevel) return { ...common, profile: fixed.profile ?? profiles[0]!, incidents: [first] };
  const second = catalog.findById(fixed.second ?? random.shuffled(drill.second)[0] ?? '');
  const profile = fixed.profile ?? profiles.find((each) => second?.drill.profiles.includes(each));
  if (!second || !profile) throw new CliRefusal(['This drill has no second fault. Choose level 1 or 2']);
  const rotated = [brokers[1]!, brokers[2]!, brokers[0]!, ...brokers.slice(3)];
  return {
    ...common,
    profile,
    incidents: [first, { file: second, values: valuesOf(rotated, controllers, other, own) }],
  };
}

type Service = (typeof services)[number];

export function valuesOf(
  brokers: readonly number[],
  controllers: readonly number[],
  own: Service,
  other: Service,
): Values {
  const portOf = (id: number) => String(9091 + id);
  const values: Values = {
    ...own,
    'other.topic': other.topic,
    'other.producer': other.producer,
    'other.group': other.group,
    servers: brokers.map((_, index) => `localhost:${portOf(index + 1)}`).join(),
  };
  for (const [index, id] of brokers.entries()) {
    const letter = 'abcdef'[index]!;
    values[letter] = String(id);
    values[`${letter}.port`] = portOf(id);
    values[`${letter}.address`] = `localhost:${portOf(id)}`;
  }
  for (const [index, id] of controllers.entries()) values['xyz'[index]!] = String(id);
  return values;
}

/** Matches {topic} or {a.port}, but no object of JSON. */
export const placeholderPattern = /\{([a-z]+(?:\.[a-z]+)?)\}/g;

/** Replaces the placeholders of a text. Unknown ones remain. */
export function fill(text: string, values: Values): string {
  return text.replace(placeholderPattern, (whole, name: string) =>
    Object.hasOwn(values, name) ? values[name]! : whole,
  );
}
