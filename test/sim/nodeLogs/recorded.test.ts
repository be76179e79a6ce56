import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { dividedRecordings } from '../../conformance/sample';
import { projectFolder } from '../../process/sandbox';
import { namesIn } from '../../projectFiles';
import { logRecordings } from './replayLogs';
import { testLogRecordings } from './testLogRecordings';

testLogRecordings(dividedRecordings(logRecordings, ['4.3-kraft/incidents']).core);

test('only one file defines each text, because a second definition would change the lines of the first file', () => {
  const folder = join(projectFolder, 'fixtures', 'logs');
  const names = namesIn(folder).flatMap((file) => [
    ...new Set(readFileSync(join(folder, file), 'utf8').match(/(?<=^(?:\S+ )*?text )\w+/gm)),
  ]);
  expect(names).toContain('recovery');
  expect(names.filter((name, index) => names.indexOf(name) !== index)).toEqual([]);
});
