import { shellText } from '../../../../base/text/shell';
import { currentHost } from '../../../../host/host';
import { absolutePath } from '../../../../host/process/commandState';
import { operatorFolderOf } from '../../../../storage/locations/operatorFolder';
import { canOfferShell } from '../../../common/command/hints/shellOffer';
import type { LabAttempt } from '../attempt/labAttempt';

/** The command that leads to the operator's folder. Empty if the lab has none, or if the learner is in it. */
export function wayToFolder({ lab, folder }: LabAttempt): readonly string[] {
  const target = lab.frontMatter.operator ? operatorFolderOf(folder.cluster) : undefined;
  return target === undefined || target === absolutePath('.') ? [] : [shellText(['cd', target])];
}

/** What gives the user's own shell the lab's folder, and a `sleep` that moves its clock. Our prompts have both. */
export function operatorSetUp(attempt: LabAttempt): readonly string[] {
  const way = canOfferShell() ? wayToFolder(attempt) : [];
  if (way.length === 0) return [];
  return currentHost().shell.userShell === 'windows'
    ? ['kafka-lab shell']
    : ['eval "$(kafka-lab env --clock)"', ...way];
}
