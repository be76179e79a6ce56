import '../../useNodeHost';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { describe, expect, onTestFinished, test } from 'vitest';
import { profiles } from '../../../src/base/profiles/profiles';
import { storedFile, storedInput } from '../../../src/base/secrets/storedFiles';
import { storedSetting, storedSettings } from '../../../src/base/secrets/storedSettings';
import { storedWords } from '../../../src/base/secrets/storedWords';
import { mayHaveSecret } from '../../../src/features/common/command/arguments/secretLines';
import { ShellHistory } from '../../../src/storage/files/shellHistory';
import { pathsBelow } from '../../projectFiles';

describe('settings', () => {
  test.each([
    ['min.insync.replicas', '2', '2'],
    ['linger.ms', '5', '5'],
    ['kafka.controller', 'DEBUG', 'DEBUG'],
    ['listener.name.in.ssl.keystore.location', '/a', '/a'],
    ['controller.quorum.voters', '1@a:9093,2@b:9093', '1@a:9093,2@b:9093'],
    ['listener.name.in.plain.sasl.jaas.config', 'x', 'hidden'],
    ['ssl.key.password', '', ''],
    ['ssl.key.pem', 'x', 'hidden'],
    ['password', '1234', 'hidden'],
    ['rsm.config.storage.key', 'x', 'hidden'],
    ['sasl.oauthbearer.token.endpoint.url', 'https://a:b/@c@idp/token?key=x', 'https://hidden@idp/token?hidden'],
    ['bootstrap.servers', 'a:1,ann:x@b:2', 'a:1,hidden:hidden@b:2'],
    ['SCRAM-SHA-256', 'iterations=8192,password=a,b', 'iterations=8192,password=hidden'],
  ])('%s=%s is stored as %s', (name, value, stored) => {
    expect(storedSetting(name, value)).toEqual([name, stored]);
    expect(storedSetting(name, stored)).toEqual([name, stored]);
  });

  test.each(Object.values(profiles))('the server.properties of $id stay', ({ serverProperties }) => {
    expect(storedSettings(serverProperties)).toEqual(serverProperties);
  });
});

describe('command lines', () => {
  test.each([
    ['kafka-configs --add-config a.b=x,cleanup.policy=[compact,delete]', 'a.b=hidden,cleanup.policy=[compact,delete]'],
    [
      'kafka-configs --add-config SCRAM-SHA-512=[iterations=4096,password=x]',
      'SCRAM-SHA-512=[iterations=4096,password=hidden]',
    ],
    ['kafka-configs --add-config ssl.key.password=x,y', 'hidden'],
    ['kafka-storage -S SCRAM-SHA-256=[name=ann,password="x"]', 'SCRAM-SHA-256=[name=ann,password=hidden]'],
    ['kafka-server-start f --over=a.passphrase=x', '--over=a.passphrase=hidden'],
    ['kafka-producer-perf-test --producer-props acks=1 token=x', 'token=hidden'],
    ['kafka-topics --mistyped ssl.key.password=x', 'ssl.key.password=hidden'],
    ['kafka-acls --authorizer-properties a.b=x', 'a.b=hidden'],
    ['kafka-lab init --broker-config a.b=x', 'a.b=hidden'],
    ['zookeeper-shell localhost:2181 addauth digest ann:x', 'ann:hidden'],
    ['zookeeper-shell localhost:2181 setAcl /a auth:ann:x:cdrwa', 'auth:ann:hidden:cdrwa'],
    ['zookeeper-shell localhost:2181 set /config/brokers/1 {"config":{"a.b":"x"}}', '{"config":{"a.b":"hidden"}}'],
    ['kafka-acls --allow-principal User:CN=ann,OU=a', 'User:CN=ann,OU=a'],
    ['kafka-features upgrade --feature kraft.version=1', 'kraft.version=1'],
    ['kafka-lab produce orders password=x', 'password=x'],
  ])('%s ends with %s', (line, last) => {
    const words = line.split(' ');
    const stored = [...words.slice(0, -1), last];
    expect(storedWords(words)).toEqual(stored);
    expect(storedWords(stored)).toEqual(stored);
  });
});

