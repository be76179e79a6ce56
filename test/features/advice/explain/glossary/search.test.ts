import '../../../../useNodeHost';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { profiles } from '../../../../../src/base/profiles/profiles';
import { isKorean, nameInKoreanQuery } from '../../../../../src/base/text/korean/queries';
import { configNames } from '../../../../../src/features/advice/explain/glossary/configFacts';
import { readTable } from '../../../../../src/features/advice/explain/glossary/entries';
import { clientSettings } from '../../../../../src/features/advice/explain/glossary/readers';
import { KoreanSearch } from '../../../../../src/features/advice/explain/glossary/search';
import { projectFolder } from '../../../../process/sandbox';
import { terminalFolder } from '../terminalFolder';

const terms = readTable(projectFolder, 'words');
const korean = new KoreanSearch(projectFolder, terms, []);
const namesFor = (query: string) => korean.search(query).names;

test('each Korean name finds its term, also with a particle and without blanks', () => {
  const missed = terms.flatMap(({ word, ko }) =>
    (ko.also ?? [])
      .filter(isKorean)
      .flatMap((name) => [`${name}에 대해`, `${name.replace(/ (?=[가-힣])|(?<=[가-힣]) /g, '')}이란?`])
      .filter((query) => namesFor(query)[0] !== word),
  );
  expect(missed).toEqual([]);
});

test.each([
  ['트랙', 'a syllable of another word'],
  ['설정 전에', 'syllables of two words'],
  ['이전 값', 'a word with many meanings'],
  ['오늘 날씨 어때', 'no term'],
])('%s finds no wrong term: %s', (query) => {
  expect(namesFor(query).filter((name) => name !== 'synonyms')).toEqual([]);
});

test.each([
  ['비정상 종료', 'controlled shutdown'],
  ['언클린 리더 선출은', 'leader election'],
])('%s does not find its opposite', (query, opposite) => {
  expect(namesFor(query)).not.toContain(opposite);
});

test.each([
  ['orders-0은 뭐예요?', 'orders-0'],
  ['retention.ms 의미', 'retention.ms'],
  ['브로커2는', 'broker 2'],
  ['2번 브로커', 'broker 2'],
  ['orders 토픽', '토픽 orders'],
  ['ISR 축소', 'ISR 축소'],
])('%s asks for %s', (query, name) => {
  expect(nameInKoreanQuery(query)).toBe(name);
});

test('explain names the nearest terms only if the query says more than a term', async () => {
  const { succeed } = terminalFolder();
  const explain = async (query: string) => (await succeed(`kafka-lab explain "${query}" --lang ko`)).out;
  expect(await explain('생산자는')).toBe(await explain('producer'));
  expect(await explain('하이 워터마크 오프셋')).toBe(
    `가장 가까운 용어: high watermark, offset\n\n${await explain('hw')}`,
  );
});

test('explain suggests names if the query has only a part of one', async () => {
  const { err } = await terminalFolder().run('kafka-lab explain 타임아웃 --lang ko');
  expect(err).toMatch(/비슷한 이름: session, .*timeout/);
});

test('a natural query finds a fitting term first', () => {
  const clients = clientSettings(readTable(projectFolder, 'settings'), profiles['4.3-kraft'].toolVersion);
  const withSettings = new KoreanSearch(projectFolder, terms, [...configNames('4.3-kraft'), ...clients.keys()]);
  const lines = readFileSync(join(import.meta.dirname, 'koreanQueries.txt'), 'utf8').match(/^[^#\n].*/gm);
  expect(lines.length).toBeGreaterThanOrEqual(60);
  const missed = lines.flatMap((line) => {
    const [query, fitting] = line.split(' | ');
    const [first] = withSettings.search(query).names;
    return fitting.split(', ').includes(first) ? [] : `${query}: ${first}`;
  });
  expect(missed).toEqual([]);
});

test.each([
  ['메시지 유실 안 나게 하려면', 'durability'],
  ['데이터 유실 막는 법', 'durability'],
  ['레코드를 잃지 않으려면', 'durability'],
  ['How do I not lose messages?', 'durability'],
  ['prevent disk from filling up', 'retention'],
  ['디스크 꽉 차는 거 막는 법', 'retention'],
  ['how do I keep messages in order', 'key'],
  ['순서가 바뀌지 않게 하려면', 'key'],
  ['prevent data loss', 'durability'],
  ['중복 방지', 'idempotence'],
  ['how to avoid duplicates', 'idempotence'],
  ['중단 없이 재시작', 'rolling restart'],
  ['avoid downtime', 'high availability'],
  ['데이터 유실', 'unclean'],
])('a question about preventing a harm gets the protection: %s', async (query, term) => {
  const { succeed } = terminalFolder();
  const explain = async (words) => (await succeed(`kafka-lab explain "${words}"`)).out;
  expect(await explain(query)).toBe(await explain(term));
});
