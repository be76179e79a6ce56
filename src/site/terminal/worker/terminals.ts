import type { Terminals } from '../messages';
import { PageLink } from './pageLink';

/** The service `terminals`. */
export const terminals: Terminals = {
  open(port, settings, place) {
    const link = new PageLink(port, settings);
    // Some modules of the commands use the host while they load.
    import('./promptLoop').then(({ PromptLoop }) => new PromptLoop(link, place).run());
  },
};
