import { toText } from '../../src/base/bytes';
import type { PartitionAnswer } from '../../src/features/explain/partition';
import type { LedgerEntry } from '../../src/features/ledger/ledgerLines';
import { noLeader } from '../../src/sim/model/cluster';
import type { LossEvent } from '../../src/sim/model/ledger';
import { neededEvents } from '../../src/sim/story/lossText';
import {
  advanceTo,
  brokersOf,
  check,
  confirmsWrite,
  consume,
  type Expect,
  fatesOf,
  json,
  judgeFix,
  play,
  read,
  restore,
  runRepair,
  type Status,
  sorted,
  stateOf,
  wait,
} from './claimsProbes';
import { rarerJudges } from './claimsRarer';
import { servers, uncleanElection } from './claimsWalk';
import { Console } from './console';

/** Plays a walk, and then tests what kafka-lab says about the cluster. */
export class Judge {
  readonly falseClaims: string[] = [];
  /** The kinds of claims that were tested. */
  readonly tested: string[] = [];
  private readonly lab = new Console((path) => path.slice('plan:'.length));
  /** The records after each line of the walk. */
  private readonly fatesByLine: ReturnType<typeof fatesOf>[] = [];
  /** The cluster's time after each line of the walk. */
  private readonly msByLine: number[] = [];

  constructor(private readonly walk: readonly string[]) {}

  async run(): Promise<void> {
    const { lab } = this;
    try {
      await play(lab, this.walk, () => {
        this.fatesByLine.push(fatesOf(lab));
        this.msByLine.push(read(lab, (view) => view.nowMs));
      });
      const status: Status = await json(lab, 'status');
      await this.judgeStatus(status);
      if (status.partitions.length === 0) return;
      const answer: PartitionAnswer = await json(lab, 'explain t-0');
      await this.judgeTexts();
      if (answer.writes.outcome === 'deleting') return;
      await this.judgeLeader(answer);
      await this.judgeSolutions(answer);
      await this.judgeCandidate(answer);
      await this.judgeWrites(answer, status);
      await this.judgeMove(answer);
      await this.judgeLogs(answer);
      await this.judgeRecords(status);
      await this.judgeLag(status);
      await this.judgeReasons(answer, status);
      await this.judgeLosses();
      const rarerJudge = rarerJudges[this.walk.join().length % rarerJudges.length]!;
      await lab.withCopy((copy) => rarerJudge(copy, this.expect));
    } finally {
      lab.remove();
    }
  }

  private readonly expect: Expect = (kind, isTrue, details = '') => {
    this.tested.push(kind);
    if (!isTrue) this.falseClaims.push(`${kind}: ${JSON.stringify(details)}`);
  };

