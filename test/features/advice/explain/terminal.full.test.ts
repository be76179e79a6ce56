import { join } from 'node:path';
import { testComments, testScenarios } from '../../../scenarioFiles';
import { TerminalPlayer } from './terminalPlayer';

const folder = join(import.meta.dirname, 'terminal');

testScenarios(folder, () => new TerminalPlayer());
testComments(folder);
