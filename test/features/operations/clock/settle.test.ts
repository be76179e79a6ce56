import { afterAll, beforeEach, expect, test } from 'vitest';
import { Console } from '../../../property/console';
import { failed } from '../../../uncheckedFailures';

const lab = new Console();
afterAll(() => lab.remove());
const run = (line) => lab.run(`kafka-lab ${line.replace(/'(.*?)'/g, (_, text) => text.replaceAll(' ', '␠'))}`);

beforeEach(async () => {
  await run('init --force --seed 7');
  await lab.run('kafka-topics --bootstrap-server localhost:9092 --create --topic t --replica-assignment 3:1:2');
  await run('broker stop 3');
});

test('--until stops before the preferred election, and a plain settle is not its cause', async () => {
  await run('broker start 3 --no-wait');
  expect(await run("settle --until 't-0 isr at least 3'")).toMatchObject({ out: '', err: '', exitCode: 0 });
  expect((await run("assert 't-0 leader 1'")).exitCode).toBe(0);
  await run('settle');
  expect(failed(await run("assert 'broker 3 leads 0'")).out).toContain(
    'Reason: t-0: broker 3 became the leader because of the periodic check (leader.imbalance.check.interval.seconds)',
  );
});

test('clock without a subcommand shows the time', async () => {
  await run('clock manual');
  expect((await run('clock')).out).toMatch(/^2026-\d\d-\d\d /);
  expect((await run('clock --format json')).out).toBe((await run('clock show --format json')).out);
});

test('--until gives up at its limit, with the reason', async () => {
  const nowMs = async () => JSON.parse((await run('clock show --format json')).out).data.nowMs;
  const startMs = await nowMs();
  const { out, exitCode } = await run("settle --until 't-0 isr at least 3' --limit 5s");
  expect([out, exitCode]).toEqual([expect.stringContaining('broker 3 was stopped by'), 1]);
  expect((await nowMs()) - startMs).toBe(5000);
});

test.each(["settle --until 'no such check'", 'settle --limit 5s'])('%s is a wrong usage', async (line) => {
  expect((await run(line)).exitCode).toBe(2);
});

test.each([
  ['t-0 isr without 1', 'broker 1 is running'],
  ['controller 102', 'node 101 became the controller'],
  ['topic t under-replicated 2', 'should be 2'],
])('the reason of "%s" does not blame the stopped broker', async (check, reason) => {
  const { out } = failed(await run(`assert '${check}'`));
  expect(out).toContain(reason);
  expect(out).not.toContain('broker 3 was stopped');
});
