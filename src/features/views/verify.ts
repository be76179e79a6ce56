import { padEnd } from '../../base/text/columns';
import { printEnvelope } from '../../base/text/envelope';
import type { Sentence } from '../../base/text/korean/sentences';
import { countPhrase, fixedCommand } from '../../base/text/phrase';
import { damagedFileError } from '../../host/files/fileErrors';
import { clusterViolations, HistoryChecker, invariants, type Violation } from '../../sim/cluster/invariants';
import type { StoredCluster } from '../../sim/model/storedCluster';
import { type CliContext, CliRefusal } from '../common/command/context';
import { type Canvas, terminalCanvas } from '../common/command/printing/canvas';
import type { FormatOption } from '../common/command/printing/output';

const maxListedPerRule = 3;

/** Width of the result at the start of a line, such as "broken". */
const labelColumns = 6;

/** Scripts find a rule in the JSON output by its sentence. So JSON keeps the first wording of these rules. */
const sentencesInJson: Readonly<Partial<Record<Sentence, string>>> = {
  'The file is not damaged': 'The file is sound',
  'No batch of records changed after it was written, and no log has a gap':
    'Every batch of records is what was written, and no log has a hole',
  "A replay of the cluster's history gives the current state": 'Replaying all records gives the same state',
  [invariants.isrSubsetOfReplicas]: 'The ISR is a part of the replicas',
  [invariants.isrNotEmpty]: 'Without ELR the ISR is never empty once the partition had a leader',
  [invariants.leaderAlive]: 'A leader is alive as far as the cluster knows',
  [invariants.elrDisjointFromIsr]: 'The ELR is apart from the ISR',
  [invariants.leaderEpochGrows]: 'Leader epochs never fall, and grow with every new leader',
  [invariants.controllerEpochGrows]: 'Controller epochs never fall, and grow with every new controller',
};

/** The result of checking one rule. `--format json` prints these fields. */
interface Check {
  /** The rule, as an English sentence. */
  readonly says: Sentence;
  /** Each violation of the rule: where it is, and the values there. */
  readonly broken: readonly string[];
}

/** `kafka-lab verify` */
export async function verifyCluster(context: CliContext, options: FormatOption): Promise<void> {
  const session = context.open();
  const checks = session.read(verify);
  const failedCount = checks.filter(({ broken }) => broken.length > 0).length;
  // Lost records do not break a rule: with acks=1, Kafka may lose acknowledged records. They are counted only if
  // all rules hold.
  const lostRecords =
    failedCount > 0
      ? 0
      : session.read((view) =>
          [...view.ledger.lostCounts().values(), ...view.ledger.lossesOfDeletedTopics().map(({ lost }) => lost)].reduce(
            (sum, count) => sum + count,
            0,
          ),
        );
  if (options.format === 'json')
    printEnvelope(context.print, 'verify', {
      holds: failedCount === 0,
      checks: checks.map(({ says, broken }) => ({ says: sentencesInJson[says] ?? says, broken })),
      lostRecords,
    });
  else for (const line of checkLines(checks, lostRecords, await terminalCanvas(context))) context.out(line);
  const [fileCheck] = checks;
  if (fileCheck!.broken.length > 0) throw damagedFileError(context.path);
  if (failedCount > 0)
    throw new CliRefusal([
      'Failed checks: {0} of {1}. The file is damaged, or kafka-lab has a bug. Report it with the output of: {2}',
      failedCount,
      checks.length,
      fixedCommand`kafka-lab events --format json`,
    ]);
}

function* checkLines(checks: readonly Check[], lostRecords: number, { paint, translate }: Canvas): Iterable<string> {
  const label = (word: Sentence) => padEnd(translate([word]), labelColumns);
  const indent = ' '.repeat(labelColumns + 4);
  for (const { says, broken } of checks) {
    yield `${broken.length > 0 ? paint.bad(label('broken')) : paint.good(label('holds'))}  ${translate([says])}`;
    for (const violation of broken.slice(0, maxListedPerRule)) yield indent + violation;
    if (broken.length > maxListedPerRule) yield indent + translate(['and {0} more', broken.length - maxListedPerRule]);
  }
  if (lostRecords === 0) return;
  const text = translate([
    '{0} after an acknowledgement ({1})',
    countPhrase(lostRecords, 'record'),
    fixedCommand`kafka-lab ledger --problems`,
  ]);
  yield `${paint.warning(label('lost'))}  ${text}`;
}

function verify(view: StoredCluster): Check[] {
  const damage = view.audit.fileProblems();
  const historyChecker = new HistoryChecker();
  const violations: Violation[] = [...clusterViolations(view)];
  const timeViolations: string[] = [];
  let latestMs = 0;
  // The replay calls this function for each record of the history, so epochs and times are checked in the same pass.
  const differingTables = view.audit.tablesThatDifferFromReplay(({ offset, timeMs, record }) => {
    for (const violation of historyChecker.check(record)) violations.push(violation);
    if (!(Number.isInteger(timeMs) && timeMs >= latestMs && timeMs <= view.nowMs))
      timeViolations.push(`record ${offset}: ${timeMs} ms, after ${latestMs} ms and before ${view.nowMs} ms`);
    else latestMs = timeMs;
  });
  return [
    { says: 'The file is not damaged', broken: damage },
    {
      says: 'No batch of records changed after it was written, and no log has a gap',
      broken: Array.from(view.audit.batchDamage(), ({ where, found }) => `${where}: ${found}`),
    },
    { says: 'Time never goes back, and nothing happened later than the clock shows', broken: timeViolations },
    ...Object.entries(invariants).map(([name, says]) => ({
      says,
      broken: violations.filter(({ invariant }) => invariant === name).map(({ where, found }) => `${where}: ${found}`),
    })),
    {
      says: "A replay of the cluster's history gives the current state",
      broken: differingTables.map((table) => `table ${table}`),
    },
  ];
}
