import type * as Http from 'node:http';
import type * as Net from 'node:net';
import type * as KafkaLibrary from '@platformatic/kafka';
import { currentHost } from '../host';

// The only way to sockets, so that a box can refuse them all.

export function createTcpServer(accept: (socket: Net.Socket) => void): Net.Server {
  requireNetwork();
  return process.getBuiltinModule('node:net').createServer(accept);
}

/**
 * Opens a port of this computer until the process ends, and closes each connection at once. It asks first, because
 * macOS would let it take the port from a server that listens on all addresses.
 */
export function holdPortIfFree(port: number): Promise<void> {
  const address = '127.0.0.1';
  const server = createTcpServer((socket) => socket.destroy()).unref();
  return new Promise((resolve) => {
    const probe = process.getBuiltinModule('node:net').connect(port, address, () => {
      probe.destroy();
      resolve();
    });
    probe.on('error', () => server.on('error', () => resolve()).listen(port, address, resolve));
  });
}

export function createHttpServer(answer: Http.RequestListener): Http.Server {
  requireNetwork();
  return process.getBuiltinModule('node:http').createServer(answer);
}

/** The library that connects to real brokers. */
export function loadKafkaLibrary(): Promise<typeof KafkaLibrary> {
  requireNetwork();
  return import('@platformatic/kafka');
}

function requireNetwork(): void {
  currentHost().requireComputer?.({ kind: 'network' });
}
