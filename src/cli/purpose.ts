import { Command } from 'commander';
import type { Purpose } from '../base/typedCall';

declare module 'commander' {
  interface Command {
    /**
     * Declares whether the command changes the cluster, and what it acts on. A command that only chooses another
     * cluster, as the lessons do, changes none.
     */
    purpose(effect: 'changes' | 'reads', more?: Pick<Purpose, 'on' | 'onCount' | 'targets'>): this;
    declaredPurpose?: Purpose;
  }
}

/** A command with `purpose`. Its subcommands have it too. */
export class OwnCommand extends Command {
  override createCommand(name?: string): Command {
    return new OwnCommand(name);
  }

  override purpose(...[effect, more]: Parameters<Command['purpose']>): this {
    this.declaredPurpose = { effect, ...more };
    return this;
  }
}
