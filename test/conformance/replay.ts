import { faultCommands, initCommands } from './clusterCommands';
import { Comparison, type Difference, isSkipped } from './compare';
import type { Answer } from './replayShell';
import { type Recording, readTranscript, type Transcript } from './transcript';

/** The recorder keeps the output of each node in such a file. */
const nodeLogPath = /\/var\/kafka\/(node-(\d+)\.log)/g;

/** `test:mutants` replays a recording many times, and only asks whether it differs. */
const stopsAtFirstDifference = process.env.MUTANTS_SOCKET !== undefined;

export interface Replayed {
  /** The number of recorded commands that were run and compared. */
  readonly commands: number;
  readonly differences: readonly Difference[];
}

/**
 * Runs the commands of a recording on a new simulated cluster. Returns the differences from the recorded answers.
 * @param run runs a command line in a shell whose folder has no cluster yet
 */
export async function replayWith(
  { profile, name, path }: Recording,
  run: (command: string, stdin?: string) => Promise<Answer>,
): Promise<Replayed> {
  const transcript = readTranscript(path);
  const comparison = new Comparison(transcript, `${profile}/${name}`);
  const differences: Difference[] = [];
  // The recorder continues if a full disk or an emptied ZooKeeper stops a broker. So the replay also ignores that it
  // cannot start or stop such a broker. The next recorded answers show whether the broker must be running.
  const fillsDisk = transcript.steps.some((step) => step.kind === 'fault' && step.verb === 'fill-disk');
  const emptiesZooKeeper = transcript.steps.some(
    (step) => step.kind === 'fault' && step.verb === 'new-disk' && step.words[0] === 'zookeeper',
  );
  const runLabCommand = async (command: string) => {
    const { out, err, exitCode } = await run(command);
    const simulator = `${exitCode}: ${[...out, ...err].join('\n')}`;
    if (fillsDisk && /cannot start: \S+ is full|is not running/.test(simulator)) return;
    if (emptiesZooKeeper && simulator.includes('cannot start: InconsistentClusterIdException')) return;
    if (exitCode !== 0) differences.push({ command, stream: 'exit code', real: '0', simulator });
  };
  const clock = needsScriptClock(transcript) ? 'script' : 'manual';
  for (const command of initCommands(profile, transcript, clock)) await runLabCommand(command);
  let commands = 0;
  for (const step of transcript.steps) {
    if (step.kind === 'fault') {
      // After some faults, more parts of the real answers are random. The comparison must ignore those parts.
      comparison.fault(step.verb, step.words);
      for (const command of faultCommands(profile, step.verb, step.words)) await runLabCommand(command);
    } else if (!isSkipped(step)) {
      commands++;
      for (const [, file, id] of step.text.matchAll(nodeLogPath)) await runLabCommand(`kafka-lab log ${id} > ${file}`);
      const answer = await run(step.text.replace(nodeLogPath, '$1'), step.stdin.map((line) => `${line}\n`).join(''));
      differences.push(...comparison.compare(step, answer));
      if (stopsAtFirstDifference && differences.length > 0) break;
    }
  }
  return { commands, differences };
}

/** Whether the recording has a `timeout`. Only a script clock lets it count the cluster's time in every shell. */
export function needsScriptClock({ steps }: Transcript): boolean {
  return steps.some((step) => step.kind !== 'fault' && !isSkipped(step) && / timeout \d/.test(step.text));
}
