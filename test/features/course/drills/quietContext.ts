import { serviceContext } from '../../../../src/entry/commands';
import { capturingStreams } from '../../../../src/host/terminal/streams';

/** The context of a command that runs in the test's process, and prints nothing. */
export function quietContext() {
  const streams = capturingStreams(new Uint8Array(), () => undefined);
  return serviceContext(streams, ['kafka-lab']);
}
