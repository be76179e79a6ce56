import { afterEach, describe, expect, test } from 'vitest';
import type { ProfileId } from '../../../../src/base/profiles/profile';
import type { ApiName, Request } from '../../../../src/base/protocol/messages';
import { atOnce } from '../../../../src/base/waiting';
import { CommandNetwork } from '../../../../src/sim/broker/commandNetwork';
import { hasQuorum } from '../../../../src/sim/cluster/kraft/quorum';
import { killNode, pauseNode, resumeNode, startNode, stopNode } from '../../../../src/sim/cluster/nodes';
import { TestCluster } from '../testCluster';

let lab: TestCluster | undefined;
afterEach(() => lab?.remove());

/** Creates the brokers 1 to 3 and the controllers 101 to 103. Controller 101 leads the quorum in epoch 1. */
function newCluster(profile: ProfileId): TestCluster {
  lab = new TestCluster(profile, 3);
  return lab;
}

/** The leader and its epoch: "102 epoch 3", or "none epoch 3" without a leader that has a majority. */
function leader({ session }: TestCluster): string {
  return session.read(
    (view) => `${hasQuorum(view) ? view.activeController().id : 'none'} epoch ${view.activeController().epoch}`,
  );
}

/** Whether a broker answers at once. */
function isAnswered<A extends ApiName>(
  { session }: TestCluster,
  port: number,
  apiKey: A,
  request: Request<A>,
): boolean {
  const broker = new CommandNetwork(session, { kind: 'command', words: ['test'] }).connect({ host: '', port });
  const options = { clientId: 'test', correlationId: 0, timeoutMs: 1000 };
  return !!broker && atOnce(broker.send(apiKey, request, options, () => true)).state === 'answered';
}

describe.each(['3.9-kraft', '4.3-kraft'] as const)('the quorum of %s', (profile) => {
  test('a leader that stops hands over at once, with one new epoch', () => {
    const lab = newCluster(profile);
    lab.applyToNode(101, stopNode);
    expect(leader(lab)).toBe('102 epoch 2');
  });

  test('after a leader is killed, the followers wait for the fetch timeout and split their first vote', () => {
    const lab = newCluster(profile);
    lab.applyToNode(101, killNode);
    lab.session.advance(1999);
    expect(leader(lab)).toBe('none epoch 1');
    lab.session.advance(1);
    expect(leader(lab)).toMatch(/^10[23] epoch 3$/);
  });

  test('a leader stays if a voter stops and a majority remains', () => {
    const lab = newCluster(profile);
    lab.applyToNode(103, killNode);
    lab.session.advance(60_000);
    expect(leader(lab)).toBe('101 epoch 1');
  });

  test('a leader stays if its majority returns in time, and resigns otherwise', () => {
    const lab = newCluster(profile);
    lab.applyToNode(102, killNode);
    lab.applyToNode(103, killNode);
    expect(leader(lab)).toBe('none epoch 1');
    lab.session.advance(2000);
    lab.applyToNode(102, startNode);
    expect(leader(lab)).toBe('101 epoch 1');
    lab.applyToNode(102, killNode);
    lab.session.advance(10_000);
    lab.applyToNode(102, startNode);
    lab.session.advance(5000);
    expect(leader(lab)).toMatch(/^101 epoch ([2-9])$/);
  });

  test('only a voter with all committed records can be elected', () => {
    const lab = newCluster(profile);
    lab.applyToNode(101, stopNode);
    lab.session.advance(1000);
    lab.create('missed', [1, 2, 3]);
    lab.applyToNode(103, killNode);
    lab.applyToNode(102, killNode);
    lab.session.advance(10_000);
    lab.applyToNode(101, startNode);
    lab.applyToNode(103, startNode);
    lab.session.advance(10_000);
    expect(leader(lab)).toMatch(/^103 /);
  });

  test('a frozen leader is replaced and resumes as a follower', () => {
    const lab = newCluster(profile);
    lab.applyToNode(101, pauseNode);
    lab.session.advance(5000);
    expect(leader(lab)).toMatch(/^10[23] epoch 3$/);
    const before = leader(lab);
    lab.applyToNode(101, resumeNode);
    lab.session.advance(5000);
    expect(leader(lab)).toBe(before);
  });

  test('without a majority, no session ends and no ISR changes, but a running leader still answers reads', () => {
    const lab = newCluster(profile);
    lab.create('t', [1, 2, 3]);
    lab.applyToNode(2, stopNode);
    lab.applyToNode(102, killNode);
    lab.applyToNode(103, killNode);
    lab.applyToNode(1, killNode);
    lab.session.advance(60_000);
    expect(lab.partition('t')).toMatchObject({ leader: 1, isr: [1, 3] });
    const isReadAnswered = () => isAnswered(lab, 9094, 'ListPartitionReassignments', {});
    expect([isAnswered(lab, 9094, 'CreateTopics', { topics: [] }), isReadAnswered()]).toEqual([false, true]);
    lab.applyToNode(101, killNode);
    expect(isReadAnswered()).toBe(false);
  });

  test('a new active controller renews the session of every broker', () => {
    const lab = newCluster(profile);
    lab.create('t', [1, 2, 3]);
    lab.applyToNode(1, killNode);
    lab.session.advance(5000);
    lab.applyToNode(101, killNode);
    // The election takes 2 s. Then the renewed session of broker 1 lasts 9 s.
    lab.session.advance(10_999);
    expect(lab.partition('t').leader).toBe(1);
    lab.session.advance(1);
    expect(lab.partition('t').leader).toBe(2);
  });
});

test('without pre-vote, a voter without a majority raises the epoch with each election that it starts', () => {
  const epochAfterMinuteWithoutMajority = (profile: ProfileId) => {
    const lab = newCluster(profile);
    lab.applyToNode(101, killNode);
    lab.applyToNode(102, killNode);
    lab.session.advance(60_000);
    lab.applyToNode(101, startNode);
    lab.session.advance(5000);
    const { epoch } = lab.session.read((view) => view.activeController());
    lab.remove();
    return epoch;
  };
  expect(epochAfterMinuteWithoutMajority('4.3-kraft')).toBe(2);
  expect(epochAfterMinuteWithoutMajority('3.9-kraft')).toBeGreaterThan(20);
  lab = undefined;
});
