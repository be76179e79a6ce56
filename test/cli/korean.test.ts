import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { splitShellWords } from '../../src/base/text/typedWords';
import { Sandbox } from '../process/sandbox';
import { failed } from '../uncheckedFailures';

const sandbox = new Sandbox();
const inKorean = (command: string) =>
  sandbox.shell(`kafka-lab ${command}`, { LC_ALL: '', LC_MESSAGES: '', LANG: 'ko_KR.UTF-8' });

beforeAll(() => {
  expect(sandbox.run('kafka-lab init --seed 7').exitCode).toBe(0);
  writeFileSync(join(sandbox.folder, 'taken.properties'), 'node.id=2\n');
  writeFileSync(join(sandbox.folder, 'wrong.md'), '---\nid: wrong\nminutes: 5\nprofiles: [4.3-kraft]\n---\n## 1. A\n');
});
afterAll(() => sandbox.remove());

test.each([
  ['verify', /^(?:정상 {4}.*니다\n)+$/],
  ['compact', /크기를 줄였습니다/],
  ['export a.klab', /저장했습니다.*kafka-lab import a\.klab/],
  ['import a.klab --force', /불러왔습니다/],
  ['snapshot save one', /^스냅샷 one/],
])('kafka-lab %s answers in Korean', (command, expected) => {
  expect(inKorean(command)).toEqual({ stdout: expect.stringMatching(expected), stderr: '', exitCode: 0 });
});

test.each([
  ['init --brokers 0', 2, "오류: '0'은 --brokers 값으로 쓸 수 없습니다. 1부터 1000까지의 정수를 입력하세요."],
  ['init --brokers', 2, "'--brokers' 옵션에는 값이 필요합니다"],
  ['init --profile 2.8-zk --combined', 2, "'--combined' 옵션은 2.8-zk에서 쓸 수 없습니다"],
  ['status --format xml', 2, '사용할 수 있는 값: text, json'],
  ['status orders now', 2, "'status' 명령의 인자가 너무 많습니다"],
  ['log 1 -f --dir logs', 2, "'--dir' 옵션과 '--follow' 옵션은 함께 쓸 수 없습니다"],
  ['clock advance 20', 2, '오류: 단위가 없습니다. 20s, 20m, 20h처럼 입력하세요.'],
  ['fault cut 1 1', 1, '노드 1에는 자기 자신과의 연결이 없습니다'],
  ['metrics 9', 1, '노드 9가 없습니다'],
  ['init', 1, '클러스터가 이미 있습니다'],
  ['snapshot restore two', 1, '스냅샷 two가 없습니다'],
  ['import missing.klab --force', 1, '파일이 없습니다'],
  ['broker start 1', 1, '브로커 1은 이미 실행 중입니다'],
  ['broker add --properties taken.properties', 1, 'taken.properties: ID 2는 이미 사용 중입니다'],
  ['controller add', 1, '쿼럼의 투표 노드를 바꿀 수 없습니다. 버전 올리기: kafka-features'],
  ['init --force --like taken.properties', 1, '해석하지 못한 첫 줄: taken.properties 1번째 줄'],
  ['init --force --like localhost:0', 1, '포트는 1~65535여야 합니다'],
  ["assert 'orders-0 leader x'", 2, '"x": 잘못된 값입니다. 필요한 값: ID'],
  ['lab start wrong.md', 1, 'wrong.md:1: title 필드가 없습니다'],
  ['destroy', 1, '영구히 삭제합니다'],
])('kafka-lab %s ends with %i and a Korean message', (command, exitCode, message) => {
  const answer = sandbox.runInLanguage('ko', ['kafka-lab', ...splitShellWords(command).words]);
  expect(answer).toEqual({ stdout: '', stderr: expect.stringContaining(message), exitCode });
});

test("errors about the cluster's file and about size limits are Korean, except in Kafka's tools", () => {
  const home = join(sandbox.folder, 'broken');
  mkdirSync(join(home, 'cluster.db'), { recursive: true });
  const env = { LC_ALL: 'ko_KR.UTF-8', KAFKA_LAB_HOME: home };
  expect(sandbox.shell('kafka-lab status', env).stderr).toContain('클러스터 파일이 아니라 폴더입니다');
  expect(sandbox.shell('kafka-topics --list', env).stderr).toContain('is a folder, not the file of a cluster');
  expect(inKorean('lab lint /dev/zero').stderr).toBe('/dev/zero의 크기가 한도인 300 kB를 넘습니다\n');
});

test('JSON does not depend on the language', () => {
  expect(inKorean('verify --format json')).toEqual(sandbox.run('kafka-lab verify --format json'));
});

test('the findings of lab lint are Korean, except in JSON', () => {
  expect(failed(inKorean('lab lint wrong.md')).stdout).toBe(
    'wrong.md:1: title 필드가 없습니다. 필요한 값: 한 줄짜리 문자열\n',
  );
  expect(JSON.parse(failed(inKorean('lab lint wrong.md --format json')).stdout).data[0].findings).toEqual([
    { line: 1, message: 'title is missing: a line of text', lines: [] },
  ]);
});

test('the table of lab report is Korean, and its CSV is English', () => {
  for (const command of ['start 2', 'hand-in --name Kim --out kim.json', 'quit'])
    expect(sandbox.run(`kafka-lab lab ${command}`).exitCode).toBe(0);
  expect(inKorean('lab report kim.json').stdout).toMatch(/^이름 +실습 +점수.*\nKim .* 아니요 +0 +0개 중 0개/m);
  expect(inKorean('lab report kim.json --format csv').stdout).toMatch(/^Name,Lab,Steps done,.*\nKim,.*,no,0 of 0,/);
});

test('in a Korean lab, the help and the list of labs are Korean, and Tab still completes', () => {
  expect(sandbox.run('kafka-lab lab start 1 --lang ko').exitCode).toBe(0);
  expect(sandbox.run('kafka-lab status --help').stdout).toMatch(/^사용법: kafka-lab status \[옵션\]/);
  expect(sandbox.run('kafka-lab lab list').stdout).toContain('진행 중');
  const offered = (line: string) => sandbox.shell(`kafka-lab complete --line '${line}'`).stdout.match(/^\S+/gm);
  expect(offered('kafka-lab status --format ')).toEqual(['text', 'json']);
  expect(offered('kafka-lab broker st')).toEqual(['stop', 'start']);
});
