import { shellText } from '../../../base/text/shell';
import { absolutePath, ambientVariable } from '../../../host/process/commandState';
import { currentActivity } from '../../common/activity/current';
import { isInLabFolder, startFolder, startFolderVariable } from '../../common/activity/startFolder';

/** Takes a prompt into the activity's own folder, and back when the activity ends. In between, the learner may move. */
export class FolderMoves {
  private visit: { readonly folder: string; readonly from: string } | undefined;
  private isFirstLine = true;

  /** The line that the prompt's shell must run now, if there is one. */
  nextLine(): string | undefined {
    const { ownFolder } = currentActivity();
    // After a reload, the page's terminal begins in its last folder, whose lab may have ended.
    const isLeftBehind = this.isFirstLine && isInLabFolder();
    this.isFirstLine = false;
    if (ownFolder === this.visit?.folder && !isLeftBehind) return undefined;
    const from = this.visit?.from ?? startFolder();
    this.visit = ownFolder === undefined ? undefined : { folder: ownFolder, from };
    const variables = [`${startFolderVariable}=${from}`];
    // A relative path would name another cluster after the move.
    const home = ambientVariable('KAFKA_LAB_HOME');
    if (home) variables.push(`KAFKA_LAB_HOME=${absolutePath(home)}`);
    return `${shellText(['export', ...variables])}; ${shellText(['cd', ownFolder ?? from])}`;
  }
}
