import { join } from 'node:path';
import fc from 'fast-check';
import { expect } from 'vitest';
import { execFileSync } from '../childProcess.mjs';
import { server } from '../features/advice/tolerance/numbers';
import { printFigure } from '../long';
import { Console } from './console';

// Reads an advice as a user does, builds the cluster that it describes, and asks again. It uses only commands.

interface Topic {
  name: string;
  replicaCount: number;
  configs: Record<string, string>;
  /** Otherwise a built topic has one partition on the first brokers. */
  isPlacedByKafka?: boolean;
}

export interface Layout {
  profile: string;
  brokerCount: number;
  isCombined?: boolean;
  racks?: string[];
  voterRacks?: string[];
  acks: string;
  offsetsCount: number;
  topics: Topic[];
  /** The question is about a cluster, and not about options. */
  isBuilt?: boolean;
  hasStoppedBroker?: boolean;
}

export interface Question {
  readonly kind?: string;
  readonly goal?: string;
}

const offsetsTopic = '__consumer_offsets';
const fields = { stop: 'stopsWrites', lose: 'losesRecord', read: 'stopsReads' };
const goalsByClause = { 'for a stop': 'stop', 'for a loss': 'lose', 'that stop reads': 'read' };

const option = (name: string, value: unknown) => (value === undefined ? '' : ` --${name} ${value}`);
const configOptions = ({ configs }: Topic) =>
  Object.entries(configs)
    .map((pair) => option('config', pair.join('=')))
    .join('');

function followChange(layout: Layout, text: string): void {
  const on = (pattern: RegExp, action: (...groups: string[]) => unknown) => {
    const match = pattern.exec(text);
    if (match) action(...match.slice(1));
  };
  const named = /\(for ([^)]*)\)/.exec(text)?.[1];
  const topics = layout.topics.filter(({ name }) =>
    named === undefined ? name !== offsetsTopic : named.includes(name) || named.endsWith('more'),
  );
  const reassign = (chosen: readonly Topic[], values = {}) => {
    for (const topic of chosen) Object.assign(topic, values, { isPlacedByKafka: true });
  };
  on(/^repair/, () => (layout.hasStoppedBroker = false));
  on(/^acks=all/, () => (layout.acks = 'all'));
  on(/ELR of Kafka (\S+)/, (release) => (layout.profile = `${release}-kraft`));
  on(/^offsets.topic.replication.factor=(\d)/, (count) => (layout.offsetsCount = Number(count)));
  on(/^(\d) replicas/, (count) => reassign(topics, { replicaCount: Number(count) }));
  on(/reassign (.*)/, (names) =>
    reassign(layout.topics.filter(({ name }) => names.includes(name) || names.startsWith('all'))),
  );
  on(/--controller-racks ([^)]*)/, (racks) => (layout.voterRacks = racks.split(',')));
  on(/^(\d) voters$/, (count) => (layout.brokerCount = Number(count)));
  on(/((?:min|unclean|flush)\.\S+)=(\w+)/, (name, value) => {
    for (const topic of topics) topic.configs[name] = value;
  });
}

function afterAdvice(before: Layout, { change, price }): Layout {
  const layout: Layout = structuredClone(before);
  const offsets: Topic = { name: offsetsTopic, replicaCount: 0, configs: {}, isPlacedByKafka: true };
  layout.topics.push(offsets);
  for (const text of change.split(', plus ')) followChange(layout, text);
  offsets.replicaCount = layout.offsetsCount;
  // Only a topic that exists can have settings.
  if (Object.keys(offsets.configs).length === 0) layout.topics.pop();
  for (const [, count] of price.matchAll(/(one|\d) more broker/g)) layout.brokerCount += Number(count) || 1;
  for (const [, list] of `${price} ${change}`.matchAll(/--racks ([^)]*)/g))
    if (list.split(',').length === layout.brokerCount) layout.racks = list.split(',');
  return layout;
}

/** Such as "crash stop 3 to 2". */
function fallsInPrice(price: string): readonly string[] {
  return [...price.matchAll(/failures \((.*?)\) (.*?) fall from (more|\d).*? to (\d)/g)].flatMap(
    ([, kinds, clause, from, to]) =>
      kinds.split(', ').map((kind) => `${kind} ${goalsByClause[clause]} ${from} to ${to}`),
  );
}

