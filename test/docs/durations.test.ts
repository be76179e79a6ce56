import { expect, onTestFinished, test } from 'vitest';
import { Console } from '../property/console';
import { tokensOf } from './pageExamples';

const { header, rows } = tokensOf('docs/guide/leaders-and-settings.md').findLast(({ type }) => type === 'table');
const columns = header.flatMap(({ text }, column) => (text.match(/\d\.\d-\w+/g) ?? []).map((id) => [id, column]));

test.each(columns)('the guide has the durations of %s', async (profile, column) => {
  const console = new Console();
  onTestFinished(() => console.remove());
  const lab = (line) => console.run(`kafka-lab ${line}`);
  const nowMs = () => console.withSession((session) => session.currentTimeMs);
  const secondsUntil = (isDone, sinceMs = nowMs()) => {
    console.withSession((session) =>
      session.advanceUntil((view) => isDone(view.partition(view.topic('t'), 0)), 600_000),
    );
    return (nowMs() - sinceMs) / 1000;
  };
  const measure = async (action) => {
    const startMs = nowMs();
    await lab(`broker ${action} 2`);
    await lab('snapshot save down --force');
    const failover = secondsUntil(({ leader }) => leader !== 2);
    await lab('snapshot restore down');
    if ((await lab('broker start 2')).exitCode !== 0) {
      secondsUntil(({ leader }) => leader !== 2);
      await lab('broker start 2');
    }
    const restart = secondsUntil(({ isr }) => isr.includes(2), startMs);
    return { failover, restart, preferred: secondsUntil(({ leader }) => leader === 2) };
  };
  await lab(`init --seed 7 --profile ${profile}`);
  await console.run('kafka-topics --bootstrap-server localhost:9092 --create --topic t --replica-assignment 2:3:1');
  const [stop, kill] = [await measure('stop'), await measure('kill')];
  const written = rows.map((row) => Number(/[\d.]+/.exec(row[column].text) ?? 0));
  expect([stop.failover, kill.failover, stop.restart, kill.restart]).toEqual(written.slice(0, 4));
  expect(Math.max(stop.preferred, kill.preferred)).toBeLessThanOrEqual(written[4]);
});
