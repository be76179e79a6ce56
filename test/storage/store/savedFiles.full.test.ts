import { describe } from 'vitest';
import { testDrillsExamsAndPasswords, testLinks, testSavedFiles } from './testSavedFiles';

// savedFiles.test.ts has the files and links of layout 10.
const laterLayouts = [
  '11',
  '12',
  '13',
  '13-1.5.0',
  '13-1.6.0',
  '14',
  '15',
  '16',
  '16-1.10.0',
  '17',
  '18',
  '18-1.13.0',
  '19',
  '20',
];

describe.each(['9', ...laterLayouts])('saved files of layout %s', testSavedFiles);
describe.each(laterLayouts)('links of layout %s', testLinks);
describe.each(['10', ...laterLayouts])('drills, exams and passwords of layout %s', testDrillsExamsAndPasswords);
