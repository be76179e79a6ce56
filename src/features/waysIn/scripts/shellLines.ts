import { toText } from '../../../base/bytes';
import { contentOf } from '../../../base/content';
import { profiles } from '../../../base/profiles/profiles';
import { shellLine, shellText } from '../../../base/text/shell';
import { dirname } from '../../../host/paths';
import { controllerOf } from '../../../sim/cluster/controllers';
import type { LinkPlan } from '../../course/share/link';

/** The `init` that creates a cluster again with a simulated clock. It leaves out the usual nodes. */
export function initWords(plan: LinkPlan): readonly string[] {
  const { profile, brokers, firstId, controllers, combined, dynamicQuorum, hostNames = [], brokerConfigs } = plan;
  return [
    ['kafka-lab', 'init', '--profile', profile],
    brokers === 0 && ['--empty'],
    brokers !== 0 && brokers !== usualBrokers && ['--brokers', `${brokers}`],
    firstId !== undefined && ['--first-id', `${firstId}`],
    hasOwnControllerCount(plan) && ['--controllers', `${controllers}`],
    combined && ['--combined'],
    dynamicQuorum === true && ['--dynamic-quorum'],
    hostNames.length > 0 && ['--host-name', hostNames.join()],
    Object.entries(brokerConfigs).flatMap(([name, value]) => ['--broker-config', `${name}=${value}`]),
    (plan.timeZone ?? 'UTC') !== 'UTC' && ['--time-zone', plan.timeZone!],
    ['--seed', plan.seed, '--clock', 'manual', '--quiet'],
  ].flatMap((words) => words || []);
}

export function hasOwnControllerCount({ profile, controllers }: LinkPlan): boolean {
  return controllers > 0 && controllers !== controllerOf(profiles[profile]).quorum.defaultControllerCount;
}

const usualBrokers = 3;
const maxInlineLines = 3;
const endOfText = 'END';

/** A command that prints exactly these bytes. */
export function printingCommand(bytes: Uint8Array): string {
  const text = contentOf(bytes);
  // A word of a shell has no NUL.
  if (typeof text !== 'string' || text.includes('\0')) return `echo ${toText(bytes, 'base64')} | base64 -d`;
  // Some shells let `echo` read options and backslashes.
  if (/^[^-\\\n][^\\\n]*\n$/.test(text)) return shellLine`echo ${text.slice(0, -1)}`;
  return text.endsWith('\n')
    ? `printf '%s\\n' ${shellText(text.slice(0, -1).split('\n'))}`
    : `printf %s ${shellText([text])}`;
}

/** A command with its standard input. A longer text is a here-document. */
export function withInput(command: string, bytes: Uint8Array): string {
  if (bytes.length === 0) return `${command} < /dev/null`;
  return withHereDocument(command, bytes) ?? `${printingCommand(bytes)} | ${command}`;
}

/** The commands that write a file of the learner's folder. */
export function writingCommands(name: string, bytes: Uint8Array): readonly string[] {
  const target = shellLine`> ${name}`;
  const makeFolder = name.includes('/') ? [shellLine`mkdir -p ${dirname(name)}`] : [];
  return [...makeFolder, withHereDocument(`cat ${target}`, bytes) ?? `${printingCommand(bytes)} ${target}`];
}

export function advanceCommand(ms: number): string {
  return shellLine`kafka-lab clock advance ${ms % 1000 === 0 ? `${ms / 1000}s` : `${ms}ms`}`;
}

/** Undefined if the bytes are short, or not plain lines. */
function withHereDocument(command: string, bytes: Uint8Array): string | undefined {
  const text = contentOf(bytes);
  const lines = typeof text === 'string' && text.endsWith('\n') ? text.slice(0, -1).split('\n') : [];
  const fits = lines.length > maxInlineLines && lines.every((line) => line !== endOfText && !/[^\P{Cc}\t]/u.test(line));
  return fits ? [`${command} <<'${endOfText}'`, ...lines, endOfText].join('\n') : undefined;
}