function fallsBetween(before, after): readonly string[] {
  const falls: string[] = [];
  for (const kind of Object.keys(before)) {
    for (const [goal, field] of Object.entries(fields)) {
      const [from, to] = [before[kind][field], after[kind][field]];
      if (to !== null && to < (from ?? before[kind].searchedUpTo + 1))
        falls.push(`${kind} ${goal} ${from ?? 'more'} to ${to}`);
    }
  }
  return falls;
}

export class AdviceJudge {
  private readonly console = new Console();

  /** @param releaseFolder a built checkout that runs the commands */
  constructor(private readonly releaseFolder?: string) {}

  /** The data of `kafka-lab tolerance --format json`. */
  async ask(layout: Layout, { kind, goal }: Question) {
    const { profile, brokerCount, racks, voterRacks, topics } = layout;
    const offsets = `--broker-config offsets.topic.replication.factor=${layout.offsetsCount}`;
    const cluster = `--profile ${profile} ${offsets}${layout.isCombined ? ' --combined' : ''}`;
    let line = `kafka-lab tolerance --format json --acks ${layout.acks}${option('kind', kind)}${option('goal', goal)}`;
    line += option('controller-racks', voterRacks);
    if (layout.isBuilt) await this.build(layout, cluster);
    else {
      line += ` ${cluster} --brokers ${brokerCount}${option('racks', racks)}`;
      line += ` --replication-factor ${topics[0].replicaCount}${configOptions(topics[0])}`;
    }
    return JSON.parse(await this.run(line)).data;
  }

  async objections(layout: Layout, question: Question, { kinds: before, advice }): Promise<readonly string[]> {
    const { kinds: after } = await this.ask(afterAdvice(layout, advice), question);
    const { kind, goal } = advice;
    const [from, to] = [before[kind][fields[goal]], after[kind][fields[goal]]];
    const [named, real] = [fallsInPrice(advice.price), fallsBetween(before, after)];
    const isAsked = kind === (question.kind ?? kind) && goal === (question.goal ?? goal);
    return [
      !isAsked && `${kind} ${goal} was not asked`,
      advice.change.includes('flush') && question.kind !== 'power' && 'power was not asked',
      (to ?? after[kind].searchedUpTo + 1) <= from && `${kind} ${goal} does not rise`,
      (from !== advice.before || to !== advice.after) && `${kind} ${goal} goes from ${from} to ${to}`,
      ...real.filter((fall) => !named.includes(fall)).map((fall) => `the price lacks: ${fall}`),
      ...named.filter((fall) => !real.includes(fall)).map((fall) => `the price invents: ${fall}`),
    ].filter(Boolean);
  }

  remove(): void {
    this.console.remove();
  }

  private async build({ profile, brokerCount, racks, voterRacks, topics, hasStoppedBroker }: Layout, cluster: string) {
    const brokers = racks ? `1 --broker-config broker.rack=${racks[0]}` : brokerCount;
    const controllers = profile.endsWith('zk') ? '' : option('controllers', voterRacks?.length);
    await this.run(`kafka-lab init --force --seed 7 ${cluster} --brokers ${brokers}${controllers}`);
    for (const rack of racks?.slice(1) ?? []) await this.run(`kafka-lab broker add --rack ${rack}`);
    for (const topic of topics) {
      const placement = topic.isPlacedByKafka
        ? `--partitions 24 --replication-factor ${topic.replicaCount}`
        : `--replica-assignment ${[1, 2, 3].slice(0, topic.replicaCount).join(':')}`;
      await this.run(`kafka-topics ${server} --create --topic ${topic.name} ${placement}${configOptions(topic)}`);
    }
    if (hasStoppedBroker) await this.run('kafka-lab broker stop 2');
  }

  private async runHere(line: string): Promise<string> {
    const { out, err, exitCode } = await this.console.run(line);
    // Such a table has a gap, and cannot judge an advice. tolerance.full.test.ts judges the accidents.
    const unconfirmed = /an accident does not happen \(.*?\)/.exec(err);
    if (unconfirmed) printFigure(`left out, because ${unconfirmed}: ${line}`);
    fc.pre(!unconfirmed);
    expect(exitCode, `${line}\n${err}`).toBe(0);
    return out;
  }

  private async run(line: string): Promise<string> {
    if (!this.releaseFolder) return this.runHere(line);
    const [name, ...words] = line.split(' ');
    const { home } = this.console;
    const program = join(this.releaseFolder, 'dist/bin', `${name}.cjs`);
    return execFileSync(process.execPath, [program, ...words], {
      cwd: home,
      env: { HOME: home, KAFKA_LAB_HOME: home },
      encoding: 'utf8',
    });
  }
}
