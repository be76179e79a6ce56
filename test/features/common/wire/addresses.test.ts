import { join } from 'node:path';
import { expect, test } from 'vitest';
import { projectFolder } from '../../../process/sandbox';
import { ServedNamespace, whyNoNamespace } from './namespace';

/** Sends Metadata v0 to both listeners of broker 1, and prints the host names in each answer without resolving them. */
const program = `for (const port of [9092, 29091]) {
  const socket = require('net').connect(port, '127.0.0.1');
  socket.write(Buffer.from('0000000e0003000000000001000000000000', 'hex'));
  socket.on('data', (bytes) => {
    console.log(port + ' ' + String(bytes).match(/localhost|kafka-\\d/g));
    socket.destroy();
  });
}`;

// The cluster runs in its own network namespace. The test is skipped if this machine cannot create one.
test.skipIf(whyNoNamespace())("serve returns each listener's addresses, and warns of non-local hosts", async () => {
  const served = await ServedNamespace.start('3.9-zk', {
    listeners: 'INTERNAL://:2909{id},EXTERNAL://:{port}',
    'advertised.listeners': 'INTERNAL://kafka-{id}:2909{id},EXTERNAL://localhost:{port}',
    'listener.security.protocol.map': 'INTERNAL:PLAINTEXT,EXTERNAL:PLAINTEXT',
    'inter.broker.listener.name': 'INTERNAL',
  });
  try {
    const client = served.run(process.execPath, ['-e', program]);
    await client.ended;
    expect(client.lines.toSorted()).toEqual(['29091 kafka-1,kafka-2,kafka-3', '9092 localhost,localhost,localhost']);
    expect(served.server.lines.flatMap((line) => /advertises (\S+)\./.exec(line)?.[1] ?? [])).toEqual(
      [1, 2, 3].map((id) => `INTERNAL://kafka-${id}:2909${id}`),
    );
    expect(served.server.lines.join('\n')).toContain("ZooKeeper's port 2181 stays closed");
  } finally {
    await served.close();
  }
});

test.skipIf(whyNoNamespace())('a second serve suggests an offset at which all its ports are free', async () => {
  const served = await ServedNamespace.start('4.3-kraft');
  const run = (words) => served.run(process.execPath, [join(projectFolder, 'bin', 'kafka-lab.cjs'), ...words]);
  const advice = async (words) => {
    const refused = run(words);
    expect(await refused.ended).toBe(1);
    return refused.lines
      .join('\n')
      .match(/Use other ports: kafka-lab (.*)/)[1]
      .split(' ');
  };
  try {
    const words = await advice(['serve']);
    const { lines } = run(words);
    const openPorts = () => lines.flatMap((line) => line.match(/(?<=listens on port )\d+/) ?? []);
    await expect.poll(openPorts, { timeout: 60_000 }).toEqual(['10092', '10093', '10094', '20092', '20093', '20094']);
    expect(await advice(words)).toEqual(['serve', '--port-offset', '2000']);
  } finally {
    await served.close();
  }
});
