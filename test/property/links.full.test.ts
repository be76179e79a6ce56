import fc from 'fast-check';
import { expect, test } from 'vitest';
import { profiles } from '../../src/base/profiles/profiles';
import { isLong } from '../long';
import { Console } from './console';

/**
 * Generates a command line from parts. A part lists its choices, separated by "|". A choice can be empty. A repeated
 * choice is more likely.
 */
const randomLine = (...parts: readonly string[]) =>
  fc.tuple(...parts.map((part) => fc.constantFrom(...part.split('|')))).map((words) => words.join(' '));

const writes = randomLine('produce a x --acks', '1|1|all', '--partition', '0|1|2');
const step = fc.oneof(
  randomLine('fault cut', '1|2|3', '|1|2|3|101|controllers|zookeeper|clients', '||--outgoing'),
  randomLine('fault cut', '101|102|103', '|101|102|103|controllers', '||--outgoing'),
  randomLine('fault delay', '1|2|3', '||1|2|3', '1ms|200ms|7s|14s|40s'),
  randomLine('fault clear', '|1|2|3|101'),
  randomLine('broker', 'stop|start|start', '1|2|3'),
  randomLine('settle|clock advance 1s|clock advance 20s|clock advance 20h'),
  writes,
  writes,
);

test('after any broken and slow links the replicas agree again, and no write with acks=all is lost', async () => {
  const steps = fc.array(step, { minLength: 1, maxLength: 30, size: 'max' });
  const property = fc.asyncProperty(fc.constantFrom(...Object.keys(profiles)), steps, async (profile, lines) => {
    const console = new Console();
    const lab = (words: string) => console.run(`kafka-lab ${words}`.replaceAll(/ +/g, ' ').trim());
    try {
      await lab(`init --seed 7 --profile ${profile} --broker-config min.insync.replicas=2`);
      await console.run(
        'kafka-topics --bootstrap-server localhost:9092 --create --topic a --replica-assignment 1:2:3,2:3:1,3:1:2',
      );
      const repair = ['settle', 'fault clear', 'settle', ...[1, 2, 3].map((id) => `broker start ${id}`), 'settle'];
      for (const words of [...lines, ...repair]) {
        const { exitCode, err } = await lab(words);
        if (/^(settle|clock)/.test(words)) expect([exitCode, err], words).toEqual([0, '']);
      }
      expect(await lab('verify')).toMatchObject({ exitCode: 0 });
      const { out } = await lab('ledger');
      const acknowledged = out.match(/(?<=the ISR got it\n)(?: {2}.*\n)+/g) ?? [];
      for (const row of acknowledged.flatMap((rows) => rows.trimEnd().split('\n')))
        expect(row).toMatch(/on \d,\d,\d +committed/);
      const partitions = console.withSession((session) => session.read((view) => view.partitions(view.topic('a')!)));
      expect(partitions.map(({ isr }) => isr.length)).toEqual([3, 3, 3]);
    } finally {
      console.remove();
    }
  });
  await fc.assert(property, { numRuns: isLong ? 300 : 15 });
}, 1_200_000);
