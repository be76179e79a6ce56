import { throwableText } from '../../../base/jvm/exception';
import type { Waiting } from '../../../base/waiting';
import { zooKeeperSocketText } from '../../clients/bootstrap';
import { type ConnectString, parseConnectString } from '../../clients/connectString';
import { ZooKeeperClient, zooKeeperAnswers } from '../../clients/zooKeeper';
import { type CommonsLine, optionGroupProblem, parseCommonsCli } from '../../parsing/commonsCli';
import { printLog } from '../output';
import type { ToolCluster, ToolInput, ToolOutput } from '../tool';
import type { Shell, ShellRelease, WatchKind } from './command';
import { parseIntOption, ShellCrash, ShellFailure } from './failures';
import { Watches } from './watches';

/** A line in the client's log, with an exception below it. */
interface ConnectionLogEntry {
  readonly level: 'WARN' | 'ERROR';
  readonly message: string;
  readonly logger: string;
  readonly exception: string;
}

/** The entries that the ZooKeeper client logs when it cannot connect to an address. */
function connectionLog(
  { environment }: ToolCluster,
  address: { readonly host: string; readonly port: number },
  release: ShellRelease,
): readonly ConnectionLogEntry[] {
  const clientLogger = 'org.apache.zookeeper.ClientCnxn';
  const server = zooKeeperSocketText(environment.network, address);
  if (server !== undefined) {
    if (!release.logsRefusedConnections) return [];
    return [
      {
        level: 'WARN',
        message: `Session 0x0 for server ${server}, ${release.reconnectMessage}`,
        logger: clientLogger,
        exception: 'java.net.ConnectException: Connection refused',
      },
    ];
  }
  const unresolved = `${address.host}/<unresolved>:${address.port}`;
  const hostProviderLogger = 'org.apache.zookeeper.client.StaticHostProvider';
  return [
    {
      level: 'ERROR',
      message: `Unable to resolve address: ${unresolved}`,
      logger: hostProviderLogger,
      exception: `java.net.UnknownHostException: ${address.host}: Temporary failure in name resolution`,
    },
    {
      level: 'WARN',
      message: `Session 0x0 for server ${unresolved}, ${release.reconnectMessage}`,
      logger: clientLogger,
      exception:
        `java.lang.IllegalArgumentException: Unable to canonicalize address ${unresolved} because it's not ` +
        'resolvable',
    },
  ];
}

/** Parses a connect string into addresses and chroot. @throws ShellCrash if it is invalid */
function connectStringOf(server: string): ConnectString {
  const parsed = parseConnectString(server);
  if (!parsed.ok) throw new ShellCrash(parsed.error.exception, String(parsed.error.message));
  return parsed.value;
}

const commandNotFoundExitCode = 127;
/** `history` prints this many earlier commands. */
const historyLength = 10;

const ownCommands: Readonly<Record<string, string>> = {
  connect: 'host:port',
  history: '',
  printwatches: 'on|off',
  quit: '',
  redo: 'cmdno',
};

/**
 * One run of zookeeper-shell: its connection, watches and history
 * (org.apache.zookeeper.ZooKeeperMainWithTlsSupportForKafka).
 */
export class InteractiveShell implements Shell {
  exitCode = 0;
  hasQuit = false;
  commandCount = 0;
  private connection: ConnectString;
  private client: ZooKeeperClient | undefined;
  private isStillServed = () => true;
  /** The session has lost its server, and waits for its return. */
  private isDisconnected = false;
  private isClosed = false;
  /** The server has refused an authentication. The next command gets the error. */
  private hasPendingAuthError = false;
  private printsWatches = true;
  private watches = new Watches();
  private readonly history = new Map<number, string>();

  constructor(
    private readonly context: ToolOutput & ToolCluster & ToolInput,
    readonly release: ShellRelease,
    private server: string,
    private readonly sessionTimeoutMs: number,
  ) {
    this.connection = connectStringOf(server);
  }

  out(line: string): void {
    this.context.out(line);
  }

  write(text: string): void {
    this.context.write(text);
  }

  err(line: string): void {
    this.context.err(line);
  }

  fail(line: string): void {
    this.context.reportProblem?.({ kind: 'CommandFailed', message: line, needsNoHint: true });
    this.err(line);
  }

  prompt(): string {
    return `[zk: ${this.server}(${this.connectionState()}) ${this.commandCount}] `;
  }

  private connectionState(): 'CLOSED' | 'CONNECTED' | 'CONNECTING' {
    if (this.isClosed) return 'CLOSED';
    return this.connect() ? 'CONNECTED' : 'CONNECTING';
  }

