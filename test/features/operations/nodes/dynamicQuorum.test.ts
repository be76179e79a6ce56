import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { profiles } from '../../../../src/base/profiles/profiles';
import { Console } from '../../../property/console';

/** A cluster whose commands run in this process. `withSession` opens its file to read the state. */
let console: Console;
beforeEach(() => {
  console = new Console();
});
afterEach(() => console.remove());

test('controllers that are not voters are listed too', async () => {
  await console.ok('kafka-lab init --seed 7 --profile 4.3-kraft --dynamic-quorum');
  await console.ok('kafka-lab controller add');
  await console.ok('kafka-lab controller stop 104');
  expect(await console.outputOf('kafka-lab controller list', { exitCode: 0 })).toMatch(
    /103 .* running +yes +-\n104 .* stopped +- +-\n/,
  );
  const { data } = JSON.parse(await console.outputOf('kafka-lab controller list --format json', { exitCode: 0 })) as {
    data: { votes: boolean }[];
  };
  expect(data.map(({ votes }) => votes)).toEqual([true, true, true, false]);
  expect(await console.outputOf('kafka-lab status', { exitCode: 0 })).toContain(
    '; quorum 101, 102, 103; observers 104 stopped',
  );
});

test.each(['3.9-kraft', '4.3-kraft'])('%s: the hint for a voter with an empty disk is a valid command', async (id) => {
  await console.ok(`kafka-lab init --seed 7 --profile ${id} --dynamic-quorum --combined`);
  await console.ok('kafka-lab broker stop 2');
  await console.ok('kafka-lab fault lose-disk 2 --unformatted');
  const [, hint] = /(kafka-storage format .*)/.exec(
    await console.outputOf('kafka-lab broker start 2', { exitCode: 1 }),
  )!;
  const file = join(console.home, 'server-2.properties');
  writeFileSync(file, await console.outputOf('kafka-lab broker config 2', { exitCode: 0 }));
  await console.ok(hint!.replace('server-2.properties', file));
  await console.ok('kafka-lab broker start 2');
});

test('hints name a running broker', async () => {
  await console.ok('kafka-lab init --seed 7 --profile 4.3-kraft');
  await console.ok('kafka-lab broker stop 1');
  const [, upgrade] = /(kafka-features .*)/.exec(await console.outputOf('kafka-lab controller add', { exitCode: 1 }))!;
  await console.ok(upgrade!);
  expect(await console.outputOf('kafka-lab controller add', { exitCode: 0 })).toContain(
    '--bootstrap-server localhost:9093 ',
  );
  await console.ok('kafka-lab broker stop 2 3');
  expect(await console.outputOf('kafka-lab controller add', { exitCode: 0 })).toContain(
    '--bootstrap-server localhost:9092 ',
  );
});

test('a voter with a new disk is an observer until it is removed and added again', async () => {
  await console.ok('kafka-lab init --seed 7 --profile 4.3-kraft --dynamic-quorum --combined');
  const quorum = 'kafka-metadata-quorum --bootstrap-server localhost:9092';
  /** The directory id and the role of node 2 in each of its rows. */
  const replicas = async () =>
    [
      ...(await console.outputOf(`${quorum} describe --replication`, { exitCode: 0 })).matchAll(
        /^2\s+(\S+).*?(\w+)\s*$/gm,
      ),
    ].map((row) => row.slice(1));
  const [[oldDirectoryId]] = (await replicas()) as [[string]];
  const file = join(console.home, 'server-2.properties');
  writeFileSync(file, await console.outputOf('kafka-lab broker config 2', { exitCode: 0 }));
  await console.ok('kafka-lab broker stop 2');
  await console.ok('kafka-lab fault lose-disk 2 --unformatted');
  await console.ok(`kafka-storage format -t ${profiles['4.3-kraft'].clusterId} -c ${file} --no-initial-controllers`);
  await console.ok('kafka-lab broker start 2');
  const [, newDirectoryId] = /directory\.id=([\w-]{22})/.exec(
    await console.outputOf(`kafka-storage info -c ${file}`, { exitCode: 0 }),
  )!;
  expect(await replicas()).toEqual([
    [oldDirectoryId, 'Follower'],
    [newDirectoryId, 'Observer'],
  ]);
  expect(await console.outputOf('kafka-lab status', { exitCode: 0 })).toContain('; quorum 1, 3; observers 2');
  const hasMajority = () =>
    console.withSession((session) => session.read((view) => view.controller.quorum.hasMajority(view)));
  expect(hasMajority()).toBe(true);
  await console.ok('kafka-lab broker kill 3');
  expect(hasMajority()).toBe(false);
  await console.ok('kafka-lab broker start 3');
  await console.outputOf(`${quorum} --command-config ${file} add-controller`, { exitCode: 1 });
  await console.ok(`${quorum} remove-controller --controller-id 2 --controller-directory-id ${oldDirectoryId}`);
  expect(await replicas()).toEqual([[newDirectoryId, 'Observer']]);
  await console.ok(`${quorum} --command-config ${file} add-controller`);
  expect(await replicas()).toEqual([[newDirectoryId, 'Follower']]);
  // The first snapshot of the metadata log still names the old directory id.
  const firstSnapshot = '/var/kafka/data-1/__cluster_metadata-0/00000000000000000000-0000000000.checkpoint';
  expect(
    await console.outputOf(`kafka-dump-log --cluster-metadata-decoder --files ${firstSnapshot}`, { exitCode: 0 }),
  ).toContain(`{"voterId":2,"voterDirectoryId":"${oldDirectoryId}"`);
  await console.ok('kafka-lab verify');
});
