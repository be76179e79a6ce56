import { mkdtempSync, readFileSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as wait } from 'node:timers/promises';
import { parseArgs } from 'node:util';
import type { ProfileId } from '../../src/base/profiles/profile';
import { profiles } from '../../src/base/profiles/profiles';
import { isNeverCopied } from '../../src/features/otherClusters/copies/plan';
import { makeStores, storePassword } from './clientStores';
import { RealCluster } from './cluster';
import { releaseOf } from './release';
import { runCommand } from './runCommand';
import { ServedCluster } from './servedCluster';
import { ToolHost } from './toolHost';

const usage = `npm run real -- copy PROFILE [--secure]

Starts a real cluster, copies it with kafka-lab init --like, and compares both: after a rehearsed plan, with a dead
broker and an unfinished reassignment, and after the same broker was killed in both. Takes about five minutes.
--secure adds TLS, SASL and an authorizer. Needs npm run build, JDK 17, Maven, openssl and the ports 9092 and up.`;
const { values, positionals } = parseArgs({ allowPositionals: true, options: { secure: { type: 'boolean' } } });
const profile = positionals[0] as ProfileId;
if (!(profile in profiles)) {
  console.error(usage);
  process.exit(2);
}
const mode = profile.endsWith('-zk') ? 'zk' : 'kraft';
const release = releaseOf(profile);
const folder = mkdtempSync(join(tmpdir(), 'kafka-oracle-'));
const cwd = join(folder, 'cwd');
const server = '--bootstrap-server localhost:9092';
const reassign = `kafka-reassign-partitions.sh ${server}`;
const password = 'us3r-secret';
const hasKeytool = true;
/** A client's TLS settings for each kind of key store, such as PKCS12 or JKS. */
const stores = values.secure ? makeStores(folder, hasKeytool) : {};
const login = (kind: string) => `org.apache.kafka.common.security.${kind.toLowerCase()}.${kind}LoginModule required`;

/**
 * The properties of a broker with --secure. The brokers and the real tools use PLAINTEXT, as super users.
 * `copySecurely` uses the two other listeners.
 */
function secureBroker(id: number): readonly string[] {
  const listeners = `PLAINTEXT://localhost:${9091 + id},SASL_SSL://localhost:${9191 + id},SSL://localhost:${9291 + id}`;
  return [
    `listeners=${listeners}`,
    `advertised.listeners=${listeners}`,
    'listener.security.protocol.map=CONTROLLER:PLAINTEXT,PLAINTEXT:PLAINTEXT,SASL_SSL:SASL_SSL,SSL:SSL',
    'sasl.enabled.mechanisms=PLAIN,SCRAM-SHA-512',
    `listener.name.sasl_ssl.plain.sasl.jaas.config=${login('Plain')} user_guest="${password}";`,
    `listener.name.sasl_ssl.scram-sha-512.sasl.jaas.config=${login('Scram')};`,
    'listener.name.ssl.ssl.client.auth=required',
    ...stores.PKCS12!.map((line) => line.replace('reader.p12', 'broker.p12')),
  ];
}

const authorizer = mode === 'zk' ? 'kafka.security.authorizer.Acl' : 'org.apache.kafka.metadata.authorizer.Standard';
const properties = [
  'auto.leader.rebalance.enable=false',
  'offsets.topic.num.partitions=4',
  ...(values.secure ? [`authorizer.class.name=${authorizer}Authorizer`, 'super.users=User:ANONYMOUS'] : []),
];
const ofBroker = (id: number) => [
  ...(id === 3 ? [`log.dirs=${folder}/data-3,${folder}/more-3`] : []),
  ...(values.secure ? secureBroker(id) : []),
];
const shape = { mode, brokers: 4, controllers: 1, racks: ['a', 'b', 'c', 'a'], properties, ofBroker } as const;
const cluster = new RealCluster(release, shape, folder);
const copy = new ServedCluster();
let tools: ToolHost | undefined;
let failures = 0;

