import { inScratchFolder } from '../../../../host/files/scratchFolder';
import type { ToolResult } from '../../../../host/interfaces/shell';
import { clusterFileIn } from '../../../../storage/locations/clusterPaths';
import type { CliContext } from '../../../common/command/context';
import { userLanguage } from '../../../common/command/language';
import type { Accident } from './episodes';
import { scriptOf } from './script';
import type { ScriptCommand } from './scriptWriter';

/** Runs commands on a temporary cluster of the whole simulator. */
export interface Trial {
  readonly path: string;
  run(words: readonly string[]): Promise<ToolResult>;
}

/** The temporary cluster is deleted after `action`. */
export function withTrial<T>(context: CliContext, action: (trial: Trial) => Promise<T>): Promise<T> {
  return inScratchFolder('trial', (folder) =>
    action({
      path: clusterFileIn(folder),
      run: ([name = '', ...argv]) =>
        context.runCall({ folder, home: folder, name, argv, input: new Uint8Array(), language: userLanguage(context) }),
    }),
  );
}

/** Plays an accident's script. Returns the command at which the simulator does something else, with its last line. */
export function disagreementAbout(
  context: CliContext,
  accident: Accident,
  script = scriptOf(accident, 'orders'),
): Promise<string | undefined> {
  const commands = script.filter((line): line is ScriptCommand => 'command' in line);
  return withTrial(context, async (trial) => {
    const problemOf = async (words: readonly string[], { outcome, lacks }: Omit<ScriptCommand, 'command'>) => {
      const { exitCode, texts } = await trial.run(words);
      const hasRightCode = outcome === 'may-fail' || exitCode === (outcome === 'fails' ? 1 : 0);
      const hasWrongText = lacks !== undefined && texts.some(({ text }) => text.includes(lacks));
      return hasRightCode && !hasWrongText ? undefined : `${words.join(' ')}: ${texts.at(-1)?.text.trim()}`;
    };
    for (const line of commands) {
      const problem = await problemOf(line.command.split(' '), line);
      if (problem !== undefined) return problem;
    }
    return accident.goal === 'lose'
      ? problemOf(['kafka-lab', 'assert', 'no record lost'], { outcome: 'fails' })
      : undefined;
  });
}
