import { withoutScriptEnding } from '../../../../base/text/commandNames';
import { differentLetters } from '../../../../base/text/nearestWord';
import { dockerNames } from '../../../../host/process/dockerNames';
import { ownCommandNames } from '../../../../host/shell/commandSearch';
import { toolNames } from '../../../../kafka/tools/registry';

/** Programs of the computer whose names look like a mistake in one of the shell's commands. */
const similarPrograms = /^(?:[gmn]awk|[gpz](?:grep|cat|sed|kill|date|timeout)|[kn]cat|ash|sha\d*sum|dockerd|tsort)$/;

/** The command of a lab that an unknown name most likely misspells. */
export function nearestCommand(typed: string): string | undefined {
  const name = withoutScriptEnding(typed.replace(/^.*\//s, '')).toLowerCase();
  if (similarPrograms.test(name)) return undefined;
  const known = ['kafka-lab', ...toolNames, ...dockerNames, ...ownCommandNames];
  // A known name with a folder is the computer's program.
  if (typed.includes('/') && known.includes(name)) return undefined;
  const near = known.filter((each) => differentLetters(name, each) <= allowedDifference(name, each));
  return near.sort((one, other) => differentLetters(name, one) - differentLetters(name, other))[0];
}

/** Most short words are near some command, so they may only have one letter too many or too few, or two swapped. */
function allowedDifference(name: string, known: string): number {
  if (known.length >= 'kafka-lab'.length) return Math.floor(known.length / 8) + 1;
  const letters = (word: string) => [...word].sort().join('');
  if (name.length >= 3 && letters(name) === letters(known)) return 2;
  return Math.max(name.length, known.length) >= 4 ? 1 : 0;
}
