import type { Sentence } from '../../../../base/text/korean/sentences';
import { english, type Message, type Phrase } from '../../../../base/text/phrase';
import { type CallReader, optionValue } from '../../../../base/typedCall';
import { dirname } from '../../../../host/paths';
import { type CliContext, CliRefusal } from '../../../common/command/context';
import { bundledLabsFolder, frontMattersIn } from '../../labs/catalog/labCatalog';
import { readLabText } from '../../labs/commands/labText';
import type { DrillLinter } from '../../labs/commands/lint';
import type { Finding } from '../../labs/format/finding';
import { languageOf, originalOf } from '../../labs/format/translation';
import { DrillCatalog, type DrillFile } from '../format/catalog';
import { conditionErrors, translatedConditionErrors } from '../format/passages';
import { isDrillText, readDrill, readTranslation } from '../format/readDrill';
import { statePhrases } from '../incident/applications';
import { distractions } from '../incident/distractions';
import {
  type FixedChoices,
  fill,
  type Incident,
  maxLevel,
  placeholderPattern,
  type Scenario,
  scenarioOf,
} from '../incident/scenario';
import { kindOf, type Move, movesOf, moveText } from '../playing/moves';
import type { Play } from '../playing/play';
import { failedChecks, Stage, solutionOf } from '../scoring/replay';
import { blindStrategies, blindStrategyErrors, type StrategyName } from './blindStrategies';
import { shortcuts } from './shortcuts';

/** What `kafka-lab lab lint` has found in a drill's file. */
interface DrillVerdict {
  readonly errors: readonly Finding[];
  readonly warnings: readonly Finding[];
  /** The blind strategies that pass the drill in some profile. Undefined if the drill was not played. */
  readonly blindPasses?: readonly StrategyName[];
}

/** One way to set a drill up. */
export interface Trial {
  readonly seed: number;
  readonly level: number;
  readonly fixed: FixedChoices;
}

/** The ways to pass a drill without its solution that some trial has found. */
interface Passes {
  readonly blind: Set<StrategyName>;
  readonly shortcuts: Set<Sentence>;
}

/** The part of `kafka-lab lab lint` that checks drills. */
export const drillLinter: DrillLinter = { isDrill: isDrillText, lint: lintDrill, errorsOfAll: blindStrategyErrors };

/**
 * Checks a drill or its translation. It plays the drill in each profile, with each distraction and second fault.
 * @param select chooses a part of these trials
 */
export async function lintDrill(
  context: CliContext,
  path: string,
  text: string,
  select: (trials: readonly Trial[]) => readonly Trial[] = (trials) => trials,
): Promise<DrillVerdict> {
  if (languageOf(path) !== undefined) return { errors: translationErrors(path, text), warnings: [] };
  const { problems } = readDrill(text);
  if (problems.length > 0) return { errors: problems.map((problem) => ({ ...problem, lines: [] })), warnings: [] };
  const { catalog, file } = DrillCatalog.ofFile(context.packageFolder, path);
  const errors = referenceErrors(context, catalog, file).map((message) => finding(message));
  if (errors.length > 0) return { errors, warnings: [] };
  const passes: Passes = { blind: new Set(), shortcuts: new Set() };
  for (const { seed, level, fixed } of select(trialsOf(catalog, file))) {
    const scenario = scenarioOf(catalog, file, seed, level, fixed);
    const label = [
      scenario.profile,
      `level ${level}`,
      ...scenario.incidents.slice(1).map((each) => each.file.drill.id),
    ];
    if (fixed.distraction !== undefined) label.push(`distraction ${fixed.distraction + 1}`);
    const found = await playErrors(context, catalog, scenario, passes);
    errors.push(...found.map((each): Finding => ({ ...each, message: ['{0}: {1}', label.join(', '), each.message] })));
    // The same error would repeat in most other trials.
    if (errors.length > 0) return { errors, warnings: [] };
  }
  const warnings = [...passes.shortcuts].map((name) => finding(['{0} passes this drill', [name]]));
  return { errors, warnings, blindPasses: [...passes.blind] };
}

function finding(message: Message, lines: readonly string[] = []): Finding {
  return { line: 1, message, lines };
}

function trialsOf(catalog: DrillCatalog, { drill }: DrillFile): readonly Trial[] {
  return [
    ...drill.profiles.map((profile) => ({ level: 1, fixed: { profile } })),
    ...distractions.map((_, distraction) => ({ level: 2, fixed: { distraction } })),
    ...drill.second.flatMap((second) =>
      drill.profiles
        .filter((profile) => catalog.findById(second)!.drill.profiles.includes(profile))
        .map((profile) => ({ level: maxLevel, fixed: { second, profile } })),
    ),
  ].map((trial, index) => ({ ...trial, seed: index + 1 }));
}

