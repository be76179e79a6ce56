import { existsSync, statSync } from 'node:fs';
import { basename, join } from 'node:path';
import { setTimeout as wait } from 'node:timers/promises';
import { parseArgs } from 'node:util';
import type { ProfileId } from '../../src/base/profiles/profile';
import { profiles } from '../../src/base/profiles/profiles';
import { faultCommands, initCommands } from '../conformance/clusterCommands';
import { Comparison, type Difference, isSkipped } from '../conformance/compare';
import { answerLines, type Command, readTranscript, recordingsFolder } from '../conformance/transcript';
import { namesIn } from '../projectFiles';
import { type Release, releaseOf } from './release';
import { runCommand } from './runCommand';
import { ServedCluster } from './servedCluster';
import { ToolHost } from './toolHost';

const usage = `npm run real -- play PROFILE TRANSCRIPT...

Plays recordings with the real tools of the release that PROFILE simulates, against kafka-lab serve, and tells what they
answer otherwise than they did with a real cluster. Counted are the commands that reached a node.
PROFILE is one of ${Object.keys(profiles).join(', ')}; TRANSCRIPT a file, a folder of them, or a name in
fixtures/transcripts.
Needs JDK 17, Maven and the ports 9092 and up and 19092 and up; a command takes a second or two.`;

/**
 * Commands that need ZooKeeper's port or a node's disk. They run with kafka-lab's own tools and are not compared. They
 * must still run, because later commands depend on their effects.
 */
const needsZooKeeperOrDisk =
  /zookeeper[-. ]|kafka-(?:dump-log|storage|metadata-shell|run-class|server-start)|\/var\/kafka/;

interface Played {
  /** Number of commands that reached a node. */
  readonly commands: number;
  readonly differences: readonly Difference[];
}

async function play(profile: ProfileId, path: string, release: Release): Promise<Played> {
  const transcript = readTranscript(path);
  const comparison = new Comparison(transcript, `${profile}/${basename(path, '.trn')}`);
  const cluster = new ServedCluster();
  const differences: Difference[] = [];
  let commands = 0;
  const folder = join(cluster.folder, 'cwd');
  // The real tools. `binFor` returns the folder of their scripts. kafka-lab's own commands are in `cluster.links`.
  const tools = new ToolHost(release, join(cluster.folder, 'tools'), folder);
  const run = ({ text, stdin }: Pick<Command, 'text' | 'stdin'>, pathFolders: readonly string[]) => {
    const input = stdin.map((line) => `${line}\n`).join('');
    return runCommand(text, input, folder, pathFolders, cluster.environment);
  };
  const lab = async (text: string) => {
    const { exitCode, err } = await run({ text, stdin: [] }, [cluster.links]);
    if (exitCode !== 0) throw new Error(`${text}: ${err}`);
  };
  try {
    for (const command of initCommands(profile, transcript, 'live')) await lab(command);
    await cluster.serve('--log', 'requests');
    for (const step of transcript.steps) {
      if (step.kind === 'fault') {
        comparison.fault(step.verb, step.words);
        // Really wait, because real clients take the timestamps of records from the machine's clock.
        if (step.verb === 'sleep') await wait(Number(step.words[0]) * 1000);
        else for (const command of faultCommands(profile, step.verb, step.words)) await lab(command);
        continue;
      }
      if (isSkipped(step)) continue;
      if (needsZooKeeperOrDisk.test(step.text)) {
        await run(step, [cluster.links]);
        continue;
      }
      // Discard the server's earlier output, so that `hasReachedNode` sees only the connections of this command.
      cluster.takeOutput();
      const ask = () => run(step, [tools.binFor(step.text), cluster.links]);
      const first = await ask();
      const answer = consumerTimedOut(step, first.err) ? await ask() : first;
      if (!(await hasReachedNode(cluster))) continue;
      commands++;
      differences.push(
        ...comparison.compare(step, { ...answerLines(answer.out, answer.err), exitCode: answer.exitCode }),
      );
    }
  } finally {
    tools.close();
    await cluster.close();
  }
  return { commands, differences };
}

/**
 * Whether a consumer read nothing, unlike in the recording. On a busy machine, it may not start within its
 * `--timeout-ms`. The command is then repeated once.
 */
function consumerTimedOut({ err: recordedErr }: Command, actualErr: string): boolean {
  const nothing = 'Processed a total of 0 messages';
  return actualErr.includes(nothing) && !recordedErr.includes(nothing);
}

/** Whether the server has logged a connection. On a busy machine it may do so after the command has ended. */
async function hasReachedNode(cluster: ServedCluster): Promise<boolean> {
  for (let tries = 0; tries < 15; tries++) {
    if (cluster.takeOutput().includes(' connects to node ')) return true;
    await wait(20);
  }
  return false;
}

/** The recordings that an argument selects. */
function transcripts(profile: ProfileId, word: string): readonly string[] {
  const path = existsSync(word) ? word : join(recordingsFolder, profile, `${word}.trn`);
  if (!statSync(path).isDirectory()) return [path];
  const files = namesIn(path).filter((name) => name.endsWith('.trn'));
  return files.sort().map((name) => join(path, name));
}

const { values, positionals } = parseArgs({ allowPositionals: true, options: { help: { type: 'boolean' } } });
const [profile, ...names] = positionals;
if (values.help || names.length === 0 || !(profile! in profiles)) {
  console.error(usage);
  process.exit(values.help ? 0 : 2);
}
const id = profile as ProfileId;
const release = releaseOf(id);
let [all, wrong] = [0, 0];
for (const path of names.flatMap((name) => transcripts(id, name))) {
  const { commands, differences } = await play(id, path, release);
  for (const { command, stream, real, simulator } of differences)
    console.log(`$ ${command}\n${stream} recorded\n${real}\nnow\n${simulator}\n`);
  const differing = new Set(differences.map(({ command }) => command)).size;
  console.log(`${id}/${basename(path, '.trn')}: ${commands - differing} of ${commands} answer as recorded`);
  all += commands;
  wrong += differing;
}
console.log(`${all - wrong} of ${all} commands that reached a node answer as recorded`);
process.exit(wrong > 0 ? 1 : 0);
