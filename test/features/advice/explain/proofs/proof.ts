import { afterAll, expect, test } from 'vitest';
import { ReplayShell } from '../../../../conformance/replayShell';

/** Shows that a setting has Kafka's effect: two or more values give Kafka's different results. */
export interface Proof {
  /** The script runs for each of these names, such as a topic's setting and the brokers' setting behind it. */
  readonly names: readonly string[];
  /** Lines for bash, which begin with `kafka-lab init --force --seed 7`. `$S` is the option --bootstrap-server. */
  readonly script: (name: string, value: string) => string;
  /** For each value, a part of what the script prints on both streams. It must not print the other values' results. */
  readonly results: Readonly<Record<string, string | RegExp>>;
}

/** Like `Proof`, for an effect that no tool shows. */
export interface RequestProof {
  readonly names: readonly string[];
  readonly observe: (name: string, value: string) => unknown;
  readonly results: Readonly<Record<string, unknown>>;
}

/** Defines a test for each name of each proof. Call it in a file `*.full.test.ts`. */
export function testProofs(proofs: readonly Proof[]): void {
  const shell = new ReplayShell();
  afterAll(() => shell.remove());
  const cases = proofs.flatMap((proof) => proof.names.map((name) => [name, proof] as const));
  test.each(cases)('%s has its effect', async (name, { script, results }) => {
    expect(new Set(Object.values(results).map(String)).size).toBeGreaterThan(1);
    for (const [value, result] of Object.entries(results)) {
      const { stdout } = await shell.print(`S='--bootstrap-server localhost:9092'\n{\n${script(name, value)}\n} 2>&1`);
      expect(stdout, `${name}=${value}`).toMatch(result);
      for (const other of Object.values(results))
        if (String(other) !== String(result)) expect(stdout, `${name}=${value}`).not.toMatch(other);
    }
  });
}
