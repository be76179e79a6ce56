import {
  appendFileSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { brotliCompressSync } from 'node:zlib';
import type { Release } from './release';

const pattern = '[%d] %p %m (%c)%n';
/** The log files that a recording saves. The lines in other.log are discarded. */
const keptFiles = ['server', 'controller', 'state-change'];
const files = [...keptFiles, 'other'];

/** The loggers that the release's config/log4j does not write into server.log, with their level and file. */
function separateLoggers(version: string): readonly (readonly [string, string, string])[] {
  const cleaners = ['LogCleaner', 'LogCleaner$CleanerThread', 'Cleaner'];
  return [
    ['state.change.logger', 'INFO', 'state-change'],
    ['kafka.controller', 'TRACE', 'controller'],
    ...(version.startsWith('2.') ? [] : [['org.apache.kafka.controller', 'INFO', 'controller'] as const]),
    ['kafka.request.logger', 'WARN', 'other'],
    ['kafka.network.RequestChannel$', 'WARN', 'other'],
    ['kafka.authorizer.logger', 'INFO', 'other'],
    ['kafka.log.LogCleaner', 'INFO', 'other'],
    ...cleaners.map((name) => [`org.apache.kafka.storage.internals.log.${name}`, 'INFO', 'other'] as const),
  ];
}

function log4j1(version: string): string {
  const appender = (name: string, type: string) => [
    `appender.${name}=org.apache.log4j.${type}`,
    `appender.${name}.layout=org.apache.log4j.PatternLayout`,
    `appender.${name}.layout.ConversionPattern=${pattern}`,
  ];
  return [
    'rootLogger=INFO, out, server',
    ...appender('out', 'ConsoleAppender'),
    ...files.flatMap((name) => [...appender(name, 'FileAppender'), `appender.${name}.File=\${kept}/${name}.log`]),
    ...separateLoggers(version).flatMap(([name, level, file]) => [
      `logger.${name}=${level}, ${file}`,
      `additivity.${name}=false`,
    ]),
  ]
    .map((line) => `log4j.${line}\n`)
    .join('');
}

function log4j2(version: string): string {
  const PatternLayout = { pattern };
  const File = files.map((name) => ({ name, fileName: `\${sys:kept}/${name}.log`, PatternLayout }));
  const Logger = separateLoggers(version).map(([name, level, ref]) => ({
    name,
    level,
    additivity: false,
    AppenderRef: { ref },
  }));
  const Root = { level: 'INFO', AppenderRef: [{ ref: 'out' }, { ref: 'server' }] };
  return JSON.stringify({
    Configuration: { Appenders: { Console: { name: 'out', PatternLayout }, File }, Loggers: { Root, Logger } },
  });
}

/** The logs of the nodes of one recording, with the levels and files of the configuration that the release ships. */
export class KeptLogs {
  private readonly folder = mkdtempSync(join(tmpdir(), 'kafka-oracle-logs-'));
  private readonly nodes = join(this.folder, 'nodes');
  /** The release to start the cluster with. Its start script makes the nodes write their logs into `folder`. */
  readonly release: Release;

  constructor(release: Release) {
    const bin = join(this.folder, 'bin');
    const start = 'kafka-server-start.sh';
    for (const folder of [bin, this.nodes]) mkdirSync(folder);
    for (const name of readdirSync(release.bin))
      if (name !== start) symlinkSync(join(release.bin, name), join(bin, name));
    const hasLog4j2 = release.version.startsWith('4.');
    const config = join(this.folder, hasLog4j2 ? 'log4j2.json' : 'log4j.properties');
    writeFileSync(config, (hasLog4j2 ? log4j2 : log4j1)(release.version));
    const option = hasLog4j2 ? `-Dlog4j2.configurationFile=${config}` : `-Dlog4j.configuration=file:${config}`;
    // Controller 101 should win the first election, as in the simulation. With pre-vote (4.x), it starts first.
    // Without pre-vote, its epoch would grow while it is alone. So it starts last, and the others get long timeouts.
    const quorum = '--override controller.quorum';
    const timeouts = `${quorum}.election.timeout.ms=15000 ${quorum}.fetch.timeout.ms=$((2000 + 600 * (id - 102)))`;
    const controllers = hasLog4j2 ? '101) ;; 10?) sleep 10;;' : `101) sleep 6;; 10?) set -- "$@" ${timeouts};;`;
    // This script replaces kafka-server-start.sh. It delays each node's first start, so that the nodes start in a fixed
    // order. The system property `kept` is the folder of the node's log files.
    const script = `#!/bin/bash
id=$(basename "$1" .properties | cut -d- -f2)
if mkdir '${this.nodes}'/$id 2>/dev/null; then
  case $id in ${controllers} 1) [ -d '${this.nodes}'/101 ] && sleep 12;; *) sleep $((10 + 2 * id));; esac
fi
KAFKA_OPTS="$KAFKA_OPTS ${option} -Dkept=${this.nodes}/$id" exec '${join(release.bin, start)}' "$@"
`;
    writeFileSync(join(bin, start), script, { mode: 0o755 });
    this.release = { ...release, bin };
  }

  /** Marks in every file that the next command or fault begins. */
  markStep(): void {
    for (const name of this.names()) appendFileSync(join(this.nodes, name), '% step\n');
  }

  /** Writes all files as one compressed text, without stack frames and lists of settings, and removes them. */
  save(path: string): void {
    const text = this.names()
      .map((name) => `% file ${name}\n${readFileSync(join(this.nodes, name), 'utf8')}`)
      .join('')
      .replaceAll(/^(\t.*|.*Client environment:.*)\n/gm, '')
      .replaceAll(new RegExp(`${tmpdir()}/kafka-oracle-\\w+`, 'g'), '/var/kafka');
    writeFileSync(path, brotliCompressSync(text));
    rmSync(this.folder, { recursive: true });
  }

  private names(): readonly string[] {
    return readdirSync(this.nodes).flatMap((id) => keptFiles.map((file) => `${id}/${file}.log`));
  }
}
