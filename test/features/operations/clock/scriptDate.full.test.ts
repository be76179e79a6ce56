import { existsSync, mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { hasGnuShell } from '../../../machine';
import { inBash, newCluster, newSandbox } from './fourWays';

test.runIf(hasGnuShell).each([
  ['date --rfc-3339=seconds', '2026-01-01 01:30:00+00:00'],
  ['date +%G-%V-%q', '2026-01-1'],
  ['TZ=JST date +%R', '01:30'],
  ['date +%12F/%-z/%12N', '002026-01-01/+0/000000000000'],
  ['TZ=KST-9 date +%R', '10:30'],
  ["date --da='-2 hours' --iso=minutes", '2025-12-31T23:30+00:00'],
  ["date -d '1 fortnight ago' +%FT%R", '2025-12-18T01:30'],
  ["date -d 'tomorrow 3pm' +%FT%R", '2026-01-02T15:00'],
  ["date -d 'last Monday' +%FT%R", '2025-12-29T00:00'],
  ["date -d 'next thursday 09:00' +%FT%R", '2026-01-08T09:00'],
  ["date -d 'next fri' +%F; date -d thu +%F", '2026-01-02\n2026-01-01'],
  ["date -d 'next month' +%F/%q", '2026-02-01/1'],
  ["date -d 3/15 +%F; date -d '15 March' +%F; date -d 'Mar 15 3pm' +%F", '2026-03-15\n2026-03-15\n2026-03-15'],
  ["date -d 'Tue Mar 5 10:00:00 EST 2024' +%FT%R", '2024-03-05T15:00'],
  [`date -d 'TZ="America/Lima" 09:00' +%FT%R`, '2025-12-31T14:00'],
  ['date -ud @86400 --rfc-3339 date', '1970-01-02'],
  ['echo 2024-03-05 | date -f - +%j', '065'],
  ['date -v-1H 2>/dev/null || date -d soon 2>&1', "date: invalid date 'soon'"],
])("with GNU's date, %s", async (line, expected) => {
  const cluster = await newCluster();
  await cluster.run('kafka-lab clock advance 90m');
  expect(inBash(cluster, line)).toMatchObject({ stdout: `${expected}\n`, stderr: '' });
});

test.runIf(hasGnuShell && existsSync('/usr/share/zoneinfo/Europe/Moscow'))('a zone has its real name', async () => {
  const line = 'export TZ=Europe/Moscow; date; TZDIR=/none date "+%R %Z" | cut -c1-5';
  expect(inBash(await newCluster(), line).stdout).toBe('Thu Jan  1 03:00:00 MSK 2026\n03:00\n');
});

test.each([
  ['if date --version; then echo GNU; else date -v-1H +%FT%R; fi', '2025-12-31T23:00'],
  ['date -j -u -v +1d -v-30M +%FT%R', '2026-01-01T23:30'],
  ['date -r 86400 +%F', '1970-01-02'],
  ['date -v1d -v-1m +%F', 'UTC -r 1767225600 -v1d -v-1m +%F'],
  ['date -j -f %R 10:00 +%s', 'UTC -r 1767225600 -j -f %R 10:00 +%s'],
  ['date -r 5 -v+1y', 'UTC -r 5 -v+1y'],
  ['date 1200 2>&1', 'date cannot set a simulated clock. Use kafka-lab clock advance'],
])("with BSD's date, %s", (line, expected) => {
  const sandbox = newSandbox();
  mkdirSync(join(sandbox.folder, 'bsd'));
  const printsItsCall = '#!/bin/sh\ncase $1 in --*) exit 1 ;; esac; echo "$TZ $*"\n';
  writeFileSync(join(sandbox.folder, 'bsd/date'), printsItsCall, { mode: 0o755 });
  writeFileSync(join(sandbox.folder, 'job.sh'), line);
  sandbox.run('kafka-lab init --seed 1 --clock script');
  expect(sandbox.shell('PATH=$PWD/bsd:$PATH kafka-lab shell job.sh')).toMatchObject({
    stdout: `${expected}\n`,
    stderr: '',
  });
});

test("BusyBox's date gets whole seconds", () => {
  const sandbox = newSandbox();
  mkdirSync(join(sandbox.folder, 'busy'));
  const printsItsCall = '#!/bin/sh\ncase $* in --* | -v* | *@*.*) exit 1 ;; esac; echo "$*"\n';
  writeFileSync(join(sandbox.folder, 'busy/date'), printsItsCall, { mode: 0o755 });
  sandbox.run('kafka-lab init --seed 1 --clock script --force');
  const { stdout } = sandbox.shell('PATH=$PWD/busy:$PATH; eval "$(kafka-lab env --clock)"; sleep 1.5; TZ=KST-9 date');
  expect(stdout).toBe('-d @1767225601\n');
});
