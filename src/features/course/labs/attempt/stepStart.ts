import type { StoredCluster } from '../../../../sim/model/storedCluster';
import type { SandboxHost } from '../running/sandbox';

/**
 * The offset in the history at which the learner's work on a step begins. `undo` can go back past the step's beginning,
 * and what the learner does then belongs to the step too.
 */
export function firstOffsetOfStep(host: SandboxHost, cluster: string, stepStart: string): number {
  const read = <T>(path: string, action: (view: StoredCluster) => T): T =>
    host.withCluster(path, (session) => session.read(action));
  const textsOf = (path: string, firstOffset: number, lastOffset: number) =>
    read(path, (view) => Array.from(view.past.records({ firstOffset, lastOffset }), (each) => JSON.stringify(each)));
  const last = read(stepStart, (view) => view.past.lastOffset());
  if (textsOf(stepStart, last, last).join() === textsOf(cluster, last, last).join()) return last + 1;
  const present = textsOf(cluster, 0, last);
  const differing = textsOf(stepStart, 0, last).find((text, at) => text !== present[at])!;
  return (JSON.parse(differing) as { readonly offset: number }).offset;
}
