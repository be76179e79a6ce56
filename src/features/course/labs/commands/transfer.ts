import { fixedCommand } from '../../../../base/text/phrase';
import { absolutePath } from '../../../../host/process/commandState';
import { activeLab, clusterFileIn, labFolder, setActiveLab } from '../../../../storage/locations/clusterPaths';
import { drillLabId } from '../../../../storage/locations/drillFolder';
import type { CliContext } from '../../../common/command/context';
import { suggestedCommand } from '../../../common/command/hints/suggestedCommand';
import { printWrapped } from '../../../common/command/printing/output';
import { writeBrokerLogs } from '../../../operations/servers/brokerLogs';
import {
  exportCluster,
  type ForceOption,
  forceHint,
  hintAtPrivateData,
  importCluster,
} from '../../../operations/snapshots/transfer';
import { keepIfDamaged } from '../attempt/damagedFiles';
import { LabAttempt } from '../attempt/labAttempt';
import { mayBePackedLab, packLab, unpackLab } from '../attempt/packedLab';
import { bestAttemptFile, keepBestAttempt } from '../handIns/bestAttempt';

/** `kafka-lab export` */
export function exportLabOrCluster(context: CliContext, file: string, options: ForceOption): void {
  const path = absolutePath(file);
  const lab = activeLab(context.home);
  if (lab === undefined || lab === drillLabId) return exportCluster(context, file, options);
  packLab(context.home, lab, path, forceHint(['export'], file, options));
  printWrapped(context, [
    'Wrote the lab {0} with your progress to {1}. Continue it elsewhere with: {2}',
    lab,
    path,
    suggestedCommand(['kafka-lab', 'import', file]),
  ]);
  hintAtPrivateData(context);
}

/** `kafka-lab import` */
export function importLabOrCluster(context: CliContext, file: string, options: ForceOption): void {
  const path = absolutePath(file);
  if (!mayBePackedLab(path)) return importCluster(context, ['import'], file, options);
  const lab = unpackLab(path, context.home, forceHint(['import'], file, options), (id) => keepResultOf(context, id));
  setActiveLab(context.home, lab);
  writeBrokerLogs(context, clusterFileIn(labFolder(context.home, lab)));
  return printWrapped(context, [
    'Loaded the lab {0} with its progress. Continue it with: {1}',
    lab,
    fixedCommand`kafka-lab lab`,
  ]);
}

function keepResultOf(context: CliContext, id: string): void {
  const attempt = LabAttempt.find(context, context.home, id);
  if (!attempt) return;
  keepIfDamaged(context, bestAttemptFile(attempt.folder));
  keepBestAttempt(attempt);
}
