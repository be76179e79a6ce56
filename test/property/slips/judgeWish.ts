import { splitShellWords } from '../../../src/base/text/typedWords';
import { hasFailed, hintsIn } from './judge';
import type { Terminal } from './terminal';
import type { Wish } from './wishes';

const server = '--bootstrap-server localhost:9092';

/** The topics, settings, groups and records an hour later, when all brokers are back. */
async function laterState(terminal: Terminal): Promise<string> {
  const output = async (line: string) => (await terminal.run(line, { isTerminal: false })).out;
  await output('kafka-lab clock advance 1h');
  await output('kafka-lab broker start 2');
  const parts = [];
  for (const line of [
    `kafka-topics ${server} --describe --exclude-internal`,
    `kafka-configs ${server} --describe --broker-defaults`,
    `kafka-consumer-groups ${server} --describe --group billing`,
    ...['orders', 'pay-eu', 'payments'].map((topic) => `kafka-lab ledger ${topic} --summary`),
  ])
    parts.push(await output(line));
  return parts.join('').replaceAll(/TopicId: \S+/g, '');
}

/**
 * Follows the note after a wish, as a learner would, and compares the result with that of the meant command.
 * @param noteOf replaces the note, to test this judge
 */
export async function judgeWish(terminal: Terminal, { typed, meant }: Wish, noteOf = (real: string) => real) {
  const run = (words: readonly string[]) => terminal.outcomeOf({ words, input: 'x\n' });
  terminal.restore();
  const note = noteOf(hintsIn((await run(typed.split(' '))).printed).find((hint) => hint.includes(' Try: ')) ?? '');
  const [text, offer] = note.split(' Try: ');
  if (offer === undefined) return undefined;
  const advisesUndo = text.includes('kafka-lab undo');
  if (advisesUndo) await run(['kafka-lab', 'undo']);
  if (hasFailed(await run(splitShellWords(offer).words))) return { note, flaw: 'the offer fails' };
  const afterOffer = await laterState(terminal);
  terminal.restore();
  if (!advisesUndo) await run(typed.split(' '));
  if (meant) await run(meant.split(' '));
  return { note, flaw: afterOffer === (await laterState(terminal)) ? undefined : 'the offer does something else' };
}
