import type { Result } from '../../base/result';
import type { Phrase } from '../../base/text/phrase';
import { inScratchFolder } from '../../host/files/scratchFolder';
import { fileSystem } from '../../host/host';
import { join } from '../../host/paths';
import { homeFolderName } from '../../storage/locations/clusterPaths';
import { asCommand, type Place, runUnseen } from '../worker/serviceCommand';

/**
 * Makes the copy of a real cluster in a temporary folder, so that bad text changes nothing.
 * @param name the file name that messages use for the text
 * @returns the sentences about what the copy does not know
 */
export function tryCopy(
  place: Place,
  name: string,
  text: string,
  language: string,
): Promise<Result<readonly string[], Phrase>> {
  return asCommand(place, () =>
    inScratchFolder('copy', async (folder) => {
      fileSystem().write(join(folder, name), text);
      const trial = { folder, environment: { KAFKA_LAB_HOME: homeFolderName } };
      const gaps = await runUnseen(['kafka-lab', 'init', '--like', name, '--quiet'], language, trial);
      return gaps.split('\n').filter(Boolean);
    }),
  );
}
