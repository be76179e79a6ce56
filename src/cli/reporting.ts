import type { Command } from 'commander';
import type { CliContext } from '../features/common/command/context';
import { reportSetting } from '../features/common/command/hints/freePlay';
import { changeReporter, lossReporter, type Reporter } from '../features/views/changes/reporter';

/** These commands leave the user's cluster alone, begin or end one, or run other commands that report by themselves. */
const unreported: ReadonlySet<string> = new Set([
  ...['learn', 'tour', 'lab', 'practice', 'drill', 'exam', 'shell', 'open'],
  ...['init', 'import', 'destroy', 'compact', 'env', 'completion'],
]);

/** These change the cluster for others, until the user stops them. */
const servers: ReadonlySet<string> = new Set(['serve', 'web']);

/**
 * What tells the effect of this command, by the purpose that the command declares.
 * @param name the first word after `kafka-lab`
 */
export function reporterFor(context: CliContext, name: string, command: Command): Reporter | undefined {
  const isForProgram = (command.opts().format ?? 'text') !== 'text' && reportSetting(context.invocation) !== 'always';
  if (unreported.has(name) || isForProgram) return undefined;
  const reported = {
    streams: context.streams,
    words: ['kafka-lab', ...context.argv],
    openContext: async () => context,
  };
  if (command.declaredPurpose?.effect === 'changes' && !servers.has(name)) return changeReporter(reported);
  return lossReporter(reported);
}
