import { readTextIfReadable } from '../../../../host/files/wholeText';
import { currentHost } from '../../../../host/host';
import type { ToolCall, ToolInput } from '../../../../kafka/tools/tool';
import { readPreparedText } from '../../../../storage/files/preparedFiles';
import { recorderOf } from '../../../../storage/sessions/openSessions';
import { flushBeforeWait, wholeInput } from '../commandStreams';
import type { CommandStreams } from '../context';
import { hintAtByteOrderMark } from '../hints/byteOrderHint';
import type { ToolWatcher } from './toolWatcher';

/** Every byte order mark begins with this byte or a higher one. */
const lowestMarkByte = 0xef;

/** How one of Kafka's tools reads files, its standard input and typed lines. */
export function toolInput(
  streams: CommandStreams,
  watcher: ToolWatcher | undefined,
): ToolInput & Pick<ToolCall, 'readFile'> {
  let hasReadInput = false;
  return {
    readFile: (path, encoding) => {
      const text = readTextIfReadable(path, encoding) ?? readPreparedText(path, encoding);
      watcher?.noteFile(path, text);
      if (text && text.charCodeAt(0) >= lowestMarkByte) hintAtByteOrderMark(streams, text, path);
      return text;
    },
    get isTerminal() {
      return streams.isTerminal(0) && streams.isTerminal(1);
    },
    readInput: () => wholeInput(streams),
    prepareToPoll: async () => streams.waitForInput?.('takeInput'),
    pollInput: () => {
      const chunk = streams.takeInput();
      if (typeof chunk === 'string' || hasReadInput) return chunk;
      hasReadInput = true;
      if (chunk[0]! >= lowestMarkByte) hintAtByteOrderMark(streams, chunk);
      return chunk;
    },
    readLine: async (prompt, meanwhile) => {
      if (watcher?.mayHintBeforeWait) await watcher.beforeWait();
      flushBeforeWait(streams);
      const run = () => {
        meanwhile?.run();
        flushBeforeWait(streams);
      };
      const work = meanwhile && { ...meanwhile, run };
      const recorder = recorderOf(streams.invocation);
      recorder?.beginWait();
      const line = await (streams.readLine
        ? streams.readLine(prompt, work)
        : currentHost().terminal.readLine(prompt, work));
      recorder?.noteLine(line);
      return line;
    },
  };
}
