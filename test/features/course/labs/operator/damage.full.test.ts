import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { stepRunsIn } from '../../../../../src/storage/files/stepRuns';
import { oneInTurn } from '../../../../long';
import { oneLine, shellIn, TypedShell } from '../verdict/prompt';
import { ScreenFollower } from './screenFollower';

const labFolder = (shell: TypedShell) => join(shell.home, 'labs', 'rolling-restart');
const pathOf = (shell: TypedShell, name: string) => join(labFolder(shell), 'files', name);
const textOf = (shell: TypedShell, name: string) =>
  existsSync(pathOf(shell, name)) ? readFileSync(pathOf(shell, name), 'utf8') : undefined;

const brokerFiles = [1, 2, 3].map((id) => `broker-${id}.properties`);
const logs = [1, 2, 3].map((id) => `logs/broker-${id}/server.log`);
const setting = 'auto.create.topics.enable=false';

/** Kafka cannot work with these. */
const damages: Record<string, (file: string) => string> = {
  emptied: (file) => `: > ${file}`,
  overwritten: (file) => `echo ${setting} > ${file}`,
  deleted: (file) => `rm ${file}`,
  renamed: (file) => `mv ${file} ${file.replace('.', '_')}`,
  'replaced by another file': (file) => `cp ${file === brokerFiles[0] ? brokerFiles[1] : brokerFiles[0]} ${file}`,
  'appended to without a newline': (file) => `printf %s "$(cat ${file})" > ${file}; echo ${setting}, >> ${file}`,
};

/** A broker starts from these. */
const blemishes: Record<string, (file: string) => string> = {
  'a doubled line': (file) => `sed -i -e '/hours\\|node.id\\|version/p' ${file}`,
  CRLF: (file) => `sed -i -e 's/$/\\r/' ${file}`,
  "a setting's wrong name": (file) => `echo auto.create.topic.enable=false >> ${file}`,
};

describe('a learner who follows only the screen reaches the end of lab 45', () => {
  // The same files and logs at the beginning of a step lead to the same rest of the lab.
  const statesThatFinish = new Set<string>();
  const stateOf = (shell: TypedShell) => {
    const names = [...brokerFiles, ...logs, ...(/45\.[12]/.test(shell.prompt) ? ['plan.json'] : [])];
    return JSON.stringify([shell.prompt, ...names.map((name) => textOf(shell, name))]);
  };

  async function finish(shell: TypedShell, learner: ScreenFollower): Promise<void> {
    const states: string[] = [];
    await learner.goOnUntil(() => {
      if (learner.beginsStep) states.push(stateOf(shell));
      return learner.hasFinished || statesThatFinish.has(states.at(-1)!);
    });
    for (const state of states) statesThatFinish.add(state);
  }

  const cases = [...Object.keys(damages), ...Object.keys(blemishes)].flatMap((way, turn) =>
    oneInTurn(turn, [1, 2, 3, 4, 5]).map((step) => [way, step] as const),
  );

  test.each(cases)('with a file %s in step %i', { timeout: 600_000 }, async (way, step) => {
    const shell = await TypedShell.open();
    shell.answer = '1';
    await shell.typeAll('kafka-lab lab start 45', `kafka-lab lab goto ${step}`);
    const restore = shell.checkpoint();
    // A blemish stays until the end, so one walk tries it in the files of all brokers.
    const groups = way in damages ? oneInTurn(step, brokerFiles).map((file) => [file]) : [brokerFiles];
    for (const group of [...groups, ['plan.json']]) {
      restore();
      const learner = new ScreenFollower(shell);
      await learner.type('goal');
      const screen = await learner.type(group.map(damages[way] ?? blemishes[way]!).join('; '));
      const matters = way in damages && (group[0] !== 'plan.json' || step <= 2);
      if (matters) expect(screen, group[0]).toMatch(new RegExp(`✗.*${group[0]}`));
      await finish(shell, learner);
      if (group === brokerFiles) expect(learner.transcript).not.toContain('>>> reset');
    }
  });

  test.each([
    ['the file', `echo ${setting} >> broker1.properties`, 'broker1.properties is not the file of a broker'],
    ['the setting', 'echo auto.create.topic.enable=false >> broker-1.properties', 'which is no setting of Kafka'],
  ])('after ignoring the remark on a wrong name of %s', { timeout: 600_000 }, async (_, edit, remark) => {
    const shell = await shellIn(45, 3);
    shell.answer = '1';
    expect(oneLine(await shell.type(edit))).toContain(remark);
    await shell.typeAll('kafka-server-stop --node-id=1', 'sleep 15');
    const learner = new ScreenFollower(shell);
    await learner.type('next');
    await learner.finish();
    expect(learner.transcript).toContain('Broker 1 has not read the new setting');
    expect(learner.transcript).not.toMatch(/>>> solution.*Step 4 is done/s);
  });
});