const onReal = (command: string) => runCommand(command, '', cwd, [tools!.binFor(command)]);
const onCopy = (command: string) => runCommand(command, '', cwd, [copy.links], copy.environment);

/** Runs a command on the real cluster, and returns its standard output. An exit code other than 0 fails a check. */
async function real(command: string): Promise<string> {
  const { out, err, exitCode } = await onReal(command);
  if (exitCode !== 0) check(command, false, out + err);
  // Brokers need a moment to learn of a change.
  if (!/describe|--list/.test(command)) await wait(500);
  return out;
}

function check(what: string, holds: boolean, details: string): void {
  console.log(holds ? `ok      ${what}` : `FAILED  ${what}\n${details}`);
  if (!holds) failures++;
}

async function makeCopy(what: string, expected: RegExp, source: string, settings?: readonly string[]): Promise<void> {
  if (settings) writeFileSync(join(cwd, 'client.properties'), settings.join('\n'));
  const config = settings ? '--command-config client.properties' : '';
  const { out, err } = await onCopy(`kafka-lab init --force --clock manual --like ${source} ${config}`);
  check(what, expected.test(out + err), '');
  console.log((out + err).trimEnd().replaceAll(/^/gm, '          '));
}

/** Writes a plan, and returns the real command that executes it. */
function plan(...moves: readonly (readonly [topic: string, partition: number, ...replicas: number[]])[]): string {
  const partitions = moves.map(([topic, partition, ...replicas]) => ({ topic, partition, replicas }));
  writeFileSync(join(cwd, 'plan.json'), JSON.stringify({ version: 1, partitions }));
  return `${reassign} --reassignment-json-file plan.json --execute`;
}

/** Commands whose saved output `kafka-lab init --like` can read. Each copy must print the same as the real cluster. */
const describing = [
  `kafka-topics.sh ${server} --describe`,
  `kafka-configs.sh ${server} --describe --all --entity-type topics`,
  `kafka-configs.sh ${server} --describe --all --entity-type brokers`,
  `${reassign} --list`,
  `kafka-consumer-groups.sh ${server} --describe --all-groups`,
  // The copy writes the groups' offsets again, so its __consumer_offsets is longer.
  `kafka-log-dirs.sh ${server} --describe --topic-list orders,pair,lone,big`,
];
const getOffsets =
  profile === '2.8-zk'
    ? 'KAFKA_OPTS= kafka-run-class.sh kafka.tools.GetOffsetShell --broker-list localhost:9092'
    : `kafka-get-offsets.sh ${server}`;
/** More commands to compare. They are not used for the copy from saved output. */
const describingMore = [
  `kafka-topics.sh ${server} --describe --under-min-isr-partitions`,
  `${getOffsets} --topic orders --time -1`,
  `${getOffsets} --topic orders --time -2`,
  `kafka-cluster.sh cluster-id ${server}`,
  `kafka-broker-api-versions.sh ${server} | grep rack | sort`,
  // Offsets in the metadata log grow with the time.
  ...(mode === 'kraft'
    ? [
        `kafka-features.sh ${server} describe | sed 's/Epoch.*//'`,
        `kafka-metadata-quorum.sh ${server} describe --status | grep -E 'Id:|Epoch:|Voters:'`,
      ]
    : []),
];

/** The lines of an output without settings that are never copied. */
function comparable(text: string): readonly string[] {
  const isLeftOut = (line: string) => isNeverCopied(/^ {2}([\w.-]+)=/.exec(line)?.[1] ?? '');
  return text.split('\n').filter((line) => !isLeftOut(line));
}

