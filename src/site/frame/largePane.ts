import { engine } from '../page/engineClient';
import { Observable } from '../page/observable';
import { pictureProgress } from '../picture/progress';
import { onCommandEnd, waitingCommands } from '../terminal/page/openTerminals';

export type PaneName = 'guide' | 'picture' | 'terminal';

/** The pane that gets most of a phone's screen during a lab: the one with the newest thing to read or watch. */
export const largePane = new Observable<PaneName>('guide');

/** These tools may change the cluster, but the learner runs them for their output. */
const readingTools = /console-consumer|kafka-configs/;

waitingCommands.subscribe(() => largePane.set('terminal'));

let lastChangeMs: number | undefined;

onCommandEnd(async ({ line, exitCode }) => {
  const earlierChangeMs = lastChangeMs ?? pictureProgress.value?.commandSeenMs;
  lastChangeMs = await engine().picture.commandSeenMs();
  // The guide shows what these commands do. Only the terminal says why a check has failed.
  const labCommand = /^kafka-lab lab (\w+)/.exec(line)?.[1];
  if (labCommand !== undefined && (exitCode === 0 || labCommand === 'answer')) return;
  const isSeenInPicture = exitCode === 0 && lastChangeMs !== earlierChangeMs && !readingTools.test(line);
  largePane.set(isSeenInPicture ? 'picture' : 'terminal');
});
