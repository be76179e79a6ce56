import { afterAll } from 'vitest';
import { Sandbox } from '../process/sandbox';
import { coreGuides, testConsoleBlocks } from './consoleBlocks';

const sandbox = new Sandbox();
afterAll(() => sandbox.remove());

testConsoleBlocks(sandbox, coreGuides);
