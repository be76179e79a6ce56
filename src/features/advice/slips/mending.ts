import { addressSlips } from './addresses';
import type { Call } from './call';
import { characterSlips } from './characters';
import { fileSlips } from './files';
import { jobSlips } from './jobs';
import { missingOptionSlips, missingSpaceSlips, missingValueSlips } from './missingOptions';
import { nameSlips } from './names';
import { optionValueSlips } from './optionValues';
import { settingSlips } from './settings';
import type { Situation, Slip, SlipFinder } from './slip';
import { strayWordSlips } from './strayWords';
import { unknownOptionSlips } from './unknownOption';

/** A command gets its slips mended one by one, and its parser reads it again after each. This limits the parses. */
const maxAttempts = 24;

export interface Mending {
  readonly slips: readonly Slip[];
  /** The command without any slip, if the tool accepts it. */
  readonly mended?: Call | undefined;
  /** Why the tool still refuses the command, if no slip says that. */
  readonly refusal?: string | undefined;
}

/** A slip in the words comes first, because it changes how the parser reads the rest. */
function findersFor({ reading, isAccepted, argv }: Call, { hasFailed }: Situation): readonly SlipFinder[] {
  // The conditions keep a right command from loading the code.
  const mayHaveOddCharacter = !isAccepted || argv.some((word) => /[^!-~]|^\\$/.test(word));
  return [
    mayHaveOddCharacter && characterSlips,
    missingValueSlips,
    hasFailed && missingSpaceSlips,
    reading.strayAt.length > 0 && strayWordSlips,
    reading.unknownAt !== undefined && unknownOptionSlips,
    hasFailed && addressSlips,
    hasFailed && optionValueSlips,
    jobSlips,
    reading.conflict !== undefined && missingOptionSlips,
    settingSlips,
    hasFailed && fileSlips,
    isAccepted ? nameSlips : missingOptionSlips,
  ].filter((finder) => finder !== false);
}

/** Of the slips that one finder offers, it takes the first that leads to a command which the tool accepts. */
export async function mend(call: Call, situation: Situation, attempts = { left: maxAttempts }): Promise<Mending> {
  for (const find of findersFor(call, situation)) {
    let likeliest: Mending | undefined;
    for await (const slip of find(call, situation)) {
      const next = slip.mended && attempts.left-- > 0 ? await call.parse(slip.mended.words) : undefined;
      if (!next)
        return likeliest ?? { slips: [slip], refusal: mayOverlookRefusal(find, call) ? call.refusal : undefined };
      // The correction has not run, so it gets all checks of a command that has failed.
      const rest = await mend(next, { ...situation, hasFailed: true }, attempts);
      const mending = { ...rest, slips: [slip, ...rest.slips] };
      if (rest.mended) return mending;
      likeliest ??= mending;
    }
    if (likeliest) return likeliest;
  }
  return { slips: [], mended: call.isAccepted ? call : undefined, refusal: call.refusal };
}

/** joptsimple ignores a stray word, and only the cluster judges most settings. */
function mayOverlookRefusal(finder: SlipFinder, { reading }: Call): boolean {
  return finder === settingSlips || (finder === strayWordSlips && !('arguments' in reading.grammar));
}
