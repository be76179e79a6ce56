import { expect, test } from 'vitest';
import { readTable } from '../../../src/features/advice/explain/glossary/entries';
import { logSubjectIn } from '../../../src/features/advice/explain/logLines/lines';
import { readLogTexts } from '../../../src/sim/nodeLogs/texts';
import type { Recording } from '../../conformance/transcript';
import { projectFolder } from '../../process/sandbox';
import { isProblem, type Line } from './compareLogs';
import { replayLogs } from './replayLogs';

/** The minimum share of Kafka's INFO lines on simulated subjects that kafka-lab writes in the same order, percent. */
const inOrderLimits: Readonly<Record<string, number>> = {
  '2.8-zk/bad-morning': 93,
  '2.8-zk/bad-week': 92,
  '2.8-zk/black-friday': 93,
  '2.8-zk/broken-links': 94,
  '2.8-zk/incidents': 93,
  '2.8-zk/long-night': 93,
  '2.8-zk/maintenance': 94,
  '2.8-zk/month-end': 93,
  '2.8-zk/weekend': 87,
  '3.9-kraft/bad-morning': 80,
  '3.9-kraft/bad-week': 87,
  '3.9-kraft/black-friday': 92,
  '3.9-kraft/long-night': 89,
  '3.9-kraft/maintenance': 92,
  '3.9-kraft/month-end': 94,
  '3.9-kraft/weekend': 89,
  '3.9-zk/bad-morning': 91,
  '3.9-zk/bad-week': 91,
  '3.9-zk/black-friday': 91,
  '3.9-zk/full-dir': 95,
  '3.9-zk/incidents': 91,
  '3.9-zk/maintenance': 93,
  '3.9-zk/month-end': 92,
  '3.9-zk/rough-evening': 87,
  '3.9-zk/weekend': 87,
  '4.1-kraft/maintenance': 92,
  '4.3-kraft/bad-morning': 78,
  '4.3-kraft/bad-week': 87,
  '4.3-kraft/black-friday': 92,
  '4.3-kraft/broken-links': 95,
  '4.3-kraft/full-dir': 90,
  '4.3-kraft/incidents': 89,
  '4.3-kraft/month-end': 92,
  '4.3-kraft/rough-evening': 85,
  '4.3-kraft/weekend': 89,
};
const texts = readLogTexts(projectFolder);

/**
 * The lines that only kafka-lab writes (+), and the warnings that only Kafka writes (-), with their counts. An INFO
 * line stands for all lines that differ from it only in words with digits. `--update` accepts a change: review it.
 */
function knownDifferences(real: readonly Line[], ours: readonly Line[]): string {
  const counts = new Map<string, number>();
  const count = (sign: string, { file, level, text }: Line) => {
    const entry = `${sign} ${level === 'INFO' ? text.replaceAll(/\S*\d\S*/g, 'N') : `${file} ${text}`}`;
    counts.set(entry, (counts.get(entry) ?? 0) + 1);
  };
  for (const line of ours) if (!line.isFound) count('+', line);
  for (const line of real) if (!line.isFound && isProblem(line)) count('-', line);
  return [...counts]
    .map(([entry, times]) => `${entry} (${times})\n`)
    .sort()
    .join('');
}

/** Defines a test for each recording, which compares the simulated nodes' logs with the real ones. */
export function testLogRecordings(recordings: readonly Recording[]): void {
  test.each(recordings)(
    '$profile/$name: the nodes log like real ones',
    async (recording) => {
      const { real, ours, rates } = await replayLogs(recording);
      await expect(knownDifferences(real, ours)).toMatchFileSnapshot(recording.path.replace(/trn$/, 'differences.txt'));
      expect(rates.inOrder.percent).toBeGreaterThanOrEqual(inOrderLimits[`${recording.profile}/${recording.name}`]!);
      // One example of each kind of line. Lines are of the same kind if they differ only in words with digits.
      const kinds = [...new Map(ours.map(({ text }) => [text.replaceAll(/\S*\d\S*/g, ''), text])).values()];
      expect(kinds.filter((text) => /(?<!<)undefined|NaN|\[object/.test(text))).toEqual([]);
      expect(
        kinds.filter((text) => logSubjectIn(readTable(projectFolder, 'logs'), texts, text) === undefined),
        'lines without an explanation',
      ).toEqual([]);
    },
    120_000,
  );
}