describe('a damaged file', () => {
  const overwrite = `echo ${setting} > broker-1.properties`;

  test('keeps its step open, and reset keeps each version', async () => {
    const shell = await shellIn(45, 3, overwrite, 'kafka-server-stop --node-id=1', 'sleep 15');
    for (const command of ['check', 'next', 'hint'])
      expect(oneLine(await shell.type(command))).toMatch(/broker-1.properties has lost its settings.*again: reset/);
    expect(shell.prompt).toContain('45.3');
    expect(oneLine(await shell.type('reset'))).toContain('Your version is kept as broker-1.properties.mine ');
    const json = await shell.typeAll('echo second > broker-1.properties', 'kafka-lab lab back --format json');
    expect(JSON.parse(json).data.keptFiles).toEqual([{ name: brokerFiles[0], keptAs: `${brokerFiles[0]}.mine-2` }]);
    expect(textOf(shell, 'broker-1.properties.mine')).toBe(`${setting}\n`);
    expect(textOf(shell, 'broker-1.properties.mine-2')).toBe('second\n');
    expect(await shell.type('reset')).not.toContain('kept');
  });

  test('may be repaired by hand, from the copy that the remark names', async () => {
    const shell = await shellIn(45, 3, 'cp broker-1.properties copy');
    const repair = 'cp ./copy broker-1.properties';
    expect(oneLine(await shell.type(overwrite))).toMatch(`may lack your edits. To go on, run: $ ${repair} Or start`);
    const offered = () => stepRunsIn(labFolder(shell)).findLast((run) => run.repair)?.repair.command;
    expect(offered()).toBe(repair);
    await shell.type(repair);
    expect(offered()).toBeUndefined();
    await shell.type('kafka-server-stop --node-id=1');
    expect(await shell.type('check')).toContain('Step 3 is done');
  });

  test('stops next after the step was done, and the step must then be done again', async () => {
    const shell = await shellIn(45, 3, 'kafka-server-stop --node-id=1', 'check', overwrite);
    expect(await shell.type('next')).toContain('has lost its settings');
    expect(await shell.typeAll('reset', 'next')).toContain('not done yet');
    expect(shell.prompt).toContain('45.3');
  });

  test('that an earlier release let into the next step leads back', { timeout: 600_000 }, async () => {
    const shell = await shellIn(45, 4, overwrite);
    shell.answer = '1';
    const path = join(labFolder(shell), 'step-4.json');
    const saved = JSON.parse(readFileSync(path, 'utf8'));
    writeFileSync(path, JSON.stringify({ ...saved, [brokerFiles[0]!]: btoa(`${setting}\n`) }));
    const learner = new ScreenFollower(shell);
    expect(oneLine(await learner.type('hint'))).toMatch(/broker-1.properties has lost.* older .*: kafka-lab lab back/);
    await learner.finish();
  });

  test('is kept by skip', async () => {
    const shell = await shellIn(45, 3, overwrite);
    expect(oneLine(await shell.type('skip'))).toContain('kept as broker-1.properties.mine');
    expect(await shell.type('skip')).not.toContain('kept as');
  });
});

describe('a failed start', () => {
  test("from an emptied file is in the broker's log", async () => {
    const shell = await shellIn(45, 4, ': > broker-1.properties', 'kafka-server-start -daemon broker-1.properties');
    expect(textOf(shell, logs[0]!)).toMatch(/ERROR Exiting Kafka.*\n.*Missing required configuration "process.roles"/);
    expect(oneLine(await shell.type('hint'))).toContain('The start with broker-1.properties has failed');
  });

  test('leads neither to the question nor to a wait', async () => {
    const shell = await shellIn(45, 4);
    let printed = '';
    for (const line of ['kafka-server-start -daemon broker1.properties', 'sleep 15', `grep ERROR ${logs[0]}`, 'hint'])
      printed += await shell.type(line);
    expect(oneLine(printed)).toContain('To go on, run: $ kafka-server-start -daemon broker-1.properties');
    expect(printed).not.toMatch(/sleep|question/);
    expect(await shell.type('kafka-server-start -daemon broker-1.properties')).not.toContain('✗');
  });
});

describe('the task of lab 45', () => {
  const [stop, start] = ['kafka-server-stop --node-id=2', 'kafka-server-start -daemon broker-2.properties'];
  const mend = (hours: number) => `sed -i.bak 's/hours=.*/hours=${hours}/' broker-2.properties`;

  test('names the line that has shortened the retention, and the restart', async () => {
    const shell = await shellIn(45, 5, mend(7), stop, 'sleep 15', start, 'sleep 60');
    expect(oneLine(await shell.type('hint'))).toContain(
      'In broker-2.properties, change log.retention.hours=7 to 168, and restart broker 2.',
    );
    expect(oneLine(await shell.typeAll(mend(168), 'hint'))).toContain('Broker 2 still runs with log.retention.hours=7');
    expect(await shell.typeAll(stop, 'sleep 15', start, 'hint')).not.toContain('log.retention.hours=7');
  });

  test.each([
    ['nothing', 'true', true],
    ['a wait', 'sleep 15', false],
    ['a look at the log', `tail -n 1 ${logs[1]}`, false],
  ])('remarks on a start after the stop and %s, or not', async (_, between, hasRemark) => {
    const shell = await shellIn(45, 5, mend(168), stop, between);
    expect(oneLine(await shell.type(start)).includes('Failed to acquire lock')).toBe(hasRemark);
  });
});
