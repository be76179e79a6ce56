import { resolve } from 'node:path';
import { buildBeforeUse } from './buildOnDemand';

// This is the first setup file, so that no module keeps a function of Node that is not watched.
buildBeforeUse(resolve(import.meta.dirname, '..'));
