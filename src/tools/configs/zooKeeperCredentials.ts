import type { NewPassword } from '../../clients/admin/scramCredentials';
import { parseJavaInt } from '../../jvm/numbers';
import type { ScramMechanism } from '../../protocol/security';
import { illegalArgument } from '../javaExceptions';
import { Thrown } from '../thrown';
import { isScram } from './quotaNames';

const [defaultIterations, minIterations] = [4096, 4096];
const mechanisms: readonly ScramMechanism[] = ['SCRAM-SHA-256', 'SCRAM-SHA-512'];

/**
 * Reads the passwords among configurations that are written to ZooKeeper (ConfigCommand.preProcessScramCredentials).
 * @throws Thrown if a password is malformed or has too few iterations
 */
export function passwordsIn(added: ReadonlyMap<string, string>): readonly NewPassword[] {
  return mechanisms
    .filter((mechanism) => added.has(mechanism))
    .map((mechanism) => {
      const [text, constant] = [added.get(mechanism)!, mechanism.replaceAll('-', '_')];
      const [, countText, password] = /^(?:iterations=([0-9]*),)?password=(.*)$/.exec(text) ?? [];
      if (password === undefined) throw new Thrown(illegalArgument(`Invalid credential property ${constant}=${text}`));
      const parsed = countText === undefined ? undefined : parseJavaInt(countText);
      if (parsed?.kind === 'error') throw new Thrown(illegalArgument(parsed.message));
      const iterations = parsed?.value ?? defaultIterations;
      if (iterations < minIterations)
        throw new Thrown(
          illegalArgument(
            `Iterations ${iterations} is less than the minimum ${minIterations} required for ${constant}`,
          ),
        );
      return { mechanism, iterations, password };
    });
}

/** An entity's configurations without its passwords. */
export function withoutPasswords(configs: ReadonlyMap<string, string>): ReadonlyMap<string, string> {
  return new Map([...configs].filter(([name]) => !isScram(name)));
}
