import { expect, test } from 'vitest';
import { lineOfCommand, sourcedPathsIn } from '../../../../src/features/waysIn/scripts/scriptCommands';

test.each([
  ['. ./lib.sh', ['./lib.sh']],
  ['source "$(dirname "$0")/lib/a.sh"', ['./lib/a.sh']],
  ['if true; then D=.; . $D/"my lib"; fi', ['./my lib']],
  ['. a.sh\nif then', ['a.sh']],
  ['echo "the source of b.sh"', []],
  ['cat <<END\n. b.sh\nEND\n# source c.sh', []],
  ['. "$NAME.sh"', []],
])('%j reads %j', (text, paths) => {
  expect(sourcedPathsIn(text)).toEqual(paths);
});

test.each([
  ['# kafka-topics --list\nkafka-topics.sh \\\n  --list', 2],
  ['cat <<END\nkafka-topics --list\nEND\nall=$(kafka-topics --list)', 4],
  ['kafka-topics --list\nkafka-topics --list', undefined],
])('in %j, the command is in line %s', (text, line) => {
  expect(lineOfCommand(['kafka-topics', '--list'], text)).toBe(line);
});
