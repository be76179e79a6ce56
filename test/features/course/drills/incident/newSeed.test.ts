import { expect, test } from 'vitest';
import { DrillCatalog } from '../../../../../src/features/course/drills/format/catalog';
import { seedOfNewDrill } from '../../../../../src/features/course/drills/incident/newSeed';
import { projectFolder } from '../../../../process/sandbox';

const catalog = new DrillCatalog(projectFolder);
const results = (names, passed) => names.map((name) => ({ id: catalog.find(name)!.drill.id, passed }));
const core = ['1', '3', '5', '14', '16'];

test.each([
  ['a newcomer gets a drill of the core path', [], core],
  ['it is a new one', results(['1', '3', '5'], false), ['14', '16']],
  ['a failed one returns', [...results(core, false), ...results(['1', '3'], true)], ['5', '14', '16']],
  ['the others follow', results(core, true), '2 4 6 7 8 9 10 11 12 13 15 17'.split(' ')],
])('%s', (_, past, expected) => {
  for (const level of [1, 2, 3])
    expect(expected).toContain(catalog.choose(seedOfNewDrill(catalog, level, past), level)!.name);
});
