import { describe } from 'vitest';
import { testLinks, testSavedFiles } from './testSavedFiles';

// Layout 10 is the oldest one with links, so its files pass through the most migrations and old effects.
describe('saved files of layout 10', () => testSavedFiles('10'));
describe('links of layout 10', () => testLinks('10'));
