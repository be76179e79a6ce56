import { object, safeParse, string } from 'valibot';
import { jsonValueOf } from '../../../../base/schemas';
import { withFileErrors } from '../../../../host/files/fileErrors';
import { replaceText } from '../../../../host/files/wholeText';
import { join } from '../../../../host/paths';
import { unseededRandom } from '../../../../host/process/commandState';
import { textIfUsable } from '../catalog/labCatalog';

const idLength = 16;

/**
 * Tells the work in one folder from that of a namesake. It is random, because a class may share one image of a
 * computer, and because a hand-in must not identify the computer.
 * @throws ClusterFileError
 */
export function ownLearnerId(home: string): string {
  const path = join(home, 'learner-id');
  const stored = /^[\da-f]+$/m.exec(textIfUsable(path) ?? '')?.[0];
  if (stored !== undefined) return stored;
  const id = Array.from({ length: idLength }, () => unseededRandom(16).toString(16)).join('');
  withFileErrors(path, 'written', () => replaceText(path, `${id}\n`));
  return id;
}

/** Undefined for a hand-in of a release before 2.0.0. */
export function learnerIdIn(text: string): string | undefined {
  const { success, output } = safeParse(object({ data: object({ learnerId: string() }) }), jsonValueOf(text));
  return success ? output.data.learnerId : undefined;
}
