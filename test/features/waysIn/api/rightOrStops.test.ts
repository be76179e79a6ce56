import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest';
import type { Cluster } from '../../../../src/features/waysIn/api/types';
import { builtPackage } from '../../../builtPackage.mjs';

const { createCluster } = builtPackage();

const topics = 'kafka-topics --bootstrap-server localhost:9092';
let cluster: Cluster;
beforeAll(async () => {
  cluster = await createCluster({ seed: 7, throwOnFailure: false });
  await cluster.shell(`${topics} --create --topic pay --replica-assignment 1:2:3; kafka-lab broker stop 3`);
});
afterAll(() => cluster.close());

const wrapper = `mkdir -p own; echo 'echo mine; ${topics} "$@"' > own/kafka-topics.sh; chmod +x own/*`;

test.each([
  [`main() { ${topics} --list; }; [[ $BASH_SOURCE != "$0" ]] || main`, 'pay\n'],
  [`late=$(${topics} --describe --under-replicated-partitions 2> >(grep -v WARN >&2)); grep -c pay <<< $late`, '1\n'],
  ['declare -A owner=([pay]=ann); for t in pay log; do [[ -v owner[$t] ]]; echo $?; done', '0\n1\n'],
  ['tool=$(command -v kafka-configs); test -x "$tool" && echo "$tool"', '/usr/bin/kafka-configs\n'],
  [`${wrapper}; own/kafka-topics.sh --list`, 'mine\npay\n'],
  [`${wrapper}; PATH=~/own:$PATH; kafka-topics.sh --list`, 'mine\npay\n'],
  [`mkdir bin; echo java | tee bin/kafka-{topics,run-class} >/dev/null; bin/${topics} --list`, 'pay\n'],
])('runs %s', async (script, stdout) => {
  expect(await cluster.shell(script)).toEqual({ stdout, stderr: '', exitCode: 0 });
});

test.each([
  ['#!/usr/bin/env -S bash -e -o pipefail\nfalse | cat\necho on', '', /^$/, 1],
  ['#!/bin/bash -Z\necho on', '', /-Z: invalid option/, 2],
  ['set -e\nwhile read -r t; do :; done < absent\necho on', '', /line 2: absent: No such file/, 1],
  ['set -u\n(( tires < 3 ))\necho on', '', /line 2: tires: unbound variable/, 1],
  ['n="0 0"\n[[ $n -gt 0 ]] || echo on', 'on\n', /line 2: \[\[: 0 0: syntax error/, 0],
  ['echo a\nfor id in 1 2\n  echo $id\ndone', 'a\n', /line 3: syntax error near unexpected token `echo'/, 2],
  ['x=$(\n  true\n  fi\n)', '', /line 3: syntax error near unexpected token `fi'/, 2],
  ['true\necho "open\ntrue\n', '', /line 2: unexpected EOF while looking for matching `"'/, 2],
  ['true\n: <<END\n  END\necho on\n', '', /line 4: warning: here-document at line 2 delimited by end-of-file/, 0],
])('handles the mistake in %j like bash', async (script, stdout, message, exitCode) => {
  expect(await cluster.shell(script)).toEqual({ stdout, stderr: expect.stringMatching(message), exitCode });
});

describe('a missing part of bash ends the whole script', () => {
  const refusal = /^script: line \d: .*: not supported by this shell\. .*cluster\.env.*--shell\n$/;

  test.each([
    'x=$(gap 2>/dev/null)',
    'echo "$(gap)"',
    'if gap; then :; fi',
    '(gap) || true',
    'gap | wc -l',
    'gap & wait',
    'cat <(gap)',
    'true > >(gap)',
    'export -f gap; timeout 5 bash -c gap',
    'export -f gap; echo a | xargs bash -c gap',
    'trap "echo healthy; exit 0" EXIT ERR; gap',
    'while :; do sleep 1; done & gap',
  ])('in %s', async (line) => {
    const result = await cluster.shell(`echo begun\ngap() { coproc cat; }\n${line}\necho healthy`);
    expect(result).toEqual({ stdout: 'begun\n', stderr: expect.stringMatching(refusal), exitCode: 2 });
    expect(result.stderr).toContain('line 2: coproc');
  });

  test.each(['select x in a; do :; done', 'exec 3<> f', 'trap : DEBUG', 'compgen -v', 'set -k', 'echo $BASH_ARGV'])(
    'at %s',
    async (line) => {
      const expected = { stdout: '', stderr: expect.stringMatching(refusal), exitCode: 2 };
      expect(await cluster.shell(`${line}\necho healthy`)).toEqual(expected);
    },
  );

  test('also in a container', async () => {
    const own = await createCluster({ seed: 7, throwOnFailure: false });
    onTestFinished(own.close);
    const result = await own.shell(`echo 'services: { kafka: { image: "apache/kafka:3.9.0" } }' > compose.yaml
      kafka-lab init --force --compose compose.yaml >/dev/null 2>&1
      x=$(docker compose exec kafka bash -c 'coproc cat' 2>/dev/null); echo healthy`);
    expect(result).toEqual({ stdout: '', stderr: 'bash: line 1: coproc: not supported by this shell\n', exitCode: 2 });
  });

  test('also in a job after the last line', async () => {
    expect(await cluster.shell('{ sleep 1; coproc cat; } &')).toMatchObject({ exitCode: 2 });
  });
});

test.each([
  "jq -n 'until(false; .)'",
  'x=$(while :; do echo y; done)',
  `echo ${'a'.repeat(60)} | grep -E '(a+)+b'`,
  `[[ ${'a'.repeat(60)} =~ (a+)+b ]]`,
  `[[ ${'a'.repeat(60)} == +(+(a))b ]]`,
  "trap '' TERM; while :; do :; done",
])('timeoutMs ends %s, and the error has the output so far', async (line) => {
  const error = await cluster.shell(`echo out; echo err >&2; ${line}`, { timeoutMs: 500 }).catch((thrown) => thrown);
  expect(error).toMatchObject({ stdout: 'out\n', stderr: 'err\n' });
  expect(error.message).toMatch(/^The script did not end within 500 ms.*\nout\nerr$/);
});
