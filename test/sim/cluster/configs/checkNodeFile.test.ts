import { expect, test } from 'vitest';
import { configCatalog } from '../../../../src/base/profiles/configs/configCatalog';
import { checkNodeFile } from '../../../../src/sim/cluster/configs/checkNodeFile';
import { blamedSettings } from '../../../../src/sim/cluster/configs/configFailure';

const valid = {
  'node.id': '1',
  'process.roles': 'broker',
  'controller.quorum.voters': '9@localhost:9093',
  'controller.listener.names': 'CONTROLLER',
  listeners: 'PLAINTEXT://:9092',
};

test.each([
  ['num.partitions', 'listeners'],
  ['listeners', 'kafka:9092'],
  ['advertised.listeners', 'kafka:9092'],
  ['advertised.listeners', 'PLAINTEXT://a:1,PLAINTEXT://b:2'],
  ['controller.quorum.voters', 'localhost:9093'],
  ['inter.broker.listener.name', 'INTERNAL'],
  ['replica.socket.timeout.ms', '1'],
])('the error for %s=%s has its setting as data', (name, value) => {
  for (const profile of ['3.9-kraft', '4.3-kraft'] as const)
    expect(blamedSettings(checkNodeFile(configCatalog(profile), { ...valid, [name]: value })!)[0]).toBe(name);
});
