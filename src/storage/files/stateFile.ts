import { type GenericSchema, is } from 'valibot';
import { jsonValueOf } from '../../base/schemas';
import type { Message } from '../../base/text/phrase';
import { unlessThrown } from '../../base/unlessFailed';
import { keepDamaged } from '../../host/files/damagedFiles';
import { NoClusterError, withFileErrors } from '../../host/files/fileErrors';
import { fileSystem } from '../../host/host';

/** A JSON file with the state of a lab, a round, a drill or an exam. It is read once, when the object is made. */
export class StateFile<State> {
  /** Undefined if the file is missing or damaged. It also has the fields that the schema does not name. */
  readonly state: State | undefined;
  readonly isDamaged: boolean;

  /** @throws ClusterFileError if the file exists, but cannot be read */
  constructor(
    readonly path: string,
    schema: GenericSchema<State>,
  ) {
    const text = unlessThrown(NoClusterError, () => withFileErrors(path, 'read', () => fileSystem().readText(path)));
    const value = text ? jsonValueOf(text) : undefined;
    this.state = is(schema, value) ? value : undefined;
    this.isDamaged = text !== undefined && this.state === undefined;
  }

  /**
   * Gives a damaged file another name. Call it before you replace or remove the file.
   * @returns what to tell the user, if the file was damaged
   * @throws ClusterFileError
   */
  keepIfDamaged(): Message | undefined {
    return this.isDamaged ? keepDamaged(this.path) : undefined;
  }
}
