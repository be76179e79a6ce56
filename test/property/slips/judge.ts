import { splitShellWords } from '../../../src/base/text/typedWords';
import type { Damage } from './damages';

export const columns = 80;
/** The prompt takes the 24th. */
const rows = 23;

export interface Outcome {
  readonly exitCode: number;
  /** Both streams, in the order in which they were printed. */
  readonly printed: string;
  /** Standard output and the cluster's state. */
  readonly effect: string;
}

const hintPattern = /^kafka-lab: .*(?:\n +\S.*)*/gm;
const notice = /That does not happen here|repeated warnings left out|The speed figures|cluster's (?:clock|time)/;
const aboutCluster = /: kafka-lab [a-z]|min\.insync\.replicas(?:=\d+)? is|No election was needed|--from-beginning$/;
const errorLine = /\] ERROR |^Error|error: |Exception|does not exist/;
/** The usual end of a consumer with --timeout-ms. */
const consumerTimeout = /.*ERROR Error processing message, terminating.*\n.*TimeoutException.*/;

const kafkasLines = ({ printed }: Outcome) => printed.replace(hintPattern, '').replace(consumerTimeout, '').split('\n');

export const hasFailed = (outcome: Outcome) =>
  outcome.exitCode !== 0 || kafkasLines(outcome).some((line) => errorLine.test(line));

/** Each hint as one line, without the notices about the simulation. */
export const hintsIn = (printed: string) =>
  (printed.match(hintPattern) ?? [])
    .map((hint) => hint.replace(/(?: \\)?\n +/g, ' '))
    .filter((hint) => !notice.test(hint));

/** The lines that are still completely on the screen. */
function screenOf({ printed }: Outcome): string {
  const lines = printed.replace(/\n$/, '').split('\n');
  let height = 0;
  const lastHidden = lines.findLastIndex((line) => {
    const width = [...line].reduce((sum, character) => sum + (character === '\t' ? 8 - (sum % 8) : 1), 0);
    height += Math.max(1, Math.ceil(width / columns));
    return height > rows;
  });
  return lines.slice(lastHidden + 1).join('\n');
}

export function flawOfRightCommand({ printed }: Outcome): string | undefined {
  const isSlipNote = (hint: string) => hint.includes(' Try: ') || !aboutCluster.test(hint);
  return hintsIn(printed).some(isSlipNote) ? 'a note for a right command' : undefined;
}

/** @param rerun runs a command in the state before the damaged one */
export async function flawOfSlip(
  { kind, mayBeRight }: Pick<Damage, 'kind' | 'mayBeRight'>,
  original: Outcome,
  damaged: Outcome,
  rerun: (words: readonly string[]) => Promise<Outcome>,
): Promise<string | undefined> {
  // The original works, unless the damaged command has run. After a missing word, the correction may be another one.
  const mustPassTrial = hasFailed(damaged) && kind !== 'missing word';
  for (const hint of hintsIn(damaged.printed)) {
    if (mustPassTrial && hint.includes('After that correction')) return 'a trial that fails';
    const [, correction] = hint.split(' Try: ');
    if (correction === undefined) continue;
    const { words, needsShell } = splitShellWords(correction);
    if (needsShell) return 'a correction that is not one quoted command';
    const corrected = await rerun(words);
    if (hasFailed(corrected)) return 'a correction that fails';
    if (corrected.effect !== original.effect) return 'a correction with another effect';
  }
  const screen = screenOf(damaged);
  if (hintsIn(screen).some((hint) => !hintsIn(original.printed).includes(hint))) return undefined;
  if (!hasFailed(damaged)) return mayBeRight || damaged.effect === original.effect ? undefined : 'no note';
  if (kind !== 'missing word') return 'no hint';
  // The error of a parser has no mark, and comes before the usage text.
  const lines = kafkasLines(damaged);
  const error = lines.find((line) => errorLine.test(line)) ?? lines.find((line) => line !== '');
  return error && screen.includes(error) ? undefined : 'no reason on the screen';
}
