import { configCatalog } from '../../../../base/profiles/configs/configCatalog';
import type { Profile } from '../../../../base/profiles/profile';
import { defaultProfileId, profiles } from '../../../../base/profiles/profiles';
import type { Translator } from '../../../../base/text/phrase';
import { shellLine, shellText } from '../../../../base/text/shell';
import { fileSystem } from '../../../../host/host';
import { missingToolMessage } from '../../../../kafka/tools/registry';
import { effectiveConfigs } from '../../../../sim/cluster/configs/brokerConfigState';
import { topicDefaults } from '../../../../sim/cluster/configs/topicDefaults';
import { validateAtController } from '../../../../sim/cluster/configs/validateBrokerConfigs';
import { isElrEnabled } from '../../../../sim/cluster/kraft/features';
import { brokerConfigState } from '../../../../sim/cluster/nodeConfigs';
import { Addresses } from '../../../../sim/model/addresses';
import type { ClusterNode } from '../../../../sim/model/cluster';
import { brokerConfigText, decidingController } from '../../../../sim/model/effectiveConfig';
import type { ClusterEvent } from '../../../../sim/model/event';
import { isBroker } from '../../../../sim/model/liveness';
import { logDirsOf } from '../../../../sim/model/logDirs';
import { hasReplicaOutOfSync } from '../../../../sim/model/partitionHealth';
import type { StoredCluster } from '../../../../sim/model/storedCluster';
import { currentActivity } from '../../../common/activity/current';
import type { CliContext } from '../../../common/command/context';
import { suggestedServer } from '../../../common/command/hints/suggestedServer';
import { nodeObstacle } from '../../../common/obstacles/nodeObstacles';
import type { ComposeAdvice } from '../../../otherClusters/composeAdvice/advice';
import { adviceForMistakes } from '../../../views/description/reach';
import type { Symptom } from '../diagnosis/symptoms';
import { type Finding, findingFor, otherSymptomFor } from '../logLines/findings';
import { authorIdIn, partitionsIn, peerIn, searchedPart } from '../logLines/lineSubjects';
import { relatedEvents } from '../partition/relatedEvents';
import type { ConfigFacts } from './configFacts';
import { readTable, type ToolError } from './entries';
import { kafkaClassThatReads } from './readers';
import { type SettingLevel, settingLevels } from './settingLevels';

// The example commands of `kafka-lab explain` are written with this topic and this broker address.
const exampleTopic = 'orders';
const exampleAddress = 'localhost:9092';
const exampleFolder = 'kafka-example';
const brokerIdInCommand = /(?<=^kafka-lab (?:log|explain broker|broker \w+|fault [\w-]+) )\d+/;

/** The cluster whose values appear in explanations. If this folder has no cluster, the defaults of `init` are used. */
export class ExampleCluster {
  constructor(
    readonly profile: Profile,
    /** Undefined if there is no cluster. */
    private readonly view: StoredCluster | undefined,
    /** A drill hides its cluster. Values are then defaults, and there are no example commands. */
    readonly isHidden = false,
    private readonly isReadByController: (setting: string) => boolean = () => false,
  ) {}

  /** Runs `action` with the cluster of this folder. @throws ClusterFileError if the file is not a cluster */
  static use<T>(context: CliContext, action: (cluster: ExampleCluster) => T): T {
    if (!fileSystem().exists(context.path)) return action(new ExampleCluster(profiles[defaultProfileId], undefined));
    const isHidden = currentActivity().closedViews !== undefined;
    const isReadByController = (setting: string) =>
      kafkaClassThatReads(readTable(context.packageFolder, 'settings'), setting)?.node === 'controller';
    return context
      .open()
      .read((view) =>
        action(new ExampleCluster(view.profile, isHidden ? undefined : view, isHidden, isReadByController)),
      );
  }

  get exists(): boolean {
    return this.view !== undefined;
  }

  hasTopic(name: string): boolean {
    return this.view?.topic(name) !== undefined;
  }

  /** The controller, if it reads this setting and a broker has another value. */
  overrulingController(name: string): ClusterNode | undefined {
    const { view } = this;
    const controller = view && decidingController(view);
    if (!view || !controller) return undefined;
    const own = this.valueOn(view, controller, name);
    return this.brokerValues(name).some(([, value]) => value !== own) && this.isReadByController(name)
      ? controller
      : undefined;
  }

