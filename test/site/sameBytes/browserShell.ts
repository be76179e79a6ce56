import { dirname } from 'node:path';
import { shellQuote } from '../../../src/base/text/shell';
import type { ToPage, ToWorker } from '../../../src/site/terminal/messages';
import type { Printed } from '../../conformance/replayShell';

/** A tab with the site, in Playwright or Puppeteer. */
export interface Tab {
  evaluate<Argument, Value>(action: (argument: Argument) => Value | Promise<Value>, argument: Argument): Promise<Value>;
}

/** A terminal without a screen. */
interface HiddenTerminal {
  /** Enters a line at the prompt. Returns its exit code, and what the terminal would show. */
  enter(line: string): Promise<{ exitCode: number; shown: string }>;
  close(): void;
}

declare global {
  var hiddenTerminal: HiddenTerminal | undefined;
}

/** Runs in the page. It connects to the engine as a terminal of the page does. */
function openHiddenTerminal(): void {
  const { port1, port2 } = new MessageChannel();
  const send = (message: ToWorker) => port1.postMessage(message);
  const received: ToPage[] = [];
  let wake = (): void => undefined;
  let shown = '';
  port1.onmessage = ({ data }) => {
    received.push(data);
    wake();
  };
  const next = async () => {
    while (received.length === 0) await new Promise<void>((resolve) => (wake = resolve));
    return received.shift()!;
  };
  globalThis.hiddenTerminal?.close();
  globalThis.hiddenTerminal = {
    async enter(line) {
      let isEntered = false;
      shown = '';
      for (;;) {
        const message = await next();
        if (message.type === 'output') shown += message.text;
        if (message.type === 'commandEnd') return { exitCode: message.end.exitCode, shown };
        if (message.type !== 'read') continue;
        if (isEntered) throw new Error(`The terminal asks for more (${message.reading.kind}) after: ${line}`);
        send({ type: 'reply', id: message.id, reply: { line } });
        isEntered = true;
      }
    },
    close: () => send({ type: 'close' }),
  };

  // A port must be transferred, and comlink's `transfer` is out of reach inside the page's bundle.
  const { postMessage } = MessagePort.prototype;
  MessagePort.prototype.postMessage = function (message: unknown) {
    Reflect.apply(postMessage, this, [message, [port2]]);
  };
  try {
    kafkaLabEngine().terminals.open(port2, { columns: 80, rows: 24, language: 'en' }, undefined);
  } finally {
    MessagePort.prototype.postMessage = postMessage;
  }
}

/** Runs in the page. */
async function runWithFiles({ line, stdin, files }: { line: string; stdin: string; files: readonly string[] }) {
  const [input, ...outputs] = files;
  const service = kafkaLabEngine().files;
  await service.writeText(undefined, input!, stdin);
  const { exitCode, shown } = await hiddenTerminal!.enter(line);
  const texts: string[] = [];
  for (const path of outputs) {
    const bytes = await service.read(undefined, path);
    if (!bytes.ok) throw new Error(`The shell did not run ${line}: ${shown}`);
    texts.push(new TextDecoder('utf-8', { ignoreBOM: true }).decode(bytes.value));
  }
  return { stdout: texts[0]!, stderr: texts[1]!, exitCode };
}

/** The shell of a terminal in the site. A tab has one at a time. */
export class BrowserShell {
  private commandCount = 0;

  private constructor(
    private readonly tab: Tab,
    private readonly folder: string,
  ) {}

  /** @param folder the working directory. Its parent folder belongs to this shell too */
  static async open(tab: Tab, folder: string): Promise<BrowserShell> {
    await tab.evaluate(openHiddenTerminal, undefined);
    const shell = new BrowserShell(tab, folder);
    await shell.enter(`mkdir -p ${shellQuote(folder)} && cd ${shellQuote(folder)} && HOME=$PWD`);
    return shell;
  }

  /** Runs a command line with a standard input. */
  print(command: string, stdin = ''): Promise<Printed> {
    this.commandCount++;
    const files = ['in', 'out', 'err'].map((name) => `${dirname(this.folder)}/${name}-${this.commandCount}`);
    const [input, out, err] = files.map((path) => shellQuote(path));
    return this.tab.evaluate(runWithFiles, { line: `{ ${command}\n} <${input} >${out} 2>${err}`, stdin, files });
  }

  remove(): Promise<void> {
    return this.enter(`cd / && rm -r ${shellQuote(dirname(this.folder))}`);
  }

  private async enter(line: string): Promise<void> {
    const { exitCode, shown } = await this.tab.evaluate((typed) => hiddenTerminal!.enter(typed), line);
    if (exitCode !== 0) throw new Error(`${line}: ${shown}`);
  }
}
