import fc from 'fast-check';
import { expect, test } from 'vitest';
import { shellText } from '../../src/base/text/shell';
import { isLong } from '../long';
import { seed } from '../seed';
import { type Damage, damagesOf } from './slips/damages';
import { flawOfRightCommand, flawOfSlip, hasFailed, hintsIn, type Outcome } from './slips/judge';
import { judgeWish } from './slips/judgeWish';
import { type Call, guideScripts, isTool, labScripts, recordedScripts, type Script } from './slips/scripts';
import { restorableTerminal, type Terminal } from './slips/terminal';
import { isWellFormed, optionsIn } from './slips/wellFormed';
import { setUp, wishesByKind } from './slips/wishes';

// Damages the right commands of labs, guides and recordings, types wishes for something else, and judges what a
// terminal shows. It uses no code of the hints, so it also runs in a checkout of an earlier release.

const commandsPerSource = isLong ? Infinity : 10;
const commandsPerScript = isLong ? Infinity : 3;

let draws = 0;
const draw = <T>(values: fc.Arbitrary<T>) => fc.sample(values, { seed: seed + draws++, numRuns: 1, unbiased: true })[0];
const shuffled = <T>(items: T[]) => draw(fc.shuffledSubarray(items, { minLength: items.length }));
const oneOfEachKind = (damages: Damage[]) => new Map(shuffled(damages).map((each) => [each.kind, each])).values();

const flaws: string[] = [];
const testedKinds: string[] = [];
const testedShapes = new Set<string>();

/** Commands that differ only in their values have one shape. */
const shapeOf = ({ profile }: Script, { words }: Call) =>
  [isLong && profile, words[0], words.flatMap((word) => word.match(/^--.*|^[a-z.]+=/) ?? []).sort()].join();

/** Leaves the cluster in its earlier state. */
async function judgeCommand(terminal: Terminal, script: Script, call: Call) {
  const help = await terminal.run([call.words[0], '--help'], { isTerminal: false });
  const options = optionsIn(help.out + help.err);
  if (script.name.endsWith('.trn') && !isWellFormed(call.words, options, script.profile)) return;
  terminal.save();
  const attempt = async ({ words, file }: Omit<Damage, 'kind'>) => {
    if (file) terminal.write(file.name, file.text);
    return terminal.outcomeOf({ ...call, words }).finally(terminal.restore);
  };
  const report = (flaw: string | undefined, { kind, words, file }: Damage, { printed }: Outcome) => {
    if (!flaw) return;
    flaws.push(`${flaw} (${kind}): ${script.profile}, ${script.name}
  original: ${shellText(call.words)}
  damaged:  ${shellText(words)}${file ? `, with ${file.text.trim()}` : ''}
  hint:     ${hintsIn(printed).join(' | ') || 'none'}`);
  };
  const original = await attempt(call);
  if (hasFailed(original) || /\bWARN|total of 0 messages/.test(original.printed)) return;
  testedShapes.add(shapeOf(script, call));
  report(flawOfRightCommand(original), { kind: 'undamaged', ...call }, original);
  const files = script.steps.slice(0, script.steps.indexOf(call)).filter((step) => 'text' in step);
  const damages = damagesOf({ words: call.words, options: new Set(options.keys()), names: terminal.names(), files });
  for (const damage of oneOfEachKind(damages)) {
    testedKinds.push(damage.kind);
    const damaged = await attempt(damage);
    report(await flawOfSlip(damage, original, damaged, (words) => attempt({ ...damage, words })), damage, damaged);
  }
}

async function judgeScript(terminal: Terminal, script: Script) {
  const isNew = (call: Call) =>
    isTool(call.words[0]) &&
    !call.words.some((word) => /^--(?:help|version)$/.test(word)) &&
    !testedShapes.has(shapeOf(script, call));
  const chosen = shuffled(script.steps.filter((step) => 'words' in step && isNew(step))).slice(0, commandsPerScript);
  terminal.clear();
  for (const step of script.steps.slice(0, script.steps.findLastIndex((each) => chosen.includes(each)) + 1)) {
    if ('text' in step) {
      terminal.write(step.name, step.text);
      continue;
    }
    if (chosen.includes(step) && isNew(step)) await judgeCommand(terminal, script, step);
    const words = step.words[1] === 'init' ? [...step.words, '--clock', 'manual'] : step.words;
    const { exitCode } = await terminal.run(words, { input: step.input, isTerminal: false });
    // Labs let tools fail on purpose. After another failure, the cluster may not be in the script's state.
    if (exitCode !== 0 && !isTool(words[0])) return;
  }
}

