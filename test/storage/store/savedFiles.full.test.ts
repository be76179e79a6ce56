import { describe } from 'vitest';
import { oneInTurn } from '../../long';
import { testDrillsExamsAndPasswords, testLinks, testSavedFiles } from './testSavedFiles';

const parts = Object.entries({
  'saved files': testSavedFiles,
  links: testLinks,
  'drills, exams and passwords': testDrillsExamsAndPasswords,
});

const latestLayout = '20-4.0.0';
const layoutsBetween = [
  ...['11', '12', '13', '13-1.5.0', '13-1.6.0', '14', '15'],
  ...['16', '16-1.10.0', '17', '18', '18-1.13.0', '19', '20'],
];

// The oldest files pass through every migration and old effect. savedFiles.test.ts has the other parts of layout 10.
describe('saved files of layout 9', () => testSavedFiles('9'));
describe('drills, exams and passwords of layout 10', () => testDrillsExamsAndPasswords('10'));

// migrations.full.test.ts opens a cluster of each layout.
for (const [turn, layout] of [...layoutsBetween, latestLayout].entries()) {
  for (const [name, testPart] of layout === latestLayout ? parts : oneInTurn(turn, parts)) {
    describe(`${name} of layout ${layout}`, () => testPart(layout));
  }
}
