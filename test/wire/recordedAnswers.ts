import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { ProfileId } from '../../src/profiles/profile';

/** A real broker's answers to each question, in the order of the questions (npm run answers). */
export function recordedAnswers(profile: ProfileId): ReadonlyMap<string, readonly string[]> {
  const answers = new Map<string, string[]>();
  let question = '';
  for (const line of readFileSync(join(import.meta.dirname, 'answers', `${profile}.txt`), 'utf8').split('\n'))
    if (line.startsWith('  ')) answers.set(question, [...(answers.get(question) ?? []), line.slice(2)]);
    else question = line;
  return answers;
}

/** Fields that depend on the computer or on chance, and messages, for which clients have defaults. */
const ignored = /^(logDir|totalBytes|usableBytes|leader|errorMessage|batchIndexErrorMessage)$/;

/** An answer as a sorted list of "path=value". It is sorted because brokers fill many lists from hash maps. */
export function fieldsIn(answer: string): readonly string[] {
  return answer === 'closed' ? [answer] : fieldsOf(JSON.parse(answer), '').sort();
}

function fieldsOf(part: unknown, path: string): string[] {
  if (part === null || typeof part !== 'object') return [`${path}=${part}`];
  if (Array.isArray(part)) return part.flatMap((each) => fieldsOf(each, `${path}[${each?.name ?? ''}]`));
  return Object.entries(part).flatMap(([name, each]) => (ignored.test(name) ? [] : fieldsOf(each, `${path}.${name}`)));
}

/** The error codes in an answer. */
export function errorsIn(answer: string): readonly string[] {
  return answer === 'closed' ? [answer] : errorsOf(JSON.parse(answer)).sort();
}

function errorsOf(part: unknown): string[] {
  if (part === null || typeof part !== 'object') return [];
  const inner = Object.values(part).flatMap(errorsOf);
  const { errorCode = 'NONE', partitionErrorCode = errorCode } = part as Readonly<Record<string, string>>;
  return partitionErrorCode === 'NONE' ? inner : [partitionErrorCode, ...inner];
}
