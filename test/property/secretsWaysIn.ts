import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { tools } from '../../src/kafka/tools/registry';
import { server, type User } from '../features/course/share/user';
import { isLong } from '../long';
import { seed } from '../seed';
import { mayFail } from '../uncheckedFailures';
import type { Markers } from './secretsSearch';

type Form = (secret: string) => string;

/** Settings with a secret, as a command line or a file has them. */
const settingForms: Readonly<Record<string, Form>> = {
  password: (secret) => `ssl.keystore.password=${secret}`,
  'bare name': (secret) => `password=${secret}`,
  passphrase: (secret) => `ssl.key.passphrase=${secret}`,
  'unknown name': (secret) => `acme.vault.unseal=${secret}`,
  JAAS: (secret) => `sasl.jaas.config=a.PlainLoginModule required username="kim" password="${secret}";`,
  'JAAS of a listener': (secret) => `listener.name.a.plain.sasl.jaas.config=a.Module required user_kim="${secret}";`,
  'URL of an unknown setting': (secret) => `schema.registry.url=https://kim:${secret}@registry.invalid`,
  'URL of a known setting': (secret) => `sasl.oauthbearer.token.endpoint.url=https://kim:${secret}@login.invalid/`,
  'query of a URL': (secret) => `sasl.oauthbearer.jwks.endpoint.url=https://login.invalid/keys?key=${secret}`,
};

/** What only a file can have. */
const lineForms: Readonly<Record<string, Form>> = {
  'first line': (secret) => `ssl.key.password=${secret}`,
  comment: (secret) => `# The old one was ${secret}`,
  'comment with !': (secret) => `  ! ssl.key.password=${secret}`,
  colon: (secret) => `ssl.truststore.password : ${secret}`,
  'escaped name': (secret) => `ssl.keystore.k\\u0065y ${secret}`,
  'continuation line': (secret) => `ssl.key.pem=-----BEGIN PRIVATE KEY-----\\\n  ${secret}\\\r\n  -----END-----`,
  'JAAS without backslashes': (secret) => `sasl.jaas.config=a.PlainLoginModule required\n  password="${secret}";`,
  'PEM without backslashes': (secret) => `-----BEGIN PRIVATE KEY-----\nMIIE${secret}AQAB==\n-----END PRIVATE KEY-----`,
  'line with only a word': (secret) => secret,
};

const encodings: Readonly<Record<string, (text: string) => Buffer>> = {
  'UTF-8': (text) => Buffer.from(text),
  'UTF-8 with a byte order mark': (text) => Buffer.from(`\ufeff${text}`),
  'UTF-16LE': (text) => Buffer.from(`\ufeff${text}`, 'utf16le'),
  'UTF-16BE': (text) => Buffer.from(`\ufeff${text}`, 'utf16le').swap16(),
};

const topic = '--topic planted';
const broker1 = `${server} --alter --entity-type brokers --entity-name 1`;
const zooKeeper = '--zookeeper localhost:2181';
const producerProps = '--producer-props bootstrap.servers=localhost:9092';
const clusterId = 'MkU3OEVBNTcwNTJENDM2Qg';

/**
 * The arguments around a tool's option. If the tool can change the cluster, they do, because only then a cluster stores
 * the command. NEW becomes a new name. Any other tool gets only the server.
 */
const usualArguments: Readonly<Record<string, string>> = {
  'kafka-topics': `${server} --create --topic NEW --partitions 1 --replication-factor 1`,
  'kafka-configs': `${server} --alter --entity-type clients --entity-name NEW --add-config producer_byte_rate=9999999`,
  'kafka-acls': `${server} --add --allow-principal User:NEW --operation Read ${topic}`,
  'kafka-console-producer': `${server} ${topic}`,
  'kafka-console-consumer': `${server} ${topic} --group NEW --from-beginning --max-messages 1 --timeout-ms 9000`,
  'kafka-consumer-groups': `${server} ${topic} --group NEW --reset-offsets --to-earliest --execute`,
  'kafka-consumer-perf-test': `${server} ${topic} --group NEW --messages 1`,
  'kafka-producer-perf-test': `${topic} --num-records 1 --record-size 1 --throughput -1 ${producerProps}`,
  'kafka-verifiable-producer': `${server} ${topic} --max-messages 1`,
  'kafka-verifiable-consumer': `${server} ${topic} --group-id NEW --max-messages 1`,
  'kafka-leader-election': `${server} --election-type preferred --all-topic-partitions`,
  'kafka-reassign-partitions': `${server} --execute --reassignment-json-file plan.json`,
  'kafka-delete-records': `${server} --offset-json-file offsets.json`,
  'kafka-jmx': '--one-time true',
};

