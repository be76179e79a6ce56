import { expect, test } from 'vitest';
import { DrillCatalog } from '../../../../../src/features/course/drills/format/catalog';
import { firstDrill } from '../../../../../src/features/course/drills/format/firstDrill';
import { scenarioOf } from '../../../../../src/features/course/drills/incident/scenario';
import { courseLabs } from '../../../../../src/features/course/labs/catalog/course';
import { projectFolder } from '../../../../process/sandbox';
import { allCommandsIn, coreLabs } from '../../labs/coreLabs';
import { oneLine, TypedShell } from '../../labs/verdict/prompt';

const catalog = new DrillCatalog(projectFolder);
const file = catalog.find(firstDrill.name)!;
const allCauses = catalog.causes('en').map(({ cause }) => cause);
const causesIn = (text) => allCauses.filter((cause) => new RegExp(`^${cause} `, 'm').test(text));

test('a core lab teaches each cause of the first drill', () => {
  const core = courseLabs(projectFolder, 'en').filter(({ isCore }) => isCore);
  expect(core.map(({ front }) => front.id)).toEqual(expect.arrayContaining(Object.values(firstDrill.causes)));
  expect(Object.keys(firstDrill.causes)).toContain(file.drill.id);
});

test.each(file.drill.profiles)('the first drill needs only --describe and the known causes in %s', async (profile) => {
  let seed = 1;
  while (scenarioOf(catalog, file, seed, 1).profile !== profile) seed++;
  const shell = await TypedShell.open();
  const start = `kafka-lab drill start ${firstDrill.name} --seed ${seed}`;
  expect(oneLine(await shell.type(start))).toContain('You know the cause from the core path');
  expect(causesIn(await shell.type('kafka-lab drill causes'))).toEqual(Object.keys(firstDrill.causes));
  expect(JSON.parse(await shell.type('kafka-lab drill causes --format json')).data).toHaveLength(allCauses.length);

  const table = await shell.type('kafka-topics --bootstrap-server localhost:9092 --describe');
  const missing = [...table.matchAll(/Replicas: (\S+)\s+Isr: (\S+)/g)].flatMap(([, replicas, isr]) =>
    replicas.split(',').filter((id) => !isr.split(',').includes(id)),
  );
  const [broker, ...others] = new Set(missing);
  expect(others).toEqual([]);
  // It still leads, so it is slow and not dead.
  expect(table).toContain(`Leader: ${broker}`);
  await shell.typeAll(`kafka-lab drill diagnose slow-follower:${broker}`, `kafka-lab drill repair disk ${broker}`);
  expect(await shell.type('kafka-lab drill finish')).toContain('100 of 100');

  expect(causesIn(await shell.typeAll(start, 'kafka-lab drill causes'))).toEqual(allCauses);
});

test('a core lab or the opening screen has shown each command of the first hint', async () => {
  const shell = await TypedShell.open();
  const opening = oneLine(await shell.type(`kafka-lab drill start ${firstDrill.name} --seed 1`));
  const taught = coreLabs('en').flatMap(({ lab }) => lab.steps.flatMap(({ parts }) => allCommandsIn(parts)));
  const needed = oneLine(await shell.type('hint')).match(/kafka-lab (?:broker )?[a-z]+|kafka-(?!lab)[a-z-]+/g)!;
  const untaught = needed.filter((command) => !taught.some((each) => each.startsWith(`${command} `)));
  expect(untaught).toEqual(['kafka-lab broker list', 'kafka-lab log']);
  for (const command of untaught) expect(opening).toContain(command);
});
