import { mayHaveSecret } from '../../../features/common/command/arguments/secretLines';
import { homeFolder } from '../../../host/browser/browserHost';
import { fileSystem } from '../../../host/host';
import { join } from '../../../host/paths';
import { ShellHistory } from '../../../storage/files/shellHistory';

/** Whole commands of all terminals. The file has one line for each, so a carriage return stands for a line feed. */
export class CommandHistory {
  private readonly folder = join(homeFolder, '.local', 'share', 'kafka-lab');

  get lines(): readonly string[] {
    return new ShellHistory(this.folder, mayHaveSecret).lines.map((line) => line.replaceAll('\r', '\n'));
  }

  add(command: string): void {
    fileSystem().makeFolder(this.folder, { recursive: true });
    new ShellHistory(this.folder, mayHaveSecret).add(command.replaceAll('\n', '\r'));
  }
}
