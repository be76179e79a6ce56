import { shellText } from '../../../base/text/shell';
import { activeLab } from '../../../storage/locations/clusterPaths';
import { drillLabId, hasSitting, isDrillRunning } from '../../../storage/locations/drillFolder';
import { isPractising } from '../../../storage/locations/practiceFolder';
import type { CliContext } from '../../common/command/context';
import { localized } from '../../common/command/language';
import { roundVerbs } from '../../course/practice/round/openCommands';

/** The commands that only a prompt has. */
export const shortWords: readonly string[] = ['answer', 'check', 'help', 'hint', 'next', 'undo'];

/** A lab's word in the place of a command. It may be the name of a function that the line defines. */
const labWord = /(?<=^|(?:&&|\|\||;) *)(?:answer|check|hint|next|undo)(?=$|[ ;&|>])(?! *\()/g;

/** Replaces words such as `hint` by their commands, in a line that begins with one of them. */
export function withLongCommands(context: CliContext, line: string): string {
  const inRound = isPractising() ? commandInRound(line) : undefined;
  if (inRound) return inRound;
  if (line.search(labWord) !== 0) return line;
  // After a quote or a line break, such a word may be data.
  return line.replace(/^[^'"\n]*/, (start) => start.replace(labWord, (word) => commandFor(context, word)));
}

function commandInRound(line: string): string | undefined {
  if (line === 'goal') return 'kafka-lab practice status';
  // No program has a name such as "2,3", "30 h", "Isr: 2", "broker 2" or "orders-1".
  if (/^(?:(?:\w+: *|brokers? |partitions? )?\d[\d, ]*\p{L}*|[a-z]+-\d+)$/u.test(line))
    return `kafka-lab practice answer ${line}`;
  return roundVerbs.includes(line) ? `kafka-lab practice ${line}` : undefined;
}

function commandFor(context: CliContext, word: string): string {
  if (word === 'undo') return 'kafka-lab undo';
  if (word === 'answer' && hasSitting(context.home) && [undefined, drillLabId].includes(activeLab(context.home)))
    return 'kafka-lab exam answer';
  if (word === 'hint' && activeLab(context.home) === drillLabId) return 'kafka-lab drill hint';
  if (!isDrillRunning()) return `kafka-lab lab ${word}`;
  // `drill finish` cannot be taken back, so no short word runs it.
  return shellText(['echo', localized(context, ['A drill has no steps. After the repair: kafka-lab drill finish'])]);
}