/** The content of these files becomes records, which are the user's data. */
const recordOptions = ['--payload-file'];

/** Runs commands that get a password, in all the ways that we know. Many of them fail, as they would for a user. */
export class Planter {
  /** How many of the commands have succeeded. */
  successes = 0;
  private count = seed;

  private calls = seed;
  private encodingTurn = seed;

  /** @param stride only every n-th command runs */
  constructor(
    private readonly user: User,
    private readonly markers: Markers,
    private readonly stride: number,
  ) {}

  /** Every setting with a secret, each after `option`. */
  settings(command: string, option: string): string {
    return Object.entries(settingForms)
      .map(([name, form]) => `${option} '${form(this.markers.next(`${command} ${option}: ${name}`))}'`)
      .join(' ');
  }

  /** Writes a file with every form of a secret, followed by `rest`. @returns its name */
  file(origin: string, rest = '', encoding = 'UTF-8'): string {
    const lines = Object.entries({ ...lineForms, ...settingForms }).map(([name, form]) =>
      form(this.markers.next(`${origin} in ${encoding}: ${name}`)),
    );
    const name = `file${this.count++}.properties`;
    writeFileSync(join(this.user.folder, name), encodings[encoding](`${lines.join('\n')}\n${rest}`));
    return name;
  }

  /** Everything that works on an existing cluster. */
  async plantAll(): Promise<void> {
    await this.user.run(`kafka-topics ${server} --create ${topic} --partitions 1 --replication-factor 1`);
    await this.user.run(`kafka-console-producer ${server} ${topic}`, { input: 'a\n'.repeat(100) });
    this.user.write('plan.json', '{"version":1,"partitions":[{"topic":"planted","partition":0,"replicas":[1,2]}]}');
    this.user.write('offsets.json', '{"version":1,"partitions":[{"topic":"planted","partition":0,"offset":1}]}');
    for (const tool of Object.keys(tools).filter((name) => !name.includes('-server-'))) await this.plantInOptions(tool);
    await this.plantInConfigs();
    await this.plantInLogins();
    await this.plantInMistakes();
    await this.plantInServers();
  }

  /** The options come from the tool's help, so a new one is covered too. */
  private async plantInOptions(tool: string): Promise<void> {
    const { stdout, stderr } = await this.user.run(`${tool} --help`);
    const options = new Set(`${stdout}${stderr}`.match(/(?<=^ {0,2})--[\w.-]*(?:config|prop|file\b)[\w.-]*/gm));
    for (const option of options) {
      if (recordOptions.includes(option) || /^--(?:add|delete)-config/.test(option)) continue;
      const usual = usualArguments[tool] ?? server;
      const origin = `${tool} ${option}`;
      const others = usual.replace(new RegExp(`${option} \\S+\\.json`), '');
      if (!/(?:\w[.-]config|file)$/.test(option)) await this.run(`${tool} ${usual} ${this.settings(tool, option)}`);
      else
        for (const each of this.encodings())
          await this.run(`${tool} ${others} ${option} ${this.file(origin, '', each)}`);
    }
  }

  private async plantInConfigs(): Promise<void> {
    for (const [name, form] of Object.entries(settingForms)) {
      const setting = (origin: string) => form(this.markers.next(`kafka-configs ${origin}: ${name}`));
      await this.run(`kafka-configs ${broker1} --add-config '${setting('--add-config').replace(/=(.*=.*)/, '=[$1]')}'`);
      this.user.write('one.properties', `${setting('--add-config-file')}\nlog.cleaner.threads=2\n`);
      await this.run(`kafka-configs ${broker1} --add-config-file one.properties`);
    }
    await this.runWith(`kafka-configs ${broker1} --add-config=listener.name.plaintext.ssl.key.password=SECRET`);
    await this.runWith(`kafka-configs ${broker1} --add-config 'log.cleaner.threads=1,acme.keys=[a,SECRET]'`);
    await this.runWith(`kafka-configs ${server} --alter ${topic} --add-config acme.unseal=SECRET`);
    for (const encoding of Object.keys(encodings))
      await this.run(`kafka-configs ${broker1} --add-config-file ${this.file('--add-config-file', '', encoding)}`);
  }

