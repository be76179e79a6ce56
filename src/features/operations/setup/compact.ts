import { fileSystem } from '../../../host/host';
import type { CliContext } from '../../common/command/context';
import { localized } from '../../common/command/language';

/** `kafka-lab compact` */
export function compactCluster(context: CliContext): void {
  const { path } = context;
  const session = context.open();
  const before = fileSizeMb(path);
  session.store.compact();
  context.out(localized(context, ['Compacted {0}: {1} MB -> {2} MB', path, before, fileSizeMb(path)]));
}

function fileSizeMb(path: string): string {
  return (fileSystem().status(path).size / 1e6).toFixed(1);
}
