import { join } from 'node:path';
import { profiles } from '../../../src/base/profiles/profiles';
import { decodeAssignment, decodeSubscription, encodeAssignment } from '../../../src/base/protocol/consumerProtocol';
import { parsePartitionName, partitionText } from '../../../src/base/protocol/topicPartition';
import { atOnce, withoutWait } from '../../../src/base/waiting';
import { assignorClasses } from '../../../src/kafka/clients/assignors/assignors';
import { ClassicMembership } from '../../../src/kafka/clients/consumer/classicMembership';
import { ConsumerFailure } from '../../../src/kafka/clients/consumer/consumerFailure';
import { type Player, testScenarios } from '../../scenarioFiles';

const profile = profiles['4.3-kraft'];
const listText = (partitions) => partitions.map(partitionText).join(' ') || 'nothing';

/**
 * A member of a classic group, whose coordinator gives scripted answers. The commands are `member ASSIGNORS [static]`,
 * `topic NAME PARTITIONS [ID]`, `leave`, and `poll TOPICS [busy] [impatient]: ANSWER, ...`. A busy member cannot rejoin
 * yet, and an impatient one does not retry. A request waits if no answer is left. `late` before an answer delays it.
 */
class MemberPlayer implements Player {
  private member!: ClassicMembership;
  private readonly clock = { nowMs: 0 };
  private readonly topics = new Map([['t', { count: 2, id: 'first' }]]);
  private answers: string[] = [];
  private lines: string[] = [];
  private protocols: readonly { name: string; metadata: Uint8Array }[] = [];

  run(command: string): readonly string[] {
    const [head, answers] = command.split(': ');
    const [name, first = '', ...options] = head!.split(' ');
    this.answers = answers?.split(', ') ?? [];
    this.lines = [];
    if (name === 'member') this.member = this.newMember(first.split(','), options.includes('static'));
    if (name === 'topic') this.topics.set(first, { count: Number(options[0]), id: options[1] ?? 'first' });
    if (name === 'leave') atOnce(this.member.leave());
    if (name === 'poll') this.poll(first.split(','), options);
    return [...this.lines, ...this.answers.map((answer) => `unused answer: ${answer}`)];
  }

  facts(): ReadonlyMap<string, string> {
    return new Map(this.member.generation < 0 ? [] : [['generation', String(this.member.generation)]]);
  }

  private poll(topics: readonly string[], options: readonly string[]): void {
    const lacks = (option: string) => () => withoutWait(!options.includes(option));
    try {
      const partitions = atOnce(
        this.member.pollAssignment({} as never, topics, 1000, lacks('busy'), lacks('impatient')),
      );
      this.lines.push(partitions ? `reads ${listText(partitions)}` : 'has no assignment');
    } catch (error) {
      if (!(error instanceof ConsumerFailure)) throw error;
      this.lines.push(`throws ${error.thrown.exception}`);
    }
  }

  private newMember(assignorNames: readonly string[], isStatic: boolean): ClassicMembership {
    const network = {
      asRoutine: (action) => action(),
      poll: ([request], limitMs) => withoutWait(this.wait(request, limitMs)),
    };
    const log = (line: string) => this.lines.push(`logs ${/ERROR .*?:/.exec(line)}`);
    const cluster = {
      clientContext: { logPrefix: '', environment: { clock: this.clock, network, profile, log } },
      send: (_, api, request) => withoutWait(this.send(api, request)),
      sendAndWait: (_, api, request) => withoutWait(this.wait(this.send(api, request), 0)),
    };
    const metadata = {
      idOf: (topic) => this.topics.get(topic)!.id,
      partitionCounts: (_, topics) =>
        withoutWait(new Map(topics.map((topic) => [topic, this.topics.get(topic)!.count]))),
    };
    const settings = {
      assignors: assignorNames.map((name) => [...assignorClasses(profile).values()].find((each) => each.name === name)),
      groupInstanceId: isStatic ? 'instance' : null,
      subscriptionVersion: 3,
      requestTimeoutMs: 30_000,
    };
    const listener = {
      revoked: (partitions) => this.lines.push(`revokes ${listText(partitions)}`),
      assigned: (partitions) => this.lines.push(`gets ${listText(partitions)}`),
    };
    const member = new ClassicMembership('g', cluster as never, metadata as never, settings as never, listener);
    return Object.assign(member, { coordinator: {} });
  }

  private send(api: string, request) {
    const { memberId, groupInstanceId, generationId, protocols, assignments = [] } = request.members?.[0] ?? request;
    const parts = [`${api} as ${memberId || 'a new member'}`, groupInstanceId && 'static'];
    if (generationId !== undefined) parts.push(`generation ${generationId}`);
    if (protocols) {
      this.protocols = protocols;
      const { topics, ownedPartitions, generation, userData } = decodeSubscription(protocols[0].metadata);
      parts.push(`wants ${topics}`, ownedPartitions.length > 0 && `owns ${listText(ownedPartitions)}`);
      parts.push(generation > 0 && `was in generation ${generation}`);
      if (protocols[0].name === 'sticky') parts.push(userData?.length ? 'with its last assignment' : undefined);
    }
    for (const each of assignments) parts.push(`${each.memberId} gets ${listText(decodeAssignment(each.assignment))}`);
    this.lines.push(parts.filter(Boolean).join(', '));
    return { state: 'waiting', value: undefined };
  }

  private wait(request, limitMs: number) {
    const answer = this.answers.shift();
    if (answer === undefined) {
      this.clock.nowMs += limitMs;
      if (limitMs > 0) this.lines.push(`waits ${limitMs} ms`);
      return request;
    }
    if (answer.startsWith('late ')) this.clock.nowMs += 400;
    const value = this.responseOf(answer.replace('late ', ''));
    return Object.assign(request, { state: value ? 'answered' : 'disconnected', value });
  }

  /** An answer is an error code, `closed`, `follower GENERATION`, `leader GENERATION` or `assigned PARTITION...`. */
  private responseOf(answer: string) {
    const [kind, ...words] = answer.split(' ');
    const { name: protocolName, metadata } = this.protocols.at(-1)!;
    const success = { errorCode: 'NONE', memberId: 'me', protocolName };
    const joined = { ...success, generationId: Number(words[0]) };
    const members = ['me', 'other'].map((memberId) => ({ memberId, metadata }));
    if (kind === 'follower') return { ...joined, leader: 'other', members: [] };
    if (kind === 'leader') return { ...joined, leader: 'me', members };
    if (kind === 'assigned') return { ...success, assignment: encodeAssignment(words.map(parsePartitionName), 3) };
    return kind === 'closed' ? undefined : { errorCode: kind, memberId: 'me' };
  }
}

testScenarios(join(import.meta.dirname, 'scenarios'), () => new MemberPlayer());
