import type { Activity } from '../../activity/activity';
import { activityIn } from '../../activity/current';
import { labName } from '../../activity/lab';
import type { CliContext } from '../context';
import { localized } from '../language';
import { printHintLine, showsHints } from './hint';
import { canOfferShell, isAtCoursePrompt } from './shellOffer';
import { suggested } from './suggestedCommand';

/** After a switch, names the cluster in use on a terminal. Our prompt names it by itself. */
export function announceCluster(context: CliContext): void {
  if (!showsHints(context.streams) || !canOfferShell()) return;
  printHintLine(context.streams, localized(context, ['commands now use {0}', activityIn(context.home).clusterName()]));
}

/** Tells a terminal how to return to the lab that an activity has interrupted. */
export function hintAtWayBack(context: CliContext, activity: Activity): void {
  const id = showsHints(context.streams) && !isAtCoursePrompt() && activity.interruptedLab?.();
  if (id)
    printHintLine(
      context.streams,
      localized(context, ['back to your lab: {0}', suggested`kafka-lab lab start ${labName(id)}`]),
    );
}
