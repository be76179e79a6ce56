import fc from 'fast-check';
import { expect } from 'vitest';
import { hasProcess, isBroker } from '../../src/sim/model/liveness';

// Random accidents on the whole simulator. They know nothing of the search: they wait for any time, write through any
// broker, and repair parts of a cut.

const anyFailure = ['crash', 'power', 'disk', 'freeze', 'isolate', 'unplug', 'isolate-fully', 'cut-controller'];
const freeMoves = [
  'write',
  'write',
  'write',
  'write-ahead',
  'wait',
  'wait',
  'start',
  'start',
  'repair',
  'lag',
  'prefer',
];
const number = fc.nat(1000);
const move = (names) => fc.record({ name: fc.constantFrom(...names), pick: number, variant: number });

/** Each failure has free moves before and after it. */
export function randomAccident(kind, failureCount) {
  const free = fc.array(move(freeMoves), { maxLength: 4 });
  const failure = move(kind === 'any' ? anyFailure : [kind]);
  return fc
    .tuple(free, ...Array.from({ length: failureCount }, () => fc.tuple(failure, free)))
    .map((parts) => parts.flat(2));
}

/** Plays accidents on the partition orders-0. */
export class AccidentPlayer {
  readonly lines: string[] = [];
  /** Followers that are a moment behind. */
  private readonly behind = new Set<number>();

  constructor(
    private readonly console,
    private readonly acks: string,
  ) {}

  private async run(line) {
    this.lines.push(line);
    const answer = await this.console.run(line);
    expect(answer.err, this.lines.join('\n')).not.toContain('bug in kafka-lab');
    return answer.exitCode === 0;
  }

  private state() {
    return this.console.withSession((session) =>
      session.read((view) => ({
        brokers: view.nodes().filter(isBroker),
        partition: view.partition(view.topic('orders'), 0),
        hasController: view.controller.isAvailable(view),
        controllers: view.controller.quorum.brokersUseKraft ? 'controllers' : 'zookeeper',
      })),
    );
  }

  private async catchUp(isDue = (_id) => true) {
    for (const id of [...this.behind].filter(isDue)) {
      this.behind.delete(id);
      await this.run(`kafka-lab fault clear ${id}`);
    }
  }

  private async lag(id) {
    this.behind.add(id);
    await this.run(`kafka-lab fault slow-follower ${id}`);
  }

  private write() {
    return this.run(`kafka-lab produce orders x --acks ${this.acks}`);
  }

  /** A broker without a controller gives a new idempotent producer no id, although the partition accepts writes. */
  private async writeWithoutId() {
    const { brokers, hasController } = this.state();
    if (hasController && brokers.every(({ controllerCutSinceMs }) => controllerCutSinceMs === undefined)) return false;
    const server = `--bootstrap-server ${brokers.map(({ port }) => `localhost:${port}`)}`;
    const options = `--topic orders --max-messages 1 --acks ${this.acks === 'all' ? -1 : 1}`;
    return (await this.console.run(`kafka-verifiable-producer ${server} ${options}`)).out.includes('send_success');
  }

  async play(moves) {
    await this.write();
    for (const each of moves) await this.playMove(each);
  }

  private async playMove({ name, pick, variant }) {
    const { brokers, partition, controllers } = this.state();
    const oneOf = (some) => some[pick % some.length];
    const leader = brokers.find(({ id }) => id === partition.leader);
    // Most accidents need a failure of the leader.
    const { id, rack } = (variant % 2 === 0 && leader) || oneOf(brokers);
    const others = brokers.filter((other) => other.id !== id);
    const lab = (words) => this.run(`kafka-lab ${words}`);
    if (freeMoves.includes(name)) await this.catchUp((each) => partition.isr.includes(each));
    if (name === 'crash' || name === 'disk') await lab(`broker kill ${id}`);
    if (name === 'disk') await lab(`fault lose-disk ${id}`);
    if (name === 'power') await lab(`fault power-off ${id}`);
    if (name === 'rack')
      await lab(
        `fault power-off ${brokers
          .filter((each) => each.rack === rack)
          .map((each) => each.id)
          .join(' ')}`,
      );
    if (name === 'freeze') await lab(`fault pause ${id}`);
    if (name.startsWith('isolate')) for (const other of others) await lab(`fault cut ${id} ${other.id}`);
    if (name === 'unplug' || name === 'isolate-fully') await lab(`fault cut ${id} ${controllers}`);
    if (name === 'cut-controller') await lab(`fault cut ${id} controllers`);
    if (name === 'write-ahead' && this.acks === '1' && leader?.process === 'running') {
      for (const follower of partition.isr.filter((each) => each !== leader.id)) await this.lag(follower);
      const producer = `kafka-console-producer --bootstrap-server localhost:${leader.port} --topic orders`;
      const quick = ['request.timeout.ms=500', 'delivery.timeout.ms=2000', 'max.block.ms=1000', 'linger.ms=0'];
      this.lines.push(`echo x | ${producer} --request-required-acks 1`);
      await this.console.run(
        `${producer} --request-required-acks 1 --producer-property ${quick.join(' --producer-property ')}`,
        'x\n',
      );
    } else if (name.startsWith('write')) await this.write();
    if (name === 'wait') await lab(`clock advance ${[1, 5, 10, 20, 60][variant % 5]}s`);
    const away = oneOf(brokers.filter(({ process }) => process !== 'running'));
    if (name === 'start' && away) await lab(hasProcess(away) ? `fault resume ${away.id}` : `broker start ${away.id}`);
    if (name === 'repair') await lab(`fault clear ${oneOf(brokers).id}`);
    const outside = oneOf(partition.replicas.filter((each) => !partition.isr.includes(each)));
    if (name === 'lag' && outside) await this.lag(outside);
    if (name === 'prefer' && leader) {
      const server = `--bootstrap-server localhost:${leader.port}`;
      await this.run(`kafka-leader-election ${server} --election-type preferred --topic orders --partition 0`);
    }
  }

  /** Whether writes have stopped, or a record is lost after all repairs. */
  async reaches(goal) {
    await this.catchUp();
    await this.run('kafka-lab clock advance 2m');
    if (goal === 'stop') return !(await this.write()) && !(await this.write()) && !(await this.writeWithoutId());
    await this.run('kafka-lab fault clear');
    const away = this.state().brokers.filter(({ process }) => process !== 'running');
    for (const node of away)
      await this.run(`kafka-lab ${hasProcess(node) ? 'fault resume' : 'broker start'} ${node.id}`);
    await this.run('kafka-lab clock advance 1m');
    return !(await this.run('kafka-lab assert no␠record␠lost'));
  }
}
