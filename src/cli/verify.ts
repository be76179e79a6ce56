import type { Command } from 'commander';
import { clusterViolations, EpochChecker, invariants, type Violation } from '../cluster/invariants';
import type { StoredCluster } from '../model/storedCluster';
import { damaged } from '../store/fileErrors';
import { countText } from '../text/countText';
import { printEnvelope } from '../text/envelope';
import { loadPaint } from '../text/paint';
import { type CliContext, CliRefusal } from './context';
import { example, type FormatOption, formatOption } from './format';

/** The maximum number of violations that are listed for one rule. The others are only counted. */
const maxListed = 3;

interface Check {
  /** The rule, as a sentence. */
  readonly says: string;
  /** The places where the rule is violated, and the values there. */
  readonly broken: readonly string[];
}

/** `kafka-lab verify`: checks that the cluster's state is consistent. */
export function addVerifyCommand(program: Command, context: CliContext): void {
  program
    .command('verify')
    .description("check that the cluster's state is consistent")
    .addOption(formatOption())
    .addHelpText('after', example('kafka-lab verify && echo all is well'))
    .action(async (options: FormatOption) => {
      const session = context.open();
      const checks = session.read(verify);
      // Lost records do not break a rule: with acks=1, Kafka may lose acknowledged records.
      const lost = checks.some(({ broken }) => broken.length > 0)
        ? 0
        : session.read((view) => [...view.ledger.lostCounts().values()].reduce((sum, count) => sum + count, 0));
      const broken = checks.filter((check) => check.broken.length > 0).length;
      if (options.format === 'json') {
        printEnvelope(context.print, 'verify', { holds: broken === 0, checks, lostRecords: lost });
      } else {
        const paint = await loadPaint(context.colour);
        for (const check of checks) {
          const isBroken = check.broken.length > 0;
          context.out(`${isBroken ? paint.bad('broken') : paint.good('holds ')}  ${check.says}`);
          for (const place of check.broken.slice(0, maxListed)) context.out(`          ${place}`);
          if (check.broken.length > maxListed) context.out(`          and ${check.broken.length - maxListed} more`);
        }
        if (lost > 0)
          context.out(
            `${paint.warning('lost  ')}  ${countText(lost, 'record')} that had been acknowledged ` +
              `(kafka-lab ledger --problems)`,
          );
      }
      if (checks[0]!.broken.length > 0) throw damaged(context.path);
      if (broken > 0)
        throw new CliRefusal(
          `${broken} of ${checks.length} do not hold: the file is damaged, or this is a fault of kafka-lab. Please ` +
            `report it with the output of: kafka-lab events --format json`,
        );
    });
}

function verify(view: StoredCluster): Check[] {
  const damage = view.audit.fileProblems();
  const watch = new EpochChecker();
  const violations: Violation[] = [...clusterViolations(view)];
  const timeViolations: string[] = [];
  let latestMs = 0;
  const differingTables = view.audit.tablesOtherThanReplayed(({ offset, timeMs, record }) => {
    for (const violation of watch.check(record)) violations.push(violation);
    if (!(Number.isInteger(timeMs) && timeMs >= latestMs && timeMs <= view.nowMs))
      timeViolations.push(`record ${offset}: ${timeMs} ms, after ${latestMs} ms and before ${view.nowMs} ms`);
    else latestMs = timeMs;
  });
  return [
    { says: 'The file is sound', broken: damage },
    {
      says: 'Every batch of records is what was written, and no log has a hole',
      broken: Array.from(view.audit.batchDamage(), ({ where, found }) => `${where}: ${found}`),
    },
    { says: 'Time never goes back, and nothing happened later than the clock shows', broken: timeViolations },
    ...Object.entries(invariants).map(([name, says]) => ({
      says,
      broken: violations.filter(({ invariant }) => invariant === name).map(({ where, found }) => `${where}: ${found}`),
    })),
    {
      says: 'Replaying all records gives the same state',
      broken: differingTables.map((table) => `table ${table}`),
    },
  ];
}
