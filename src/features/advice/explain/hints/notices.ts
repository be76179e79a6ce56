import { parseSetting } from '../../../../base/profiles/settingValues';
import { groupBy } from '../../../../base/protocol/perTopic';
import { fixedCommand } from '../../../../base/text/phrase';
import { hasAuthorizer } from '../../../../sim/cluster/acls';
import { Addresses } from '../../../../sim/model/addresses';
import { controllerListenerNames } from '../../../../sim/model/listeners';
import type { StoredCluster } from '../../../../sim/model/storedCluster';
import { clientLocation } from '../../../../storage/sessions/clientPlace';
import { openSessions } from '../../../../storage/sessions/openSessions';
import { pathExists } from '../../../../storage/store/clusterFile';
import type { CliContext } from '../../../common/command/context';
import { ignoreFailedSearch, printHintLine, showsHints } from '../../../common/command/hints/hint';
import { localized, userLanguage } from '../../../common/command/language';
import type { ToolUse } from '../../../common/command/toolRuns/toolWatcher';
import { inZooKeeper, NoEffectTable, securedListeners, securityProtocolOfListener } from '../glossary/noEffect';
import { mayBeDenied, mayBeThrottled } from './clientLimits';

// A notice is one line that says what Kafka would do, and that it does not happen here.

type Finding = Parameters<NoEffectTable['text']>[0];
type Client = ToolUse['clients'][number];
type OwnProducer = { readonly topic: string; readonly transactionalId?: string | undefined };
type Search = (view: StoredCluster, table: NoEffectTable) => Iterable<Finding>;

const maxSentences = 3;

/** Simulated followers roll, delete and compact as their leader does, whatever their own brokers set. */
const leadersSettings = /^log\.(?:retention\.|roll\.|segment\.bytes|cleanup\.|cleaner\.(?:min|max|delete)\.)/;

/** The notice for what a tool has set or used; undefined if everything has Kafka's effect. */
export function noticeForTool(context: CliContext, use: ToolUse): string | undefined {
  const { words, clients, firstOffset } = use;
  if (words[0] === 'kafka-server-start' || words.includes('kafka.Kafka')) return notice(context, inRunningNodes);
  if (words[0] === 'zookeeper-server-start') return notice(context, inZooKeeper);
  return notice(context, (view, table) => [
    ...clients.flatMap((client) => [...usedBy(client, use, view, table)]),
    ...storedBy(words[0], firstOffset, view, table),
  ]);
}

/** Prints the notice after a command that has started nodes with new settings. */
export function printNoticeForNodes(context: CliContext): void {
  printNotice(context, inRunningNodes);
}

/** Prints the notice for the unknown clients of `kafka-lab serve`, or for the `producer` of `kafka-lab produce`. */
export function printNoticeForClients(context: CliContext, producer?: OwnProducer): void {
  printNotice(context, (view, table) => {
    const findings = [...table.inCluster(view)];
    const protocol = producer && !findings.some(({ kind }) => kind === 'listener') ? 'PLAINTEXT' : '';
    const properties = new Map([['client.id', 'kafka-lab']]);
    if (producer?.transactionalId) properties.set('transactional.id', producer.transactionalId);
    const client = { kind: producer ? 'producer' : 'admin', protocol, properties } as const;
    // It needs the same permissions as this tool.
    const words = ['kafka-console-producer', '--topic', producer?.topic ?? ''] as const;
    const subjects = ['ssl', 'sasl'];
    if (mayBeDenied(view, client, { words, firstOffset: view.past.nextOffset() })) subjects.push('acls');
    if (!producer || mayBeThrottled(view, client)) subjects.push('quotas');
    return findings.filter(({ subject }) => subjects.includes(subject));
  });
}

function printNotice(context: CliContext, search: Search): void {
  if (!showsHints(context.streams)) return;
  try {
    const text = notice(context, search);
    if (text !== undefined) printHintLine(context.streams, text);
  } catch (error) {
    ignoreFailedSearch(error);
  }
}

function inRunningNodes(view: StoredCluster, table: NoEffectTable): Iterable<Finding> {
  return view.nodes().flatMap((node) => (node.process === 'running' ? [...table.inProperties(node)] : []));
}