describe('files', () => {
  const client = 'kafka-topics --command-config f';
  const utf16 = Buffer.from('\ufeff#x\nssl.key.password=x\nbroker.rack=é\n', 'utf16le');
  const plan = '{"version":1,"partitions":[{"topic":"a","partition":0,"replicas":[1,2],"log_dirs":["/a","any"]}]}';

  test.each([
    [client, '# x\n! x\nacks = all\nsasl.jaas.config=a \\\n x;\n', 'acks=all\nsasl.jaas.config=hidden\n'],
    [client, 'ssl.keystore.key=BEGIN\nMIIx\nMI+x==\n', 'ssl.keystore.key=hidden\nhidden=hidden\n(hidden)=hidden\n'],
    [client, '\ufeff#x\nacks=1', '(hidden)=hidden\nacks=1\n'],
    [client, '\ufeffacks=x', '\\u00ef\\u00bb\\u00bfacks=hidden\n'],
    [client, utf16, '(hidden)=hidden\n'],
    [client, 'a=x\\u12', 'hidden=\\u\n'],
    ['kafka-lab broker add --properties f', utf16, 'ssl.key.password=hidden\nbroker.rack=\\u00e9\n'],
    ['kafka-reassign-partitions --reassignment-json-file=f', plan, plan],
    ['kafka-delete-records --offset-json f', '{"note":"x","version":1} # x', '{"hidden":"hidden","version":1} hidden'],
    ['kafka-delete-records --offset-json-file f', 'password=x', 'hidden'],
    ['kafka-consumer-groups --from-file f', 'a,0,5\npassword=x\n', 'a,0,5\nhidden\n'],
    ['kafka-producer-perf-test --payload-file f', '# password=x', '# password=x'],
  ])('%s: %j', (line, content, stored) => {
    const storedText = (bytes) => Buffer.from(storedFile(line.split(' '), 'f', Buffer.from(bytes))).toString();
    expect(storedText(content)).toBe(stored);
    expect(storedText(stored)).toBe(stored);
  });

  test('standard input stays, except the logins of zookeeper-shell', () => {
    const input = Buffer.from('addauth digest ann:x\nls /\n');
    expect(storedInput(['kafka-console-producer'], input)).toBe(input);
    expect(Buffer.from(storedInput(['zookeeper-shell'], input)).toString()).toBe('addauth digest ann:hidden\nls /\n');
  });
});

test("every option of Kafka's tools that takes settings hides the value of an unknown setting", () => {
  const folder = join(import.meta.dirname, '../../../src/kafka/tools');
  const options = pathsBelow(folder)
    .filter((path) => path.endsWith('.ts'))
    .flatMap((path) => [...readFileSync(join(folder, path), 'utf8').matchAll(/\btexts?\(\s*'(?:--)?([\w.-]+)'/g)])
    .map(([, option]) => option!)
    // Other options with "config" in their names take a file or names of settings.
    .filter((option) => /prop|override|scram|^(?:add-)?config$/.test(option));
  expect(new Set(options).size).toBeGreaterThan(10);
  const isShown = (option) =>
    storedWords(['kafka-configs', `--${option}`, 'my.token=x1'])
      .join()
      .includes('x1');
  expect(options.filter(isShown)).toEqual([]);
});

describe('a typed line', () => {
  test.each([
    "bin/kafka-configs.sh --alter --entity-type users --add-config 'SCRAM-SHA-256=[password=made-up]'",
    'kafka-console-producer --producer-property my.plugin.login=made-up',
    'echo ssl.keystore.key=made-up >> client.properties',
    "echo 'addauth digest kim:made-up' | zookeeper-shell localhost:2181",
    'export MY_TOKEN=made-up',
    'URL=https://kim:made-up@example.org',
    '  username="kim" password="made-up";',
  ])('may have a secret: %s', (line) => expect(mayHaveSecret(line)).toBe(true));

  test.each([
    'kafka-topics --bootstrap-server localhost:9092 --create --topic secret --config retention.ms=1000',
    'SERVER=localhost:9092; kafka-configs --alter --add-config min.insync.replicas=2',
    'echo a=b | kafka-console-producer --topic t --property parse.key=true --property key.separator==',
    'kafka-lab explain password',
  ])('has none: %s', (line) => expect(mayHaveSecret(line)).toBe(false));
});

test('the history keeps a line with a password only in memory', () => {
  const folder = mkdtempSync(join(tmpdir(), 'kafka-lab-history-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const history = new ShellHistory(folder, mayHaveSecret);
  for (const line of ['ls', 'PASSWORD=made-up']) history.add(line);
  expect([history.lines, new ShellHistory(folder, mayHaveSecret).lines]).toEqual([['ls', 'PASSWORD=made-up'], ['ls']]);
});
