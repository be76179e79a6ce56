import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { shellQuote } from '../../src/base/text/shell';
import { hasScript } from '../machine';
import { Sandbox } from './sandbox';

/** Control characters, including C1, and characters that change the direction of text. */
const controlCharacter = /[\u0000-\u0009\u000b-\u001f\u007f-\u009f\u061c\u200e\u200f\u2028-\u202e\u2066-\u2069]/u;
const colour = /\u001b\[(?:1|2|31|32|33|22|39)m/g;

const value = 'a\u001b]0;x\u0007\u001b[2J\u001b[31mred\u009b1mbold\u007f\u202egnorw\u2066\rb\nc\td';
/** How kafka-lab prints `value`. */
const shown = String.raw`a\x1b]0;x\x07\x1b[2J\x1b[31mred\x9b1mbold\x7f\u202egnorw\u2066\rb\nc\td`;

let sandbox: Sandbox;
beforeEach(() => {
  sandbox = new Sandbox();
  sandbox.run('kafka-lab init --seed 1');
  sandbox.run('kafka-topics --bootstrap-server localhost:9092 --create --topic a');
  sandbox.run(`kafka-lab produce a ${value}`);
});
afterEach(() => {
  sandbox.remove();
});

describe('kafka-lab shows control characters as text', () => {
  test.each([
    ['ledger', 'ledger', shown.slice(0, 20)],
    ['events', 'events --all', ''],
    ['metadata log', 'metadata log', ''],
    ['a topic', `status --topic ${shellQuote(value)}`, `${shown} is an invalid regex`],
    ['a partition', `explain ${shellQuote(`${value}-0`)}`, `${shown}-0`],
    ['a command', shellQuote(value), `unknown command '${shown}'`],
    ['an option', `--${shellQuote(value)}`, `unknown option '--${shown}'`],
    ['an argument', `clock advance ${shellQuote(value)}`, shown],
    ['a topic to write to', `produce ${shellQuote(value)} x`, shown],
  ])('%s', (_, argv, words) => {
    const { stdout, stderr } = sandbox.shell(`kafka-lab ${argv}`);
    expect(stdout).not.toMatch(controlCharacter);
    expect(stderr).not.toMatch(controlCharacter);
    expect(stdout + stderr).toContain(words);
  });

  test('also in error messages', () => {
    for (const command of ['kafka-lab status', 'kafka-topics --bootstrap-server localhost:9092 --list'])
      expect(sandbox.run(command, { KAFKA_LAB_HOME: value }).stderr).toContain(shown);
  });

  test.runIf(hasScript)('a narrow terminal does not break words', () => {
    const { stdout } = sandbox.shell('script -qec "stty cols 60; kafka-lab undo 2" /dev/null < /dev/null');
    expect(stdout.replaceAll('\r\n', '\n')).toContain(
      'Took back:\n    kafka-topics --bootstrap-server localhost:9092 \\\n    --create --topic a\n    (it ran just',
    );
  });

  test.runIf(hasScript).each(['ledger', 'status', 'events'])(
    'control characters are escaped on a terminal with colours: %s',
    (command) => {
      const { stdout } = sandbox.shell(`script -qec "kafka-lab ${command}" /dev/null < /dev/null`);
      expect(stdout).toMatch(colour);
      const uncoloured = stdout.replace(colour, '').replaceAll('\r\n', '\n');
      expect(uncoloured).not.toMatch(controlCharacter);
      expect(uncoloured).toBe(sandbox.run(`kafka-lab ${command}`).stdout);
    },
  );

  test.each(['ledger', 'events', 'metadata log', 'status'])('--format json escapes them all: %s', (command) => {
    const { stdout } = sandbox.run(`kafka-lab ${command} --format json`);
    expect(stdout).not.toMatch(controlCharacter);
    const { data } = JSON.parse(stdout) as { data: { records: { value: string }[] } };
    if (command === 'ledger') expect(data.records[0]!.value).toBe(value);
  });

  test("Kafka's tools print them unchanged, like Kafka", () => {
    const consume =
      'kafka-console-consumer --bootstrap-server localhost:9092 --topic a --from-beginning --max-messages 1';
    expect(sandbox.run(consume).stdout).toBe(`${value}\n`);
  });
});
