import { relative } from 'node:path';
import { BaseSequencer, type TestSpecification } from 'vitest/node';
import { shardsOf, unitsOf } from './durations.mts';

/** Orders and splits the test files by their stored durations. */
export class SlowestFirst extends BaseSequencer {
  private readonly pathOf = ({ moduleId }: TestSpecification) => relative(this.ctx.config.root, moduleId);

  /** A slow file at the end would leave the other cores idle. */
  override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    const units = (file: TestSpecification) => unitsOf(this.pathOf(file));
    return (await super.sort(files)).toSorted((one, other) => units(other) - units(one));
  }

  override async shard(files: TestSpecification[]): Promise<TestSpecification[]> {
    const { index, count } = this.ctx.config.shard!;
    const own = shardsOf(files.map(this.pathOf), count)[index - 1]!;
    return files.filter((file) => own.includes(this.pathOf(file)));
  }
}
