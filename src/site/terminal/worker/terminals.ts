import { homePlace } from '../../../host/browser/browserHost';
import { runProcess } from '../../../host/browser/scheduler';
import type { Terminals } from '../messages';
import { PageLink } from './pageLink';

/** The service `terminals`. */
export const terminals: Terminals = {
  open(port, settings, place = homePlace) {
    const link = new PageLink(port, settings);
    runProcess(place, async () => {
      // Some modules of the commands use the host while they load.
      const { PromptLoop } = await import('./promptLoop');
      return new PromptLoop(link, place);
    }).then((loop) => loop.run());
  },
};
