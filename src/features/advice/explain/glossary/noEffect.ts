import { withoutListenerPrefix } from '../../../../base/profiles/configs/pluginConfigs';
import type { Profile } from '../../../../base/profiles/profile';
import { translationOf } from '../../../../base/text/language';
import { Addresses } from '../../../../sim/model/addresses';
import type { ClusterNode } from '../../../../sim/model/cluster';
import { parseListeners, protocolOf } from '../../../../sim/model/listeners';
import type { ClusterView } from '../../../../sim/model/turn';
import { zooKeeperSecurity } from '../../../../sim/model/zooKeeperSecurity';
import type { NotEnforced } from '../../../views/status/status';
import { configFacts } from './configFacts';
import { entrySources, type NoEffect, parseEntries, readTable } from './entries';
import { namePattern } from './meanings';
import { clientSettings } from './readers';

/** The entries of noEffect.yaml that have a text. Only a matching entry is parsed, because the YAML parser is slow. */
export class NoEffectTable {
  private readonly entries;

  constructor(
    private readonly packageFolder: string,
    private readonly profile: Profile,
  ) {
    const patternIn = (source: string, key: string) => {
      const names = new RegExp(`^ {2}${key}: (?:>-)?(.*(?:\\r?\\n {4}.*)*)`, 'm').exec(source)?.[1];
      return names === undefined ? undefined : namePattern(names.match(/[^\s']+/g)!);
    };
    this.entries = entrySources(packageFolder, 'noEffect')
      .filter((source) => source.includes('\n  text:'))
      .map((source) => {
        let entry: NoEffect | undefined;
        return {
          subject: /: (\S+)/.exec(source)![1]!,
          node: patternIn(source, 'names'),
          client: patternIn(source, 'clientNames'),
          read: () => (entry ??= parseEntries(source)[0] as NoEffect),
        };
      });
  }

  /** The subject of a setting. Undefined if the setting has an effect, or if a learner could not observe one. */
  subjectOf(name: string, owner: 'node' | 'client'): string | undefined {
    const entry = this.entries.find((each) => {
      const matches = (text: string) => each[owner]?.test(text) === true;
      return matches(name) || withoutListenerPrefix(name, matches) !== undefined;
    });
    return entry && (entry.read().profiles?.includes(this.profile.id) ?? true) ? entry.subject : undefined;
  }

  clientDefault(name: string): string | undefined {
    return clientSettings(readTable(this.packageFolder, 'settings'), this.profile.toolVersion).get(name)?.defaultValue;
  }

  /** What Kafka would do. `values` fill the placeholders. */
  text(values: { readonly subject: string; readonly name: string; readonly protocol?: string }, language: string) {
    const entry = this.entries.find(({ subject }) => subject === values.subject)!.read();
    const text = translationOf(entry, language) ?? entry.text!;
    return text.replace(/\{(name|protocol)\}/g, (_, key: 'name' | 'protocol') => values[key]!);
  }

  /** The settings of a node, topic or group that are in the table. Defaults and stock values are left out. */
  *settings(settings: Iterable<readonly [name: string, value: string]>, of: string): Iterable<NotEnforced> {
    for (const [name, value] of settings) {
      const subject = this.profile.serverProperties[name] === value ? undefined : this.subjectOf(name, 'node');
      if (subject === undefined) continue;
      const { places } = configFacts(this.profile.id, name, []);
      const isDefault = ({ defaultValue }: (typeof places)[number]) =>
        (defaultValue ?? '').toLowerCase() === value.trim().toLowerCase();
      if (!places.some(isDefault)) yield { kind: 'setting', name, subject, of };
    }
  }

  /** The secured listeners, the authorizer and the settings in a node's server.properties. */
  *inProperties({ id, properties }: ClusterNode): Iterable<NotEnforced> {
    const of = `node ${id}`;
    yield* securedListeners(properties, of);
    if (properties['authorizer.class.name']?.trim())
      yield { kind: 'setting', name: 'authorizer.class.name', subject: 'acls', of };
    yield* this.settings(Object.entries(properties), of);
  }

  /** Everything that a cluster stores but does not enforce. */
  *inCluster(view: ClusterView): Iterable<NotEnforced> {
    for (const name of new Set(view.acls().map(({ principal }) => principal)))
      yield { kind: 'acl', name, subject: 'acls' };
    for (const name of new Set(view.scramCredentials().map(({ name }) => name)))
      yield { kind: 'user', name, subject: 'users' };
    for (const name of new Set(view.clientQuotas().flatMap(({ values }) => Object.keys(values))))
      yield { kind: 'quota', name, subject: 'quotas' };
    yield* inZooKeeper(view);
    for (const node of view.nodes()) yield* this.inProperties(node);
    for (const type of ['broker', 'topic', 'group', 'client-metrics'] as const) {
      for (const resource of view.configuredResources(type)) {
        const [configs, of] = [view.configs(type, resource), `${type} ${resource || '<default>'}`];
        const broker = type === 'broker' && configs.has('listeners') ? view.node(Number(resource)) : undefined;
        if (broker) yield* securedListeners(new Addresses(view).effectivePropertiesOf(broker), of);
        yield* this.settings(configs, of);
      }
    }
  }
}

/** The security settings in ZooKeeper's own file. */
export function inZooKeeper(view: ClusterView): readonly NotEnforced[] {
  const { settings } = zooKeeperSecurity(view);
  return settings.map((name) => ({ kind: 'setting', name, subject: 'zookeeper-server', of: 'ZooKeeper' }));
}

/** The listeners with SSL or SASL. A listener with both appears twice. */
export function* securedListeners(properties: ClusterNode['properties'], of: string): Iterable<NotEnforced> {
  for (const listener of parseListeners(properties.listeners ?? '')) {
    const name = securityProtocolOfListener(properties, listener.name);
    if (name.startsWith('SASL')) yield { kind: 'listener', name, subject: 'sasl', of };
    if (name.endsWith('SSL')) yield { kind: 'listener', name, subject: 'ssl', of };
  }
}

/** A controller's listener needs no entry in listener.security.protocol.map. It then uses PLAINTEXT. */
export function securityProtocolOfListener(properties: ClusterNode['properties'], listener: string): string {
  const protocol = protocolOf(properties, listener);
  return ['SSL', 'SASL_SSL', 'SASL_PLAINTEXT'].includes(protocol) ? protocol : 'PLAINTEXT';
}
