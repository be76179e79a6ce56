import type { ProfileId } from '../../../../base/profiles/profile';
import { profiles } from '../../../../base/profiles/profiles';
import { fileSystem } from '../../../../host/host';
import type { Environment, Invocation } from '../../../../host/interfaces/processes';
import { dirname, join } from '../../../../host/paths';
import { removeCluster } from '../../../../storage/files/removeCluster';

// What `kafka-lab test` tells the `init` of its script, which may run in another process.

/** The options of `kafka-lab test` that win over those of the script's `init`. */
export interface TestChoices {
  readonly profile?: ProfileId | undefined;
  readonly seed?: bigint | undefined;
}

export function choiceVariables({ profile, seed }: TestChoices): Environment {
  return { KAFKA_LAB_TEST_PROFILE: profile ?? '', KAFKA_LAB_TEST_SEED: seed?.toString() ?? '' };
}

/** It has only the choices that were made. */
export function testChoices(invocation: Invocation): { readonly profile?: ProfileId; readonly seed?: bigint } {
  const { KAFKA_LAB_TEST_PROFILE: profile = '', KAFKA_LAB_TEST_SEED: seed = '' } = invocation.environment;
  return {
    ...(Object.hasOwn(profiles, profile) && { profile: profile as ProfileId }),
    ...(/^\d{1,18}$/.test(seed) && { seed: BigInt(seed) }),
  };
}

const spareMarkOf = (clusterPath: string): string => join(dirname(clusterPath), '.spare');

/** A test finds a *spare cluster*, unless it creates or imports its own. */
export function markAsSpare(clusterPath: string): void {
  fileSystem().write(spareMarkOf(clusterPath), '');
}

/** Makes room for the first cluster that a test creates itself. @throws ClusterFileError */
export function removeSpareCluster(clusterPath: string): void {
  const files = fileSystem();
  if (!files.exists(spareMarkOf(clusterPath))) return;
  if (files.exists(clusterPath)) removeCluster(clusterPath);
  files.remove(spareMarkOf(clusterPath));
}

export const defaultLimitSeconds = 30;