  private async judgeTexts(): Promise<void> {
    const lang = this.walk.length % 2 ? 'ko' : 'en';
    for (const name of ['t', 'g', 'topic␠__consumer_offsets', '__consumer_offsets-0']) {
      const { out, err } = await this.lab.run(`kafka-lab explain ${name} --lang ${lang}`);
      this.expect(
        'a text has no raw value',
        !/\\x00|undefined|NaN|Infinity|[Bb]roker -1|\{\d|bug in/.test(out + err),
        out + err,
      );
    }
  }

  private async judgeStatus({ brokers, nowMs, effects = [] }: Status): Promise<void> {
    const silent = brokers.find(({ sessionLeftMs, process }) => sessionLeftMs && process !== 'running');
    if (!silent && effects.length === 0) return;
    await this.lab.withCopy(async (copy) => {
      if (silent) {
        const isAliveAt = (atMs: number) => {
          advanceTo(copy, atMs);
          const { registered, fenced } = read(copy, (view) => view.node(silent.id)!);
          return registered && !fenced;
        };
        const atMs = nowMs + silent.sessionLeftMs!;
        this.expect('a session expires on time', isAliveAt(atMs - 1) && !isAliveAt(atMs), silent);
      }
      // A client that fails is slow, so only some walks try one.
      if (effects.length === 0 || this.walk.length % 3 > 0) return;
      // Clients retry for minutes, so only an effect that lasts must make them fail.
      wait(copy);
      const probes = {
        'no-majority': `kafka-topics ${servers} --create --topic probe --replica-assignment 1`,
        'no-transactions': 'kafka-lab produce t probe --transactional-id probe',
        'no-commits': `kafka-consumer-groups ${servers} --group g --topic t --reset-offsets --to-offset 0 --execute`,
      };
      for (const { kind, text } of ((await json(copy, 'status')) as Status).effects ?? []) {
        if (kind === 'waiting-move') continue;
        const { exitCode, out, err } = await copy.run(probes[kind]);
        const hasFailed =
          exitCode !== 0 || /Error|Exception/.test(out + err) || (kind === 'no-commits' && !/^g +t /m.test(out));
        const isOver = () =>
          json(copy, 'status').then(({ effects }: Status) => !effects?.some((each) => each.kind === kind));
        this.expect(`the effect ${kind} hits clients`, hasFailed || (await isOver()), [text, out]);
      }
    });
  }

  private async judgeLeader({ next, preferred, offline, partition }: PartitionAnswer): Promise<void> {
    if (next === undefined) return;
    await this.lab.withCopy(async (copy) => {
      if (next) advanceTo(copy, next.atMs);
      else wait(copy);
      const { leader, answers } = stateOf(copy);
      if (!next) return this.expect('no leader comes', offline ? !answers : leader !== preferred!.broker, leader);
      this.expect('the next leader comes', leader === next.leader && answers, { next, leader });
      if (offline) await this.judgePrice(copy, next.lost, next);
    });
    if (!preferred?.could || !preferred.hasController || preferred.doesElectionFail) return;
    await this.lab.withCopy(async (copy) => {
      const { out, err } = await copy.run(preferred.election.join(' '));
      this.expect('the preferred election works', stateOf(copy).leader === preferred.broker, [partition, out, err]);
    });
  }

  /** The values that a new leader can still save or lose. */
  private valuesAtRisk(): readonly string[] {
    const isAtRisk = ({ fate, heldBy, transaction }) =>
      ['committed', 'waiting', 'aborted'].includes(fate) || (fate === 'lost' && heldBy.length > 0 && !transaction);
    return [...this.fatesByLine.at(-1)!].filter(([, each]) => isAtRisk(each)).map(([value]) => value);
  }

  /** Once all nodes are back, a consumer must miss exactly the named records. */
  private async judgePrice(copy: Console, named: readonly { value: string | null }[], claim: unknown): Promise<void> {
    const atRisk = this.valuesAtRisk();
    if (atRisk.length === 0) return;
    await restore(copy);
    const { answers, log } = stateOf(copy);
    if (!answers || log.highWatermark < log.endOffset) return;
    const fates = fatesOf(copy);
    const values = await consume(copy);
    const missing = atRisk.filter((value) => !values.includes(value) && fates.get(value)?.fate !== 'deleted');
    const lost = atRisk.filter(
      (value) =>
        named.some((each) => each.value === value) && !values.includes(value) && fates.get(value)?.fate !== 'deleted',
    );
    // This consumer also reads a committed transaction that a later marker has aborted.
    const isSaved = ({ value }) =>
      values.includes(value) &&
      fates.get(value)?.transaction !== 'commit lost' &&
      read(copy, (view) => [...view.ledger.fates(view.topic('t')!)]).filter(
        ({ record }) => toText(record.value!) === value,
      ).length === 1;
    this.expect('a new leader costs the named records', sorted(missing) === sorted(lost) && !named.some(isSaved), {
      missing,
      claim,
    });
  }

  private async judgeSolutions({ waysOut, next, partition }: PartitionAnswer): Promise<void> {
    if (!waysOut) return;
    for (const solution of waysOut) {
      await this.lab.withCopy(async (copy) => {
        await judgeFix(copy, partition, solution, this.expect);
        await this.judgePrice(copy, solution.lost, solution);
      });
    }
    const best = waysOut[0] ?? next;
    if (best && !best.lost.some(({ isAcknowledged }) => isAcknowledged)) return;
    // The plainest way to elect a replica: it is the only one that runs.
    const before = this.fatesByLine.at(-1)!;
    const acknowledged = this.valuesAtRisk().filter((value) => before.get(value)!.batch.isAcknowledged);
    for (const id of partition.replicas) {
      if (best && !acknowledged.every((value) => before.get(value)!.heldBy.includes(id))) continue;
      await this.lab.withCopy(async (copy) => {
        for (const other of partition.replicas) if (other !== id) await copy.run(`kafka-lab broker kill ${other}`);
        await restore(copy, [101, 102, 103, id]);
        await copy.run(uncleanElection);
        const after = fatesOf(copy);
        const isBetter =
          stateOf(copy).answers && (!best || acknowledged.every((value) => after.get(value)!.fate !== 'lost'));
        this.expect('no better fix exists', !isBetter, { id, best });
      });
    }
  }

  /** "Only broker N can lead without losing committed records." */
  private async judgeCandidate({ offline, partition }: PartitionAnswer): Promise<void> {
    const id = offline?.mayLead.at(-1);
    if (id === undefined || partition.leader !== noLeader) return;
    await this.lab.withCopy(async (copy) => {
      for (const other of partition.replicas) if (other !== id) await copy.run(`kafka-lab broker kill ${other}`);
      await restore(copy, [101, 102, 103, id]);
      const after = fatesOf(copy);
      const lost = [...this.fatesByLine.at(-1)!].filter(
        ([value, { fate }]) => fate === 'committed' && after.get(value)?.fate === 'lost',
      );
      if (stateOf(copy).answers) this.expect('a complete replica loses nothing', lost.length === 0, offline);
    });
  }

  private async judgeWrites(
    { writes: { outcome, recovery }, unreachable }: PartitionAnswer,
    { faults }: Status,
  ): Promise<void> {
    if (outcome === 'no-leader' || unreachable.some((text) => !String(text).startsWith('The follower'))) return;
    await this.lab.withCopy(async (copy) => {
      // The wait for a follower can take longer than a request may.
      const isWritten =
        outcome === 'succeeds-later'
          ? (await copy.run('kafka-lab produce t probe --acks all')).exitCode === 0
          : await confirmsWrite(copy);
      if (outcome.startsWith('succeeds')) this.expect(`a write ${outcome}`, isWritten, faults);
      else if (outcome === 'refused' || recovery?.endsAtMs === null)
        this.expect(`a write ${outcome}`, !isWritten, faults);
    });
    if (!recovery) return;
    await this.lab.withCopy(async (copy) => {
      if (recovery.endsAtMs !== null) advanceTo(copy, recovery.endsAtMs);
      else {
        await runRepair(copy, recovery.repair ?? [], this.expect);
        wait(copy);
      }
      const isExpected = recovery.endsAtMs !== null || recovery.repair !== undefined;
      const { answers, leader } = stateOf(copy);
      if (
        isExpected &&
        read(copy, (view) => view.cuts()).some(({ node, other }) => node === leader && typeof other === 'string')
      )
        return;
      this.expect('writes recover as predicted', (answers && (await confirmsWrite(copy))) === isExpected, recovery);
    });
  }

  private async judgeMove({ reassignment }: PartitionAnswer): Promise<void> {
    if (!reassignment) return;
    const { because, recovery } = reassignment;
    this.expect('a move has a reason', because.length > 0, reassignment);
    if (!recovery) return;
    await this.lab.withCopy(async (copy) => {
      if (recovery.endsAtMs === null) wait(copy);
      else advanceTo(copy, recovery.endsAtMs);
      this.expect('a move ends as predicted', stateOf(copy).isMoving === (recovery.endsAtMs === null), recovery);
    });
    if (!recovery.repair) return;
    await this.lab.withCopy(async (copy) => {
      await runRepair(copy, recovery.repair!, this.expect);
      wait(copy);
      this.expect('a repair ends a move', !stateOf(copy).isMoving, recovery);
    });
  }

  private async judgeLogs({ disks, retention: { deletesAtMs } }: PartitionAnswer): Promise<void> {
    const before = stateOf(this.lab);
    await this.lab.withCopy(async (copy) => {
      await copy.run(`kafka-lab fault power-off ${disks.map(({ broker }) => broker).join(' ')}`);
      const { logs } = stateOf(copy);
      const isLeft = ({ broker, diskEndOffset }) => (logs.get(broker)?.endOffset ?? 0) === diskEndOffset;
      this.expect('a power failure leaves what is on the disks', disks.every(isLeft), disks);
    });
    if (deletesAtMs === undefined || deletesAtMs > read(this.lab, (view) => view.nowMs) + 3_600_000) return;
    await this.lab.withCopy(async (copy) => {
      const [early, onTime] = [deletesAtMs - 1, deletesAtMs].map((atMs) => {
        advanceTo(copy, atMs);
        return stateOf(copy);
      });
      if (
        onTime!.leaderEpoch !== before.leaderEpoch ||
        onTime!.log.endOffset !== before.log.endOffset ||
        !onTime!.answers
      )
        return;
      const isOnTime =
        early!.log.firstSegment === before.log.firstSegment && onTime!.log.firstSegment > before.log.firstSegment;
      // A segment stays while the high watermark is in it.
      this.expect(
        'retention deletes on time',
        isOnTime || onTime!.log.highWatermark < before.log.endOffset,
        deletesAtMs,
      );
    });
  }

  private async judgeRecords({ lostRecords, faults }: Status): Promise<void> {
    const { lab } = this;
    const { records, topics }: { records: LedgerEntry[]; topics: { lost: number }[] } = await json(lab, 'ledger t');
    const { lost } = topics[0]!;
    const isAsserted = (await check(lab, `records t lost ${lost}`)).exitCode === 0;
    this.expect('all commands count the same losses', lost === lostRecords && isAsserted, { lost, lostRecords });
    const written = records.filter(({ offset }) => offset !== null).map(({ value }) => value);
    const isWrittenToo = ({ fate, value }: LedgerEntry) =>
      fate === 'refused' &&
      written.includes(value) &&
      !records.some((each) => each.value === value && each.offset !== null && each.promised === null);
    this.expect('a refused record was not written', !records.some(isWrittenToo), records);
    if (!stateOf(lab).answers || faults.some(({ kind }) => kind === 'cut')) return;
    await lab.withCopy(async (copy) => {
      const values = await consume(copy, 'read_committed');
      const later: LedgerEntry[] = (await json(copy, 'ledger t')).records;
      const readable = (all: LedgerEntry[]) => {
        const open =
          all.find(({ fate, transaction }) => fate === 'waiting' || transaction === 'open')?.offset ??
          Number.POSITIVE_INFINITY;
        return all.filter(({ fate, offset }) => fate === 'committed' && offset! < open).map(({ value }) => value);
      };
      // Time passes while the consumer reads.
      if (sorted(readable(records)) !== sorted(readable(later))) return;
      this.expect('a consumer reads the committed records', sorted(values) === sorted(readable(records)), {
        values,
        records,
      });
    });
  }

  private async judgeLag({ groups: [group], faults }: Status): Promise<void> {
    if (!group) return;
    const passes = (await check(this.lab, `group g lag ${group.lag}`)).exitCode === 0;
    const isKnown = group.coordinator !== null && !group.hasUnknownLag;
    this.expect('assert and status have the same lag', passes === isKnown, group);
    this.expect('a stored group is not gone', (await check(this.lab, 'group g gone')).exitCode !== 0, group);
    if (!isKnown || !stateOf(this.lab).answers || faults.some(({ kind }) => kind === 'cut')) return;
    await this.lab.withCopy(async (copy) => {
      const address = `localhost:${9091 + group.coordinator!}`;
      const { out } = await copy.run(`kafka-consumer-groups --bootstrap-server ${address} --describe --group g`);
      const lag = /^g +t +0 +\S+ +\S+ +(-?\d+)/m.exec(out)?.[1];
      const [later]: Status['groups'] = (await json(copy, 'status')).groups;
      if (lag === undefined || later?.lag !== group.lag || later.ahead !== group.ahead) return;
      this.expect("the lag is that of Kafka's tool", Math.max(0, Number(lag)) === group.lag, { out, group });
    });
  }

  private async judgeReasons(
    { partition: { replicas, isr, leader } }: PartitionAnswer,
    { brokers, faults }: Status,
  ): Promise<void> {
    const events = await json(this.lab, 'events --all --topic t');
    const election = events.findLast(({ kind }) => ['election', 'unclean-election', 'offline'].includes(kind));
    const { out: whyLeader } = await check(this.lab, `t-0 leader not ${leader}`);
    if (whyLeader.includes('became the') && election)
      this.expect('a check and the events name the same cause', whyLeader.includes(election.why.replace(/^by /, '')), [
        whyLeader,
        election,
      ]);
    for (const id of replicas.filter((each) => !isr.includes(each))) {
      const { out } = await check(this.lab, `t-0 isr ${[...isr, id]}`);
      const isRunning = brokers.find((each) => each.id === id)?.process === 'running';
      if (out.includes('is catching up (kafka-lab settle)'))
        await this.lab.withCopy(async (copy) => {
          await copy.run('kafka-lab settle');
          const after = stateOf(copy);
          this.expect(
            'a replica that catches up joins',
            after.isr.includes(id) || after.leader !== leader || !after.replicas.includes(id),
            out,
          );
        });
      else if (/kafka-lab (?:broker|fault p)|session/.test(out) && !faults.some(({ kind }) => kind === 'cut'))
        this.expect('a repaired event is no reason', !isRunning, out);
    }
  }

  /** Plays the walk again until the loss, without one of its events. */
  private async judgeLosses(): Promise<void> {
    const [value, last] = [...this.fatesByLine.at(-1)!].findLast(([, { lostBy }]) => lostBy) ?? [];
    if (!last) return;
    const fateAt = (line: number) => this.fatesByLine[line]?.get(value!);
    // A later election can make an earlier event needless. So the test begins where the reason got its last form.
    const reasonOf = (loss?: LossEvent) => loss && sorted(neededEvents(loss).map(({ record }) => record));
    const lossLine = this.walk.findIndex((_, line) => reasonOf(fateAt(line)?.lostBy) === reasonOf(last.lostBy));
    const named = neededEvents(last.lostBy!).flatMap(({ cause }) =>
      cause.kind === 'command' ? cause.words.join(' ') : [],
    );
    for (const [line, text] of this.walk.slice(0, lossLine + 1).entries()) {
      // An accident is repaired once its brokers have fetched the record again.
      const isBack = (id: number) => this.walk.some((_, at) => at >= line && fateAt(at)?.heldBy.includes(id));
      const hadMore = fateAt(line - 1)?.heldBy.some((id) => !isBack(id)) ?? false;
      const isSuspect =
        (hadMore && /power-off|lose-disk/.test(text)) || (line === lossLine && text === uncleanElection);
      if (!isSuspect && !(named.includes(text) && line === lossLine)) continue;
      // A power failure also ends the process. Only the loss of the page cache is in question.
      const ids = text.includes('power-off') ? brokersOf(text) : [];
      // Sessions expire while an election waits for a controller. That happens without the election too.
      const waitedMs = text === uncleanElection ? this.msByLine[line]! - this.msByLine[line - 1]! : 0;
      const other = new Console((path) => path.slice('plan:'.length));
      try {
        await play(other, [
          ...this.walk.slice(0, line),
          ...ids.map((id) => `kafka-lab broker kill ${id}`),
          ...(waitedMs > 0 ? [`kafka-lab clock advance ${waitedMs}ms`] : []),
          ...this.walk.slice(line + 1, lossLine + 1),
        ]);
        const { fate, heldBy } = fatesOf(other).get(value!) ?? { heldBy: [] };
        const details = { value, text, named };
        // A later accident of the same broker would have removed its copy too.
        const isRepeated = this.walk
          .slice(line + 1, lossLine + 1)
          .some(
            (later) => /power-off|lose-disk/.test(later) && brokersOf(later).some((id) => brokersOf(text).includes(id)),
          );
        if (fate !== 'lost') this.expect('a loss names each needed event', named.includes(text) || !isSuspect, details);
        else if (named.includes(text) && !isRepeated) {
          // Until a leader without the record answers, an election of its last holder can save it.
          const canBeSaved = text === uncleanElection && heldBy.length > 0 && !stateOf(other).answers;
          const hasMoreCopies = heldBy.length > fateAt(lossLine)!.heldBy.length;
          this.expect('a named event was needed', canBeSaved || hasMoreCopies, details);
        }
      } finally {
        other.remove();
      }
    }
  }
}