  /** The value of the controller if it overrules the brokers, or else of most brokers, or else the default. */
  value(name: string): string {
    const { view } = this;
    const ofController = view ? this.valueOn(view, decidingController(view), name) : this.profile.defaults[name];
    const ofBrokers = this.overrulingController(name) ? undefined : this.majorityValue(name);
    return ofBrokers ?? (ofController || this.defaultValue(name));
  }

  /** The value that more than half of the brokers have. */
  majorityValue(name: string): string | undefined {
    const values = this.brokerValues(name).map(([, value]) => value);
    return values.find((value) => values.filter((other) => other === value).length > values.length / 2);
  }

  /** Each broker's value, after its id. */
  brokerValues(name: string): readonly (readonly [string, string])[] {
    const { view } = this;
    return (
      view
        ?.nodes()
        .filter(isBroker)
        .map((node) => [String(node.id), this.valueOn(view, node, name)]) ?? []
    );
  }

  /** The value of each topic that sets one, after its name. */
  topicValues(name: string): readonly (readonly [string, string])[] {
    const { view } = this;
    return (view?.topics() ?? []).flatMap((topic) => {
      const value = view!.configs('topic', topic.name).get(name);
      return value === undefined ? [] : [[topic.name, value] as const];
    });
  }

  levelsOf(facts: ConfigFacts): readonly SettingLevel[] {
    return this.view ? settingLevels(this.view, facts, this.overrulingController(facts.name)) : [];
  }

  /** Whether the controller accepts a dynamic value for a single broker. A new cluster has the ELR if it can. */
  acceptsValueForOneBroker(name: string): boolean {
    const change = { brokerId: 1, changes: new Map([[name, '1']]), hasElr: !this.view || isElrEnabled(this.view) };
    return validateAtController(configCatalog(this.profile.id), change) === undefined;
  }

  /** A topic's setting gets its value from a setting of the broker, which may have another name and unit. */
  private valueOn(view: StoredCluster, node: ClusterNode | undefined, name: string): string {
    // The settings lack an id that ZooKeeper has generated, or that comes from node.id.
    if (name === 'broker.id' && node) return String(node.id);
    const catalog = configCatalog(this.profile.id);
    const isOnlyOfTopics = catalog.topic.has(name) && !catalog.broker.has(name);
    const text =
      isOnlyOfTopics && node
        ? topicDefaults(catalog, effectiveConfigs(brokerConfigState(view, node))).get(name)
        : brokerConfigText(view, node, name);
    return text || this.defaultValue(name);
  }

  private defaultValue(name: string): string {
    const { broker, topic } = configCatalog(this.profile.id);
    return (broker.get(name) ?? topic.get(name))?.defaultValue ?? '';
  }

  /** Replaces placeholders such as {min.insync.replicas} with their values, and says whose values these are. */
  fillValues(text: string, translate: Translator): string {
    const sentence = this.exists ? '{0} in this cluster' : '{0} by default';
    return text.replace(/\{([a-z][a-z.]+)\}/g, (_, name: string) => translate([sentence, this.value(name)]));
  }

  /**
   * The commands that demonstrate a term. They stop brokers, place replicas and read files as in a cluster from
   * `kafka-lab init`. A cluster of another shape, or with a trouble, gets only those that change nothing.
   * The others get a new folder.
   */
  demonstration(commands: readonly string[]): readonly string[] {
    const { view, profile } = this;
    if (
      !view ||
      (hasDefaultShape(view) && isUndisturbed(view)) ||
      (view.nodes().some(isBroker) && commands.every(onlyShows))
    )
      return this.runnableCommands(commands);
    const [, ...steps] = new ExampleCluster(profile, undefined).runnableCommands(commands);
    return [
      `mkdir ${exampleFolder}`,
      `cd ${exampleFolder}`,
      shellLine`kafka-lab init --profile ${profile.id}`,
      ...steps,
    ];
  }

  finding({ finds, startFailures }: Pick<ToolError, 'finds' | 'startFailures'>, line: string): Finding | undefined {
    return finds && this.view && findingFor(this.view, finds, line, startFailures);
  }

  otherSymptom(line: string, finding: Finding | undefined): Symptom | undefined {
    return this.view && otherSymptomFor(this.view, line, finding);
  }

  fileAdvice(): ComposeAdvice | undefined {
    return this.view && adviceForMistakes(this.view);
  }

