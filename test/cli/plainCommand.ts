import { ResultNotes } from '../../src/base/text/commandResult';
import { commandStreams } from '../../src/features/common/command/commandStreams';
import { currentCommand } from '../../src/host/process/commandState';
import { capturingStreams } from '../../src/host/terminal/streams';

/** The invocation of the running code with streams that drop their text, for a context that a test builds itself. */
export function plainCommand() {
  const invocation = currentCommand();
  const given = capturingStreams(new Uint8Array(), () => undefined);
  return { invocation, streams: commandStreams(given, invocation, new ResultNotes([])) };
}
