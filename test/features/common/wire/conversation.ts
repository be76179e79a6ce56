import { apiVersions } from '../../../../src/base/profiles/apiVersions';
import type { ProfileId } from '../../../../src/base/profiles/profile';
import type { ApiName } from '../../../../src/base/protocol/messages';
import type { Learnt, Question } from './questions';
import type { RawClient } from './served';

type Fields = Readonly<Record<string, unknown>>;

/** A request in one version, and the answer as a line of text. "closed" means that the broker closed the connection. */
export interface Exchange {
  readonly question: string;
  readonly answer: string;
}

/** An id that no topic has. The questions use the same one. */
const unknownTopicId = 'AAAAAAAAAAAAAAAAAAAABQ';

const answerTimeoutMs = 20_000;

/**
 * Sends all questions to the brokers of a cluster, one after the other.
 * @param connect opens a connection to a node
 * @param settleMs time that brokers need to learn of a change, ms
 */
export async function converse(
  profile: ProfileId,
  questions: readonly Question[],
  connect: (nodeId: number) => Promise<RawClient>,
  settleMs = 0,
): Promise<readonly Exchange[]> {
  const exchanges: Exchange[] = [];
  const clients = new Map<number, RawClient>();
  /** Values from earlier answers that later requests use, such as a producer id or a member id. */
  let learnt = {} as Learnt;
  /** The ids of the topics, by name. */
  const ids = new Map<string, string>();
  const coordinators = new Map<string, number>();
  const request = async (
    nodeId: number,
    name: ApiName,
    version: number,
    fields: Fields,
  ): Promise<Fields | undefined> => {
    const client = clients.get(nodeId) ?? (await connect(nodeId));
    clients.set(nodeId, client);
    const timer = setTimeout(() => client.socket.destroy(), answerTimeoutMs);
    try {
      return await client.ask(name, version, fields);
    } catch (error) {
      clients.delete(nodeId);
      client.socket.destroy();
      if (/the connection was closed/.test(String(error))) return undefined;
      throw new Error(`${name} ${version} ${JSON.stringify(fields)}`, { cause: error });
    } finally {
      clearTimeout(timer);
    }
  };
  const coordinatorOf = async (keyType: 'group' | 'transaction', key: string): Promise<number> => {
    const known = coordinators.get(`${keyType} ${key}`);
    if (known !== undefined) return known;
    for (;;) {
      const found = await request(1, 'FindCoordinator', 2, { key, keyType });
      const nodeId = found?.nodeId as number;
      // A coordinator may still have to load its partition.
      const isReady = async () => {
        const answer =
          keyType === 'group'
            ? await request(nodeId, 'Heartbeat', 0, { groupId: key, generationId: 1, memberId: 'x' })
            : await request(nodeId, 'AddOffsetsToTxn', 0, { transactionalId: key, producerId: 1, groupId: 'g' });
        return !['NOT_COORDINATOR', 'COORDINATOR_LOAD_IN_PROGRESS'].includes(answer?.errorCode as string);
      };
      if (found?.errorCode === 'NONE' && (await isReady())) {
        coordinators.set(`${keyType} ${key}`, nodeId);
        return nodeId;
      }
      await new Promise((resolve) => setTimeout(resolve, 50));
    }
  };
  const nodeFor = (at: Question['at']) => {
    if (typeof at === 'number') return at;
    return 'group' in at ? coordinatorOf('group', at.group) : coordinatorOf('transaction', at.transaction);
  };
  const offered = new Map(apiVersions(profile).map((api) => [api.name, api.range]));
  for (const { about, name, request: given, versions, at } of questions) {
    const range = offered.get(name);
    if (!range) continue;
    const all = Array.from({ length: range.max - range.min + 1 }, (_, index) => range.min + index);
    const asked =
      typeof versions === 'string'
        ? { newest: [range.max], each: all }[versions]
        : versions.filter((each) => all.includes(each));
    for (const version of asked) {
      const fields = typeof given === 'function' ? given(learnt) : given;
      const send = async () => request(await nodeFor(at), name, version, withIds(fields, ids) as Fields);
      let answer = await send();
      // A real broker fetches its first block of producer ids on demand. Until then it answers with this error.
      for (let left = 50; left > 0 && answer?.errorCode === 'COORDINATOR_LOAD_IN_PROGRESS'; left--) {
        await new Promise((resolve) => setTimeout(resolve, 200));
        answer = await send();
      }
      if (answer?.errorCode === 'NONE' && answer.producerId !== -1) learnt = { ...learnt, ...answer };
      exchanges.push({
        question: `${name} ${version}, ${about}`,
        answer: answer ? formatAnswer(answer, ids) : 'closed',
      });
    }
    if (/^(Create|Delete|Alter|Incremental|EndTxn|ConsumerGroupHeartbeat)/.test(name))
      await new Promise((resolve) => setTimeout(resolve, settleMs));
    if (name === 'CreateTopics') await learnIds(ids, (fields) => request(1, 'Metadata', 10, fields));
  }
  for (const client of clients.values()) client.socket.destroy();
  return exchanges;
}

async function learnIds(ids: Map<string, string>, metadata: (fields: Fields) => Promise<Fields | undefined>) {
  const { topics = [] } = (await metadata({ topics: null })) ?? {};
  for (const { name, topicId } of topics as { readonly name: string; readonly topicId: string }[])
    ids.set(name, topicId);
}

/** Replaces "@name" in a request by the id of that topic. */
function withIds(value: unknown, ids: ReadonlyMap<string, string>): unknown {
  if (typeof value === 'string' && value.startsWith('@')) return ids.get(value.slice(1)) ?? unknownTopicId;
  if (Array.isArray(value)) return value.map((each) => withIds(each, ids));
  if (value === null || typeof value !== 'object' || value instanceof Uint8Array) return value;
  return Object.fromEntries(Object.entries(value).map(([name, each]) => [name, withIds(each, ids)]));
}

/** Fields that are random or depend on the load of a broker. */
const unstableFields: ReadonlySet<string> = new Set([
  'throttleTimeMs',
  'producerId',
  'sessionId',
  'clusterId',
  'port',
  'controllerId',
]);
/** Topic ids that are the same in each run: the zero id, and the id that no topic has. */
const fixedTopicIds: ReadonlySet<string> = new Set(['AAAAAAAAAAAAAAAAAAAAAA', unknownTopicId]);
const isTime = /Timestamp|TimeMs$|^timestamp$/;

/** Formats an answer. Random parts are omitted or get fixed names. */
function formatAnswer(answer: Fields, ids: ReadonlyMap<string, string>): string {
  const names = new Map([...ids].map(([name, id]) => [id, `@${name}`]));
  return JSON.stringify(answer, (key, value: unknown) => {
    if (unstableFields.has(key)) return undefined;
    if (isTime.test(key) && typeof value === 'number') return value > 1_000_000_000_000 ? 'a time' : value;
    if ((key === 'memberId' || key === 'leader') && typeof value === 'string')
      return value.replace(/[\w-]{22,36}$/, 'ID');
    if (key === 'documentation') return typeof value === 'string' ? 'a text' : value;
    if (key === 'topicId') return names.get(value as string) ?? (fixedTopicIds.has(value as string) ? value : 'an id');
    if (value instanceof Uint8Array) return `${value.length} bytes`;
    // A Buffer has become JSON already.
    if (typeof value === 'object' && value !== null && (value as { type?: string }).type === 'Buffer')
      return `${(value as { data: number[] }).data.length} bytes`;
    return value;
  });
}
