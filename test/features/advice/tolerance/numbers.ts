import { cellOf, Searches } from '../../../../src/features/advice/tolerance/search/answer';
import { readSubject } from '../../../../src/features/advice/tolerance/survey/subject';

export const server = '--bootstrap-server localhost:9092';

/** Creates a cluster with the topic `orders`. */
export async function createOrders(console, { init = '', replicas = '1:2:3', configs = [] }) {
  const options = configs.map((config) => ` --config ${config}`).join('');
  await console.ok(
    `kafka-lab init --force --seed 7 ${init}`.trim(),
    `kafka-topics ${server} --create --topic orders --replica-assignment ${replicas}${options}`,
  );
}

/** What the search reads of a topic. */
export function subjectOf(console, name, options = {}) {
  return console.withSession((session) => session.read((view) => readSubject(view, name, { acks: -1, ...options })));
}

/** The shapes of `orders`. */
export function groupsOf(console, acks = 'all') {
  return subjectOf(console, 'orders', { acks: acks === 'all' ? -1 : 1 }).groups;
}

export const searches = new Searches();

/** One cell of the table for `orders`. It plays no accident and looks for no advice, so it is quick. */
export function cellFor(console, kind, goal, acks = 'all') {
  return cellOf(
    searches,
    groupsOf(console, acks).map((group) => ({ group, goal })),
    { kind, goal },
  );
}
