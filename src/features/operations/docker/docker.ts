import { cannotRun, undone } from '../../../base/text/commandResult';
import { fixedCommand } from '../../../base/text/phrase';
import { UnknownEncoding } from '../../../base/text/unknownEncoding';
import { notFoundExitCode } from '../../../host/process/exitCodes';
import { projectOf } from '../../../sim/model/containers';
import { RefusedOperation } from '../../../sim/operations/operation';
import { CliRefusal } from '../../common/command/context';
import { printNotes } from '../../common/command/hints/lossWarning';
import { localized } from '../../common/command/language';
import { adviceForSetUp, standInAdvice } from '../../common/command/scripts/setUpAdvice';
import { DockerCall, type DockerContext } from './call';
import { parseLine } from './commandLine';
import { config } from './config';
import { copy } from './copy';
import { exec } from './exec';
import { inspect } from './inspect';
import { changeState } from './lifecycle';
import { logs } from './logs';
import { acceptNetwork, changeConnection } from './network';
import { port } from './port';
import { ps } from './ps';
import { NotSimulated, notSimulated, withSubstitute } from './refusals';
import { down, pruneContainers, pruneVolumes, removeNamed, removeServices } from './removal';
import { run } from './run';
import { up } from './up';

/** Returns the exit code. @throws CliRefusal and RefusedOperation */
type DockerCommand = (call: DockerCall) => Promise<number> | number;

const commonCommands: Readonly<Record<string, DockerCommand>> = {
  exec: (call) => exec(call),
  run: (call) => run(call),
  ps: (call) => ps(call),
  cp: (call) => copy(call),
  logs: (call) => logs(call),
  stop: (call) => changeState(call, 'stop'),
  kill: (call) => changeState(call, 'kill'),
  start: (call) => changeState(call, 'start'),
  restart: (call) => changeState(call, 'restart'),
  pause: (call) => changeState(call, 'pause'),
  unpause: (call) => changeState(call, 'unpause'),
  // The simulation needs no images.
  pull: () => 0,
};

const dockerCommands: typeof commonCommands = {
  ...commonCommands,
  rm: (call) => removeNamed(call),
  'network disconnect': (call) => changeConnection(call),
  'network connect': (call) => changeConnection(call),
  'network create': (call) => acceptNetwork(call),
  'network rm': (call) => acceptNetwork(call),
  'volume prune': (call) => pruneVolumes(call),
  'container prune': (call) => pruneContainers(call),
  'system prune': (call) => pruneContainers(call),
  inspect: (call) => inspect(call),
  port: (call) => port(call),
  info: ({ context, line, title, containers }) => {
    if (line.words.length > 0) throw notSimulated(`${title} ${line.words[0]}`);
    for (const text of ['Server:', ` Containers: ${containers.length}`, ` Server Version: ${dockerVersion}`])
      context.out(text);
    return 0;
  },
};

const composeCommands: typeof commonCommands = {
  ...commonCommands,
  up: (call) => up(call),
  rm: (call) => removeServices(call),
  down: (call) => down(call),
  config: (call) => config(call),
  version: (call) => {
    const isShort = call.parse(['--short']).options.has('--short');
    call.context.out(isShort ? composeVersion.slice('v'.length) : `Docker Compose version ${composeVersion}`);
    return 0;
  },
};

/** Scripts of courses compare these numbers with the oldest versions that they accept. */
const [dockerVersion, composeVersion] = ['28.0.0, build kafka-lab', 'v2.40.0-kafka-lab'];

/**
 * The simulated `docker`. It never starts a program of the computer. Returns the exit code.
 * @param argv undefined for a line of `sudo` that starts something else
 */
export async function runDocker(context: DockerContext, argv: readonly string[] | undefined): Promise<number> {
  const project = context.withCluster(context.path, (session) => session.read(projectOf));
  if (!project) {
    const message = [
      'docker and sudo exist only for a cluster from: {0}',
      fixedCommand`kafka-lab init --compose FILE`,
    ] as const;
    context.reportProblem(
      cannotRun(message, argv ? adviceForSetUp('kafka-lab init --compose docker-compose.yml') : standInAdvice('sudo')),
    );
    context.err(localized(context, message));
    return notFoundExitCode;
  }
  try {
    if (!argv)
      throw new NotSimulated(['Here sudo runs only docker, because another program could start the real Docker']);
    const line = parseLine(argv);
    const call = new DockerCall(context, line, project);
    const commands = line.isCompose ? composeCommands : dockerCommands;
    if (Object.hasOwn(commands, line.command)) return await commands[line.command]!(call);
    if (['--version', '-v'].includes(line.command)) {
      context.out(`Docker version ${dockerVersion}`);
      return 0;
    }
    const groups = new Set(Object.keys(dockerCommands).map((name) => name.split(' ')[0]));
    const names = `${[...groups].join(', ')}, compose up, compose down, compose config`;
    if (['', 'help', '--help'].includes(line.command))
      throw new CliRefusal(['This docker is simulated by kafka-lab. It has: {0}', names]);
    const list = ['kafka-lab does not simulate {0}. Its docker has: {1}', call.title, names] as const;
    throw new NotSimulated(withSubstitute(call.title, ['kafka-lab does not simulate {0}', call.title], list));
  } catch (error) {
    if (!(error instanceof CliRefusal || error instanceof RefusedOperation || error instanceof UnknownEncoding))
      throw error;
    context.reportProblem(error instanceof NotSimulated ? cannotRun(error.phrase) : undone('Refused', error.phrase));
    printNotes(context, [error.phrase]);
    return 1;
  }
}
