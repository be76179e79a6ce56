import { countPhrase, type Phrase } from '../../../../base/text/phrase';
import { atOnce } from '../../../../base/waiting';
import { type Container, type ContainerSpec, type Project, projectOf } from '../../../../sim/model/containers';
import type { StoredCluster } from '../../../../sim/model/storedCluster';
import { createContainers, keepsMetadata, startContainers } from '../../../../sim/operations/containers';
import type { ClusterSession } from '../../../../storage/sessions/clusterSession';
import { allowsTrials } from '../../../common/command/cluster/trialLimit';
import { comeToRest } from '../../../common/command/cluster/waitOnCopy';
import type { CliContext } from '../../../common/command/context';
import { nameList } from '../../../common/findings/effects';
import type { ComposeAdvice } from '../../../otherClusters/composeAdvice/advice';
import {
  editedSpec,
  editsOf,
  emptyingText,
  settingOf,
  usersTopics,
} from '../../../otherClusters/composeAdvice/editedContainers';
import { type TrialChange, trialCause, withTrials } from '../diagnosis/trials';
import type { EditPrice } from './composeFile';
import { type Damage, damageIn, isFree, priceOf } from './damage';
import { restartWith } from './repairs';

/** Undefined if the edits lose nothing. It closes the sessions of this process. */
export async function priceOfEdits(
  context: CliContext,
  advice: ComposeAdvice | undefined,
): Promise<EditPrice | undefined> {
  const plan = advice && context.open().read((view) => planOf(view, advice));
  if (!plan) return undefined;
  const { cause, lostTopics, damage, restarts } = plan;
  const warn = (loss: Phrase): Phrase => ['Warning: {0} {1}', loss, cause];
  const certain =
    lostTopics.length > 0 ? warn(['The fix below deletes all topics: {0}.', nameList(lostTopics)]) : undefined;
  if (!damage) return { warning: certain ?? warn(['The fix below can lose records.']), restarts: undefined };
  return withTrials(context, async (runTrial) => {
    let warning = certain;
    if (!warning) {
      const after = await runTrial([replacement(plan.project, plan.names)], damageAtRest);
      const lost = after && priceOf(damage, after).lostRecords;
      if (lost === 0) return undefined;
      warning = warn(
        lost
          ? ['In a dry run, the fix below loses {0}.', countPhrase(lost, 'record')]
          : ['The fix below can lose records.'],
      );
    }
    const after = restarts && (await runTrial(restarts, damageAtRest));
    const works = after && isFree(priceOf(damage, after)) && after.wrongAddresses.length === 0;
    return { warning, restarts: works ? restarts : undefined };
  });
}

function planOf(view: StoredCluster, { edits, emptiedContainers }: ComposeAdvice) {
  if (!emptiedContainers) return undefined;
  const present = projectOf(view)!;
  const edited = present.containers.filter((each) => editsOf(each, edits).length > 0);
  const project = { ...present, containers: present.containers.map((each) => editedSpec(each, edits)) };
  const names = edited.map(({ name }) => name);
  const canRestart =
    edits.every(({ section }) => section !== 'ports') && edited.every(({ nodeId }) => nodeId !== undefined);
  const settingsOf = (each: Container) =>
    Object.fromEntries(editsOf(each, edits).map((edit) => [settingOf(each, edit), edit.value]));
  return {
    project,
    names,
    cause: emptyingText(emptiedContainers),
    lostTopics: keepsMetadata(present.containers, project, names) ? [] : usersTopics(view),
    damage: allowsTrials(view) ? damageIn(view) : undefined,
    restarts: canRestart ? edited.flatMap((each) => restartWith([each.nodeId!], settingsOf(each))) : undefined,
  };
}

function replacement(project: Project<ContainerSpec>, names: readonly string[]): TrialChange {
  return (copy) => {
    atOnce(createContainers(copy, trialCause, project, names));
    atOnce(startContainers(copy, trialCause, names, { skipsTakenPorts: true }));
  };
}

function damageAtRest(copy: ClusterSession): Damage {
  comeToRest(copy);
  return copy.read(damageIn);
}
