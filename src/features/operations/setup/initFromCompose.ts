import { modeNames, profiles } from '../../../base/profiles/profiles';
import { countPhrase, fixedCommand, type Phrase } from '../../../base/text/phrase';
import {
  atLine,
  composeMigrationMessage,
  findingText,
  isRefusal,
  kafka4Reason,
  olderImageAdvice,
} from '../../../sim/model/composeFile';
import { containersOf } from '../../../sim/model/containers';
import { isBroker } from '../../../sim/model/liveness';
import { takenPortProblem } from '../../../sim/operations/containers';
import type { NewCluster } from '../../../storage/files/createCluster';
import type { CliContext } from '../../common/command/context';
import { printHintLine } from '../../common/command/hints/hint';
import { suggestedCommand } from '../../common/command/hints/suggestedCommand';
import { localized } from '../../common/command/language';
import { isBesideGuide } from '../../common/command/printing/guide';
import { printWrapped } from '../../common/command/printing/output';
import { type ClusterBasics, createPlannedCluster, planOf } from '../../otherClusters/compose/applyProject';
import { defaultOverrides } from '../../otherClusters/compose/composeFiles';
import { needsOlderImage, readOfferingOlderImage } from '../../otherClusters/compose/olderImage';
import { isMigrating } from '../../otherClusters/compose/plannedProject';
import { readProject } from '../../otherClusters/compose/readProject';

interface ComposeOptions {
  readonly file: string;
  readonly profile: NewCluster['profile']['id'] | undefined;
  readonly force: boolean;
  readonly quiet: boolean;
}

/** `kafka-lab init --compose`. A container that exits is no error, as with `docker compose up -d`. */
export async function initFromCompose(
  context: CliContext,
  path: string,
  { file, profile: chosenProfile, force, quiet }: ComposeOptions,
  common: ClusterBasics,
): Promise<void> {
  const choices = { profile: chosenProfile, overrides: defaultOverrides(file) };
  const { project, notes } = quiet
    ? readProject(context.invocation, file, choices)
    : await readOfferingOlderImage(context, file, choices);
  const profile = profiles[project.profile];
  const missingTopics = createPlannedCluster(path, planOf(project, common), context.wallClock, force);
  const { brokers, containers, blocked } = context.withCluster(path, (session) =>
    session.read((view) => ({
      brokers: view.nodes().filter(isBroker).length,
      containers: containersOf(view),
      blocked: containersOf(view).flatMap((each): Phrase[] => {
        const problem = each.state === 'created' && takenPortProblem(view, each);
        return problem ? [atLine(project, each.line, problem)] : [];
      }),
    })),
  );
  const { findings = [] } = project;
  const refusals = findings.filter(isRefusal).map((each) => atLine(project, each.line, findingText(each)));
  const exits = containers.flatMap((container): Phrase[] => {
    const { name, exit, line, image } = container;
    if (!exit || exit.code === 0) return [];
    // The advice for all these containers follows once, with the user's own options.
    const reason = needsOlderImage(container) ? kafka4Reason(image) : exit.reason;
    return [atLine(project, exit.line ?? line, ['{0} has exited: {1}', name, reason])];
  });
  if (containers.some(needsOlderImage)) exits.push(olderImageAdvice(withoutProfileAndForce(context.argv)));
  if (project.containers.some(isMigrating)) exits.push(composeMigrationMessage);
  if (!quiet) {
    const { kafkaVersion, mode } = profile;
    const count = countPhrase(brokers, 'broker');
    printWrapped(context, [
      'Made a cluster of Kafka {0} ({1}) with {2} in {3}',
      kafkaVersion,
      modeNames[mode],
      count,
      path,
    ]);
    const names = containers.filter(({ program }) => program.kind !== 'other').map(({ name }) => name);
    for (const line of [['Containers: {0}', names.join(', ')] as const, ...notes]) printWrapped(context, line);
  }
  for (const problem of [...refusals, ...exits, ...blocked, ...missingTopics]) context.err(localized(context, problem));
  if (quiet) return;
  // The page's terminal is the shell, and it has no real Docker.
  if (isBesideGuide(context)) return printWrapped(context, ['Look at it: {0}', fixedCommand`docker compose ps`]);
  printWrapped(context, [
    'Look at it: {0}    Use docker exec and docker compose in: {1}',
    fixedCommand`kafka-lab status`,
    fixedCommand`kafka-lab shell`,
  ]);
  context.flush();
  const keys = findings.filter(({ kind }) => kind === 'not-simulated').map(({ name }) => name);
  if (keys.length > 0)
    printHintLine(context.streams, localized(context, ['kafka-lab does not simulate {0}', keys.join(', ')]));
  printHintLine(context.streams, localized(context, ['Outside of kafka-lab shell, docker is still the real Docker.']));
}

function withoutProfileAndForce(argv: readonly string[]): Phrase {
  const words = argv.filter((word, at) => !/^--(?:force|profile)(?:=|$)/.test(word) && argv[at - 1] !== '--profile');
  return suggestedCommand(['kafka-lab', ...words]);
}
