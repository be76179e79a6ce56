import { join } from 'node:path';
import { splitShellWords } from '../../src/base/text/typedWords';
import { runCaptured } from '../../src/entry/commands';
import { innerInvocation } from '../../src/host/process/commandState';
import { clusterFileIn, homeFolderName } from '../../src/storage/locations/clusterPaths';
import { KeptFile } from '../../src/storage/store/keptFile';
import { type Answer, answerOf, type ReplayShell } from './replayShell';

const frequentTool = /^kafka-(?:topics|configs|consumer-groups|get-offsets|leader-election|reassign-partitions)\.sh /;
const plainWords = /^(?:[\w .,:=/-]|'[^']*')+$/;
/** Later commands depend on the shell after such a line. */
const changesShell = /(?<![\w-])(?:cd|export|eval|source) |\(\)|& |&$/;

/** Runs plain calls of frequent tools on an open file, because bash and the opening take longer than the tools. */
export class DirectCalls {
  private readonly file: KeptFile;
  private isShellChanged = false;

  constructor(private readonly shell: ReplayShell) {
    this.file = new KeptFile(clusterFileIn(join(shell.workFolder, homeFolderName)));
  }

  async run(command: string, stdin = ''): Promise<Answer> {
    if (this.isShellChanged || !frequentTool.test(command) || !plainWords.test(command)) {
      this.isShellChanged ||= changesShell.test(command);
      this.close();
      return this.shell.run(command, stdin);
    }
    const [script, ...argv] = splitShellWords(command).words;
    const environment = { ...process.env, KAFKA_LAB_HOME: '', KAFKA_LAB_FROM: '' };
    const state = innerInvocation({ folder: this.shell.workFolder, environment, ownsProcess: false });
    this.file.keep();
    const call = { name: script!.replace('.sh', ''), argv, input: Buffer.from(stdin) };
    const { texts, exitCode } = await runCaptured(state, call);
    const textOf = (wanted: number) => texts.map(({ stream, text }) => (stream === wanted ? text : '')).join('');
    return answerOf({ stdout: textOf(1), stderr: textOf(2), exitCode });
  }

  close(): void {
    this.file.close();
  }
}
