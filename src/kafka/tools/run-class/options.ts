import { releases } from '../../../base/profiles/releases';
import { deprecatedClasses, mainClasses } from './versions';

/** Options of kafka-run-class.sh, which come before the class name. An option with a value takes two words. */
const wordCountOfScriptOption: ReadonlyMap<string, number> = new Map([
  ['-name', 2],
  ['-loggc', 1],
]);

/** The class and its arguments. */
export function fromClassOn(argv: readonly string[]): readonly string[] {
  let at = 0;
  while (wordCountOfScriptOption.has(argv[at] ?? '')) at += wordCountOfScriptOption.get(argv[at]!)!;
  return argv.slice(at);
}

/** The tool that a class is in any release. */
export function toolOfClass(name: string): string | undefined {
  const tables = releases.flatMap((release) => [mainClasses[release], deprecatedClasses[release]]);
  return tables.find((classes) => Object.hasOwn(classes, name))?.[name];
}
