import { CliRefusal } from '../../../common/command/context';
import { suggested } from '../../../common/command/hints/suggestedCommand';
import type { Problem } from './lab';

/** Refuses an author's file with its first problem. */
export function problemRefusal(path: string, { line, message }: Problem): CliRefusal {
  return new CliRefusal([
    '{0}:{1}: {2}. See all with: {3}',
    path,
    line,
    message,
    suggested`kafka-lab lab lint ${path}`,
  ]);
}
