import { expect, test } from 'vitest';
import { incidentsOf } from '../../../../../src/features/course/drills/commands/debriefing';
import { DrillCatalog, inLanguage } from '../../../../../src/features/course/drills/format/catalog';
import { scenarioOf } from '../../../../../src/features/course/drills/incident/scenario';
import { storyOf } from '../../../../../src/features/course/drills/scoring/story';
import { projectFolder } from '../../../../process/sandbox';

const catalog = new DrillCatalog(projectFolder);
const causeWords = [
  'disk link network address controller quorum throttl reassign transaction elect retention replica limit slow',
  '디스크 네트워크 주소 컨트롤러 재할당 트랜잭션 선출 보존 레플리카',
];
const telltale = new RegExp(causeWords.join('|').replaceAll(' ', '|'), 'i');

test.each(['en', 'ko'])('each drill has its own name and two sentences that do not name a cause, in %s', (language) => {
  const drills = catalog.files.map((file) => inLanguage(file, language));
  expect(drills[0]!.title).toMatch(telltale);
  expect(new Set(drills.map(({ name }) => name)).size).toBe(drills.length);
  for (const { id, name, story } of drills) {
    expect(`${name} ${story}`, id).not.toMatch(telltale);
    expect(story!.match(/\."?(?: |$)/g), id).toHaveLength(2);
    expect([name, story].map((text) => /[가-힣]/.test(text!))).toEqual([language === 'ko', language === 'ko']);
  }
});

test('drills with the same alert begin with the same command, so it reveals nothing', () => {
  for (const { drill } of catalog.files) {
    const first = catalog.files.find((file) => file.drill.symptom === drill.symptom)!.drill;
    expect(drill.command, drill.id).toBe(first.command ?? 'a command');
  }
});

test('a drill without a story begins with a command that fits every incident', () => {
  const file = catalog.find('1')!;
  const plain = { ...file, drill: { ...file.drill, name: undefined, story: undefined, command: undefined } };
  expect(storyOf(scenarioOf(catalog, plain, 1, 1), 'en')).toEqual({ command: 'kafka-lab drill apps' });
});

test.each([
  ['1', /^slow-follower:\d$/],
  ['5', /^cut-link:\d,\d$/],
  ['9', /^cut-from-controllers:\d,controllers$/],
])('the debriefing of drill %s names the whole place', (name, diagnosis) => {
  const scenario = scenarioOf(catalog, catalog.find(name)!, 8976, 1);
  expect(incidentsOf({ scenario, conditions: new Set() }, 'en')[0]!.diagnosis).toMatch(diagnosis);
});
