import { readFileSync, writeFileSync } from 'node:fs';
import { splitFrontMatter } from '../../labs/frontMatter';
import { blocksIn, type ConsoleBlock, commandsOf, type Lab, type Setting } from '../../labs/lab';
import {
  type Act,
  actsOf,
  type Difference,
  differencesOf,
  isComparedIn,
  type PlayedBlock,
  playBlock,
} from '../../labs/play';
import { readConsoleGroups, readLab } from '../../labs/readLab';
import { savedLike } from '../../labs/savedText';
import { Stage } from '../../labs/stage';
import { languageOf, originalOf, translationsOf } from '../../labs/translation';
import { type PlayedSetting, updatedText, withBlocksOf } from '../../labs/update';
import { printEnvelope } from '../../text/envelope';
import { loadPaint, type Paint } from '../../text/paint';
import { type CliContext, CliRefusal } from '../context';
import type { FormatOption } from '../format';
import { type ConsentOptions, readLabText, requireConsent } from './consent';
import { differenceLine } from './differenceLine';

/** The options of `lab run`. */
export interface RunOptions extends ConsentOptions, FormatOption {
  readonly update?: boolean;
}

/** A Markdown file whose commands are run. */
export interface PlayedFile {
  readonly text: string;
  /** Undefined if the file is not a lab. */
  readonly lab: Lab | undefined;
}

/** Everything that is run of a file in one profile and variant. */
interface Script extends Setting {
  readonly prepare: (stage: Stage) => Promise<void>;
  readonly acts: readonly Act[];
}

/**
 * `kafka-lab lab run`: runs the console blocks of any Markdown file in a scratch folder. It compares the answers in the
 * file with the output, or updates them.
 * @throws CliRefusal if answers differ and are not updated
 */
export async function run(context: CliContext, file: string, options: RunOptions): Promise<void> {
  const { text, lab } = readPlayed(file);
  const groups = readConsoleGroups(text);
  const commands = lab
    ? commandsOf(lab)
    : groups.flatMap(({ blocks }) => blocks.flatMap(({ entries }) => entries.map(({ command }) => command)));
  if (commands.length === 0) throw new CliRefusal(`${file} has no console block with a command: ${'```'}console`);
  await requireConsent(context, file, commands, options);
  const played: PlayedSetting[] = [];
  for (const script of lab
    ? scriptsOf(lab)
    : [{ ...anywhere, prepare: async () => undefined, acts: blocksIn(groups, anywhere).map(asAct) }])
    played.push(await Stage.use(context, (stage) => play(stage, script)));
  const differences = played.flatMap(({ profile, variant, blocks }) =>
    blocks
      .filter(({ block }) => isComparedIn({ profile, variant }, block))
      .flatMap((block) => differencesOf(block).map((difference) => ({ profile, ...difference }))),
  );
  if (options.format === 'json')
    printEnvelope(context.print, 'lab-run', { file, commands: commands.length, differences });
  else {
    const paint = await loadPaint(context.colour);
    for (const difference of differences) showDifference(context, file, difference, paint);
    if (differences.length === 0) context.out(`${paint.good('ok')} ${file}: every answer is what its command prints`);
  }
  if (differences.length > 0 && !options.update)
    throw new CliRefusal(
      `${differences.length} answers differ. Lines with "+" are printed; write them into the file with: kafka-lab ` +
        `lab run ${file} --update`,
    );
  if (options.update) update(context, file, text, updatedText(text, groups, played), options);
}

/** The setting of a file that is not a lab. */
const anywhere: Setting = { profile: '', variant: 0 };
const asAct = (block: ConsoleBlock): Act => ({ kind: 'block', block });

/** @throws CliRefusal if the file cannot be played */
export function readPlayed(file: string): PlayedFile {
  if (languageOf(file) !== undefined)
    throw new CliRefusal(
      `${file} is a translation: its blocks are those of ${originalOf(file)}. Run that, with --update`,
    );
  const text = readLabText(file);
  const { lab, problems } =
    splitFrontMatter(text).yaml !== undefined ? readLab(text) : { lab: undefined, problems: [] };
  if (problems.length > 0)
    throw new CliRefusal(
      `${file}:${problems[0]!.line}: ${problems[0]!.message}. See all with: kafka-lab lab lint ${file}`,
    );
  return { text, lab };
}

/** Writes the file if it has changed. Updates its translations too, which have the same blocks. */
function update(context: CliContext, file: string, before: string, after: string, { format }: FormatOption): void {
  const say = (line: string) => format === 'json' || context.out(line);
  const write = (path: string, one: string, other: string) => {
    if (one === other) return;
    writeFileSync(path, savedLike(readFileSync(path), other));
    say(`Wrote ${path}`);
  };
  write(file, before, after);
  for (const path of translationsOf(file)) {
    const text = readLabText(path);
    const other = withBlocksOf(after, text);
    if (other === undefined)
      say(`${path} has other blocks than ${file}: write them by hand, then: kafka-lab lab lint ${path}`);
    else write(path, text, other);
  }
}

/** The scripts of a lab, one for each profile and variant. */
function scriptsOf(lab: Lab): readonly Script[] {
  const { front } = lab;
  return front.profiles.flatMap((profile) =>
    [...front.variants.keys()].map((variant) => ({
      profile,
      variant,
      prepare: async (stage: Stage) => stage.makeCluster(front, profile),
      acts: actsOf(lab, { profile, variant }),
    })),
  );
}

async function play(stage: Stage, { profile, variant, prepare, acts }: Script): Promise<PlayedSetting> {
  await prepare(stage);
  const blocks: PlayedBlock[] = [];
  for (const act of acts)
    if (act.kind === 'command') await stage.run(act.command);
    else if (act.kind === 'block') blocks.push(await playBlock(stage, act.block));
  return { profile, variant, blocks };
}

/** Prints an answer in a file that differs from the command's output. */
export function showDifference(
  context: CliContext,
  file: string,
  { profile, line, command, lines }: Difference & { readonly profile: string },
  paint: Paint,
): void {
  context.out(`${file}:${line}: ${profile === '' ? '' : `${profile}: `}$ ${command}`);
  for (const each of lines) context.out(differenceLine(each, paint));
}
