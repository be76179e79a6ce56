import { expect, test } from 'vitest';
import { DrillPrinter } from '../../../../../src/features/course/drills/commands/printer';
import { summaryPages } from '../../../../../src/features/course/drills/commands/summary';
import { DrillCatalog } from '../../../../../src/features/course/drills/format/catalog';
import { scenarioOf } from '../../../../../src/features/course/drills/incident/scenario';
import { maxPoints } from '../../../../../src/features/course/drills/scoring/score';
import { projectFolder } from '../../../../process/sandbox';

const catalog = new DrillCatalog(projectFolder);

/** A failed drill with more problems than a screen has rows. */
function resultOf(scenario) {
  const diagnoses = scenario.incidents.map(({ file }) => ({ cause: file.drill.id, where: 'settlement' }));
  const problems = Array.from({ length: 30 }, () => ['the application {0} does not work', 'billing']);
  const score = { total: 0, points: maxPoints, avoidableLoss: 0, downtimeMs: 0, needlessSteps: 0, harmfulSteps: 0 };
  const outcome = { diagnoses, problems, leftovers: [], downtimeMs: 0 };
  return { score, scenario, outcome, best: outcome, conditions: { has: () => true } };
}

test.each(['en', 'ko'])('the summary of every drill has each repair, on pages of 24 rows, in %s', async (language) => {
  for (const file of catalog.files) {
    const withSecond = file.drill.second.map((second) => scenarioOf(catalog, file, 1, 3, { second }));
    for (const scenario of [scenarioOf(catalog, file, 1, 1), ...withSecond]) {
      const printer = await DrillPrinter.create({ columns: 80, streams: { isTerminal: () => true } }, language);
      const pages = summaryPages(printer, resultOf(scenario), 3);
      for (const page of pages) expect.soft(printer.rowsOf(page), page.join('\n')).toBeLessThan(24);
      const text = pages.flat().join('\n');
      expect(text).toMatch(/\(3 hints, saw solution\)|힌트 3개, 해답 확인/);
      expect(text).toMatch(/only after a complete repair|완전히 복구해야/);
      expect(text.match(/Best repair:|최선의 복구:/g)).toHaveLength(scenario.incidents.length);
    }
  }
});
