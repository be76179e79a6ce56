import { resolve } from 'node:path';
import { isBuilt } from '../scripts/build/fingerprint.mjs';
import { outdatedBuildVariable } from './buildOnDemand';

/** Runs before all tests. If dist is outdated, the first test that needs it builds it (see buildOnDemand.ts). */
export default function setup(): void {
  if (!isBuilt(resolve(import.meta.dirname, '..'))) process.env[outdatedBuildVariable] = '1';
}