  /** Returns the client, or throws if there is no session. `path` and `command` affect only the error message. */
  *clientOrThrow(path: string, command?: 'get'): Waiting<ZooKeeperClient> {
    const client = this.connect();
    if (client) return client;
    if (this.hasPendingAuthError) {
      this.hasPendingAuthError = false;
      throw this.failure('AuthFailed', path, command);
    }
    const address = this.connection.addresses[0]!;
    const isFrozen = this.context.zooKeeper.isFrozenAt(address);
    if (isFrozen) yield* this.context.environment.clock.sleep(this.sessionTimeoutMs);
    const entries = isFrozen || this.isDisconnected ? [] : connectionLog(this.context, address, this.release);
    for (const { level, message, logger, exception } of entries) {
      printLog(this.context, level, message, logger, { exception, message: null });
    }
    throw this.failure('ConnectionLoss', path, command);
  }

  private failure(code: 'AuthFailed' | 'ConnectionLoss', path: string, command: 'get' | undefined): ShellFailure {
    const text = `KeeperErrorCode = ${code} for ${path}`;
    // In older releases, the command `get` also prints the class of the Java exception.
    const showsClass = command === 'get' && this.release.printsExceptionsInGet;
    return new ShellFailure(showsClass ? `org.apache.zookeeper.KeeperException$${code}Exception: ${text}` : text);
  }

  /** Opens a session if needed, and prints its event. Undefined if no server answers or the session was closed. */
  connect(): ZooKeeperClient | undefined {
    if (this.isDisconnected) return undefined;
    if (this.client || this.isClosed || !zooKeeperAnswers(this.context, this.connection.addresses)) return this.client;
    this.client = new ZooKeeperClient(this.context.zooKeeper, this.connection.chroot, this.sessionTimeoutMs);
    this.isStillServed = this.context.zooKeeper.connectionCheck(this.connection.addresses);
    this.printEvent('SyncConnected', /* type */ 'None', /* path */ 'null');
    return this.client;
  }

  /** Prints the loss or the return of the session's server. Returns the client if it is connected. */
  private checkConnection(): ZooKeeperClient | undefined {
    if (!this.client) return undefined;
    const wasDisconnected = this.isDisconnected;
    this.isDisconnected = !this.isStillServed();
    if (this.isDisconnected !== wasDisconnected)
      this.printEvent(wasDisconnected ? 'SyncConnected' : 'Disconnected', /* type */ 'None', /* path */ 'null');
    return this.connect();
  }

  close(): void {
    if (this.client || this.connect()) this.endSession('Closed');
  }

  failAuthentication(): void {
    // Only a script sends its next command before the refusal arrives. That command then gets the error.
    this.hasPendingAuthError = !this.context.isTerminal;
    this.endSession('AuthFailed');
  }

  private endSession(state: 'Closed' | 'AuthFailed'): void {
    if (!this.isDisconnected) this.client?.close();
    this.isDisconnected = false;
    this.client = undefined;
    this.isClosed = true;
    this.watches = new Watches();
    this.printEvent(state, /* type */ 'None', /* path */ 'null');
  }

  *watch(path: string, kind: WatchKind): Waiting<void> {
    this.watches.add(yield* this.clientOrThrow(path), path, kind);
  }

  unwatch(path: string, kinds: readonly WatchKind[]): boolean {
    const events = this.watches.remove(path, kinds);
    for (const { type } of events) this.printEvent('SyncConnected', type, path);
    return events.length > 0;
  }

  *ephemerals(prefix: string): Waiting<readonly string[]> {
    return (yield* this.clientOrThrow('/')).ephemerals(prefix);
  }

  /**
   * Runs a typed line and returns the words of the command that ran last. A line with only a quote has no words. Such a
   * line repeats `lastCommand`, as in the real shell.
   */
  *runLine(line: string, lastCommand: readonly string[]): Waiting<readonly string[]> {
    if (line === '') return lastCommand;
    const words = splitLine(line);
    this.history.set(this.commandCount, line);
    const argv = words.length > 0 ? words : lastCommand;
    if (argv.length > 0) yield* this.run(argv);
    this.commandCount++;
    return argv;
  }

  /** Runs a command. If it fails, the shell prints the message and stores the failure's exit code. */
  *run(argv: readonly string[]): Waiting<void> {
    try {
      this.checkConnection()?.ping();
      yield* this.dispatch(argv);
      // "quit" exits with the code of the command before it.
      if (!this.hasQuit) this.exitCode = 0;
    } catch (error) {
      if (!(error instanceof ShellFailure)) throw error;
      this.exitCode = error.exitCode;
      this.fail(error.message);
    }
    this.printChanges();
  }

