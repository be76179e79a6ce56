import { fixedCommand } from '../../../base/text/phrase';
import { currentHost } from '../../../host/host';
import { type CliContext, CliRefusal } from '../../common/command/context';
import { terminalCanvas } from '../../common/command/printing/canvas';

/** `kafka-lab watch` */
export async function watchCluster(context: CliContext): Promise<void> {
  if (!context.isInteractive)
    throw new CliRefusal(['watch needs a terminal. To print the state once: {0}', fixedCommand`kafka-lab status`]);
  const { follow } = await import('./follow');
  const { WakeUp } = await import('../../../host/files/wakeUp');
  // The screen triggers `wakeUp`, for example after a key press, so that `follow` stops sleeping and draws again.
  const wakeUp = new WakeUp();
  const screen = currentHost().terminal.openScreen(wakeUp.trigger);
  try {
    await follow(context, screen, wakeUp, await terminalCanvas(context));
  } finally {
    screen.close();
    wakeUp.stop();
  }
}
