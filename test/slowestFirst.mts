import { BaseSequencer, type TestSpecification } from 'vitest/node';

/** These files are short, but take minutes. */
const slowest = [
  'labs.full',
  'translations.full',
  'drills.full',
  'clock/timeout.full',
  'frames/frames.full',
  'conformance/replay',
  'conformance/generated',
  'released/output',
  'property/commands.full',
];

/** On a clean clone, Vitest begins with the longest files. A slow one at the end would leave the other cores idle. */
export class SlowestFirst extends BaseSequencer {
  override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    const isSlow = ({ moduleId }: TestSpecification) =>
      Number(slowest.some((name) => moduleId.endsWith(`/${name}.test.ts`)));
    return (await super.sort(files)).toSorted((one, other) => isSlow(other) - isSlow(one));
  }
}
