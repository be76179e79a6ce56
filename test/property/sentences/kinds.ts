import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { korean } from '../../../src/base/text/korean/sentences';
import { projectFolder } from '../../process/sandbox';
import { namesIn } from '../../projectFiles';

/**
 * The kinds of sentence that these files can print. A kind is the English template of a `Phrase`. A single word is only
 * a label, and a template without a word only joins others.
 * @param sources paths in `src`. One that ends with a slash stands for the files of that folder, without its subfolders
 */
export function kindsIn(sources: readonly string[]): readonly string[] {
  const pathOf = (name: string) => join(projectFolder, 'src', name);
  const files = sources.flatMap((source) =>
    source.endsWith('/') ? namesIn(pathOf(source)).map((name) => source + name) : source,
  );
  const code = files
    .filter((name) => name.endsWith('.ts'))
    .map((name) => readFileSync(pathOf(name), 'utf8'))
    .join('\n')
    .replaceAll(/^ *(?:\/\/|\/?\*).*/gm, '');
  const strings = Array.from(code.matchAll(/(['"])(?=((?:\\.|.)*?)\1)/g), ([, , text]) => text!.replaceAll('\\', ''));
  return [...new Set(strings)].filter((text) => text in korean && text.includes(' ') && /[a-z]{2}/i.test(text));
}
