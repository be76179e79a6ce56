import { expect, test } from 'vitest';
import { server, User } from '../../course/share/user';

test('a dynamic quorum shows the advertised endpoint of a voter', async () => {
  const user = new User();
  const lines = [
    'process.roles=broker,controller',
    'node.id=1',
    'controller.quorum.bootstrap.servers=localhost:9093',
    'controller.listener.names=CONTROLLER',
    'listeners=PLAINTEXT://:9092,CONTROLLER://:9093',
    'advertised.listeners=PLAINTEXT://localhost:9092,CONTROLLER://203.0.113.10:9093',
    'log.dirs=/data',
  ];
  user.write('node', lines.join('\n'));
  const status = await user.ok(
    'kafka-lab init --seed 7 --empty',
    'kafka-storage format --standalone -t 4L6g3nShT-eMCtKaaX86sw -c node',
    'kafka-server-start -daemon node',
    `kafka-metadata-quorum ${server} describe --status`,
  );
  expect(status).toContain('"endpoints": ["CONTROLLER://203.0.113.10:9093"]');
});
