import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { ProfileId } from '../../../../src/base/profiles/profile';

/**
 * A real broker's answers by question, as `npm run real -- answers` recorded them. A question is the title of a
 * request, such as "CreateTopics 7, three partitions". An answer is the response as JSON, or "closed" if the broker
 * closed the connection.
 */
export function recordedAnswers(profile: ProfileId): ReadonlyMap<string, readonly string[]> {
  const answers = new Map<string, string[]>();
  let question = '';
  for (const line of readFileSync(join(import.meta.dirname, 'answers', `${profile}.txt`), 'utf8').split('\n'))
    if (line.startsWith('  ')) answers.set(question, [...(answers.get(question) ?? []), line.slice(2)]);
    else question = line;
  return answers;
}

/** Fields to ignore. Some depend on the computer or on chance. For error messages, clients have defaults. */
const ignored = /^(logDir|totalBytes|usableBytes|leader|errorMessage|batchIndexErrorMessage)$/;

/** An answer as a sorted list of "path=value". It is sorted because brokers fill many lists from hash maps. */
export function fieldsIn(answer: string): readonly string[] {
  return answer === 'closed' ? [answer] : fieldsOf(JSON.parse(answer), '').sort();
}

function fieldsOf(part: unknown, path: string): string[] {
  // The decoder gives this id to a version without topic ids, so it is the same as no field. Any other id is compared.
  if (path.endsWith('.topicId') && part === 'AAAAAAAAAAAAAAAAAAAAAA') return [];
  if (part === null || typeof part !== 'object') return [`${path}=${part}`];
  if (Array.isArray(part)) return part.flatMap((each) => fieldsOf(each, `${path}[${each?.name ?? ''}]`));
  return Object.entries(part).flatMap(([name, each]) => (ignored.test(name) ? [] : fieldsOf(each, `${path}.${name}`)));
}

/** The error codes in an answer, sorted and without NONE. */
export function errorsIn(answer: string): readonly string[] {
  return answer === 'closed' ? [answer] : errorsOf(JSON.parse(answer)).sort();
}

function errorsOf(part: unknown): string[] {
  if (part === null || typeof part !== 'object') return [];
  const inner = Object.values(part).flatMap(errorsOf);
  const { errorCode = 'NONE', partitionErrorCode = errorCode } = part as Readonly<Record<string, string>>;
  return partitionErrorCode === 'NONE' ? inner : [partitionErrorCode, ...inner];
}
