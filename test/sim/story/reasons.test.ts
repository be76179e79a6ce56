import { afterEach, expect, test } from 'vitest';
import { displayWidth } from '../../../src/base/text/columns';
import { reasonTexts } from '../../../src/base/text/korean/reasons';
import { english } from '../../../src/base/text/phrase';
import { reasonSentences } from '../../../src/sim/story/reasonText';
import { ClusterPlayer } from '../clusterPlayer';

class ReasonPlayer extends ClusterPlayer {
  sentences(): readonly string[] {
    const records = this.read((view) => [...view.past.records()].map(({ record }) => record));
    return records.flatMap((record) => reasonSentences(record.reasons ?? [], 'obvious').map(english));
  }
}

let player: ReasonPlayer | undefined;
afterEach(() => player?.remove());

const write = 'produce t x --acks 1';

// property/reasons judges the facts of the common kinds. These are the rare ones, and the sentences that need a case.
test.each([
  ['init; topic t 2:3:1; broker restart 2; broker stop 3', 'The order of Replicas counts, not that of Isr (1,2).'],
  [
    'init; topic t 1:2:3; broker kill 1; clock advance 2s; broker kill 2; clock advance 8s',
    'The controller had not noticed yet that broker 2 was down too.',
  ],
  ['init --profile 2.8-zk; topic t 2; broker restart 2', 'Broker 2 was the only replica.'],
  [
    `init; topic t 1:2; broker stop 2 1; broker start 2; config t unclean.leader.election.enable=true
    clock advance 6m`,
    'An unclean election runs every 300 s (unclean.leader.election.interval.ms).',
  ],
  [
    'init --profile 2.8-zk; topic t 2:3; broker restart 2; broker stop 1; clock advance 5s',
    'A new controller checks the leaders a few seconds after its election.',
  ],
  [
    'init --profile 2.8-zk; topic t 1:2; zookeeper delete /brokers/ids/2',
    'The controller no longer saw broker 2 in the cluster.',
  ],
  [
    'init --broker-config log.dirs=/a{id},/b{id}; topic t 1:2,1:2; fault lose-disk 2 --dir /b2',
    "The replica's log directory on broker 2 had failed.",
  ],
  [
    'init --profile 2.8-zk; topic t 1:2:3; broker stop 3; kafka-topics --delete --topic t',
    'The deletion of the topic had taken its replicas offline.',
  ],
  [
    `init; topic t 1 unclean.leader.election.enable=true; ${write}; fault slow-follower 3; move t-0 2,3; broker stop 1
    broker start 1 --no-wait; cancel-move t-0 1`,
    'The cancelled reassignment put broker 1 into the ISR, although it was behind.',
  ],
  [
    `init; topic t 1:2 min.insync.replicas=2; broker stop 2; ${write}; config t min.insync.replicas=1; ${write}`,
    'The whole ISR (1) had the records.',
  ],
  [
    'init; controller kill 102 103; controller start 102 --no-wait',
    'The controller had its majority back before it had to resign.',
  ],
  [
    'init --profile 3.9-zk; migrate next; migrate next; migrate next',
    'In a migration, the leader of the KRaft quorum takes over from the brokers.',
  ],
  [
    `init --profile 3.9-zk; topic t 1:2:3; broker stop 3; ${write}; broker stop 1; ${write}; broker stop 2
    broker start 3; elect t-0 unclean; broker start 2`,
    'Broker 2 had received the removed records in the epochs 1, 2, led by brokers 1, 2.',
  ],
])('%s', async (steps, sentence) => {
  player = new ReasonPlayer();
  for (const step of steps.split(/\s*[;\n]\s*/)) {
    expect(await player.run(step), step).toEqual([]);
    player.facts();
  }
  expect(player.sentences()).toContain(sentence);
});

test('reasons that differ only in their brokers share a sentence', () => {
  const config = { name: 'replica.lag.time.max.ms', value: '500' };
  const reasons = [2, 3].map((id) => ({ kind: 'lagged', brokers: [id], config }) as const);
  expect(reasonSentences(reasons).map(english)).toEqual([
    'Brokers 2, 3 had not caught up for 0.5 s (replica.lag.time.max.ms).',
  ]);
});

test('no sentence needs a second row for its own words', () => {
  const ownWords = (text: string) => text.replaceAll(/\{[^}]*\}/g, '1');
  const texts = Object.entries(reasonTexts).flat();
  expect(texts.filter((text) => displayWidth(ownWords(text)) > 78)).toEqual([]);
});
