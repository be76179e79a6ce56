import { expect, test } from 'vitest';
import { fitLine, keptWhole } from '../../../src/base/text/fitLine';

const long = "kafka-topics --create --topic orders --config 'a=b. the c'";
const longRows = ['    kafka-topics --create \\', '    --topic orders \\', "    --config 'a=b. the c'"];

test.each([
  ['kafka-lab does not know why this broker stopped', ['kafka-lab does not know why this', '    broker stopped']],
  ['브로커가 종료되어 파티션에 리더가 없습니다', ['브로커가 종료되어 파티션에 리더가', '    없습니다']],
  [
    'No such command (Did you mean kafka-lab broker stop 1?)',
    ['No such command (Did you mean', '    kafka-lab broker stop 1?)'],
  ],
  ["Back to your last work: cd '/home/kim/my labs'", ['Back to your last work:', "    cd '/home/kim/my labs'"]],
  [`Create it: ${long}`, ['Create it:', ...longRows]],
  [`먼저 ${long} 명령을 실행하세요`, ['먼저', ...longRows, '    명령을 실행하세요']],
  [`    ${long}`, [`    ${long}`]],
  ['  $ for id in 1 2 3; do echo to $id; done', ['  $ for id in 1 2 3; do echo to $id; done']],
  [`  ${long} \\`, ['  kafka-topics --create \\', longRows[1], `${longRows[2]} \\`]],
  [keptWhole(long), [long]],
])('%s in 40 columns', (line, rows) => {
  expect(fitLine(line, 40)).toEqual(rows);
});

test('a pipe gets the whole line, and cmd the whole command', () => {
  expect(fitLine(`Create it: ${long}`, undefined)).toEqual([`Create it: ${long}`]);
  expect(fitLine(`Create it: ${long}`, 40, false)).toEqual(['Create it:', `    ${long}`]);
});