async function compare(when: string, commands = [...describing, ...describingMore]): Promise<void> {
  for (const command of commands) {
    const [theirs, ours] = [comparable(await real(command)), comparable((await onCopy(command)).out)];
    const linesOnlyIn = (sign: string, lines: readonly string[], others: readonly string[]) =>
      lines
        .filter((line) => !others.includes(line))
        .slice(0, 8)
        .map((line) => `${sign} ${line}\n`)
        .join('');
    const details =
      linesOnlyIn('real', theirs, ours) + linesOnlyIn('copy', ours, theirs) || 'The same lines in another order';
    check(`${when}: ${command.replace(` ${server}`, '')}`, theirs.join('\n') === ours.join('\n'), details);
  }
}

async function fillRealCluster(): Promise<void> {
  const create = `kafka-topics.sh ${server} --create --topic`;
  await real(`${create} orders --replica-assignment 1:2:3,2:3:4,4:2:1,2:1:3 --config min.insync.replicas=2`);
  await real(
    `${create} pair --replica-assignment 4:2,2:3 --config min.insync.replicas=2 --config retention.ms=9999999`,
  );
  await real(`${create} lone --replica-assignment 4,2`);
  await real(`${create} big --replica-assignment 1`);
  await makeCopy(
    'the release is recognized',
    new RegExp(`Kafka ${release.version} (?![^]*another release)`),
    'localhost:9092',
  );
  const listed = await real(`kafka-topics.sh ${server} --list`);
  check('copying creates no topic', listed === 'big\nlone\norders\npair\n', listed);
  const produce = `kafka-console-producer.sh ${server} --topic`;
  const orders = `seq 40 | sed 's/$/\\tx/' | ${produce} orders --property parse.key=true`;
  await real(orders);
  await real(`kafka-consumer-groups.sh ${server} --group readers --topic orders --reset-offsets --to-latest --execute`);
  await real(orders);
  await real(`seq -f %0100000.0f 300 | ${produce} big`);
  writeFileSync(join(cwd, 'old.json'), '{"version":1,"partitions":[{"topic":"orders","partition":0,"offset":2}]}');
  await real(`kafka-delete-records.sh ${server} --offset-json-file old.json`);
  const alter = `kafka-configs.sh ${server} --alter --entity-type brokers`;
  await real(`${alter} --entity-default --add-config log.retention.ms=86400000`);
  await real(`${alter} --entity-name 3 --add-config background.threads=12`);
}

/**
 * Rehearses a reassignment in the copy, executes it on the real cluster, and compares the results. The leader of big-0
 * sends its log to two new followers, which share its throttle. The move of orders-0 only changes the order of its
 * replicas, so that the leaders are not balanced.
 */
async function runRehearsedPlan(): Promise<void> {
  await makeCopy('a healthy cluster is copied', /5 topics, 13 partitions and 1 group/, 'localhost:9092');
  const execute = `${plan(['big', 0, 3, 2], ['orders', 0, 3, 2, 1])} --throttle 1000000`;
  const { data } = JSON.parse(
    (await onCopy('kafka-lab rehearse reassign plan.json --throttle 1000000 --format json')).out,
  );
  await real(execute);
  const startMs = Date.now();
  while (Date.now() - startMs < 200_000 && (await real(`${reassign} --list`)).includes('big-0')) await wait(1000);
  const tookMs = Date.now() - startMs;
  check(
    `the plan took ${tookMs} ms, rehearsed: ${data.durationMs} ms`,
    Math.abs(tookMs / data.durationMs - 1) < 0.25,
    '',
  );
  const described = await real(describing[0]!);
  for (const { topic, partition, leader, replicas } of data.partitions) {
    const line = `${topic}\tPartition: ${partition}\tLeader: ${leader}\tReplicas: ${replicas}\t`;
    check(`${topic}-${partition} ends as rehearsed`, described.includes(line), described);
  }
  await real(`${reassign} --reassignment-json-file plan.json --verify`);
}

