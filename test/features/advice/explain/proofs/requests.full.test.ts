import { expect, test } from 'vitest';
import { requestProofs } from './requests';

test.each(requestProofs.flatMap((proof) => proof.names.map((name) => [name, proof] as const)))(
  '%s has its effect',
  (name, { observe, results }) => {
    expect(new Set(Object.values(results)).size).toBeGreaterThan(1);
    expect(Object.fromEntries(Object.keys(results).map((value) => [value, observe(name, value)]))).toStrictEqual(
      results,
    );
  },
);
