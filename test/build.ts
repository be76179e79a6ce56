import { resolve } from 'node:path';
import { isBuilt } from '../scripts/build/fingerprint.mjs';
import { outdatedBuildVariable } from './builtPackage.mjs';

/** Runs before all tests. If dist is outdated, the first test that asks for it builds it (see builtPackage.mjs). */
export default function setup(): void {
  if (!isBuilt(resolve(import.meta.dirname, '..'))) process.env[outdatedBuildVariable] = '1';
}