function notice(context: CliContext, search: Search): string | undefined {
  const find = ({ view }: { readonly view: StoredCluster }) => {
    const table = new NoEffectTable(context.packageFolder, view.profile);
    const bySubject = groupBy(search(view, table), ({ subject }) => subject);
    return [...bySubject.values()].map((findings) => {
      const name = [...new Set(findings.map((each) => each.name))].join(', ');
      return table.text({ ...findings[0]!, name }, userLanguage(context));
    });
  };
  // A start script closes its session while it runs.
  const session = openSessions(context.invocation).at(-1);
  if (!session && !pathExists(context.path)) return undefined;
  const sentences = session ? find(session) : context.withCluster(context.path, find);
  if (sentences.length === 0) return undefined;
  const told = sentences.slice(0, maxSentences).join(' ');
  return localized(
    context,
    sentences.length > maxSentences
      ? ['{0} That does not happen here. See the rest: {1}', told, fixedCommand`kafka-lab status`]
      : ['{0} That does not happen here.', told],
  );
}

function* storedBy(tool: string, firstOffset: number, view: StoredCluster, table: NoEffectTable): Iterable<Finding> {
  if (!/^kafka-(?:topics|configs|acls|run-class)$/.test(tool)) return;
  for (const type of [
    'ConfigRecord',
    'ClientQuotaRecord',
    'UserScramCredentialRecord',
    'AccessControlEntryRecord',
  ] as const) {
    for (const { record, cause } of view.past.records({ type, firstOffset })) {
      if (cause.kind !== 'command' || cause.words[0] !== tool) continue;
      if (record.type === 'AccessControlEntryRecord')
        yield { subject: hasAuthorizer(view) ? 'acls' : 'acls-without-authorizer', name: record.principal };
      if (record.type === 'UserScramCredentialRecord') yield { subject: 'users', name: record.name };
      if (record.type === 'ClientQuotaRecord' && record.value !== null) yield { subject: 'quotas', name: record.key };
      if (record.type !== 'ConfigRecord' || record.value === null) continue;
      const broker = record.name === 'listeners' ? view.node(Number(record.resourceName)) : undefined;
      if (broker) yield* securedListeners(new Addresses(view).effectivePropertiesOf(broker), record.resourceName);
      const isOfOneBroker = record.resourceType === 'broker' && record.resourceName !== '';
      if (isOfOneBroker && leadersSettings.test(record.name)) yield { subject: 'one-broker', name: record.name };
      yield* table.settings([[record.name, record.value]], record.resourceName);
    }
  }
}

function usedInZooKeeper(words: readonly string[], view: StoredCluster): readonly Finding[] {
  const isSecured =
    inZooKeeper(view).length > 0 ||
    view.nodes().some(({ properties }) => parseSetting.boolean(properties['zookeeper.set.acl'] ?? '')) ||
    words.some((word) => /^--?zk-tls-config-file/.test(word));
  return isSecured ? [{ subject: 'zookeeper-client', name: '' }] : [];
}

function* usedBy(client: Client, use: ToolUse, view: StoredCluster, table: NoEffectTable): Iterable<Finding> {
  if (client === 'zookeeper-client') return yield* usedInZooKeeper(use.words, view);
  const { protocol, addresses, properties } = client;
  const reached = protocolsAt(view, addresses);
  const name = reached.includes(protocol) ? protocol : reached[0];
  // The client has reached no node, as in Kafka.
  if (name === undefined) return;
  if (protocol !== name) {
    yield { subject: 'other-protocol', name, protocol };
    return;
  }
  if (name.endsWith('SSL')) yield { subject: 'ssl-client', name };
  if (name.startsWith('SASL')) yield { subject: 'sasl-client', name };
  if (mayBeDenied(view, client, use)) yield { subject: 'acls', name };
  if (mayBeThrottled(view, client)) yield { subject: 'quotas', name };
  for (const [setting, value] of properties) {
    const subject = table.subjectOf(setting, 'client');
    if (subject !== undefined && value.trim() !== table.clientDefault(setting)) yield { subject, name: setting };
  }
}

/** The security protocols of the running listeners in a bootstrap list. */
function protocolsAt(view: StoredCluster, bootstrapList: Extract<Client, object>['addresses']): readonly string[] {
  const addresses = new Addresses(view);
  return bootstrapList.flatMap((address) => {
    const { end } = addresses.route(clientLocation(), address);
    if (typeof end !== 'object' || end.node.process !== 'running') return [];
    const properties = addresses.effectivePropertiesOf(end.node);
    return securityProtocolOfListener(properties, end.name ?? controllerListenerNames(properties)[0] ?? '');
  });
}
