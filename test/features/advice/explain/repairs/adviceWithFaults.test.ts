import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, expect, test } from 'vitest';
import { Sandbox } from '../../../../process/sandbox';

const sandbox = new Sandbox();
afterEach(() => sandbox.remove());

const lab = (words: string) => sandbox.run(`kafka-lab ${words}`);

function prepare(profile: string, ...commands: readonly string[]): void {
  lab(`init --seed 7 --clock manual --profile ${profile}`);
  sandbox.run('kafka-topics --bootstrap-server localhost:9092 --create --topic orders --replica-assignment 1:2:3');
  const plan = { version: 1, partitions: [{ topic: 'orders', partition: 0, replicas: [2, 3] }] };
  writeFileSync(join(sandbox.folder, 'plan.json'), JSON.stringify(plan));
  for (const command of commands) expect(lab(command).stderr).toBe('');
}

test('metrics and rehearsals report a lost quorum', () => {
  prepare('3.9-kraft', 'fault cut 101', 'fault cut 102', 'clock advance 20s');
  expect(lab('metrics').stdout).toMatch(/ActiveControllerCount +0 on node 101, 0 on node 102, 0 on node 103/);
  expect(lab('rehearse restart').stderr).toContain('a restarted broker cannot return');
  expect(lab('rehearse reassign plan.json').stderr).toContain('The plan was not tested');
});

test('metrics, explain and migrate report a controller without ZooKeeper', () => {
  prepare('3.9-zk', 'fault cut 1 zookeeper', 'clock advance 40s', 'migrate next');
  expect(lab('metrics').stdout).toMatch(/ActiveControllerCount +1 on node 1, 1 on node [23]/);
  expect(lab('explain orders-0').stdout).toContain("Broker 1 does not get the controller's decisions");
  expect(lab('migrate next').stderr).toContain('Repair the links');
  lab('fault clear');
  expect(lab('migrate next').stdout).toContain('brokers-in-migration-mode');
});

test('a migration alone does not count as two active controllers', () => {
  prepare('3.9-zk', 'migrate next');
  expect(lab('metrics').stdout).toContain('All metrics are healthy');
});

test('no restart order helps if a broker stays outside an ISR', () => {
  prepare('4.3-kraft', 'fault cut 1 2');
  const { stdout } = lab('rehearse restart --safe-order');
  expect(stdout).toContain('broker 1 did not return to every ISR after the restart');
});

test('a plan is tested through a broker that clients can reach', () => {
  prepare('3.9-zk', 'broker stop 1', 'broker start 1', 'fault cut 1 clients');
  expect(lab('rehearse reassign plan.json').stdout).toContain('the plan completed');
});

test('explain names slow links and full disks', () => {
  prepare('4.1-kraft', 'fault delay 2 1 200ms', 'fault fill-disk 3');
  expect(lab('explain orders-0 --all').stdout).toContain(
    'The follower on broker 2: a round trip to the leader takes 400 ms',
  );
  expect(lab('explain broker 2').stdout).toContain('Broker 1: yes, at localhost:9093, but a round trip takes 400 ms');
  expect(lab('explain broker 3').stdout).toMatch(/full disk.*fault clear 3.*broker start 3/s);
});

test('the page of a broker says that its link is too slow for clients, also beside the fix for other faults', () => {
  prepare('4.3-kraft', 'fault cut 101', 'fault cut 102', 'fault delay 1 40s', 'clock advance 1m');
  expect(lab('explain broker 1').stdout).toContain('cannot reach broker 1: the link is so slow that requests time out');
  expect(lab('explain broker 2').stdout).not.toContain('so slow');
});

test.each([
  ['3.9-zk', 'zookeeper-shell localhost:2181 delete /brokers/ids/2', ': its znode was deleted by hand'],
  ['3.9-zk', 'kafka-lab fault pause 2', ': its session expired'],
  ['3.9-zk', 'kafka-lab broker stop 2', ''],
  ['4.3-kraft', 'kafka-cluster unregister --bootstrap-server localhost:9092 --id 2', ''],
])('in %s after %s, the event says why the broker is no longer registered', (profile, command, why) => {
  prepare(profile);
  sandbox.run(command);
  lab('clock advance 20s');
  expect(lab('events').stdout).toContain(`broker 2: no longer registered${why}\n`);
});
