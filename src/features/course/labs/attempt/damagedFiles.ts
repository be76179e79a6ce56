import type { Message } from '../../../../base/text/phrase';
import { unlessFailed } from '../../../../base/unlessFailed';
import { ClusterFileError } from '../../../../host/files/fileErrors';
import { progressFileIn } from '../../../../storage/files/labProgress';
import type { StateFile } from '../../../../storage/files/stateFile';
import { labFolder, startedLabIds } from '../../../../storage/locations/clusterPaths';
import type { CliContext } from '../../../common/command/context';
import { localized } from '../../../common/command/language';

/** Call it before you replace or remove a file of state. @throws ClusterFileError */
export function keepIfDamaged(context: CliContext, file: StateFile<unknown>): void {
  const message = file.keepIfDamaged();
  if (message) context.err(localized(context, message));
}

function damageOf(home: string, id: string): Message | undefined {
  const { path, isDamaged } = progressFileIn(labFolder(home, id));
  return isDamaged
    ? ['{0} is damaged. Repair it, or begin again: kafka-lab lab start {1} --again', path, id]
    : undefined;
}

/** @throws ClusterFileError */
export function requireIntactProgress(home: string, id: string): void {
  const damage = damageOf(home, id);
  if (damage) throw new ClusterFileError(damage);
}

/** For a command that reads all labs, and leaves out the damaged ones. */
export function warnOfDamagedLabs(context: CliContext): void {
  for (const id of startedLabIds(context.home)) {
    const damage = unlessFailed(() => damageOf(context.home, id));
    if (damage) context.err(localized(context, damage));
  }
}