/** Tries each way to log in. The last copy is made by a user with only the documented permissions. */
async function copySecurely(): Promise<void> {
  await real(`kafka-configs.sh ${server} --alter --user reader --add-config 'SCRAM-SHA-512=[password=${password}]'`);
  const allow = `kafka-acls.sh ${server} --add --operation Describe --allow-principal`;
  await real(`${allow} User:guest --topic orders`);
  for (const user of ['User:reader', 'User:CN=reader']) {
    await real(`${allow} ${user} --operation DescribeConfigs --cluster --topic '*'`);
    await real(`${allow} ${user} --group '*'`);
  }
  const whole = /5 topics, 13 partitions and 1 group(?!.*permission)/s;
  for (const [kind, lines] of Object.entries(stores))
    await makeCopy(`TLS with ${kind}`, whole, 'localhost:9292', ['security.protocol=SSL', ...lines]);
  const trust = stores.JKS!.filter((line) => line.includes('truststore'));
  const sasl = (what: string, expected: RegExp, mechanism: string, user: string, secret = password) =>
    makeCopy(what, expected, 'localhost:9192', [
      'security.protocol=SASL_SSL',
      `sasl.mechanism=${mechanism}`,
      `sasl.jaas.config=${login(mechanism === 'PLAIN' ? 'Plain' : 'Scram')} \\`,
      `  username="${user}" password="${secret}";`,
      ...trust,
    ]);
  await makeCopy('no settings', /security\.protocol/, 'localhost:9192');
  await makeCopy('no SASL', /security\.protocol/, 'localhost:9192', ['security.protocol=SSL', ...trust]);
  await makeCopy('no client certificate', /ssl\.keystore/, 'localhost:9292', ['security.protocol=SSL', ...trust]);
  await sasl('a wrong password', /Check the user and the password/, 'SCRAM-SHA-512', 'reader', 'wrong');
  await sasl('a wrong mechanism', /sasl\.mechanism/, 'SCRAM-SHA-256', 'reader');
  await sasl(
    'missing permissions',
    /1 topic,.*Describe --cluster.*Configs --cluster.*Configs --topic/s,
    'PLAIN',
    'guest',
  );
  await sasl('SASL_SSL with SCRAM', whole, 'SCRAM-SHA-512', 'reader');
  const file = readFileSync(join(copy.environment.KAFKA_LAB_HOME, 'cluster.db'));
  check('the copy has no password', !file.includes(password) && !file.includes(storePassword), '');
}

/** Kills a real broker, and waits until its session has expired and it leads no partition. */
async function kill(id: number): Promise<void> {
  await cluster.killNode(id);
  await wait(mode === 'zk' ? 22_000 : 12_000);
  for (let tries = 0; tries < 20 && (await real(describing[0]!)).includes(`Leader: ${id}`); tries++) await wait(2000);
  await wait(2000);
}

try {
  await cluster.start();
  tools = new ToolHost(release, join(folder, 'tools'), cwd);
  await fillRealCluster();
  await runRehearsedPlan();
  await real(`${plan(['big', 0, 3, 4])} --throttle 1000`);
  await kill(4);
  for (const command of describing) await real(`${command} >> saved.txt 2>&1`);
  await makeCopy('saved text is copied', new RegExp(`Kafka ${release.version} [^]*ISR: 4`), 'saved.txt');
  await compare('from text', describing);
  await makeCopy('a damaged cluster is copied', /These brokers are dead, as in the original: 4/, 'localhost:9092');
  if (values.secure) await copySecurely();
  const moving = await real(`${reassign} --list`);
  check('the reassignment is unfinished', moving.includes('adding: 4'), moving);
  await compare('before');
  await kill(2);
  await onCopy('kafka-lab broker kill 2 && kafka-lab clock advance 30s');
  await compare('after');
} finally {
  tools?.close();
  await Promise.all([cluster.close(), copy.close()]);
}
console.log(`${profile}: ${failures} checks failed`);
process.exit(failures > 0 ? 1 : 0);
