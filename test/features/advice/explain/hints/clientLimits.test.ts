import { expect, onTestFinished, test } from 'vitest';
import { mayBeDenied, mayBeThrottled } from '../../../../../src/features/advice/explain/hints/clientLimits';
import { Console } from '../../../../property/console';

const plain = (kind: string, properties = {}) => ({
  kind,
  protocol: 'PLAINTEXT',
  properties: new Map(Object.entries(properties)),
});
const secured = (protocol: string, login: string) => ({
  ...plain('producer', { 'sasl.jaas.config': login }),
  protocol,
});
const producer = plain('producer');
const consumer = plain('consumer', { 'group.id': 'g' });
const kim = secured('SASL_SSL', 'Module required username="kim" password="x";');
const unknownUser = secured('SSL', 'username="kim"');

/** "ALLOW kim WRITE TOPIC pay*" is an ACL for a prefix. A sixth word is its host. */
function acl(text: string) {
  const [permissionType, user, operation, resourceType, name, host = '*'] = text.split(' ');
  const isPrefix = /.\*$/.test(name!);
  const pattern = {
    patternType: isPrefix ? 'PREFIXED' : 'LITERAL',
    resourceName: isPrefix ? name!.slice(0, -1) : name,
  };
  return { permissionType, principal: `User:${user}`, operation, resourceType, host, ...pattern };
}

async function authorizer(...configs: readonly string[]) {
  const console = new Console();
  onTestFinished(() => console.remove());
  const init = 'kafka-lab init --seed 7 --profile 3.9-zk';
  await console.ok(
    [init, 'authorizer.class.name=kafka.security.authorizer.AclAuthorizer', ...configs].join(' --broker-config '),
    'kafka-topics --bootstrap-server localhost:9092 --create --topic pay.eu',
  );
  /** Each row has the ACLs, the client, the answer, and the command line. */
  return (...rows) =>
    console.withSession(({ view }) => {
      for (const [acls, client, expected, line = 'kafka-console-consumer --topic pay.eu'] of rows) {
        const withAcls = Object.create(view, { acls: { value: () => acls.map(acl) } });
        const command = { words: line.split(' '), firstOffset: view.past.nextOffset() };
        expect(mayBeDenied(withAcls, client, command), `${acls} ${client.kind} ${line}`).toBe(expected);
      }
    });
}

test('a client is safe only if an ACL certainly allows each of its requests', async () => {
  const check = await authorizer();
  const write = 'ALLOW ANONYMOUS WRITE TOPIC pay.eu';
  const transactional = plain('producer', { 'transactional.id': 'x' });
  check(
    [[], producer, true],
    [[write], producer, false],
    [[write], producer, false, 'kafka-console-consumer --topic=pay.eu --other'],
    [[write], producer, true, 'kafka-console-consumer --topic pay.eu|other'],
    [['ALLOW * ALL TOPIC *'], producer, false, 'tool'],
    [['ALLOW * ALL TOPIC pay*'], producer, false],
    [['ALLOW * ALL TOPIC eu*'], producer, true],
    [['ALLOW * ALL TOPIC pay'], producer, true],
    [['ALLOW * ALL GROUP pay.eu'], producer, true],
    [['ALLOW * READ TOPIC pay.eu'], producer, true],
    [[`${write} 10.0.0.1`], producer, true],
    [[write, 'ALLOW * READ TOPIC pay.eu'], producer, false],
    [[write, 'DENY * WRITE TOPIC pay*'], producer, true],
    [[write, 'DENY * WRITE TOPIC other'], producer, false],
    [[write, 'DENY kim WRITE TOPIC pay.eu'], producer, false],
    [['ALLOW * ALL TOPIC *'], unknownUser, false],
    [['ALLOW * ALL TOPIC *', 'DENY kim WRITE TOPIC pay.eu'], unknownUser, true],
    [['ALLOW kim ALL TOPIC *'], unknownUser, true],
    [['ALLOW undefined ALL TOPIC *'], unknownUser, true],
    [['ALLOW kim ALL TOPIC *'], kim, false],
    [['ALLOW kim ALL TOPIC *'], secured('SASL_PLAINTEXT', 'username = kim;'), false],
    [['ALLOW * READ TOPIC *'], consumer, true],
    [['ALLOW * READ TOPIC *', 'ALLOW * READ GROUP g'], consumer, false],
    [[write], transactional, true],
    [[write, 'ALLOW * WRITE TRANSACTIONAL_ID x'], transactional, false],
    [['ALLOW * WRITE TOPIC *'], producer, true, 'kafka-console-consumer --topic new'],
    [['ALLOW * WRITE TOPIC *', 'ALLOW * CREATE TOPIC new'], producer, false, 'kafka-console-consumer --topic new'],
    [['ALLOW * WRITE TOPIC *'], producer, false, 'tool'],
    [['ALLOW * ALL TOPIC *'], plain('admin'), false, 'kafka-topics --topic pay.eu'],
    [[write], plain('admin'), true, 'kafka-topics --topic pay.eu'],
    [['ALLOW * ALL TOPIC *'], plain('admin'), true, 'kafka-configs --topic pay.eu'],
  );
});

test('a super user needs no ACL, and a resource without ACLs can be open', async () => {
  const check = await authorizer('super.users=User:lee;␠User:kim', 'allow.everyone.if.no.acl.found=true');
  check(
    [['DENY * ALL TOPIC *'], kim, false],
    [['DENY * ALL TOPIC *'], producer, true],
    [['DENY * ALL TOPIC other'], producer, false],
    [['DENY * ALL TOPIC other'], producer, true, 'tool'],
    [[], plain('admin'), false, 'kafka-configs'],
    [['ALLOW * ALL GROUP g'], plain('admin'), true, 'kafka-configs'],
  );
});

test.each([
  [{ user: 'ANONYMOUS' }, 'producer_byte_rate', producer, true],
  [{ user: 'ANONYMOUS' }, 'consumer_byte_rate', producer, false],
  [{ user: 'kim' }, 'producer_byte_rate', producer, false],
  [{ user: 'lee' }, 'producer_byte_rate', unknownUser, true],
  [{ user: null }, 'request_percentage', consumer, true],
  [{ user: null }, 'request_percentage', plain('admin'), false],
  [{ user: null, 'client-id': 'a' }, 'producer_byte_rate', plain('producer', { 'client.id': 'a' }), true],
  [{ user: null, 'client-id': 'a' }, 'producer_byte_rate', plain('producer', { 'client.id': 'b' }), false],
])('a quota of %j with %s may slow down client %#', (entity, key, client, expected) => {
  const view = { clientQuotas: () => [{ entity, values: { [key]: 1 } }] };
  expect(mayBeThrottled(view as never, client as never)).toBe(expected);
});
