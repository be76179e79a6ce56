// Claims about what a node reads and prints at its start. They are read from the text, which the user believes.
import type { Hearing } from './hearing';
import { servers } from './layouts';

const oneLine = (text: string) => text.replaceAll(/\s+/g, ' ');

/** The node's log is the reference. */
export async function judgeFailedStarts({ cluster, expect }: Hearing): Promise<void> {
  const failures = cluster.read((view) => view.past.failedActions(1)).map(({ action }) => action);
  const last = failures.findLast((action) => action.kind === 'start');
  if (!last || last.nodeId < 0) return;
  const page = oneLine((await cluster.run('kafka-lab explain')).out);
  const log = (await cluster.run(`kafka-lab log ${last.nodeId}`)).out;
  if (/start (?:of node \d+ )?has failed|could not start/.test(page))
    expect('a failed start has a cause', !/its start has failed|has failed\. See:/.test(page), page);
  for (const [, quoted] of page.matchAll(/Kafka says: (.{30})/g))
    expect("a quotation is in the node's log", oneLine(log).includes(quoted!), quoted);
  const [, line, exception] = /^(.* ERROR .*)\n((?:\w+\.)+\w+Exception: .*)/m.exec(log) ?? [];
  if (!line) return;
  const answerTo = async (text: string) =>
    (await cluster.run(`kafka-lab explain --line ${text.replaceAll(' ', '␠')}`)).out;
  const [title] = (await answerTo(exception!)).split('\n');
  const whole = await answerTo(`${line} ${exception}`);
  expect('a whole line gets the answer of its exception', whole.includes(title!), { title, whole });
}

/** Creates a topic without a size, if a broker has been started with another default. */
export async function judgeNewTopic({ cluster, walk, expect, skip }: Hearing): Promise<void> {
  if (!walk.lines.some((line) => line.includes('--broker-config num.partitions'))) return;
  await cluster.withCopy(async (copy) => {
    await copy.restore();
    const { here } = (await copy.json('explain num.partitions')).config;
    await copy.run(`kafka-topics ${servers} --create --topic probe --replication-factor 1`);
    const count = copy.read((view) => view.topic('probe') && view.partitionCount(view.topic('probe')!));
    if (count === undefined) return skip('no topic can be created after the repair');
    expect('a new topic has the shown size', String(count) === here, { here, count });
  });
}
