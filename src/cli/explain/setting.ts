import { existsSync } from 'node:fs';
import { controllerConfig } from '../../model/effectiveConfig';
import { isAlive, isBroker } from '../../model/liveness';
import type { StoredCluster } from '../../model/storedCluster';
import { configCatalog } from '../../profiles/configs/configCatalog';
import type { Profile } from '../../profiles/profile';
import { defaultProfileId, profiles } from '../../profiles/profiles';
import type { CliContext } from '../context';

/** The topic in the example commands of the texts. */
const topic = 'orders';
const firstAddress = 'localhost:9092';

/** The cluster for which texts are filled in: the one in this folder, else one as `init` would make it. */
export class Setting {
  constructor(
    readonly profile: Profile,
    /** Undefined if there is no cluster. */
    private readonly view: StoredCluster | undefined,
  ) {}

  /** Runs `action` with the cluster of this folder. @throws ClusterFileError if the file is not a cluster */
  static use<T>(context: CliContext, action: (setting: Setting) => T): T {
    if (!existsSync(context.path)) return action(new Setting(profiles[defaultProfileId], undefined));
    return context.open().read((view) => action(new Setting(view.profile, view)));
  }

  /** Whether there is a topic of that name. */
  hasTopic(name: string): boolean {
    return this.view?.topic(name) !== undefined;
  }

  /** The brokers' value of a configuration. */
  value(name: string): string {
    const configured = this.view ? controllerConfig(this.view, name) : (this.profile.defaults[name] ?? '');
    if (configured !== '') return configured;
    const { broker, topic } = configCatalog(this.profile.id);
    return (broker.get(name) ?? topic.get(name))?.defaultValue ?? '';
  }

  /** Fills the values of this cluster into a text. */
  filled(text: string): string {
    return text.replace(/\{([a-z][a-z.]+)\}/g, (_, name: string) => this.value(name));
  }

  /**
   * Example commands, changed so that they run here: with the topic that they need, and with the address of a running
   * broker.
   */
  runnable(commands: readonly string[]): readonly string[] {
    const { view } = this;
    const before: string[] = [];
    if (!view) before.push('kafka-lab init');
    const brokers = view?.nodes().filter(isBroker) ?? [];
    const needsTopic = commands.some((command) => command.includes(topic)) && !view?.topic(topic);
    if (needsTopic) {
      const replicas = view ? brokers.slice(0, 3).map(({ id }) => id) : [1, 2, 3];
      before.push(
        `kafka-topics --bootstrap-server ${firstAddress} --create --topic ${topic} ` +
          `--replica-assignment ${replicas.join(':')}`,
      );
    }
    const living = brokers.filter((node) => isAlive(node) && node.process === 'running');
    const addresses = living.map(({ host, port }) => `${host}:${port}`);
    const answering = addresses.includes(firstAddress) ? firstAddress : (addresses[0] ?? firstAddress);
    return [...before, ...commands].map((command) => command.replaceAll(firstAddress, answering));
  }
}
