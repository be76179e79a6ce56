import { resolve } from 'node:path';
import { buildIfOutdated } from './builtPackage.mjs';
import { bundleAnswering } from './process/answeringBundle';

/** Runs before the long suites and the mutants. They measure times, which must not include a build. */
export default function setup(): void {
  buildIfOutdated(resolve(import.meta.dirname, '..'));
  bundleAnswering();
}
