import { writeFileSync } from 'node:fs';
import { templateOf } from '../../labs/template';
import { isLabId } from '../../runtime/clusterPaths';
import { type CliContext, CliRefusal } from '../context';

/**
 * `kafka-lab lab new`: writes a template for a lab into the working directory.
 * @throws CliRefusal if the file exists already, or if it cannot be written
 */
export function createLab(context: CliContext, name: string): void {
  if (!isLabId(name)) throw new CliRefusal(`${name} cannot be the name of a lab: use small letters, digits and -`);
  const file = `${name}.md`;
  try {
    writeFileSync(file, templateOf(name), { flag: 'wx' });
  } catch (error) {
    const { code, message } = error as NodeJS.ErrnoException;
    throw new CliRefusal(
      code === 'EEXIST' ? `There is a file ${file} already` : `${file} cannot be written: ${message}`,
    );
  }
  context.out(`Wrote ${file}. Change it, then check it: kafka-lab lab lint ${file} --yes`);
}
