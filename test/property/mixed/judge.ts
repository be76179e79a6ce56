// Judges the answer of plain `kafka-lab explain` on the whole cluster.
// It reads the cluster, and uses no code of the advice.
import { effectiveMinIsr, hasActiveLeader, isFetchingFrom } from '../../../src/sim/log/replication';
import type { Console } from '../console';
import { lostRecordsIn } from '../lostRecords';

const restMs = 6 * 3_600_000;
/** The answer looks a minute after the symptom's end. A command of a repair takes some seconds more. */
const soonMs = 70_000;

/** The trouble of each partition that has one, as "pay-0 no-writes". */
function troublesIn(view): string[] {
  const kindOf = (partition) => {
    const { topic, leader, replicas, isr, addingReplicas, removingReplicas } = partition;
    if (!hasActiveLeader(view, partition)) return 'no-leader';
    const waits = isr.some((id) => id !== leader && !isFetchingFrom(view, partition, id));
    const isTooSmall = Number(view.configs('topic', topic).get('max.message.bytes')) < 60;
    if (waits || isTooSmall || isr.length < effectiveMinIsr(view, partition)) return 'no-writes';
    if (addingReplicas.length + removingReplicas.length > 0) return 'waiting-move';
    return replicas.every((id) => isr.includes(id)) ? undefined : 'small-isr';
  };
  return partitionsIn(view).flatMap((each) => (kindOf(each) ? `${nameOf(each)} ${kindOf(each)}` : []));
}

const partitionsIn = (view) => view.topics().flatMap((topic) => view.partitions(topic));
const nameOf = ({ topic, partition }) => `${topic}-${partition}`;
const namesOf = (troubles: readonly string[]) => troubles.map((each) => each.split(' ')[0]!);
const asTexts = (troubles = []) => troubles.map(({ partition, kind }) => `${partition} ${kind}`);
const isSame = (one, other) => one.toSorted().join() === other.toSorted().join();

function factsOf(lab: Console) {
  return lab.withSession((session) =>
    session.read((view) => {
      const rackOf = (id) => view.node(id)!.rack;
      const layouts = partitionsIn(view).map((each) => {
        const ids = each.replicas.filter((id) => !each.removingReplicas.includes(id));
        const minIsr = Number(view.configs('topic', each.topic).get('min.insync.replicas'));
        const sharesRack = rackOf(ids[0]) !== null && new Set(ids.map(rackOf)).size < Math.min(3, ids.length);
        return [nameOf(each), { replicaCount: ids.length, sharesRack, minIsr }] as const;
      });
      const faults = view.faults().flatMap(({ kind }) => (kind === 'slow-follower' ? kind : []));
      const areAllUp = view.nodes().every(({ process }) => process === 'running');
      return { troubles: troublesIn(view), layouts: new Map(layouts), lost: lostRecordsIn(view), faults, areAllUp };
    }),
  );
}

const noOutcome = { later: [], remaining: [], worse: [], faults: [] };

/** The false claims of `answer`, each as "kind of claim: details". `tested` gets the kinds that were tested. */
export async function falseClaims(lab: Console, answer, tested = new Set<string>()): Promise<string[]> {
  const found: string[] = [];
  const check = (claim: string, isTrue: boolean, details: unknown) => {
    tested.add(claim);
    if (!isTrue) found.push(`${claim}: ${JSON.stringify(details)}`);
  };
  const before = factsOf(lab);
  const groups = [...answer.diagnoses, ...(answer.otherCauses ?? [])];
  const named = groups.flatMap(({ troubles, subject, kind }) => (troubles ? asTexts(troubles) : `${subject} ${kind}`));
  const ofPartitions = named.filter((each) => /-\d+ /.test(each));
  check('each troubled partition is in one group', isSame(ofPartitions, before.troubles), [named, before.troubles]);

  /** Lets the symptom end on a copy, and compares what follows with the claimed outcome. */
  const follow = (copy: Console, { subject, kind }, { later, remaining, worse, faults, recovered }) => {
    const isOver = (view) => !troublesIn(view).includes(`${subject} ${kind}`);
    copy.withSession((session) => session.advanceUntil(isOver, restMs) && session.advance(soonMs));
    const troublesSoon = factsOf(copy).troubles;
    const soon = namesOf(troublesSoon);
    copy.withSession((session) => session.advance(restMs));
    const after = factsOf(copy);
    // `worse` also names an outage that is there soon after the fix, and ends later.
    const passes = (text: string) =>
      troublesSoon.includes(text) && !namesOf(after.troubles).includes(namesOf([text])[0]);
    const lasting = [...asTexts(remaining), ...asTexts(worse).filter((text) => !passes(text))];
    check('the named troubles remain', isSame(lasting, after.troubles), { subject, lasting, found: after.troubles });
    const ended = namesOf(before.troubles).filter((name) => !namesOf(after.troubles).includes(name));
    const slow = ended.filter((name) => soon.includes(name) && !later.includes(name));
    check('a recovered partition needs no long wait', slow.length === 0, { subject, slow });
    if (recovered !== undefined) check('the count is measured', recovered + later.length === ended.length, { ended });
    const areNamed = after.faults.every((each) => faults.some((text) => text.startsWith(each)));
    check('a fault that stays is named', areNamed, { subject, faults: after.faults });
    return after;
  };

  for (const diagnosis of answer.diagnoses.filter(({ subject }) => /-\d+$/.test(subject))) {
    if (diagnosis.endsAtMs) await lab.withCopy(async (copy) => follow(copy, diagnosis, diagnosis.outcome ?? noOutcome));
    for (const repair of diagnosis.repairs.filter(({ commands }) => commands.length > 0))
      await lab.withCopy(async (copy) => {
        for (const words of repair.commands)
          await copy.ok(words.map((word) => (word === 'plan.json' ? `plan:${repair.plan}` : word)).join(' '));
        const after = follow(copy, diagnosis, repair.outcome ?? noOutcome);
        if (!repair.isSafe) return;
        const losesNone = after.lost.every((each) => before.lost.includes(each));
        check('a safe fix loses no record', losesNone, repair);
        for (const [name, old] of before.layouts) {
          const now = after.layouts.get(name)!;
          // With a broker down, a rack may have none that could take a replica.
          const keepsRacks = !now.sharesRack || old.sharesRack || !before.areAllUp;
          const isKept = keepsRacks && now.replicaCount >= old.replicaCount && !(now.minIsr < old.minIsr);
          check('a safe fix weakens no protection', isKept, { name, repair });
          if (diagnosis.endsAtMs) check('saving time adds no replica', now.replicaCount === old.replicaCount, repair);
        }
      });
  }
  return found;
}
