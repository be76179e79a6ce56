import { expect, test } from 'vitest';
import type { ProfileId } from '../../../../src/base/profiles/profile';
import { errorCodes } from '../../../../src/base/protocol/errors';
import { messages } from '../../../../src/features/common/wire/messages';
import { type RequestCheck, requestChecks } from '../../../../src/features/common/wire/requestChecks';
import { converse } from './conversation';
import { questions } from './questions';
import { errorsIn, fieldsIn, recordedAnswers } from './recordedAnswers';
import { Served } from './served';

// A question is a test request with a title, such as "Produce 9, a torn batch". The answers of real brokers to all
// questions are recorded. `requestChecks` is kafka-lab's table of checks for requests, with one row for each check.

/** Questions for which kafka-lab returns a different error than a real broker, or a different number of errors. */
const knownDifferences: readonly RegExp[] = [
  // A repeated item is answered once or twice.
  /^DeleteTopics .*by name and by id/,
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
  // 2.8 refuses a batch that claims to have the broker's time.
  /^Produce 9, a time of the broker/,
  // Without a timeout the answer races with the followers.
  /^Produce .*(no timeout|a negative timeout)/,
  // The recorded broker was asked about a group of another coordinator.
  /^(DescribeGroups .*(without members|no group)|(DeleteGroups|OffsetCommit|OffsetFetch) .*no group)/,
];

/** Questions of which only the errors are compared. */
const onlyErrors: readonly RegExp[] = [
  // The answer depends on the computer, on placement, or on how fast the broker learnt of the last change.
  /^DescribeConfigs .*(a broker|what AlterConfigs left|what was appended)/,
  /^(FindCoordinator .*no group|ListGroups |Fetch .*another leader|DescribeClientQuotas )/,
  // Records of the same millisecond are equally new.
  /^ListOffsets .*timestamp -3/,
  // Kafka adds the beginning of the next batch, or topics without partitions.
  /^(Fetch .*[12]00 bytes|ElectLeaders .*all|DescribeLogDirs )/,
  // No real client sends these requests, so the other fields of their answers may differ.
  /^(Fetch .*a follower that is none|DescribeQuorum .*another topic|IncrementalAlterConfigs .*a resource twice)/,
  /^DescribeTopicPartitions .*(a negative cursor|no name)/,
];

/** For each row of the table that refused a request: the profiles in which it did so. */
const refused = new Map<string, Set<ProfileId>>();

/** Wraps each check, so that it notes its refusals in `refused`. Returns a function that restores the checks. */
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

/** Asks all questions over a socket, and returns the answers that differ from a real broker's. */
async function wrongAnswersOf(profile: ProfileId): Promise<string[]> {
  const served = new Served(profile);
  const stopWatching = watch(profile);
  try {
    const recorded = new Map([...recordedAnswers(profile)].map(([question, answers]) => [question, [...answers]]));
    const wrong: string[] = [];
    for (const { question, answer } of await converse(profile, questions, (nodeId) => served.client(nodeId))) {
      const real = recorded.get(question)?.shift();
      // The real broker may have been loading its state.
      if (
        !real ||
        real.includes('COORDINATOR_LOAD_IN_PROGRESS') ||
        knownDifferences.some((each) => each.test(question))
      )
        continue;
      const read = onlyErrors.some((each) => each.test(question)) ? errorsIn : fieldsIn;
      const [wanted, found] = [read(real), read(answer)];
      const without = (a: readonly string[], b: readonly string[]) => a.filter((each) => !b.includes(each));
      if (wanted.join() !== found.join())
        wrong.push(`${question}: ${without(found, wanted)} instead of ${without(wanted, found)}`);
    }
    return wrong;
  } finally {
    stopWatching();
    await served.close();
  }
}

test('each profile answers like a real broker, and each row of the table refuses at least one request', async () => {
  for (const profile of ['2.8-zk', '3.9-zk', '3.9-kraft', '4.3-kraft'] as const)
    expect.soft(await wrongAnswersOf(profile), profile).toEqual([]);
  const unusedRows = requestChecks.filter(({ request, row }) => !refused.has(`${request}: ${row}`));
  expect(unusedRows.map(({ request, row }) => `${request}: ${row}`)).toEqual([]);
});
