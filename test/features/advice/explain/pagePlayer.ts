import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { ClusterPlayer } from '../../../sim/clusterPlayer';
import { diagnosisLines, partitionLines } from './answerText';

/**
 * `explain` shows its whole page. With the state of the partitions beside it, a reader can judge the page.
 * - `answer t-0` shows the whole page of a partition, with the fields that only the JSON has.
 * - `diagnose WORDS` shows only the diagnoses of `explain WORDS`.
 * - `copy OPTIONS | LINE | ...` copies a cluster from these lines of Kafka's tools.
 */
export class PagePlayer extends ClusterPlayer {
  override async run(command: string): Promise<readonly string[]> {
    const [name, ...words] = command.split(' ');
    if (name === 'copy') return this.copy(command.slice(name.length).split(' | '));
    if (name === 'answer' || name === 'diagnose') {
      const output = await super.run(['show explain', ...words, '--format json'].join(' '));
      const { data } = JSON.parse(output.join('\n'));
      const page = name === 'answer' ? await super.run(['show explain', ...words, '--all'].join(' ')) : [];
      return (name === 'answer' ? partitionLines(page, data) : diagnosisLines(data.diagnoses ?? [])).map(
        (line) => `  ${line}`,
      );
    }
    if (!command.startsWith('explain')) return super.run(command);
    // Without the indent, a line of the page could look like a comment or a command of the scenario.
    return (await super.run(`show ${command}`)).filter((line) => line !== '').map((line) => `  ${line}`);
  }

  private copy([options, ...lines]: readonly string[]): Promise<readonly string[]> {
    const folder = mkdtempSync(join(tmpdir(), 'kafka-lab-copy-'));
    const file = join(folder, 'saved.txt');
    writeFileSync(file, lines.join('\n'));
    return super
      .run(`init${options} --like ${file.replaceAll(' ', '␠')}`)
      .finally(() => rmSync(folder, { recursive: true }));
  }

  override facts(): ReadonlyMap<string, string> {
    return new Map([...super.facts()].filter(([subject]) => /-\d+(?: records)?$/.test(subject)));
  }
}
