import { afterEach, describe, expect, test } from 'vitest';
import type { ProfileId } from '../../../../src/base/profiles/profile';
import type { UpgradeType } from '../../../../src/base/protocol/fields';
import { atOnce } from '../../../../src/base/waiting';
import { updateFeatures } from '../../../../src/kafka/clients/admin/features';
import { describeMetadataQuorum } from '../../../../src/kafka/clients/admin/quorum';
import { killNode } from '../../../../src/sim/cluster/nodes';
import { TestCluster } from '../testCluster';

let lab: TestCluster | undefined;
afterEach(() => lab?.remove());

/** Sets `lab` to a new cluster and updates its features. Returns "done" or the error message for each feature. */
function update(
  profile: ProfileId,
  ...updates: readonly (readonly [name: string, level: number, type?: UpgradeType])[]
): readonly string[] {
  lab?.remove();
  lab = new TestCluster(profile, /* brokers */ 3);
  const asked = updates.map(([name, level, type = 'upgrade']) => ({ name, level, type }));
  const answers = atOnce(updateFeatures(lab.admin, asked, /* validateOnly */ false));
  return Array.from(answers.values(), ({ errorCode, errorMessage }) => (errorCode === 'NONE' ? 'done' : errorMessage!));
}

// The expected results were recorded with Kafka 3.9.2 and 4.3.1.
describe('finalized features', () => {
  test('UpdateFeatures returns a result for each feature in 3.9 and one error in 4.3', () => {
    const unknown = 'Invalid update version 1 for feature foo. Local controller 101 does not support this feature.';
    expect(update('3.9-kraft', ['foo', 1], ['kraft.version', 1])).toEqual([unknown, 'done']);
    const all = `The update failed for all features since the following feature had an error: ${unknown}`;
    expect(update('4.3-kraft', ['foo', 1], ['kraft.version', 1])).toEqual([all, all]);
  });

  test('metadata.version can be downgraded only to a level with the same metadata format', () => {
    expect(update('3.9-kraft', ['metadata.version', 11, 'safe-downgrade'])).toEqual([
      'Invalid metadata.version 11. Refusing to perform the requested downgrade because it might delete metadata ' +
        'information.',
    ]);
    expect(update('3.9-kraft', ['metadata.version', 17, 'safe-downgrade'])).toEqual(['done']);
  });

  test('a lower level requires a downgrade, a higher level an upgrade', () => {
    expect(update('3.9-kraft', ['metadata.version', 17])[0]).toContain(
      "Can't downgrade the version of this feature without setting the upgrade type",
    );
    expect(update('3.9-kraft', ['kraft.version', 1, 'safe-downgrade'])[0]).toContain(
      "Can't downgrade to a newer version.",
    );
  });

  test('without eligible.leader.replicas.version, no replica is eligible', () => {
    expect(update('4.3-kraft', ['eligible.leader.replicas.version', 0, 'safe-downgrade'])).toEqual(['done']);
    lab!.create('t', [1]);
    lab!.applyToNode(1, killNode);
    lab!.session.advance(10_000);
    expect(lab!.partition('t')).toMatchObject({ leader: -1, isr: [1], elr: [] });
  });

  test('voters have directory ids after 4.3 has made the quorum dynamic', () => {
    /** For each voter: whether its directory id is the zero id. */
    const lacksDirectoryId = () =>
      atOnce(describeMetadataQuorum(lab!.admin)).currentVoters.map(
        ({ replicaDirectoryId }) => replicaDirectoryId === 'AAAAAAAAAAAAAAAAAAAAAA',
      );
    update('4.3-kraft', ['kraft.version', 1]);
    expect(lacksDirectoryId()).toEqual([false, false, false]);
    update('3.9-kraft', ['kraft.version', 1]);
    expect(lacksDirectoryId()).toEqual([true, true, true]);
  });
});

test('the leader reports a voter that never fetched, and an observer that stopped fetching', () => {
  lab = new TestCluster('3.9-kraft', 3);
  lab.applyToNode(101, killNode);
  lab.session.advance(20_000);
  lab.applyToNode(3, killNode);
  lab.session.advance(15_000);
  const { leaderId, currentVoters: voters, observers, highWatermark } = atOnce(describeMetadataQuorum(lab.admin));
  const leader = voters.find(({ replicaId }) => replicaId === leaderId)!;
  expect(leader.logEndOffset).toBe(highWatermark);
  expect(voters[0]).toMatchObject({ replicaId: 101, logEndOffset: -1, lastFetchTimestamp: -1 });
  const silent = observers.find(({ replicaId }) => replicaId === 3)!;
  // There are two NoOpRecords per second, and two records for the fencing.
  expect(leader.logEndOffset - silent.logEndOffset).toBeGreaterThanOrEqual(30);
  lab.session.advance(300_000);
  expect(atOnce(describeMetadataQuorum(lab.admin)).observers.map(({ replicaId }) => replicaId)).toEqual([1, 2]);
});
