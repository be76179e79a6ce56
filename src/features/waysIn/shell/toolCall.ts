import { commandNameIn } from '../../../base/text/commandNames';
import { splitShellWords } from '../../../base/text/typedWords';
import { currentHost } from '../../../host/host';
import type { ShellTools } from '../../../host/interfaces/shell';
import { dockerNames } from '../../../host/process/dockerNames';
import { toolNames } from '../../../kafka/tools/registry';
import type { CliContext } from '../../common/command/context';
import { shellClocks } from '../../common/command/scripts/shellClock';
import { shellDisks } from '../../common/command/scripts/shellDisks';
import { shellServers } from '../../common/command/scripts/shellServers';
import { commandNames, linkFolder } from '../../common/commandsOnPath/links';
import { clusterKind } from '../../operations/docker/clusterKind';

/** A call of kafka-lab or of a Kafka tool. */
export interface Call {
  readonly name: string;
  readonly argv: readonly string[];
}

/**
 * Parses a typed line that calls kafka-lab or a Kafka tool. The tool's name may begin with "./" and end with ".sh".
 * Returns undefined if the line calls another program or needs bash, for example for a pipe.
 */
export function toolCall(line: string): Call | undefined {
  const { words, needsShell } = splitShellWords(line);
  const name = words[0]?.replace(/^\.\//, '').replace(/\.sh$/, '');
  if (needsShell || name === undefined || !commandNames.includes(name)) return undefined;
  return { name, argv: words.slice(1) };
}

const endlessTools: ReadonlySet<string> = new Set([
  'kafka-jmx',
  'kafka-replica-verification',
  'kafka-verifiable-consumer',
]);
/** Commands of kafka-lab that open ports, use the terminal or start programs. */
const processCommands: ReadonlySet<string> = new Set([
  'completion',
  'lab',
  'learn',
  'serve',
  'shell',
  'test',
  'tour',
  'watch',
  'web',
]);

/** Whether a call usually runs until a signal ends it, or needs more of a process than its streams. */
export function needsOwnProcess({ name, argv }: Call): boolean {
  const has = (option: RegExp) => argv.some((word) => option.test(word));
  if (name === 'kafka-lab') return processCommands.has(argv[0] ?? '') || has(/^(?:-f$|--follow|--like)/);
  if (dockerNames.includes(name)) {
    if (!argv.includes('exec')) return argv.includes('logs') && has(/^(?:-f$|--follow)/);
    return argv.some((word, at) => needsOwnProcess({ name: toolIn(word), argv: argv.slice(at + 1) }));
  }
  if (name === 'kafka-console-consumer') return !has(/^--(?:max-messages|timeout-ms)/);
  const hasAmount = (option: string) => new RegExp(`--${option}[ =][^-]`).test(argv.join(' '));
  const isBigLoad = /--num-records[ =]\d{6}/.test(argv.join(' '));
  if (name === 'kafka-producer-perf-test') return hasAmount('throughput') || isBigLoad;
  if (name === 'kafka-verifiable-producer') return hasAmount('throughput') || !hasAmount('max-messages');
  if (name.endsWith('-server-start')) return argv[0] !== '-daemon';
  return endlessTools.has(name);
}

/** The tool of Kafka that a word of `docker exec` names; '' for any other word. */
function toolIn(word: string): string {
  return toolNames.find((name) => name === commandNameIn(word)) ?? '';
}

/** The tools of a shell whose prompt runs some calls by itself. */
export interface PromptTools extends ShellTools {
  /** Must get each call that does not go through `run`. */
  readonly noteCall: (call: Call) => void;
}

/** The tools for the bash of `kafka-lab shell`. */
export function shellTools(context: CliContext): PromptTools {
  // A learner trusts `docker compose down -v` after its first simulation. So neither a failed `init --compose`, nor a
  // `cd`, nor the start of a lab may lead to the real Docker.
  let expectsCompose = false;
  const noteCall = ({ name, argv }: Call) => {
    expectsCompose ||= name === 'kafka-lab' && argv.some((word) => /^--compose(?:=|$)/.test(word));
  };
  return {
    makeFolder: () => linkFolder(context),
    names: ['kafka-lab', ...toolNames],
    streams: context.streams,
    // A pager needs the terminal.
    needsOwnProcess: (call) =>
      needsOwnProcess(call) || (call.name === 'kafka-lab' && call.output === 'terminal' && !!call.environment.PAGER),
    noteCall,
    run: (call, streams) => {
      noteCall(call);
      return context.runAsProgram(call.name, call.argv, streams);
    },
    simulatesDocker: (command) => {
      expectsCompose ||= clusterKind(command) === 'compose';
      return expectsCompose;
    },
    disks: shellDisks,
    servers: async (command) => shellServers(command),
    clock: currentHost().isInstalled ? shellClocks.user : shellClocks.page,
  };
}