  private *dispatch(argv: readonly string[]): Waiting<void> {
    const [name, argument] = [argv[0]!, argv[1]];
    const commands = this.release.commands;
    if (!Object.hasOwn(commands, name) && !Object.hasOwn(ownCommands, name)) {
      this.printUsage();
      throw new ShellFailure(`Command not found: Command not found ${name}`, commandNotFoundExitCode);
    }
    if (name === 'quit') {
      this.hasQuit = true;
      this.close();
      return;
    }
    if (name === 'redo' && argument !== undefined) yield* this.redo(argument);
    if (name === 'history') {
      for (let i = Math.max(0, this.commandCount - historyLength); i <= this.commandCount; i++)
        this.out(`${i} - ${this.history.get(i) ?? 'null'}`);
    }
    if (name === 'printwatches') {
      if (argument === undefined) this.out(`printwatches is ${this.printsWatches ? 'on' : 'off'}`);
      else this.printsWatches = argument === 'on';
    }
    if (name === 'connect') this.reconnect(argument ?? this.server);
    if (this.isClosed && !this.hasPendingAuthError) {
      this.context.reportProblem?.({ kind: 'CommandFailed', message: 'Not connected', needsNoHint: true });
      this.out('Not connected');
      return;
    }
    const command = commands[name];
    if (command) yield* command.run(this, this.parse(name, argv));
  }

  private parse(name: string, argv: readonly string[]): CommonsLine {
    const command = this.release.commands[name]!;
    const read = (words: readonly string[]): CommonsLine => {
      const parsed = parseCommonsCli(command.options, words);
      if (!parsed.ok) throw new ShellFailure(throwableText(parsed.error));
      return parsed.value;
    };
    if (command.skipsParsing) return { options: new Map(), args: argv };
    const line = read(argv);
    const problem = command.optionGroup && optionGroupProblem(command.optionGroup, line.options);
    if (problem !== undefined) throw new ShellFailure(problem);
    const usage = `${name} ${command.usage}`;
    if (line.args.length < command.minWordsWithName) throw new ShellFailure(usage);
    // Some commands accept a deprecated third word. For example, "ls path watch" means "ls -w path".
    if (command.deprecatedArgument === undefined || line.args.length <= 2) return line;
    const options = command.usage.replace(/ path$/, '');
    this.err(
      `'${name} path [${command.deprecatedArgument}]' has been deprecated. Please use '${name} ` +
        `${name === 'ls' ? '[-w]' : options} path' instead.`,
    );
    return command.deprecatedArgument === 'watch' ? read(argv.map((word, index) => (index === 2 ? '-w' : word))) : line;
  }

  private *redo(argument: string): Waiting<void> {
    // Java's Integer.decode also reads hexadecimal numbers.
    const index = /^0x[\da-f]+$/i.test(argument) ? Number(argument) : parseIntOption(argument);
    if (!(index >= 0 && index < this.commandCount)) throw new ShellFailure('Command index out of range');
    const line = this.history.get(index) ?? '';
    const words = splitLine(line);
    if (words[0] === 'redo') throw new ShellFailure('No redoing redos');
    this.history.set(this.commandCount, line);
    yield* this.run(words);
  }

  private reconnect(server: string): void {
    if (this.client) this.close();
    this.server = server;
    this.connection = connectStringOf(server);
    this.isClosed = false;
    this.hasPendingAuthError = false;
    this.connect();
  }

  private printUsage(): void {
    this.err('ZooKeeper -server host:port [-zk-tls-config-file <file>] cmd args');
    const usages: Record<string, string> = { ...ownCommands };
    for (const [name, command] of Object.entries(this.release.commands)) usages[name] = command.usage;
    for (const name of Object.keys(usages).sort()) this.err(`\t${name} ${usages[name]}`);
  }

  /** Prints events of watches, even while the shell waits for a command. */
  printChanges(): void {
    const client = !this.watches.isEmpty && this.checkConnection();
    if (!client) return;
    for (const { type, path } of this.watches.changes(client)) this.printEvent('SyncConnected', type, path);
  }

  private printEvent(state: string, type: string, path: string): void {
    if (!this.printsWatches) return;
    for (const text of ['WATCHER::', `WatchedEvent state:${state} type:${type} path:${path}`]) this.out(`\n${text}`);
  }
}

/** Splits a line into words. A text in quotes is one word (ZooKeeperMain.MyCommandOptions.parseCommand). */
function splitLine(line: string): string[] {
  const words = Array.from(line.matchAll(/\s*([^"']\S*|"[^"]*"|'[^']*')\s*/g), (match) => match[1]!);
  return words.map((word) => word.replace(/^(['"])(.*)\1$/s, '$2'));
}
