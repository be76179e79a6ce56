import { describe, expect, test } from 'vitest';
import { kindsIn } from './sentences/kinds';
import { outputs } from './sentences/outputs';

describe.each(Object.entries(outputs))('the sentences of %s', (_, { sources, judges, borrowed, exempt }) => {
  const kinds = kindsIn(sources);
  const exempted = Object.values<readonly string[]>(exempt).flat();

  test('each have a judge', () => {
    const unjudged = kinds.filter((kind) => !(kind in { ...borrowed, ...judges }) && !exempted.includes(kind));
    expect(unjudged, 'test/property/README.md says how to add a judge').toEqual([]);
  });

  test('are exempt only if they exist and have no judge', () => {
    expect(exempted.filter((kind) => !kinds.includes(kind) || kind in judges)).toEqual([]);
  });
});
