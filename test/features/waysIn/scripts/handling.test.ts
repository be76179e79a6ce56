import { describe, expect, test } from 'vitest';
import { ownChecks } from './ownChecks';
import { createPay, Project, resultOf, server } from './project';

const failing = "kafka-lab assert 'broker 1 stopped'";
const stop = 'kafka-lab broker stop 1';
/** It prints its error on standard output, and exits with 0. */
const quiet = `kafka-consumer-groups ${server} --delete --group none`;

describe('a failed assert', () => {
  test.each([
    `${failing} > /dev/null 2>&1`,
    `true && ${failing}`,
    `${failing} && echo fine`,
    `${failing} | tee log || exit 1`,
    `if ${failing} | cat; then :; fi`,
    `${failing} & wait $!`,
    `${failing} & wait || exit 1`,
    `echo "$(${failing})"`,
    `check() { local said=$(${failing}); }; check || exit 1`,
    `${failing}; echo "exit $?"`,
    `log() { local text=$2; [ "$1" = INFO ] || exit 1; echo "$text"; }; ${failing}; log INFO "exit $?"`,
    `${failing}; true; [ $? = 0 ] || exit 1`,
    `${failing} | cat; [ \${PIPESTATUS[1]} = 0 ] || exit 1`,
    `{ ${failing}; true; } || exit 1`,
    `main() { ${failing}; true; }; if main; then :; fi`,
    `main() { ${failing}; return 1; }; main || echo failed`,
    `trap 'code=$?; echo own trap $code' ERR; ${failing}`,
    `for id in 1 2; do kafka-lab assert "pay-0 leader not $id" && break; done`,
    `while read -r line; do :; done < <(${failing})`,
    `said=$(${failing}); said=other; [ $said = other ] || exit 1`,
    `${failing} > log; echo other > log; grep -q other log || exit 1`,
    `set -e; ${failing} | grep -v WARN`,
    `${failing} | cat; curl localhost`,
    `${failing}; while :; do :; done`,
  ])('fails the test: %s', async (line) => {
    expect((await resultOf(line)).reason).toBe('an assert fails');
  });

  test.each([
    `${failing} || echo expected`,
    `${failing} && echo unexpected || echo expected`,
    `timeout 5 ${failing} || echo expected`,
    `said=$(${failing}) || echo expected`,
    `set -o pipefail; ${failing} | cat || echo expected`,
    `! ${failing}`,
    `${failing}; code=$?`,
    `${failing}; [ $? = 0 ] && exit 1`,
    `${failing} & wait $! || echo expected`,
    `if ${failing} | grep -q should; then :; fi`,
    `${failing} | grep -q should && echo expected`,
    `until ${failing}; do ${stop}; done`,
    `until [ "$(${failing} | wc -l)" = 0 ]; do ${stop}; done`,
    `for i in 1 2; do ${failing} && break; ${stop}; done`,
    `check() { ${failing}; return $?; }; check || echo expected`,
    `check() { ${failing}; }; ! check`,
    `echo "${failing}" > inner.sh; bash inner.sh || echo expected`,
    `echo 1 | while read -r id; do ${failing}; done || echo expected`,
    `main() { ${failing}; true; }; main || :`,
  ])('is handled: %s', async (line) => {
    expect((await resultOf(line)).reason).toBeNull();
  });
});

test.each(ownChecks)('passes only with its check: $checked', async ({ checked, unchecked }) => {
  expect((await resultOf(checked)).reason).toBeNull();
  expect((await resultOf(unchecked)).reason).toMatch(/has an error$/);
});

describe('an error with the exit code 0', () => {
  test.each([`${quiet} || true`, `${quiet} | grep -q Error || exit 1`, `! ${quiet}`])(
    'is handled: %s',
    async (line) => {
      expect((await resultOf(line)).reason).toBeNull();
    },
  );

  test.each([
    `${quiet} || echo none`,
    `if ! ${quiet}; then echo none; fi`,
    `${quiet}; [ $? = 0 ] || exit 1`,
    `if ${quiet} 2>&1 > /dev/null | grep -q Error; then exit 1; fi`,
  ])('escapes this check, and the failure says so: %s', async (line) => {
    expect(await resultOf(line)).toMatchObject({ passed: false, notes: [expect.stringContaining('exits with 0')] });
  });
});

describe('a missing file', () => {
  test.each([
    ...['cat none', 'grep a none', 'sed 1d none', 'awk 1 none', 'jq . none', 'cp none b', 'ls none', 'rm none'],
    ...['nl none', 'md5sum none', 'cd none', '. ./none', 'read -r a < none', 'echo a > none/b'],
  ])('is an error of %s', async (line) => {
    expect(await resultOf(line)).toMatchObject({ reason: 'a file is missing', failure: { line: 2 } });
  });

  test('is handled like any error, or by discarding its message', async () => {
    const lines = [
      'read -r a < none || a=0; a=$(< none) || a=0; if ! . ./none; then :; fi; cp none b || true',
      'grep -s a none; jq . none 2> /dev/null; . ./none 2> /dev/null; rm -f none',
      `awk 'BEGIN { if ((getline line < "none") < 0) print "none" }'`,
      `{ sleep 2; kafka-console-consumer ${server} --topic pay --from-beginning > log; } &`,
      'kafka-lab produce pay up; for i in $(seq 30); do grep -q up log && break; sleep 1; done',
    ];
    expect((await resultOf(lines.join('\n'))).reason).toBeNull();
  });
});

test('a lone ! requires a failure, which --update cannot excuse', async () => {
  const project = new Project({ 'a.sh': `! ${createPay}\necho end` });
  expect(await project.test('a.sh --update')).toMatchObject([{ reason: 'kafka-topics should have failed' }]);
  const list = `kafka-topics ${server} --list`;
  expect((await resultOf(`lacks() { ! ${list}; }; if lacks || ! ${list}; then exit 1; fi`)).reason).toBeNull();
});

test('a golden file may list an error that the script handles, until --update', async () => {
  const project = new Project({ 'a.sh': `${createPay}\n${createPay} &> /dev/null\necho end` });
  expect(await project.outputOf('a.sh')).toContain('TopicExistsException');
  project.write('a.sh', project.read('a.sh').replace('null', 'null || true'));
  expect(await project.test('a.sh')).toMatchObject([{ passed: true }]);
  expect(await project.outputOf('a.sh')).toBe('Created topic pay.\nend\n');
});

test('the line of a pass says what it rests on', async () => {
  const project = new Project({ 'a.sh': createPay, 'b.sh': "kafka-lab assert 'cluster healthy'" });
  const groundsOf = async (options: string) =>
    (await project.ok(`kafka-lab test . ${options}`)).match(/(?<=^ok .*? s, ).*/gm);
  expect(await groundsOf('')).toEqual(['checked only for errors, no golden file', '1 assert, no golden file']);
  await project.test('. --update');
  expect(await groundsOf('')).toEqual(['equal output', '1 assert, equal output']);
  expect((await groundsOf('--seeds 2'))![1]).toBe('2 seeds, 1 assert, output not compared');
  expect((await groundsOf('--profile 3.9-zk'))![1]).toBe('1 assert, output not compared');
});
