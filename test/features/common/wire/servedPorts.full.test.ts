import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { projectFolder } from '../../../process/sandbox';
import { ServedNamespace, whyNoNamespace } from './namespace';

test.skipIf(whyNoNamespace())('a port has its new state when broker stop or start returns', async () => {
  const served = await ServedNamespace.start('3.9-kraft');
  onTestFinished(() => served.close());
  const script = `"$0" clock manual; for verb in stop start stop start; do
    "$0" broker $verb 1; (: <> /dev/tcp/127.0.0.1/9092) 2> /dev/null && echo open || echo closed
  done`;
  const { lines, ended } = served.run('bash', ['--norc', '-c', script, join(projectFolder, 'bin', 'kafka-lab.cjs')]);
  await ended;
  expect(lines).toEqual(['closed', 'open', 'closed', 'open']);
});
