import { allProcesses, isWorking, type ListedProcess } from '../processList';
import { commandIn } from './ownCommands';
import { Stillness } from './stillness';
import type { TurnQueue } from './turnQueue';

// A job has started when its processes are still. With a simulated clock, each command waits for that. With another
// clock, only a tool that finds no server does.

const serverPollMs = 50;
/** Kafka's admin client tries this long (default.api.timeout.ms). */
const maxServerWaitMs = 60_000;

/** See `BashScript`. */
export async function letJobsWork(queue: TurnQueue, state: 'starting' | 'ending'): Promise<boolean> {
  const { files } = queue;
  const mayComeFirst = () => files.others().some((each) => each.isWakeable || /woken|ending/.test(each.state));
  const isAlone = () => queue.listProcesses().placeOf(files.commandId) <= 0 && files.others().length === 0;
  if (state === 'ending' ? !mayComeFirst() : isAlone()) return true;
  const result = await queue.waitForTurn({ state }, { awaits: state === 'starting' ? 'earlier' : 'all' });
  files.withdraw();
  // A slow program before a pipe gives the same input, whenever the command begins to read it.
  if (result === 'turn' || queue.listProcesses().writersTo(files.commandId).length > 0) return true;
  queue.giveUpOnOtherJobs();
  return false;
}

/** See `Processes`. */
export function startingServers(): Promise<void> | undefined {
  return startScripts().length > 0 ? waitForStartScripts() : undefined;
}

async function waitForStartScripts(): Promise<void> {
  const stillness = new Stillness();
  for (const endMs = performance.now() + maxServerWaitMs; performance.now() < endMs; ) {
    const scripts = startScripts();
    // A broker is also still while it waits for ZooKeeper. After its start, it changes its command line.
    if (stillness.look(scripts) && !scripts.some(({ commandLine }) => commandIn(commandLine())?.isInNode)) return;
    await new Promise((resolve) => setTimeout(resolve, serverPollMs));
  }
}

/** Those of the same terminal or script. A command line is empty while the process changes its program. */
function startScripts(): readonly ListedProcess[] {
  const all = allProcesses();
  const ownSession = all.find(({ id }) => id === process.pid)?.session;
  return all.filter(({ session, state, commandLine }) => {
    if (session !== ownSession || 'TtZ'.includes(state)) return false;
    const line = commandLine();
    return line === '' ? isWorking({ state }) : commandIn(line)?.name.endsWith('-server-start');
  });
}
