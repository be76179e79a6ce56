import type { CallReader } from '../../../base/typedCall';
import { unlessFailed } from '../../../base/unlessFailed';
import type { ClusterNode } from '../../../sim/model/cluster';
import { isBroker } from '../../../sim/model/liveness';
import type { StoredCluster } from '../../../sim/model/storedCluster';
import { activeLab } from '../../../storage/locations/clusterPaths';
import { drillLabId, hasSitting, isDrillRunning } from '../../../storage/locations/drillFolder';
import { isPractising } from '../../../storage/locations/practiceFolder';
import { pathExists } from '../../../storage/store/clusterFile';
import { activityIn, currentActivity } from '../../common/activity/current';
import { roundVerbs } from '../../common/activity/round';
import type { CliContext } from '../../common/command/context';
import { kindOf } from '../drills/playing/moves';
import { RunningDrill } from '../drills/playing/runningDrill';
import { isClosedByExam } from './closedCommands';
import { loadSitting } from './sitting';

/**
 * Whether the present lesson and the kind of cluster allow a command of kafka-lab. It runs no trial.
 * @param argv the words after `kafka-lab`. With `--help`, the command that the help describes counts
 */
export function worksNow(argv: readonly string[], context: CliContext): boolean {
  const words = (currentActivity().redirect?.(argv) ?? argv).filter((word) => word !== '--help');
  // The command itself reports a damaged file.
  return (
    unlessFailed(() => isOpen(words, context.readCall) && fitsLesson(words, context) && fitsCluster(words, context)) ??
    true
  );
}

function isOpen(words: readonly string[], readCall: CallReader): boolean {
  if (isDrillRunning()) return kindOf(['kafka-lab', ...words], readCall) !== 'closed';
  return !isClosedByExam(words) && !currentActivity().refusalOf?.(words);
}

function fitsLesson([name, verb = '']: readonly string[], context: CliContext): boolean {
  const { home } = context;
  switch (name) {
    case 'lab':
      return ![...roundVerbs, 'back', 'goto'].includes(verb) || activityIn(home).labId !== undefined;
    case 'practice':
      return !roundVerbs.includes(verb) || isPractising();
    case 'drill':
      return fitsDrill(verb, context);
    case 'exam':
      return verb === '' || (verb !== 'start') === (hasSitting(home) && !loadSitting(home).isHandedIn);
    case 'destroy':
      return activeLab(home) === undefined;
    default:
      return true;
  }
}

function fitsDrill(verb: string, context: CliContext): boolean {
  if (['', 'list', 'causes'].includes(verb)) return true;
  if (['start', 'hand-in'].includes(verb)) return !isDrillRunning();
  if (verb === 'quit') return activeLab(context.home) === drillLabId;
  if (!isDrillRunning()) return false;
  return !['hint', 'finish'].includes(verb) || RunningDrill.load(context).record.exam === undefined;
}

function fitsCluster(words: readonly string[], context: CliContext): boolean {
  // Without a cluster, the other commands say how to create one.
  if (!pathExists(context.path)) return !['broker start', 'controller start'].includes(words.slice(0, 2).join(' '));
  return context.withCluster(context.path, ({ view }) => hasPartsFor(words, view));
}

function hasPartsFor([name = '', verb, id = '']: readonly string[], view: StoredCluster): boolean {
  const isNamed = (node: ClusterNode) => node.id === Number(id) && (verb !== 'start' || node.process !== 'running');
  const nodes = /^\d+$/.test(id) ? view.nodes().filter(isNamed) : view.nodes();
  const hasController = nodes.some(({ role }) => role !== 'broker');
  const byCommand: Readonly<Record<string, boolean>> = {
    init: false,
    broker: nodes.some(isBroker),
    controller: hasController,
    metadata: hasController,
    migrate: view.profile.migration !== null,
    zookeeper: !view.controller.quorum.brokersUseKraft,
  };
  return byCommand[name] ?? true;
}
