import type { Phrase } from '../../../../base/text/phrase';
import { isZooKeeper } from '../../../../sim/cluster/containers/storedProject';
import { isFollowedByMajority, voters } from '../../../../sim/cluster/kraft/quorum';
import type { ClusterNode } from '../../../../sim/model/cluster';
import { projectOf } from '../../../../sim/model/containers';
import { isLinked } from '../../../../sim/model/linkedNodes';
import { isBroker } from '../../../../sim/model/liveness';
import type { ClusterView } from '../../../../sim/model/turn';
import { CliUsageError } from '../../../common/command/context';

/** The racks that the user gives, in the order of the nodes' ids. They replace broker.rack. */
export interface GivenRacks {
  readonly racks?: readonly string[] | undefined;
  readonly controllerRacks?: readonly string[] | undefined;
}

export type NodePlaces = Pick<Places, 'combinedIds' | 'separateIds' | 'hasRacks' | 'rackOf'>;

/** The racks of a cluster's nodes, and its voters: the KRaft controllers, or the servers of ZooKeeper. */
export class Places {
  /** The voters, if one of them is a broker. Then each can fail by itself. */
  readonly combinedIds: readonly number[];
  /** The voters that are no brokers, if their racks are known. The servers of ZooKeeper have negative ids. */
  readonly separateIds: readonly number[];
  readonly hasRacks: boolean;
  private readonly kraftVoters: readonly ClusterNode[];
  readonly racksById = new Map<number, string>();

  /** @throws CliUsageError if the racks of the controllers do not fit the cluster */
  constructor(
    private readonly view: ClusterView,
    { racks, controllerRacks }: GivenRacks,
  ) {
    const brokers = view.nodes().filter(isBroker);
    this.kraftVoters = view.controller.quorum.brokersUseKraft ? voters(view) : [];
    this.combinedIds = this.kraftVoters.some(isBroker) ? this.kraftVoters.map(({ id }) => id) : [];
    // `init --broker-config` also reaches separate controllers. Only a compose file says where they are.
    for (const node of view.nodes())
      if (node.rack !== null && (isBroker(node) || node.container !== undefined))
        this.racksById.set(node.id, node.rack);
    for (const [index, rack] of (racks ?? []).entries()) this.racksById.set(brokers[index]!.id, rack);
    this.hasRacks = brokers.some(({ id }) => this.racksById.has(id));
    let voterIds = this.kraftVoters.map(({ id }) => id);
    if (controllerRacks) {
      if (this.kraftVoters.length === 0) voterIds = controllerRacks.map((_, index) => -2 - index);
      this.requireFit(controllerRacks, voterIds.length);
      for (const [index, rack] of controllerRacks.entries()) this.racksById.set(voterIds[index]!, rack);
    }
    const arePlaced = this.hasRacks && this.combinedIds.length === 0 && voterIds.every((id) => this.racksById.has(id));
    this.separateIds = arePlaced ? voterIds : [];
  }

  private requireFit(controllerRacks: readonly string[], voterCount: number): void {
    if (!this.hasRacks)
      throw new CliUsageError(['--controller-racks needs brokers with racks: set broker.rack, or add --racks']);
    if (this.combinedIds.length > 0)
      throw new CliUsageError(['--controller-racks cannot be used here, because the brokers are the controllers']);
    if (controllerRacks.length !== voterCount)
      throw new CliUsageError([
        '--controller-racks needs one rack for each of the {0} controllers, not {1}',
        voterCount,
        controllerRacks.length,
      ]);
  }

  /** Null for a node without a rack. */
  rackOf(id: number): string | null {
    return this.racksById.get(id) ?? null;
  }

  /** Whether the brokers have racks, but it is unknown which of them takes a voter with it. */
  get lacksRacksOfVoters(): boolean {
    return this.hasRacks && this.combinedIds.length === 0 && this.separateIds.length === 0;
  }

  /** The failures of separate voters that stop all elections. Undefined without a known number of them. */
  get failuresToLoseMajority(): number | undefined {
    const containers = this.kraftVoters.length > 0 ? [] : (projectOf(this.view)?.containers.filter(isZooKeeper) ?? []);
    if (containers.length > 0)
      return containers.filter(({ state }) => state === 'running').length - Math.floor(containers.length / 2);
    const voterCount = this.kraftVoters.length || this.separateIds.length;
    if (this.combinedIds.length > 0 || voterCount === 0) return undefined;
    if (this.kraftVoters.length === 0) return Math.ceil(voterCount / 2);
    if (this.view.cuts().length > 0) return this.failuresToStopElections(this.kraftVoters, 0);
    return this.workingVoters(this.kraftVoters).length - Math.floor(voterCount / 2);
  }

  /** The voters that run, and reach one that a majority can elect. */
  private workingVoters(all: readonly ClusterNode[]): readonly ClusterNode[] {
    const running = all.filter(({ process }) => process === 'running');
    const electable = running.filter(({ id }) => isFollowedByMajority(this.view, all, id));
    return running.filter(({ id }) => electable.some((leader) => isLinked(this.view, id, leader.id)));
  }

  /** With cut links it matters which voters fail. So each one from `index` on is tried dead and alive. */
  private failuresToStopElections(all: readonly ClusterNode[], index: number): number {
    if (this.workingVoters(all).length === 0) return 0;
    const voter = all[index];
    if (!voter) return Infinity;
    const withoutIt = all.with(index, { ...voter, process: 'killed' });
    return Math.min(
      1 + this.failuresToStopElections(withoutIt, index + 1),
      this.failuresToStopElections(all, index + 1),
    );
  }

  /** Two racks that are probably one, such as dc1 and DC-01. */
  get racksSpelledAlike(): readonly [string, string] | undefined {
    const racksByEssence = new Map<string, string>();
    for (const rack of new Set(this.racksById.values())) {
      const lettersAndNumbers = rack.toLowerCase().match(/\p{L}|\d+/gu) ?? [rack];
      const essence = lettersAndNumbers.map((part) => part.replace(/^0+/, '')).join();
      const other = racksByEssence.get(essence);
      if (other !== undefined) return [other, rack];
      racksByEssence.set(essence, rack);
    }
    return undefined;
  }

  /** A rack without brokers that the majority of the voters depends on. Its failure alone changes no number. */
  get decidingRackWithoutBrokers(): string | undefined {
    const brokers = this.view.nodes().filter(isBroker);
    const racks = this.separateIds.map((id) => this.racksById.get(id));
    const deciding = racks.filter((rack) => racks.filter((each) => each === rack).length >= racks.length / 2);
    return deciding.find((rack) => brokers.every(({ id }) => this.rackOf(id) !== rack));
  }

  get votersText(): Phrase {
    const { combinedIds, separateIds, kraftVoters, failuresToLoseMajority: failureCount = 0 } = this;
    if (combinedIds.length > 0) return ['A broker that is a controller too takes its vote with it.'];
    if (kraftVoters.length > 0 && failureCount <= 0)
      return ['The controllers have no majority now. No leader is elected, and new producers may fail.'];
    if (separateIds.length > 0)
      return [
        'The voters are in the racks {0}. They fail only together with their rack.',
        separateIds.map((id) => this.rackOf(id)).join(', '),
      ];
    if (!this.view.controller.quorum.brokersUseKraft)
      return ['ZooKeeper is not counted. It needs a majority of its own servers.'];
    const workingCount = this.workingVoters(kraftVoters).length;
    return ['Controllers are not counted. Elections stop if {0} of their {1} fail.', failureCount, workingCount];
  }
}
