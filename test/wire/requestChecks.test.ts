import { describe, expect, test } from 'vitest';
import type { ProfileId } from '../../src/profiles/profile';
import { errorCodes } from '../../src/protocol/errors';
import { type RequestCheck, requestChecks } from '../../src/wire/requestChecks';
import { messages } from '../../src/wire/schema';
import { converse } from './conversation';
import { questions } from './questions';
import { errorsIn, recordedAnswers } from './recordedAnswers';
import { Served } from './served';

/** Questions for which kafka-lab returns another error than a real broker, or another number of errors. */
const others: readonly RegExp[] = [
  // A repeated item is answered once or twice.
  /^DeleteTopics .*(by name and by id|the same twice)/,
  /^CreateTopics .*the same topic twice/,
  /^UpdateFeatures .*the same twice/,
  /^AlterClientQuotas .*an entity twice/,
  /^ListOffsets .*a partition twice/,
  /^Fetch 12, no such isolation/,
  // Since 3.0 a broker closes the connection.
  /^AlterConfigs .*a resource twice/,
  /^Produce .*null records/,
  // Before 3.0 a broker treats an incomplete batch as empty. In one recording it then closed the connection.
  /^Produce 9, (a torn batch|two hours ahead|two batches)/,
  // Since Fetch 11 followers answer consumers. Without a timeout a broker does not wait for followers.
  /^Fetch .*another leader/,
  /^Produce .*(no timeout|a negative timeout)/,
  // kafka-lab accepts clients without a name.
  /^ApiVersions .*no (name|version) of the software/,
  // Differences in transactions and groups.
  /^AddPartitionsToTxn .*unknown partition/,
  /^DescribeTransactions /,
  /^ListTransactions .*a wrong pattern/,
  /^TxnOffsetCommit .*no group/,
];

/** The rows that refused a request, by profile. */
const refused = new Map<string, Set<ProfileId>>();

function watch(profile: ProfileId): () => void {
  const checks = requestChecks as (RequestCheck & { refuses: RequestCheck['refuses'] })[];
  const before = checks.map(({ refuses }) => refuses);
  for (const check of checks) {
    const { refuses, request, row } = check;
    check.refuses = (value, place) => {
      const outcome = refuses(value, place);
      const key = `${request}: ${row}`;
      if (outcome !== false) refused.set(key, (refused.get(key) ?? new Set()).add(profile));
      return outcome;
    };
  }
  return () => {
    for (const [index, check] of checks.entries()) check.refuses = before[index]!;
  };
}

test('the table has only existing errors, requests and fields', () => {
  const names = new Map([...messages.values()].map((message) => [message().name, message()]));
  for (const { request, field, refuses, releases, error, row } of requestChecks) {
    expect(error in errorCodes, row).toBe(true);
    expect(refuses, row).toBeTypeOf('function');
    expect(releases.length, row).toBeGreaterThan(0);
    const [first = ''] = field.split('.');
    const { request: fields } = names.get(request)!;
    expect(
      fields.map(({ name }) => name),
      row,
    ).toContain(first.replace('[]', ''));
  }
});

describe('requests over a socket', () => {
  test.each(['2.8-zk', '3.9-zk', '3.9-kraft', '4.3-kraft'] as const)(
    '%s refuses what a real broker refuses, with the same error',
    { timeout: 120_000 },
    async (profile) => {
      const served = new Served(profile);
      const stopWatching = watch(profile);
      try {
        const recorded = new Map([...recordedAnswers(profile)].map(([question, answers]) => [question, [...answers]]));
        const wrong: string[] = [];
        for (const { question, answer } of await converse(profile, questions, (nodeId) => served.client(nodeId))) {
          const real = recorded.get(question)?.shift();
          // The real broker may have been loading its state.
          if (!real || real.includes('COORDINATOR_LOAD_IN_PROGRESS') || others.some((each) => each.test(question)))
            continue;
          const [wanted, found] = [real, answer].map((each) => errorsIn(each).join());
          if (wanted !== found) wrong.push(`${question}: ${found || 'no error'} instead of ${wanted || 'none'}`);
        }
        expect(wrong).toEqual([]);
      } finally {
        stopWatching();
        await served.close();
      }
    },
  );

  test('each row of the table refused at least one request', () => {
    const silent = requestChecks.filter(({ request, row }) => !refused.has(`${request}: ${row}`));
    expect(silent.map(({ request, row }) => `${request}: ${row}`)).toEqual([]);
  });
});
