import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { SeededRandom } from '../../../../src/storage/sessions/seededRandom';
import { User } from '../../course/share/user';
import { composeFile } from './composeFile';

const fixture = (name: string) =>
  readFileSync(join(import.meta.dirname, '../../otherClusters/compose/files', `${name}.yml`), 'utf8');
/** Each has other services. None has a named volume. */
const files = [composeFile(), ...['cp-zk-three', 'cp-server-separate', 'bitnami-kraft-single'].map(fixture)].map(
  (text) => text.replace(/^ {4}volumes:\n(?: {6}- .*\n)+/gm, '').replace(/^name: .*\n/, ''),
);
const edited = (text: string) => text.replace(/(cp-kafka|cp-server|kafka)(:\d\.\d)\.\d/g, '$1$2.9');
const init = 'kafka-lab init --seed 7 --compose compose.yml';

async function stateOf(user: User) {
  const { profile, clusterId, brokers, controllers, compose, partitionCount } = JSON.parse(
    await user.ok('kafka-lab status --format json'),
  ).data;
  const containers = await user.ok('docker ps -a --format {{.Names}},{{.State}},{{.Ports}}');
  const nodes = [...brokers, ...controllers].map(({ id, address, process }) => [id, address, process]);
  return { profile, clusterId, nodes, compose, partitionCount, containers };
}

test.each([1, 2, 3, 4, 5, 6])('after any commands, down and up equal a new init (seed %i)', async (seed) => {
  const random = SeededRandom.fromSeed(BigInt(seed));
  const pick = <T>(choices: readonly T[]) => choices[random.bytes(1)[0]! % choices.length]!;
  const user = new User();
  let text = pick(files);
  user.write('compose.yml', text);
  await user.ok(init);
  const steps: string[] = [];
  for (let count = 0; count < 10; count++) {
    const step = pick(['up', 'down', 'down -v', 'stop', 'kill', 'edit', 'another file']);
    steps.push(step);
    if (step === 'edit') text = edited(text);
    if (step === 'another file') text = pick(files);
    user.write('compose.yml', text);
    const isUp = ['up', 'edit', 'another file'].includes(step);
    await user.ok(`docker compose ${isUp ? 'up -d --remove-orphans' : step}`);
    if (isUp) expect((await stateOf(user)).compose.mistakes, steps.join()).toEqual([]);
  }
  await user.ok('docker compose down', 'docker compose up -d');
  const fresh = new User();
  fresh.write('compose.yml', text);
  await fresh.ok(init);
  expect(await stateOf(user), steps.join()).toEqual(await stateOf(fresh));
});