  private async plantInLogins(): Promise<void> {
    for (const target of [server, zooKeeper]) {
      const alterUser = `kafka-configs ${target} --alter --entity-type users --entity-name NEW`;
      await this.runWith(`${alterUser} --add-config 'SCRAM-SHA-256=[iterations=4096,password=SECRET]'`);
      await this.runWith(`${alterUser} --add-config SCRAM-SHA-512=[password=SECRET],SCRAM-SHA-256=[password=SECRET]`);
      this.user.write('scram.properties', `SCRAM-SHA-256=password=${this.markers.next(`SCRAM in a file, ${target}`)}`);
      await this.run(`${alterUser} --add-config-file scram.properties`);
    }
    const broker9 = '--entity-type brokers --entity-name 9';
    const encoded = 'listener.name.a.ssl.key.password=SECRET,password.encoder.secret=SECRET';
    await this.runWith(`kafka-configs ${zooKeeper} --alter ${broker9} --add-config ${encoded}`);
    await this.runWith('zookeeper-shell localhost:2181 addauth digest kim:SECRET');
    const login = this.markers.next('addauth in the input of zookeeper-shell');
    await this.run('zookeeper-shell localhost:2181', `addauth digest kim:${login}\ncreate /planted a\n`);
    await this.runWith('kafka-jmx --one-time true --jmx-auth-prop kim=SECRET');
  }

  private async plantInMistakes(): Promise<void> {
    await this.runWith(`kafka-topics --bootstrap-server kim:SECRET@localhost:9092 --list`);
    await this.runWith(`kafka-console-producer ${server} ${topic} --producer-prop ssl.key.password=SECRET`);
    await this.runWith(`kafka-console-producer ${server} ${topic} --no-such-option ssl.key.password=SECRET`);
    await this.runWith(`kafka-run-class kafka.tools.ConsoleProducer ${server} ${topic} --producer-property pin=SECRET`);
    await this.run(
      `kafka-run-class kafka.admin.ConfigCommand ${broker1} --add-config-file ${this.file('kafka-run-class')}`,
    );
    await this.runWith('connect-standalone worker.properties --override ssl.key.password=SECRET');
  }

  private async plantInServers(): Promise<void> {
    const properties = (await this.user.run('kafka-lab broker config 3')).stdout;
    const ofBroker = (id: number) =>
      properties.replace(/(?<=\.id=|data-)3$/gm, `${id}`).replaceAll(':9094', `:${9091 + id}`);
    const format = `kafka-storage format -t ${clusterId} --ignore-formatted -c`;
    await this.run(`kafka-storage info -c ${this.file('kafka-storage info', ofBroker(5))}`);
    await this.run(`${format} ${this.file('kafka-storage format', ofBroker(5))}`);
    this.user.write('six.properties', ofBroker(6));
    await this.runWith(`${format} six.properties --add-scram 'SCRAM-SHA-256=[name=kim,password=SECRET]'`);
    await this.run(`kafka-lab broker add --no-wait --properties ${this.file('broker add --properties', ofBroker(5))}`);
    await this.run(`kafka-cluster cluster-id ${server} --config ${this.file('kafka-cluster --config')}`);
    await this.run(
      `zookeeper-server-start -daemon ${this.file('zookeeper-server-start', 'clientPort=2181\ndataDir=/z')}`,
    );
    for (const encoding of new Set([...this.encodings(), 'UTF-8'])) {
      mayFail(await this.user.run('kafka-lab broker stop 3'));
      const file = this.file('kafka-server-start', properties, encoding);
      await this.run(`kafka-server-start -daemon ${file} ${this.settings('kafka-server-start', '--override')}`);
    }
    mayFail(await this.user.run('kafka-lab broker stop 3'));
    await this.run(`kafka-lab broker start 3 ${this.settings('broker start', '--broker-config')}`);
    await this.run(`kafka-lab broker restart 2 ${this.settings('broker restart', '--broker-config')}`);
    for (const option of ['--broker-config', '--config'])
      await this.run(`kafka-lab tolerance --replication-factor 1 --script stop ${this.settings('tolerance', option)}`);
  }

  /** A change that `kafka-lab undo` takes back. */
  async plantInUndoneCommand(): Promise<void> {
    const change = `--add-config acme.unseal=${this.markers.next('undone')} --command-config ${this.file('undone')}`;
    await this.user.ok(
      `kafka-configs ${server} --alter --entity-type brokers --entity-name 2 ${change}`,
      'kafka-lab undo',
    );
  }

  /** The short test uses the encodings in turn. */
  private encodings(): readonly string[] {
    const all = Object.keys(encodings);
    return isLong ? all : [all[this.encodingTurn++ % all.length]];
  }

  private runWith(line: string): Promise<void> {
    return this.run(line.replaceAll('SECRET', () => this.markers.next(line.replace(` ${server}`, ''))));
  }

  private async run(line: string, input = 'a\n'): Promise<void> {
    if (this.calls++ % this.stride !== 0) return;
    const interrupt = async (ms: number) => (ms > 0 ? 130 : undefined);
    const { exitCode } = await this.user.run(line.replaceAll('NEW', `new${this.count++}`), { input, sleep: interrupt });
    if (exitCode === 0) this.successes++;
  }
}
