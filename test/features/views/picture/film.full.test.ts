import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import fc from 'fast-check';
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { english } from '../../../../src/base/text/phrase';
import { Film } from '../../../../src/features/views/picture/film';
import { type Scene, type ScenePartition, sceneOf } from '../../../../src/features/views/picture/scene';
import { LogTail } from '../../../../src/sim/nodeLogs/logTail';
import { projectFolder, Sandbox } from '../../../process/sandbox';
import { actions, clusters, runAction, withCluster } from '../../../property/walk';

// A scene is the data that the web page draws for one state of the cluster. The film has a scene for each change.

/** The parts of a scene that do not depend on the time at which it is created. */
const timeIndependentParts = ({
  partitions,
  problems,
  failures,
  lostRecords,
  controller,
  faults,
  brokers,
}: Omit<Scene, 'nowMs'>) => ({
  // With a cut or a slow link, the past does not know when a follower leaves the ISR.
  partitions: partitions.map((each) => ({ ...each, lags: each.lags.map(({ broker, records }) => [broker, records]) })),
  problems,
  failures,
  lostRecords,
  controller,
  faults,
  brokers: brokers.map(({ id, process, leaders, replicas }) => ({ id, process, leaders, replicas })),
});

test('the last frame of the film shows the current state, no matter how often the film was updated', () => {
  fc.assert(
    fc.property(clusters, actions, fc.nat(5), (cluster, steps, stepsWithoutUpdate) => {
      withCluster(cluster, (session) => {
        const film = new Film(undefined, english, new LogTail(projectFolder));
        // The film sends each state of a partition only once. Frames refer to the states by index.
        const partitionStates: ScenePartition[] = [];
        let last: Scene | undefined;
        const updateAndCheck = () =>
          session.read((view) => {
            const { isFirst, partitions, frames } = film.framesSinceLastCall(view);
            expect(isFirst).toBe(last === undefined);
            partitionStates.push(...partitions);
            const frame = frames.at(-1);
            if (frame)
              last = { ...frame.scene, partitions: frame.partitions.map((number) => partitionStates[number]!) };
            expect(timeIndependentParts(last!)).toEqual(timeIndependentParts(sceneOf(view)));
          });
        updateAndCheck();
        for (const [index, step] of steps.entries()) {
          runAction(session, step);
          if (index % (stepsWithoutUpdate + 1) === 0) updateAndCheck();
        }
        updateAndCheck();
        film.close();
      });
    }),
    { numRuns: 25 },
  );
});

describe('kafka-lab timeline', () => {
  const sandbox = new Sandbox();
  beforeEach(() => {
    sandbox.run('kafka-lab init --seed 7');
    sandbox.run('kafka-topics --bootstrap-server localhost:9092 --create --topic pay --replica-assignment 1:2,2:1');
    sandbox.run('kafka-lab broker kill 1');
    sandbox.run('kafka-lab clock advance 20s');
  });
  afterEach(() => sandbox.remove());

  test('lists the changes of leaders with their causes', () => {
    const text = sandbox.run('kafka-lab timeline --topic pay').stdout.replace(/ {2,}/g, ' ');
    expect(text).toContain('\n pay-0 leader 1 ISR 1,2\n pay-1 leader 2 ISR 2,1\n');
    expect(text).toContain(
      'because the session of broker 1 expired (broker.session.timeout.ms)\n' +
        ' pay-0 leader 1 -> 2 ISR 1,2 -> 2\n pay-1 leader 2 ISR 2,1 -> 2\n',
    );
  });

  test('writes a picture, and a page that loads nothing from the network', () => {
    const [svg, html] = [join(sandbox.folder, 'a.svg'), join(sandbox.folder, 'a.html')];
    expect(sandbox.run(`kafka-lab timeline --svg ${svg} --html ${html}`)).toMatchObject({ stderr: '', exitCode: 0 });
    expect(readFileSync(svg, 'utf8').match(/class="lead"/g)).toHaveLength(4);
    // The killed leader is red until the election.
    expect(readFileSync(svg, 'utf8').match(/class="off"/g)).toHaveLength(1);
    const page = readFileSync(html, 'utf8');
    expect(page).toContain("connect-src 'none'");
    expect(page).not.toMatch(/(?:src|href)="(?!data:)/);
    expect(sandbox.run('kafka-lab timeline --svg /nowhere/a.svg')).toMatchObject({
      stderr: "/nowhere/a.svg can't be written: its folder does not exist\n",
      exitCode: 1,
    });
  });

  test('shows a partition that was added after the first record, and any character in a valid picture', () => {
    const topics = 'kafka-topics --bootstrap-server localhost:9093 --topic grown';
    sandbox.run(`${topics} --create --replica-assignment 2`);
    sandbox.run('kafka-lab produce grown one');
    sandbox.run(`${topics} --alter --partitions 2 --replica-assignment 2,3`);
    sandbox.run('kafka-lab produce grown two --partition 1');
    expect(sandbox.run('kafka-lab produce fresh \uffff]]>\u0001').exitCode).toBe(0);
    expect(sandbox.run('kafka-lab ledger grown').stdout).toMatch(/^grown-1, .*\n +offset 0 +two /m);
    expect(sandbox.run('kafka-lab timeline').stdout).toContain('grown-1');
    sandbox.run('kafka-lab timeline --svg grown.svg');
    const svg = readFileSync(join(sandbox.folder, 'grown.svg'), 'utf8').trimEnd();
    expect(svg).toContain('\\uffff]]&gt;');
    expect(svg).not.toMatch(/[\uffff\p{Control}]/u);
  });

  test("the picture is in the user's language, and replaces a picture in another language", () => {
    const svg = join(sandbox.folder, 'languages.svg');
    const draw = (locale: string) => {
      expect(sandbox.shell(`kafka-lab timeline --svg ${svg}`, { LC_ALL: locale }).exitCode).toBe(0);
      return readFileSync(svg, 'utf8');
    };
    const english = draw('C');
    expect(english).toMatch(/<title>Leaders and ISRs over time<.*\.lead\{fill:#2a74c9\}.*>leader<.*>Dark: leader\./);
    expect(draw('ko_KR.UTF-8')).toMatch(/<title>시간에 따른 리더와 ISR의 변화<.*>리더<.*>진한 파랑: 리더\./);
    expect(draw('C')).toBe(english);
  });
});
