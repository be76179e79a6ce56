import { randomBytes, timingSafeEqual } from 'node:crypto';
import type { IncomingMessage, Server, ServerResponse } from 'node:http';
import type { AddressInfo } from 'node:net';
import { jsonValueOf } from '../../../base/schemas';
import type { Sentence } from '../../../base/text/korean/sentences';
import type { Translator } from '../../../base/text/phrase';
import { createHttpServer } from '../../../host/node/sockets';
import { cspHeader } from './cspHeader';

/** The content and the actions of the page. */
export interface PageSource {
  page(nonce: string): string;
  initialEvents(): readonly PageEvent[];
  /** Runs the action of a button. Undefined if the server is read-only. */
  readonly act: ((action: unknown) => Promise<unknown>) | undefined;
}

/** An event for all open pages. Its data is sent as JSON. */
export interface PageEvent {
  readonly name: string;
  readonly data: unknown;
}

/** The maximum number of characters in the body of `POST /act`. */
const maxActionLength = 4096;
/** If a page reads too slowly and more bytes than this are buffered, the server closes its connection. */
const maxBufferedBytes = 64 * 1024 * 1024;

/**
 * A web server for one page on this machine. Each request must have the token from the page's URL, and this server's
 * host name. This keeps out other web pages that find the port, even if their own host name resolves to this machine
 * (DNS rebinding).
 */
export class PageServer {
  private readonly token = randomBytes(16).toString('base64url');
  private readonly server: Server;
  private readonly openStreams = new Set<ServerResponse>();
  private port = 0;

  /** @param translate translates the text of a refusal, which the browser shows to the user */
  constructor(
    private readonly source: PageSource,
    private readonly translate: Translator,
  ) {
    this.server = createHttpServer((request, response) => {
      this.handleRequest(request, response).catch(() => response.destroy());
    });
  }

  /**
   * Listens on the port, or on any free port for 0. Returns the page's URL.
   * @throws Error with `code` if the port can't be opened
   */
  async start(port: number): Promise<string> {
    await new Promise<void>((resolve, reject) => {
      this.server.once('error', reject);
      this.server.listen(port, '127.0.0.1', resolve);
    });
    this.port = (this.server.address() as AddressInfo).port;
    return `http://127.0.0.1:${this.port}/?token=${this.token}`;
  }

  stop(): void {
    this.server.close();
    this.server.closeAllConnections();
  }

  send(event: PageEvent): void {
    const text = eventText(event);
    for (const response of this.openStreams) {
      if (response.writableLength > maxBufferedBytes) response.destroy();
      else response.write(text);
    }
  }

  private async handleRequest(request: IncomingMessage, response: ServerResponse): Promise<void> {
    const url = new URL(request.url ?? '/', 'http://127.0.0.1');
    response.setHeader('Cache-Control', 'no-store');
    response.setHeader('Referrer-Policy', 'no-referrer');
    response.setHeader('X-Content-Type-Options', 'nosniff');
    response.setHeader('X-Frame-Options', 'DENY');
    const refuse = (status: number, reason: Sentence) => respond(response, status, this.translate([reason]));
    const refusal = this.whyForbidden(request, url);
    if (refusal !== undefined) return refuse(403, refusal);
    const { act } = this.source;
    switch (`${request.method} ${url.pathname}`) {
      case 'GET /': {
        const nonce = randomBytes(16).toString('base64');
        response.setHeader('Content-Security-Policy', cspHeader(`'nonce-${nonce}'`, "'self'"));
        return respond(response, 200, this.source.page(nonce), 'text/html');
      }
      case 'GET /events':
        response.writeHead(200, { 'Content-Type': 'text/event-stream' });
        for (const event of this.source.initialEvents()) response.write(eventText(event));
        this.openStreams.add(response);
        response.once('close', () => this.openStreams.delete(response));
        return undefined;
      case 'POST /act': {
        if (!act) return refuse(403, 'This page is read-only.');
        const action = jsonValueOf(await readBody(request));
        if (action === undefined) return refuse(400, 'The request is not a valid action.');
        return respond(response, 200, JSON.stringify((await act(action)) ?? null), 'application/json');
      }
      default:
        return refuse(404, 'This address has no page. Open the address that kafka-lab web printed.');
    }
  }

  private whyForbidden({ headers }: IncomingMessage, url: URL): Sentence | undefined {
    const hosts = [`127.0.0.1:${this.port}`, `localhost:${this.port}`];
    if (!hosts.includes(headers.host ?? '')) return 'This server answers only for 127.0.0.1 and localhost.';
    if (headers.origin !== undefined && headers.origin !== `http://${headers.host}`)
      return 'This server refuses requests from other web pages.';
    const [actual, expected] = [Buffer.from(url.searchParams.get('token') ?? ''), Buffer.from(this.token)];
    if (actual.length !== expected.length || !timingSafeEqual(actual, expected))
      return 'This address has no valid token. Open the address that kafka-lab web printed.';
    return undefined;
  }
}

function respond(response: ServerResponse, status: number, text: string, type = 'text/plain'): void {
  response.writeHead(status, { 'Content-Type': `${type}; charset=utf-8` }).end(text);
}

function eventText({ name, data }: PageEvent): string {
  return `event: ${name}\ndata: ${JSON.stringify(data)}\n\n`;
}

/** Returns '' if the body is too large. */
async function readBody(request: IncomingMessage): Promise<string> {
  let text = '';
  for await (const chunk of request) {
    text += String(chunk);
    if (text.length > maxActionLength) return '';
  }
  return text;
}