  relatedEvents({ finds }: Pick<ToolError, 'finds'>, line: string, translate: Translator): readonly ClusterEvent[] {
    return finds && this.view ? relatedEvents(this.view, finds, line, translate) : [];
  }

  /** The commands that look at an error. They create nothing, because a new cluster or topic would be healthy. */
  wayOut({ way = [] }: Pick<ToolError, 'way'>, line: string): readonly string[] {
    const { view } = this;
    if (this.isHidden) return [];
    if (!view) return way.filter(worksOnRealCluster);
    if (way.length > 0 && !view.nodes().some(isBroker)) return ['kafka-lab status'];
    const commands = way
      .filter((command) => this.hasToolFor(command))
      .map((command) => forSubjectOf(view, searchedPart(line), command) ?? 'kafka-lab status');
    return [...new Set(commands)].map((command) => command.replaceAll(exampleAddress, suggestedServer(view)));
  }

  private hasToolFor(command: string): boolean {
    return missingToolMessage(command.split(' ')[0]!, this.profile) === undefined;
  }

  /**
   * Adapts example commands to this cluster. It adds commands that create the cluster and the topic if they are
   * missing, and uses the address and the ids of its brokers.
   */
  runnableCommands(commands: readonly string[]): readonly string[] {
    if (this.isHidden) return [];
    const { view } = this;
    const brokerIds = view
      ? view
          .nodes()
          .filter(isBroker)
          .map(({ id }) => id)
      : [1, 2, 3];
    if (brokerIds.length === 0) return ['kafka-lab status'];
    const setup = view ? [] : ['kafka-lab init'];
    if (commands.some((command) => command.includes(exampleTopic)) && !view?.topic(exampleTopic))
      setup.push(
        shellText([
          ...['kafka-topics', '--bootstrap-server', exampleAddress, '--create', '--topic', exampleTopic],
          ...['--replica-assignment', brokerIds.slice(0, 3).join(':')],
        ]),
      );
    const address = view ? suggestedServer(view) : exampleAddress;
    const existingId = (id: string) => String(brokerIds.includes(Number(id)) ? id : brokerIds[0]);
    const adapted = commands
      .filter((command) => this.hasToolFor(command))
      .map((command) => command.replace(brokerIdInCommand, existingId));
    return [...setup, ...adapted].map((command) => command.replaceAll(exampleAddress, address));
  }
}

const worksOnRealCluster = (command: string): boolean =>
  !command.startsWith('kafka-lab ') && !command.includes(exampleTopic);

/** An example command with the line's own broker or topic. Undefined if it needs one that the line does not name. */
function forSubjectOf(view: StoredCluster, line: string, command: string): string | undefined {
  if (brokerIdInCommand.test(command)) {
    const broker = peerIn(view, line) ?? view.nodes().find((node) => isBroker(node) && node.id === authorIdIn(line));
    return broker && command.replace(brokerIdInCommand, String(broker.id));
  }
  if (!command.includes(exampleTopic)) return command;
  const [named] = partitionsIn(view, line) ?? [];
  return (
    named &&
    command.replace(`${exampleTopic}-0`, `${exampleTopic}-${named.partition}`).replace(exampleTopic, named.topic)
  );
}

function onlyShows(command: string): boolean {
  const describes = command.includes(`${exampleAddress} --describe`) || command.includes(`${exampleAddress} describe`);
  return describes || /^kafka-lab (?:status|explain|\w+ list)/.test(command);
}

/** Whether brokers 1, 2 and 3 have the roles, ports and directories that `kafka-lab init` gives them. */
function hasDefaultShape(view: StoredCluster): boolean {
  return (
    new Addresses(view).areAllDefaultLocalhost &&
    [1, 2, 3].every((id) => {
      const node = view.node(id);
      return node?.role === 'broker' && node.port === 9091 + id && logDirsOf(node).join() === `/var/kafka/data-${id}`;
    })
  );
}

/** Whether all nodes run without a fault, and the example topic has a full ISR if it exists. */
function isUndisturbed(view: StoredCluster): boolean {
  const topic = view.topic(exampleTopic);
  return (
    view.nodes().every(({ id }) => !nodeObstacle(view, id)) &&
    view.faults().length === 0 &&
    view.controller.isAvailable(view) &&
    !(topic && view.partitions(topic).some(hasReplicaOutOfSync))
  );
}
