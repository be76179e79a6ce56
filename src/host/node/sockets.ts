import type * as Http from 'node:http';
import type * as Net from 'node:net';
import type * as KafkaLibrary from '@platformatic/kafka';
import { currentHost } from '../host';

// The only way to sockets, so that a box can refuse them all.

export function createTcpServer(accept: (socket: Net.Socket) => void): Net.Server {
  requireNetwork();
  return process.getBuiltinModule('node:net').createServer(accept);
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
