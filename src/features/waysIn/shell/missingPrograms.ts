import type { Message } from '../../../base/text/phrase';
import { simpleCommandsOf } from '../../../base/text/typedWords';
import { fileSystem } from '../../../host/host';
import type { Invocation } from '../../../host/interfaces/processes';
import { absolutePath } from '../../../host/process/commandState';
import { realToolOnPath } from '../../common/commandsOnPath/realTools';

/** What to type in place of the programs of courses that these commands call, and that this computer lacks. */
export function missingProgramHints(invocation: Invocation, commands: string): readonly Message[] {
  const hints = new Map<string, Message>();
  for (const words of simpleCommandsOf(commands)) {
    const start = words.findIndex((word) => !beforeProgram.test(word));
    const [path = '', verb = ''] = start < 0 ? [] : words.slice(start);
    const hint = hintFor(path.replace(/^.*\//, ''), verb);
    if (hint && !exists(invocation, path)) hints.set(hint.join(), hint);
  }
  return [...hints.values()];
}

const beforeProgram = /^(?:sudo|nohup|time|exec|env|sh|bash|if|then|else|while|until|do|[!{]|\w+=.*)$/;

function exists(invocation: Invocation, program: string): boolean {
  return program.includes('/')
    ? fileSystem().exists(absolutePath(program))
    : realToolOnPath(invocation, program) !== undefined;
}

function hintFor(name: string, verb: string): Message | undefined {
  const instead = (command: string): Message => ['{0} is not simulated. Use this instead: {1}', name, command];
  switch (name.replace(/\.(?:sh|cmd|exe)$/, '')) {
    case 'jps':
      return [
        'jps is not simulated. To list the brokers: {0}. To kill one: {1}',
        'kafka-lab broker list',
        'kafka-lab broker kill ID',
      ];
    case 'zkServer':
      if (verb === 'status') return instead('kafka-lab status');
      if (verb === 'stop') return instead('zookeeper-server-stop');
      if (verb === 'restart') return instead('kafka-lab zookeeper stop && kafka-lab zookeeper start');
      return instead('zookeeper-server-start -daemon config/zookeeper.properties');
    case 'zkCli':
      return instead('zookeeper-shell localhost:2181');
    case 'podman':
    case 'podman-compose':
      return [
        '{0} is not simulated. Run {1}, and then type {2} in its place.',
        name,
        'kafka-lab init --compose FILE',
        name.includes('compose') ? 'docker compose' : 'docker',
      ];
    default:
      return undefined;
  }
}