test('each draw is another one', () => {
  expect(new Set([1, 2, 3].map(() => draw(fc.integer()))).size).toBe(3);
});

const usage = 'option\n'.repeat(22);
test.each([
  ['missing word', 1, `Missing topic\n${usage}`, undefined],
  ['missing word', 1, `Missing topic\n${usage}option\n`, 'no reason on the screen'],
  ['dash', 1, 'Unknown option\n', 'no hint'],
  ['dash', 1, `kafka-lab: A dash.\n${usage}option\n`, 'no hint'],
  ['dash', 1, 'kafka-lab: A dash. After that correction, Kafka says: No.\n', 'a trial that fails'],
  ['dash', 0, 'Created topic\n', 'no note'],
  ['dash', 1, "kafka-lab: A dash. Try:\n    kafka-topics \\\n      '--list'\n", undefined],
  ['dash', 1, 'kafka-lab: A dash. Try: kafka-topics --describe\n', 'a correction with another effect'],
  ['dash', 1, 'kafka-lab: A dash. Try: kafka-topics --topic <name>\n', 'a correction that is not one quoted command'],
])('the judge reads made-up screen %#', async (kind, exitCode, printed, flaw) => {
  const run = async (words: readonly string[]) => ({ exitCode: 0, printed: '', effect: words.join() });
  const original = await run(['kafka-topics', '--list']);
  expect(await flawOfSlip({ kind }, original, { exitCode, printed, effect: '' }, run)).toBe(flaw);
});

test('the judge allows a notice after a right command, but no other note', () => {
  const judged = (text: string) => flawOfRightCommand({ exitCode: 0, printed: `kafka-lab: ${text}\n`, effect: '' });
  expect(judged('Kafka would throttle. That does not\n    happen here.')).toBeUndefined();
  expect(judged('Kafka ignores this word.')).toBe('a note for a right command');
});

test('each slip gets an answer, and a right command gets none', { timeout: 3_600_000 }, async () => {
  const terminal = restorableTerminal();
  for (const source of [guideScripts, labScripts, recordedScripts]) {
    const before = testedShapes.size;
    for (const script of shuffled(source()))
      if (testedShapes.size - before < commandsPerSource) await judgeScript(terminal, script);
    expect(testedShapes.size - before, source.name).toBeGreaterThan(5);
  }
  if (flaws.length > 0) console.log(flaws.sort().join('\n'));
  const slips = `${testedKinds.length} slips in ${testedShapes.size} right commands`;
  console.log(`figure: ${flaws.length} flaws after ${slips}, seed ${seed}`);
  expect.soft(new Set(testedKinds).size, 'kinds of damage').toBeGreaterThanOrEqual(isLong ? 10 : 8);
  expect(flaws.length, `the flaws that are listed above, with KAFKA_LAB_SEED=${seed}`).toBe(0);
});

test.each(isLong ? ['2.8-zk', '3.9-kraft', '4.3-kraft'] : ['4.3-kraft'])(
  'an offer does what was meant, in %s',
  { timeout: 3_600_000 },
  async (profile) => {
    const terminal = restorableTerminal();
    const small = '--broker-config offsets.topic.num.partitions=1';
    const init = `kafka-lab init --seed 7 --clock manual --profile ${profile} ${small}`;
    for (const line of [init, ...setUp]) expect((await terminal.run(line)).exitCode, line).toBe(0);
    terminal.save();
    const deletion = 'kafka-topics --bootstrap-server localhost:9092 --delete --topic';
    const planted = await judgeWish(
      terminal,
      { kind: '', typed: `${deletion} x` },
      () => `No x. Try: ${deletion} orders`,
    );
    expect(planted?.flaw).toBe('the offer does something else');

    const wishes = wishesByKind.flatMap((all) => shuffled(all).slice(0, isLong ? Infinity : 10));
    const offers = [];
    for (const wish of wishes) {
      const offer = await judgeWish(terminal, wish);
      if (offer) offers.push({ ...wish, ...offer });
    }
    const wrong = offers.filter(({ flaw }) => flaw);
    console.log(
      `figure: ${wrong.length} wrong offers of ${offers.length}, after ${wishes.length} wishes in ${profile}`,
    );
    expect(offers.length).toBeGreaterThan(0);
    expect(wrong.map(({ flaw, kind, typed, note }) => `${flaw} (${kind}): ${typed} => ${note}`)).toEqual([]);
  },
);
