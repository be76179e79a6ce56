import { shellText } from '../../../base/text/shell';
import { absolutePath, currentCommand } from '../../../host/process/commandState';
import { currentActivity } from '../../common/activity/current';

/** Takes a prompt into the activity's own folder, and back when the activity ends. In between, the learner may move. */
export class FolderMoves {
  private visit: { readonly folder: string; readonly from: string } | undefined;

  /** The line that the prompt's shell must run now, if there is one. */
  nextLine(): string | undefined {
    const { ownFolder } = currentActivity();
    if (ownFolder === this.visit?.folder) return undefined;
    const { folder, environment } = currentCommand();
    const from = this.visit?.from ?? folder;
    this.visit = ownFolder === undefined ? undefined : { folder: ownFolder, from };
    const move = shellText(['cd', ownFolder ?? from]);
    // A relative path would name another cluster after the move.
    const home = environment.KAFKA_LAB_HOME;
    return home ? `${shellText(['export', `KAFKA_LAB_HOME=${absolutePath(home)}`])}; ${move}` : move;
  }
}
