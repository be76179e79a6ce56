import type { Command } from '../context';
import { awk } from './awk/awk';
import { bc } from './bc';
import { byteTools } from './byteTools';
import { date } from './date';
import { endPrograms } from './ends';
import { grep } from './grep';
import { lineTools } from './lineTools';
import { seq, shuf } from './numbers';
import { sed } from './sed';
import { sort } from './sort';
import { wholeFileTools } from './wholeFileTools';
import { xargs } from './xargs';

/** The programs that are not taken from just-bash, because those give wrong results without an error. */
export const textPrograms: Readonly<Record<string, Command>> = {
  ...byteTools,
  ...endPrograms,
  ...lineTools,
  ...wholeFileTools,
  // The web app loads these two at their first call.
  awk: (context, args) => awk(context, args),
  bc: (context, args) => bc(context, args),
  date,
  egrep: (context, args) => grep(context, ['-E', ...args]),
  fgrep: (context, args) => grep(context, ['-F', ...args]),
  grep,
  sed,
  seq,
  shuf,
  sort,
  xargs,
};
