import { cpSync, existsSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { expect, test } from 'vitest';
import { oneInTurn } from '../../long';
import { terminalFolder } from '../advice/explain/terminalFolder';
import { oneLine, TypedShell } from './labs/verdict/prompt';

const damages = {
  empty: () => new Uint8Array(),
  // An odd length, so that the cut is inside a line.
  cut: (bytes) =>
    bytes.subarray(0, bytes.length >> 1).subarray(0, bytes[(bytes.length >> 1) - 1] === 10 ? -1 : undefined),
  zeros: (bytes) => new Uint8Array(bytes.length),
};

const topics = 'kafka-topics --bootstrap-server localhost:9092';
const lab = (words) => `kafka-lab ${words}`;

/**
 * `uses` touch every file. `isBack` tells that the learner is where they were. `keepsWork` are the files whose repair
 * must keep the topic that the learner has created. `only` selects the files that no other lesson here tests.
 */
const lessons = {
  lab: {
    start: [lab('lab start 1'), lab('lab skip'), `${topics} --create --topic mine`],
    uses: [lab('lab status'), `${topics} --list`],
    later: [lab('lab reset'), lab('lab back'), lab('lab skip')],
    isBack: [lab('lab status'), '(step 2 of 5)'],
    keepsWork: ['active-lab', 'lab.md', 'lab.ko.md', 'progress.json', 'step-1.db', 'step-2.db', 'step-runs.json'],
  },
  round: {
    start: [lab('practice topics --seed 1'), `${topics} --create --topic mine`],
    uses: [lab('practice'), `${topics} --list`],
    later: [lab('practice reset')],
    isBack: [lab('practice status'), '1/'],
    keepsWork: ['active-lab', 'step-runs.json'],
  },
  drill: {
    start: [lab('drill start 1 --seed 1'), lab('broker list')],
    uses: [lab('drill'), lab('broker list')],
    isBack: [lab('drill start 1 --seed 1'), /Alert: |A drill is running/],
  },
  exam: {
    start: [lab('exam start example')],
    uses: [lab('exam')],
    isBack: [lab('exam'), 'task 1 of'],
  },
  'drill in an exam': {
    start: [lab('exam start example'), ...Array(3).fill(lab('exam next --skip')), lab('broker list')],
    uses: [lab('exam'), lab('broker list')],
    isBack: [lab('exam'), 'task 4 of'],
    only: /cluster\.db|running\.json/,
  },
  'lab without kafka-lab': {
    start: [lab('lab start 45'), lab('lab skip'), `${topics} --create --topic mine`],
    uses: [lab('lab status'), `${topics} --list`],
    later: [lab('lab reset'), lab('lab back'), lab('lab skip')],
    isBack: [lab('lab status'), '(step 2 of 5)'],
    keepsWork: ['step-1.json', 'step-2.json'],
    only: /step-\d\.json/,
  },
};

const ways = {
  async 'a command'() {
    const { run, folder } = terminalFolder();
    const type = async (line) => {
      const { out, err } = await run(line, { isTerminal: false });
      return out + err;
    };
    return { type, home: join(folder, '.kafka-lab') };
  },
  async 'the prompt'() {
    const shell = await TypedShell.open({ KAFKA_LAB_DEBUG: undefined });
    return { type: (line) => shell.type(line), home: shell.home };
  },
};

const filesIn = (home) =>
  readdirSync(home, { recursive: true, encoding: 'utf8' }).filter(
    (name) => statSync(join(home, name)).isFile() && !/-(?:wal|shm)$/.test(name),
  );

/** Types lines, and does what each message about a damaged file says. Returns these messages. */
async function followAdvice(type, lines, path) {
  let said = '';
  for (const line of lines) {
    const printed = oneLine(await type(line));
    expect(printed).not.toContain('bug in kafka-lab');
    expect(printed).not.toMatch(/damaged.*kafka-lab init/);
    const message = /is damaged\. .*/.exec(printed)?.[0];
    if (!message) continue;
    said += printed;
    if (message.includes('It is kept as')) continue;
    // The prompt shows a command as its short word, if it has one.
    const commands = message.match(/kafka-lab [\w -]+|(?<=, then )[\w -]+/g) ?? [];
    if (message.includes('move it away')) {
      cpSync(path, `${path}.damaged`);
      rmSync(path);
      commands.push(line);
    }
    for (const command of commands) said += oneLine(await type(command.trim().replace('FILE', 'example')));
    if (line.startsWith('kafka-lab lab')) break;
  }
  return said;
}

const cases = Object.keys(lessons).flatMap((lesson, turn) =>
  oneInTurn(turn + 1, Object.keys(ways)).map((way) => [lesson, way]),
);

test.each(cases)('each damaged file of a %s is named and kept, and the advice works by %s', async (name, way) => {
  const { start, uses, later = [], isBack, keepsWork = [], only = /./ } = lessons[name];
  const { type, home } = await ways[way]();
  for (const line of start) await type(line);
  const intact = `${home}.intact`;
  cpSync(home, intact, { recursive: true });
  const files = filesIn(intact).filter((file) => only.test(file));
  expect(files.length).toBeGreaterThan(0);
  for (const file of files) {
    for (const [kind, damage] of Object.entries(damages)) {
      const [path, what] = [join(home, file), `${file}, ${kind}`];
      rmSync(home, { recursive: true });
      cpSync(intact, home, { recursive: true });
      const bytes = damage(readFileSync(path));
      writeFileSync(path, bytes);
      let said = await followAdvice(type, uses, path);
      if (keepsWork.includes(basename(file))) expect.soft(await type(`${topics} --list`), what).toContain('mine');
      said += await followAdvice(type, later, path);
      expect.soft(said, what).toContain(`${basename(file)} is damaged`);
      expect
        .soft(existsSync(`${path}.damaged`) && Buffer.compare(readFileSync(`${path}.damaged`), bytes), what)
        .toBe(0);
      // The only way back to a damaged first step is a new start.
      if (basename(file) === 'step-1.db') await type(lab('lab skip'));
      expect.soft(oneLine(await type(isBack[0])), what).toMatch(isBack[1]);
    }
  }
});

// The learner edits these files, so kafka-lab cannot tell damage from work.
test.each(Object.keys(damages))("lab reset restores an operator's files that are %s", async (kind) => {
  const { type, home } = await ways['a command']();
  await type(lab('lab start 45'));
  const folder = join(home, 'labs', 'rolling-restart', 'files');
  const texts = () =>
    Object.fromEntries(filesIn(folder).map((name) => [name, readFileSync(join(folder, name), 'utf8')]));
  const intact = texts();
  expect(Object.keys(intact)).toEqual(expect.arrayContaining(['broker-1.properties', 'logs/broker-1/server.log']));
  for (const [name, text] of Object.entries(intact))
    writeFileSync(join(folder, name), damages[kind](Buffer.from(text)));
  await type(lab('lab reset'));
  expect(texts()).toMatchObject(intact);
  const kept = Object.keys(texts()).filter((name) => !(name in intact));
  expect(kept.sort()).toEqual(
    ['broker-1.properties', 'broker-2.properties', 'broker-3.properties', 'plan.json'].map((name) => `${name}.mine`),
  );
});
