import { afterEach, expect, test } from 'vitest';
import { atOnce } from '../../../src/base/waiting';
import { describeGroup, listConsumerGroups, listGroups } from '../../../src/kafka/clients/admin/groups';
import { GroupCluster } from './groupCluster';

let group: GroupCluster;
afterEach(() => group.remove());

test.each(['2.8-zk', '4.3-kraft'] as const)('%s: groups of Kafka Connect are not consumer groups', (profile) => {
  group = new GroupCluster(profile);
  group.joinMembers(/* member count */ 1, {
    protocolType: 'connect',
    protocols: [{ name: 'sessioned', metadata: Uint8Array.of(1) }],
  });
  const { admin } = group.lab;
  expect(atOnce(listGroups(admin))).toMatchObject([{ group: 'g', protocol: 'connect', state: 'Stable' }]);
  expect(atOnce(listConsumerGroups(admin))).toEqual([]);
  expect(() => atOnce(describeGroup(admin, 'g'))).toThrow('GroupId g is not a consumer group (connect).');
});