function referenceErrors(context: CliContext, catalog: DrillCatalog, { path, drill }: DrillFile): readonly Message[] {
  const errors: Message[] = [];
  if (!catalog.symptom(drill.symptom)) errors.push(['symptoms.yaml has no symptom {0}', drill.symptom]);
  const labs = [bundledLabsFolder(context.packageFolder), dirname(path)].flatMap((folder) =>
    frontMattersIn(folder, 'en'),
  );
  if (!labs.some(({ id }) => id === drill.lab)) errors.push(['it requires {0}, and there is no such lab', drill.lab]);
  if (catalog.files.some((other) => other.drill.id === drill.id && other.path !== path))
    errors.push(['another drill has the id {0}', drill.id]);
  for (const id of drill.second) {
    const second = catalog.findById(id)?.drill;
    if (!second || second.brokers > drill.brokers || !second.profiles.some((each) => drill.profiles.includes(each)))
      errors.push(['the second fault {0} must be a drill with a common profile, and without more brokers', id]);
  }
  return errors;
}

async function playErrors(
  context: CliContext,
  catalog: DrillCatalog,
  scenario: Scenario,
  passes: Passes,
): Promise<readonly Finding[]> {
  try {
    return await Stage.use(context, scenario, async (stage) => {
      const { readCall } = context;
      const [incident] = scenario.incidents;
      const errors = [...placeholderErrors(incident), ...symptomErrors(stage.copy(), catalog, incident)];
      for (const each of scenario.incidents) errors.push(...(await evidenceErrors(stage.copy(), each)));
      errors.push(...(await firstCommandErrors(stage, incident)));
      errors.push(...conditionErrors(stage.copy(), incident).map((message) => finding(message)));
      // A look does not depend on distractions or a second fault, so one level is enough to try it.
      const { drill } = incident.file;
      const { solution, prevention } = scenario.level === 1 ? drill.withLooks : drill;
      const shown = [...solution, ...prevention].map((command) => fill(command, incident.values));
      const moves = movesOf([...solutionOf(scenario.incidents.slice(1)), ...shown], readCall);
      errors.push(...closedCommandErrors(moves, readCall));
      const best = await (shown.length > drill.solution.length ? stage.play(moves) : stage.playSolution());
      for (const { move } of best.steps.filter(({ hasFailed }) => hasFailed))
        errors.push(finding(['this command of the solution fails: {0}', moveText(move)]));
      for (const problem of best.problems) errors.push(finding(['after the solution: {0}', problem]));
      if (errors.length === 0 && scenario.level === 1) await findPasses(stage, passes);
      return errors;
    });
  } catch (error) {
    if (error instanceof CliRefusal) return [finding(error.phrase)];
    throw error;
  }
}

async function findPasses(stage: Stage, passes: Passes): Promise<void> {
  const best = await stage.playSolution();
  const isPass = async (commands: readonly string[]) => {
    const { problems, lostRecords } = await stage.play(movesOf(commands, stage.readCall));
    return problems.length === 0 && lostRecords <= best.lostRecords;
  };
  const atAlert = stage.copy();
  for (const [name, commandsFor] of Object.entries(blindStrategies))
    if (await isPass(atAlert.read(commandsFor))) passes.blind.add(name as StrategyName);
  // Then a shortcut without any effect would pass too.
  if (passes.blind.has('doing nothing')) return;
  const wordsOfSolution = stage.solution.flatMap((command) => command.split(/[ ,]/));
  for (const { name, word, followsSolution, commandsFor } of shortcuts) {
    const commands = atAlert.read(commandsFor).map((command) => fill(command, stage.scenario.incidents[0].values));
    if (commands.length === 0 || (word !== undefined && wordsOfSolution.includes(word))) continue;
    if (await isPass([...(followsSolution ? stage.solution : []), ...commands])) passes.shortcuts.add(name);
  }
}

function placeholdersIn(texts: readonly string[]): ReadonlySet<string> {
  return new Set(texts.flatMap((text) => [...text.matchAll(placeholderPattern)].map(([, name]) => name!)));
}

function placeholderErrors({ file: { drill }, values }: Incident): readonly Finding[] {
  const texts = [
    drill.story ?? '',
    drill.command ?? '',
    ...drill.where,
    ...drill.sensible,
    ...drill.setup,
    ...drill.checks,
    ...drill.withLooks.solution,
    ...Object.values(drill.texts),
  ];
  return [...placeholdersIn(texts)]
    .filter((name) => !Object.hasOwn(values, name))
    .map((name) => finding(['there is no placeholder {0}', `{${name}}`]));
}

