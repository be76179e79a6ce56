import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect } from 'vitest';
import type { Printed } from '../../conformance/replayShell';
import { labsFolder } from '../../features/course/labs/builtInLabs';
import type { Tab } from './browserShell';
import { outputOf, Twins } from './twins';

const dataOf = (printed: Printed) => JSON.parse(outputOf(printed)).data;

/** Each language gets another scenario. */
const seedFor = (language: string) => (language === 'en' ? 1 : 2);

/** Takes a lab in both shells, with the commands of its solutions. */
export async function takeLab(tab: Tab, file: string, language: string): Promise<void> {
  const number = Number.parseInt(file, 10);
  const text = readFileSync(join(labsFolder, file), 'utf8');
  const hasVariants = /^variants:/m.test(text);
  const hasOwnFolder = /^operator: true/m.test(text);
  const twins = await Twins.open(tab, { usesScriptClock: hasOwnFolder });
  // The JSON has real times, so only the browser is asked.
  const status = async () => dataOf(await twins.browser.print('kafka-lab lab status --format json'));
  const start = `kafka-lab lab start ${number} --lang ${language}${hasVariants ? ` --seed ${seedFor(language)}` : ''}`;
  await (hasOwnFolder ? startInOwnFolder(twins, start) : twins.succeed(start));
  const { steps } = await status();
  for (let step = 1; step <= steps; step++) {
    while ((await status()).step.question) await twins.succeed('kafka-lab lab answer 1');
    const { commands } = dataOf(await twins.print('kafka-lab lab solution --format json'));
    // Some commands are meant to fail.
    for (const command of commands) await twins.print(command);
    await twins.succeed('kafka-lab lab check');
    if (step < steps) await twins.succeed('kafka-lab lab next');
  }
  const { score } = await status();
  expect(await handIn(twins, 'lab')).toMatchObject({ finished: true, stepsDone: steps, score });
}

/** The page's prompt enters the lab's folder itself. In bash, the lab shows the way there. */
async function startInOwnFolder({ browser, commandLine }: Twins, start: string): Promise<void> {
  outputOf(await browser.print(start));
  const [enterFolder] = /(?<=\$ )cd .*/.exec(outputOf(await commandLine.print(start)))!;
  outputOf(await commandLine.print(enterFolder));
}

/** Plays a drill in both shells. A first attempt gives up, to learn the cause and the solution. */
export async function playDrill(twins: Twins, file: string, language: string): Promise<void> {
  const start = `kafka-lab drill start ${Number.parseInt(file, 10)} --seed ${seedFor(language)} --lang ${language}`;
  await twins.succeed(start);
  const result = dataOf(await twins.print('kafka-lab drill finish --give-up --format json'));
  await twins.succeed(start);
  for (const command of repairOf(result)) await twins.succeed(command);
  expect(await twins.succeed('kafka-lab drill finish')).toMatch(/\b100\D+100\b/);
  expect(await handIn(twins, 'drill')).toMatchObject({ score: 100, drills: [{ score: { passed: true } }] });
}

/** Takes the example exam in the browser alone, because each sitting shuffles its choices. */
export async function takeExam(twins: Twins): Promise<void> {
  const run = async (command: string) => outputOf(await twins.browser.print(command), command);
  await run('kafka-lab exam start example');
  for (const _question of [1, 2, 3]) await run('kafka-lab exam answer 1 && kafka-lab exam next');
  await run('kafka-lab exam next --skip');
  await run('for id in 1 2 3; do kafka-lab drill repair disk $id; done');
  await run('kafka-lab drill diagnose slow-follower && kafka-lab exam next');
  const { questions, drills } = await handIn(twins, 'exam', '--exam example');
  expect(questions).toHaveLength(3);
  expect(drills.at(-1).score.passed).toBe(true);
}

interface DrillResult {
  readonly solution: readonly string[];
  readonly causes: readonly { readonly cause: string; readonly where: readonly string[] }[];
}

function repairOf({ solution, causes }: DrillResult): readonly string[] {
  const diagnoses = causes.map(({ cause, where }) => [cause, ...where.slice(0, 1)].join(':'));
  return [...solution, `kafka-lab drill diagnose ${diagnoses.join(' ')}`];
}

/** Writes a hand-in in the browser, and returns the command line's report on it. The browser must report the same. */
async function handIn(twins: Twins, kind: 'lab' | 'drill' | 'exam', reportOptions = '') {
  outputOf(await twins.browser.print(`kafka-lab ${kind} hand-in --name 김 --out hand-in.json`));
  await twins.commandLine.print('cat > hand-in.json', outputOf(await twins.browser.print('cat hand-in.json')));
  return dataOf(await twins.print(`kafka-lab lab report hand-in.json ${reportOptions} --format json`))[0];
}
