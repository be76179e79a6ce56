import { expect, onTestFinished, test } from 'vitest';
import { sceneAt, wholeFilm } from '../../../../src/features/views/picture/page/story';
import { type AccidentRequest, filmAccident } from '../../../../src/site/accident/accidentFilm';
import { storyCommands, storyInit } from '../../../../src/site/lesson/story';
import { isLong } from '../../../long';
import { Console } from '../../../property/console';

async function clusterAfter(...commands: readonly string[]): Promise<Console> {
  const console = new Console();
  onTestFinished(() => console.remove());
  await console.ok(...commands);
  return console;
}

async function framesOf(console: Console, request: Omit<AccidentRequest, 'partition'>) {
  const { film } = await console.withContext((context) => filmAccident(context, { partition: 'orders-0', ...request }));
  const { story } = wholeFilm([film]);
  return story.frames.map(({ headline }, index) => ({ headline, ...sceneAt(story, index)!.partitions[0]! }));
}

test('the accident after the first minute has one frame for each event of its story', async () => {
  const frames = await framesOf(await clusterAfter(storyInit, ...storyCommands), { goal: 'lose' });
  expect(frames.map(({ headline, leader, isr, lostRecords }) => [headline, leader, isr.length, lostRecords])).toEqual([
    ['Before the accident: Broker 2 leads orders-0. 3 of 3 replicas are in the ISR.', 2, 3, 0],
    ['Failure 1 of 2: broker 2 is cut off from the other brokers.', 2, 3, 0],
    ['A new record (acks=0) does not reach brokers 1, 3. Only broker 2 is left in the ISR.', 2, 1, 0],
    ['A record is acknowledged.', 2, 1, 0],
    [
      'Failure 2 of 2: broker 2 dies and loses its disk. No replica has the last acknowledged record any more.',
      2,
      1,
      1,
    ],
  ]);
});

const create = 'kafka-topics --bootstrap-server localhost:9092 --create --topic orders --replica-assignment 1:2:3';
const twoInSync = `${create} --config min.insync.replicas=2`;

test.each([
  ['', [twoInSync]],
  ['--profile 3.9-kraft', [twoInSync]],
  ['--profile 3.9-zk', [`${create} --config unclean.leader.election.enable=true`]],
  ['--broker-config broker.rack=r{id}', [create]],
  ['', [twoInSync, 'kafka-lab produce orders tea', 'kafka-lab broker kill 1']],
  ['', [twoInSync, 'kafka-lab broker stop 2 3']],
])(
  'each accident after init %s and %j counts its failures, and ends on its result',
  async (options, commands) => {
    const console = await clusterAfter(`${storyInit} ${options}`.trim(), ...commands);
    const { kinds } = JSON.parse(await console.ok('kafka-lab tolerance orders-0 --format json')).data;
    for (const kind of (isLong ? Object.keys(kinds) : ['any']) as NonNullable<AccidentRequest['kind']>[]) {
      for (const goal of ['stop', 'lose'] as const) {
        const count = kinds[kind][goal === 'stop' ? 'stopsWrites' : 'losesRecord'];
        if (count === null) continue;
        const frames = await framesOf(console, { goal, kind });
        const story = frames.map(({ headline }) => headline).join('\n');
        const numbers = [...story.matchAll(/^Failures? (\d)(?: (?:to|and) (\d))? of (\d):/gm)].flatMap(
          ([, first, last, total]) => {
            expect(Number(total), story).toBe(count);
            return Array.from(
              { length: Number(last ?? first) - Number(first) + 1 },
              (_, index) => Number(first) + index,
            );
          },
        );
        expect(numbers, story).toEqual(Array.from({ length: count }, (_, index) => index + 1));
        for (const { headline, leader, isr } of frames) {
          const toldLeader = /Broker (\d) (?:becomes the leader|leads)(?!.*(?:leader|leads))/.exec(headline)?.[1];
          if (toldLeader) expect(leader, story).toBe(Number(toldLeader));
          const toldIsr = /Only brokers? ([\d, ]+) (?:is|are) left(?!.*ISR\..*ISR)/.exec(headline)?.[1];
          if (toldIsr) expect(isr.toSorted(), story).toEqual(toldIsr.split(', ').map(Number).sort());
        }
        if (goal === 'lose')
          expect(
            frames.findIndex(({ lostRecords }) => lostRecords > 0),
            story,
          ).toBe(frames.length - 1);
      }
    }
  },
  300_000,
);