async function firstCommandErrors(stage: Stage, { file: { drill }, values }: Incident): Promise<readonly Finding[]> {
  if (drill.command === undefined) return [];
  const { readCall } = stage;
  const moves = movesOf([fill(drill.command, values)], readCall);
  if (moves.some((each) => isForbidden(each, readCall))) return closedCommandErrors(moves, readCall);
  const errors: Finding[] = [];
  for (const move of moves.filter(({ words }) => ['look', 'run'].includes(kindOf(words, readCall)))) {
    const { exitCode, output } = await stage.copy().runRecorded(move);
    if (exitCode !== 0)
      errors.push(finding(['the first command fails: {0}', moveText(move)], output.split('\n').slice(-maxOutputLines)));
  }
  return errors;
}

/** The alert must be true. */
function symptomErrors(play: Play, catalog: DrillCatalog, { file, values }: Incident): readonly Finding[] {
  const { failing, checks = [] } = catalog.symptom(file.drill.symptom)!;
  const problems: Phrase[] = [
    ...failedChecks(
      play,
      checks.map((check) => fill(check, values)),
    ),
  ];
  const name = values[failing === 'producer' ? 'producer' : 'group']!;
  if (failing && play.application(name).state === 'working') problems.push(['the application {0} works', name]);
  return problems.map((problem) => finding(['the alert is not true: {0}', problem]));
}

/** `kafka-lab log --dir` is open, but a drill's file must not write files. */
function isForbidden({ words }: Move, readCall: CallReader): boolean {
  const kind = kindOf(words, readCall);
  return kind === 'closed' || (kind === 'look' && optionValue(readCall(words)!, 'dir') !== undefined);
}

function closedCommandErrors(moves: readonly Move[], readCall: CallReader): readonly Finding[] {
  return moves
    .filter((each) => isForbidden(each, readCall))
    .map(({ words }) => finding(['a learner cannot run this command, or it needs a shell: {0}', words.join(' ')]));
}

/** The cause must be visible with open commands. */
async function evidenceErrors(play: Play, { file, values }: Incident): Promise<readonly Finding[]> {
  const { readCall } = play;
  const errors: Finding[] = [];
  const commands: string[] = [];
  const squeezed = (text: string) => text.replaceAll(/[\s\u2502]+/g, ' ').trim();
  for (const { command, expectedOutput } of file.drill.evidence) {
    commands.push(fill(command, values));
    const moves = movesOf(commands, readCall);
    if (moves.length === movesOf(commands.slice(0, -1), readCall).length) continue; // The command writes a file.
    const move = moves.at(-1)!;
    if (isForbidden(move, readCall)) return closedCommandErrors([move], readCall);
    const lines = (await outputOf(play, move)).split('\n');
    for (const expected of fill(expectedOutput, values).split('\n').map(squeezed))
      if (!lines.some((line) => squeezed(line).includes(expected)))
        errors.push(finding(['{0} does not print: {1}', moveText(move), expected], lines.slice(-maxOutputLines)));
  }
  return errors;
}

const maxOutputLines = 25;

async function outputOf(play: Play, move: Move): Promise<string> {
  const [, command, subcommand, name] = move.words;
  if (command === 'drill' && subcommand === 'apps')
    return play.state.applications
      .filter((each) => name === undefined || each.name === name)
      .flatMap(({ settings, log, state }) => [
        english(statePhrases[state]),
        ...Object.entries(settings).map((pair) => pair.join('=')),
        ...log,
      ])
      .join('\n');
  const kind = kindOf(move.words, play.readCall);
  if (kind === 'wait') play.payFor(move);
  return ['look', 'run'].includes(kind) ? (await play.runRecorded(move)).output : '';
}

function translationErrors(path: string, text: string): readonly Finding[] {
  const { translation, problems } = readTranslation(text);
  if (!translation) return problems.map((problem) => ({ ...problem, lines: [] }));
  const original = readDrill(readLabText(originalOf(path))).drill;
  if (original?.id !== translation.id)
    return [finding(['its original, {0}, is not a drill with this id', originalOf(path)])];
  const [strange] = translatedConditionErrors(original.texts, translation.texts);
  if (strange) return [finding(strange)];
  const known = placeholdersIn([JSON.stringify(original)]);
  return [...placeholdersIn([translation.story ?? '', ...Object.values(translation.texts)])]
    .filter((name) => !known.has(name))
    .map((name) => finding(['there is no placeholder {0}', `{${name}}`]));
}
