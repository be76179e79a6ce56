import { join } from 'node:path';
import { testComments, testScenarios } from '../../../scenarioFiles';
import { PagePlayer } from './pagePlayer';

const folder = join(import.meta.dirname, 'scenarios');

testScenarios(folder, () => new PagePlayer());
testComments(folder);
