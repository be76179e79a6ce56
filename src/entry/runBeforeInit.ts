import { defaultProfileId, profiles } from '../base/profiles/profiles';
import { unseededRandom } from '../host/process/commandState';
import type { Streams } from '../host/terminal/streams';
import type { Tool } from '../kafka/tools/tool';
import { runWithoutCluster } from '../kafka/tools/withoutCluster';

/** Without a cluster, a tool has the default profile and no seed. */
export function runBeforeInit(tool: Tool, argv: readonly string[], { output }: Streams): Promise<number> {
  return runWithoutCluster(tool, {
    argv,
    profile: profiles[defaultProfileId],
    environment: { random: { bytes: (length) => Uint8Array.from({ length }, () => unseededRandom(256)) } },
    out: (line) => output.write(1, `${line}\n`),
    err: (line, end = '\n') => output.write(2, line + end),
    write: (text) => output.write(1, text),
  });
}
