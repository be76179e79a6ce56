import { BaseSequencer, type TestSpecification } from 'vitest/node';

/** These files are short, but take minutes. */
const slowest =
  /\/(?:labs\.full|translations\.full|drills\.full|conformance\/(?:replay|generated)|released\/output)\.test\.ts$/;

/** On a clean clone, Vitest begins with the longest files. A slow one at the end would leave the other cores idle. */
export class SlowestFirst extends BaseSequencer {
  override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    const isSlow = ({ moduleId }: TestSpecification) => Number(slowest.test(moduleId));
    return (await super.sort(files)).toSorted((one, other) => isSlow(other) - isSlow(one));
  }
}
