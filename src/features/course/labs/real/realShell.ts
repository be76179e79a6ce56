import { withoutScriptEnding } from '../../../../base/text/commandNames';
import { Box } from '../../../../host/box/box';
import { inScratchFolder } from '../../../../host/files/scratchFolder';
import { currentHost } from '../../../../host/host';
import type { Invocation, ProgramResult } from '../../../../host/interfaces/processes';
import type { LabShell, ToolCall } from '../../../../host/interfaces/shell';
import { join } from '../../../../host/paths';
import { changedInvocation } from '../../../../host/process/commandState';
import { type CommandRunner, withLineEnd } from '../running/runBlocks';
import { readsInput } from '../running/sandbox';
import { withRefusal } from '../running/shellRefusal';
import { type KafkaHome, officialScripts, writeToolWrappers } from './kafkaHome';

// A lab on a real cluster uses the same shell as other labs, but Kafka's real tools. `kafka-lab` is a command of the
// shell there, which stops and starts real brokers, and waits in real time.

type Answer = (call: ToolCall) => Promise<ProgramResult>;

/** The timeout is long, because a command may wait for the user or for the controller's next leader balance check. */
const commandTimeoutMs = 1_800_000;

/** A shell in a scratch folder. Its Kafka commands are the official ones, and use a real cluster. */
export class RealShell implements CommandRunner {
  private constructor(
    private readonly shell: LabShell,
    private readonly addresses: ReadonlyMap<string, string>,
  ) {}

  /**
   * Runs `action` with a new shell. Its folder is deleted afterwards.
   * @param addresses maps addresses of the simulation's brokers, such as "localhost:9092", to the real ones
   * @param answer is called instead of the program when a command in the shell runs `kafka-lab`
   */
  static use<T>(
    {
      home,
      allowsShell,
      invocation,
    }: { readonly home: KafkaHome; readonly invocation: Invocation; readonly allowsShell: boolean },
    addresses: ReadonlyMap<string, string>,
    answer: Answer,
    action: (shell: RealShell) => Promise<T>,
  ): Promise<T> {
    return inScratchFolder(/* purpose */ 'real', async (folder) => {
      const shell = allowsShell ? startBash(folder, home, answer) : startInBox(folder, home, answer, invocation);
      try {
        return await action(new RealShell(shell, addresses));
      } finally {
        await shell.close();
      }
    });
  }

  async run(command: string): Promise<{ readonly output: string; readonly exitCode: number }> {
    const { output, exitCode } = await this.shell.run(replaceAddresses(command, this.addresses));
    const toSimulated = new Map([...this.addresses].map(([simulated, real]) => [real, simulated]));
    return { output: withLineEnd(replaceAddresses(output, toSimulated)), exitCode };
  }
}

function startBash(folder: string, home: KafkaHome, answer: Answer): LabShell {
  // This folder is added to the shell's PATH. Its scripts start the official Kafka tools.
  const wrapperFolder = join(folder, 'path');
  writeToolWrappers(home, wrapperFolder);
  const ownCommands = new Map([['kafka-lab', { readsInput: false }]]);
  return currentHost().shell.startForLab(folder, ownCommands, answer, wrapperFolder, commandTimeoutMs);
}

/** Only the official tools and `answer` run outside the box. They get the user's variables, and not the lab's. */
function startInBox(folder: string, home: KafkaHome, answer: Answer, user: Invocation): LabShell {
  const { processes, programs } = currentHost();
  const box = new Box(folder);
  const toolState = changedInvocation(user, { environment: { ...user.environment, TZ: 'UTC', LC_ALL: 'C.UTF-8' } });
  const runRealTool: Answer = (call) =>
    processes.runWithInvocation(toolState, () =>
      call.name === 'kafka-lab'
        ? answer(call)
        : programs.capture(join(home.bin, `${call.name}.sh`), call.argv, call.input, call.folder),
    );
  const names = ['kafka-lab', ...officialScripts(home).map(withoutScriptEnding)];
  const tools = new Map(names.map((name) => [name, { readsInput: readsInput(name) }]));
  const shell = box.run(() => currentHost().shell.startForLab(folder, tools, runRealTool, '', commandTimeoutMs));
  return {
    run: (command) => withRefusal(box, command, () => shell.run(command)),
    close: () => box.run(() => shell.close()),
  };
}

/** Replaces addresses in one pass, so that no address is replaced twice. */
function replaceAddresses(text: string, addresses: ReadonlyMap<string, string>): string {
  return text.replace(/(?<![\w.-])[\w.-]+:\d+(?!\d)/g, (address) => addresses.get(address) ?? address);
}
