import { english, type Phrase } from '../../../base/text/phrase';
import { shellText } from '../../../base/text/shell';
import { ShownCommands } from '../../common/command/shownCommands';
import type { ToolRun } from '../../common/command/toolWatcher';
import { inOneText } from '../explain/hints/reasons/reason';
import { addressSlips } from './addresses';
import { Call } from './call';
import { characterSlips } from './characters';
import { fileSlips } from './files';
import { jobSlips } from './jobs';
import { missingOptionSlips, missingValueSlips } from './missingOptions';
import { nameSlips } from './names';
import { optionValueSlips } from './optionValues';
import { settingsOf } from './settingPlaces';
import { settingSlips } from './settings';
import type { Situation, Slip, SlipFinder } from './slip';
import { strayWordSlips } from './strayWords';
import { unknownOptionSlips } from './unknownOption';

/** A command gets its slips mended one by one, and its parser reads it again after each. This limits the parses. */
const maxAttempts = 24;
/** Two texts and the command fit on a small screen, also above the verdict of a lab. */
const maxTexts = 2;

interface Mending {
  readonly slips: readonly Slip[];
  /** The command without any slip, if the tool accepts it. */
  readonly mended?: Call | undefined;
}

/** The note on the mistakes in a typed command, and whether they explain its failure. Undefined for a right command. */
export async function slipNote(
  run: ToolRun,
  { profile, ...facts }: Pick<Situation, 'view' | 'packageFolder'> & Pick<Call, 'profile'>,
): Promise<{ readonly text: Phrase; readonly isCause: boolean } | undefined> {
  const { parsed, words, files, hasFailed, firstOffset, unreadFile } = run;
  if (!parsed?.reading) return undefined;
  const call = new Call(words, parsed, profile, files);
  const showsHelp = !call.isAccepted && call.refusal === undefined;
  if (showsHelp) return undefined;
  const mending = await mend(call, { ...facts, hasFailed, firstOffset, unreadFile }, { left: maxAttempts });
  if (mending.slips.length === 0) return undefined;
  const isUnconnected = run.trace.all.some(({ kind }) => kind === 'bootstrap');
  const explainsFailure = ({ effect }: Slip) => (isUnconnected ? effect === 'no-connection' : effect !== 'ignored');
  // A drill has no undo.
  const text = textOf(mending, { needsUndo: !hasFailed && call.has('create') && facts.view !== undefined });
  return {
    text: hasFailed || isUnconnected ? text : ['Kafka accepts this, but it may not be what you meant. {0}', text],
    isCause: !call.isAccepted || mending.slips.some(explainsFailure),
  };
}

/** A slip in the words comes first, because it changes how the parser reads the rest. */
function findersFor({ reading, isAccepted, argv }: Call, { hasFailed }: Situation): readonly SlipFinder[] {
  // The conditions keep a right command from loading the code.
  const mayHaveOddCharacter = !isAccepted || argv.some((word) => /[^!-~]|^\\$/.test(word));
  return [
    mayHaveOddCharacter && characterSlips,
    missingValueSlips,
    reading.strayAt.length > 0 && strayWordSlips,
    reading.unknownAt !== undefined && unknownOptionSlips,
    hasFailed && addressSlips,
    hasFailed && optionValueSlips,
    jobSlips,
    settingSlips,
    hasFailed && fileSlips,
    isAccepted ? nameSlips : missingOptionSlips,
  ].filter((finder) => finder !== false);
}

/** Of the slips that one finder offers, it takes the first that leads to a command which the tool accepts. */
async function mend(call: Call, situation: Situation, attempts: { left: number }): Promise<Mending> {
  for (const find of findersFor(call, situation)) {
    let likeliest: Mending | undefined;
    for await (const slip of find(call, situation)) {
      const next = slip.mended && attempts.left-- > 0 ? await call.parse(slip.mended) : undefined;
      if (!next) return likeliest ?? { slips: [slip] };
      // The correction has not run, so it gets all checks of a command that has failed.
      const rest = await mend(next, { ...situation, hasFailed: true }, attempts);
      const mending = { ...rest, slips: [slip, ...rest.slips] };
      if (rest.mended) return mending;
      likeliest ??= mending;
    }
    if (likeliest) return likeliest;
  }
  return { slips: [], mended: call.isAccepted ? call : undefined };
}

function textOf({ slips, mended }: Mending, { needsUndo }: { readonly needsUndo: boolean }): Phrase {
  const texts = [...new Map(slips.map(({ text }) => [english(text), text])).values()];
  // The last slip may be the one without a correction.
  const text = inOneText(texts.length > maxTexts ? [texts[0]!, texts.at(-1)!] : texts);
  const words = mended?.words ?? slips.at(-1)!.otherWay;
  if (!words) return text;
  const command = new ShownCommands().text(shellText(words));
  if (!mended) return ['{0} Begin with: {1}', text, command];
  if (needsUndo) return ['{0} Try: {1}', ['{0} The topic exists now, so run kafka-lab undo first.', text], command];
  return [mayRemoveRecords(mended) ? '{0} Careful, this can remove records. Try: {1}' : '{0} Try: {1}', text, command];
}

function mayRemoveRecords(call: Call): boolean {
  if (call.tool === 'kafka-topics' && call.has('delete')) return true;
  if (call.has('offset-json-file') || call.value('election-type')?.toLowerCase() === 'unclean') return true;
  const removes = /^(?:log\.)?(?:retention\.|cleanup\.policy)|^unclean\./;
  return call.has('alter') && settingsOf(call).some(({ name, value }) => removes.test(name) && value !== 'false');
}
