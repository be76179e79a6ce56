import { expect, test } from 'vitest';
import { english } from '../../../src/base/text/phrase';
import { DrillCatalog } from '../../../src/features/drills/catalog';
import { causeOfDrill } from '../../../src/features/drills/drill';
import { movesOf, moveText } from '../../../src/features/drills/moves';
import { Stage } from '../../../src/features/drills/replay';
import { fill, scenarioOf } from '../../../src/features/drills/scenario';
import { scoreOf } from '../../../src/features/drills/score';
import { isLong } from '../../long';
import { projectFolder } from '../../process/sandbox';
import { games, moreGames } from './games';
import { quietContext } from './quietContext';

const catalog = new DrillCatalog(projectFolder);

test.each(Object.entries({ ...games, ...(isLong && moreGames) }))('drill %s', async (key, ofDrill) => {
  const [name, seed, level, profile] = key.split(' ');
  const file = catalog.files.find((each) => each.name === name)!;
  const scenario = scenarioOf(catalog, file, Number(seed), Number(level), { profile });
  await Stage.use(await quietContext(), scenario, async (stage) => {
    const causes = scenario.incidents.map(
      ({ file: { drill }, values }) => `${causeOfDrill(drill)}:${fill(drill.where[0]!, values)}`,
    );
    for (const [game, commands, expected] of ofDrill) {
      const lines = [...commands, `kafka-lab drill diagnose ${causes.join(' ')}`];
      const outcome = await stage.play(movesOf(lines.map((line) => fill(line, scenario.incidents[0].values))));
      const score = scoreOf(scenario, outcome, await stage.playSolution());
      const reasons = [...outcome.problems, ...outcome.weaknesses.map(({ problem }) => problem)].map(english);
      if (score.avoidableLoss > 0) reasons.push('avoidable loss');
      const failed = outcome.steps.filter(({ hasFailed }) => hasFailed).map(({ move }) => moveText(move));
      const about = `${game}: ${JSON.stringify({ score, reasons })}`;
      expect.soft(failed, game).toEqual([]);
      expect.soft(score.passed, about).toBe(typeof expected === 'number');
      if (typeof expected === 'number') expect.soft(score.total, about).toBe(expected);
      else expect.soft(reasons.join('\n'), game).toContain(expected);
    }
  });
});
