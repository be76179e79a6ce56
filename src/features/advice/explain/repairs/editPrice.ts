import { countPhrase, type Phrase } from '../../../../base/text/phrase';
import { atOnce } from '../../../../base/waiting';
import { dirsAfterReplacement } from '../../../../sim/cluster/containers/volumes';
import {
  type Container,
  type ContainerSpec,
  type Project,
  projectOf,
  splitContainer,
} from '../../../../sim/model/containers';
import type { StoredCluster } from '../../../../sim/model/storedCluster';
import { isInternalTopic } from '../../../../sim/model/topicNames';
import { createContainers, keepsMetadata, startContainers } from '../../../../sim/operations/containers';
import type { ClusterSession } from '../../../../storage/sessions/clusterSession';
import type { CliContext } from '../../../common/command/context';
import type { ComposeAdvice } from '../../../views/status/compose/advice';
import type { FileEdit } from '../../../views/status/compose/fileEdits';
import { nameList } from '../../../views/status/effects';
import { allowsTrials, type TrialChange, trialCause, type Words, withTrials } from '../diagnosis/trials';
import { waitLimitMs } from '../partition/nextLeader';
import { type Damage, damageIn, isFree, priceOf } from './damage';
import { restartWith } from './repairs';

// `docker compose up` replaces each container whose service was edited. Only its volumes outlive that.

/** What the advised edits of a compose file lose once they are applied. */
export interface EditPrice {
  readonly warning: Phrase;
  /** The commands that change the same settings in the present containers. Missing if they fail on a copy. */
  readonly restarts: readonly Words[] | undefined;
}

/** Undefined if the edits lose nothing. It closes the sessions of this process. */
export async function priceOfEdits(
  context: CliContext,
  advice: ComposeAdvice | undefined,
): Promise<EditPrice | undefined> {
  const plan = advice && context.open().read((view) => planOf(view, advice.edits));
  if (!plan) return undefined;
  const { cause, lostTopics, damage, restarts } = plan;
  const warn = (loss: Phrase): Phrase => ['Warning: {0} {1}', loss, cause];
  const certain =
    lostTopics.length > 0 ? warn(['The repair below deletes all topics: {0}.', nameList(lostTopics)]) : undefined;
  if (!damage) return { warning: certain ?? warn(['The repair below can lose records.']), restarts: undefined };
  return withTrials(context, async (runTrial) => {
    let warning = certain;
    if (!warning) {
      const after = await runTrial([replacement(plan.project, plan.names)], damageAtRest);
      const lost = after && priceOf(damage, after).lostRecords;
      if (lost === 0) return undefined;
      warning = warn(
        lost
          ? ['On a copy, the repair below loses {0}.', countPhrase(lost, 'record')]
          : ['The repair below can lose records.'],
      );
    }
    const after = restarts && (await runTrial(restarts, damageAtRest));
    const works = after && isFree(priceOf(damage, after)) && after.wrongAddresses.length === 0;
    return { warning, restarts: works ? restarts : undefined };
  });
}

/** Undefined if the cluster has no topic, or if volumes keep all data of the edited services. */
function planOf(view: StoredCluster, edits: readonly FileEdit[]) {
  const present = projectOf(view)!;
  const editsOf = ({ service }: Container) => edits.filter((edit) => edit.service === service);
  const specOf = (container: Container) => editsOf(container).reduce(withEdit, splitContainer(container).spec);
  const edited = present.containers.filter((each) => editsOf(each).length > 0);
  const emptied = edited.filter((each) => dirsAfterReplacement(each, specOf(each)).length < each.usedDirs.length);
  const topics = view.topics().flatMap(({ name }) => (isInternalTopic(name) ? [] : name));
  if (emptied.length === 0 || topics.length === 0) return undefined;
  const project = { ...present, containers: present.containers.map(specOf) };
  const names = edited.map(({ name }) => name);
  const canRestart =
    edits.every(({ section }) => section !== 'ports') && edited.every(({ nodeId }) => nodeId !== undefined);
  const settingsOf = (each: Container) =>
    Object.fromEntries(editsOf(each).map((edit) => [settingOf(each, edit), edit.value]));
  return {
    project,
    names,
    cause: [
      'docker compose up replaces {0}, and no volume keeps the data.',
      nameList(emptied.map(({ name }) => name)),
    ] as const,
    lostTopics: keepsMetadata(present.containers, project, names) ? [] : topics,
    damage: allowsTrials(view) ? damageIn(view) : undefined,
    restarts: canRestart ? edited.flatMap((each) => restartWith([each.nodeId!], settingsOf(each))) : undefined,
  };
}

/** The setting that an edit changes, such as log.dirs for KAFKA_LOG_DIRS. */
function settingOf({ program }: ContainerSpec, { section, name = '' }: FileEdit): string {
  if (section === 'server.properties' || program.kind !== 'kafka') return name;
  const known = Object.keys(program.origins).find((setting) => program.origins[setting]!.variable === name);
  return (
    known ??
    name
      .replace(/^KAFKA_(?:CFG_)?/, '')
      .toLowerCase()
      .replaceAll('_', '.')
  );
}

function withEdit(spec: ContainerSpec, edit: FileEdit): ContainerSpec {
  const { program, ports } = spec;
  if (edit.section === 'ports') {
    const [containerPort, hostPort] = edit.value.split(':').reverse().map(Number) as [number, number];
    const others = ports.filter(({ line }) => edit.action === 'add' || line !== edit.line);
    return { ...spec, ports: [...others, { hostPort, containerPort }] };
  }
  if (program.kind !== 'kafka') return spec;
  return {
    ...spec,
    program: { ...program, properties: { ...program.properties, [settingOf(spec, edit)]: edit.value } },
  };
}

function replacement(project: Project<ContainerSpec>, names: readonly string[]): TrialChange {
  return (copy) => {
    atOnce(createContainers(copy, trialCause, project, names));
    atOnce(startContainers(copy, trialCause, names, { skipsTakenPorts: true }));
  };
}

function damageAtRest(copy: ClusterSession): Damage {
  copy.advance(waitLimitMs(copy.view));
  return copy.read(damageIn);
}
