import { describe, expect, test } from 'vitest';
import { english } from '../../../../src/base/text/phrase';
import { Questions } from '../../../../src/features/advice/tolerance/report/questions';
import { breachOf } from '../../../../src/features/advice/tolerance/report/requirement';

describe('the numbers that the options ask about', () => {
  const kinds = ['crash', 'rack-cut'];
  const all = 'crash stop, crash lose, crash read, rack-cut stop, rack-cut lose, rack-cut read';
  const usual = 'crash stop, crash lose';
  const textOf = (questions) => questions.map(({ kind, goal }) => `${kind} ${goal}`).join(', ');

  test.each([
    [{}, { shown: all, advised: all, told: usual, required: usual }],
    [{ racks: ['a'] }, { shown: all, advised: all, told: all, required: usual }],
    [{ controllerRacks: ['a'] }, { told: all }],
    [{ kind: 'crash' }, { told: usual, advised: 'crash stop, crash lose, crash read' }],
    [
      { kind: 'rack-cut' },
      {
        advised: 'rack-cut stop, rack-cut lose, rack-cut read',
        told: 'rack-cut stop, rack-cut lose, rack-cut read',
        required: 'rack-cut stop, rack-cut lose',
      },
    ],
    [
      { goal: 'read' },
      { advised: 'crash read, rack-cut read', told: 'crash read, rack-cut read', required: 'crash read' },
    ],
    [{ script: 'lose' }, { shown: 'crash lose' }],
    [{ script: 'read' }, { shown: 'crash read, rack-cut read' }],
    [{ script: 'lose', goal: 'stop', kind: 'rack-cut' }, { shown: 'rack-cut lose' }],
  ])('for %j', (options, expected) => {
    const questions = new Questions(options);
    const table = new Questions({}).toAnswer(kinds);
    expect({
      shown: textOf(questions.toAnswer(kinds)),
      advised: textOf(table.filter(questions.isAsked)),
      told: textOf(table.filter(questions.mayBeTold)),
      required: textOf(table.filter(questions.isRequired)),
    }).toMatchObject(expected);
  });
});

describe('--require 2', () => {
  const found = (goal: string, failureCount: number) => ({ kind: 'crash', goal, failureCount, searchedUpTo: 3 });
  const none = (goal: string, searchedUpTo: number, doubt?: string) => ({ kind: 'crash', goal, searchedUpTo, doubt });
  const about = (wanted: string, count: number) => ({
    text: `Doubt about ${wanted}.`,
    affects: (kind, goal, failureCount) => kind === 'crash' && goal === wanted && failureCount >= count,
  });
  const safe = [found('stop', 3), none('lose', 2)];
  const unknown = 'It is unknown whether the cluster survives this.';

  test.each([
    ['is met if an accident needs more', safe, [], undefined],
    ['is met despite doubts about other numbers', safe, [about('read', 0), about('stop', 3)], undefined],
    ['names the shortest accident', [found('stop', 2), found('lose', 1)], [], 'Failures that lose a record: 1'],
    ['prefers an accident to a doubt', [found('read', 2)], [{ text: 'Any.' }], 'Failures that stop reads: 2'],
    ['fails with a doubt about every number', safe, [about('stop', 0), { text: 'Any.' }], unknown],
    ['names a doubt about its numbers', safe, [about('read', 0), about('lose', 2)], `${unknown} Doubt about lose.`],
    [
      'fails if a search gave up',
      [none('stop', 3), none('lose', 1)],
      [],
      `${unknown} The search could try only 1 failures.`,
    ],
    ['names an accident without a proof', [none('stop', 3), none('lose', 1, 'No proof.')], [], `${unknown} No proof.`],
  ])('%s', (_, cells, doubts, reason) => {
    const breach = breachOf(cells, doubts, 2);
    expect(breach && english(breach.reason)).toBe(reason);
    expect(breach?.cell).toBe(reason?.startsWith('Failures') ? cells.at(-1) : undefined);
  });
});
