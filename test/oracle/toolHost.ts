import { type ChildProcess, spawn, spawnSync } from 'node:child_process';
import { mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import type { Release } from './release';

/** Tools that read standard input. */
const readers: readonly string[] = ['kafka-console-producer.sh'];

/**
 * Commands that need their own process. They run in the background, have their own environment, read commands or
 * answers, or continue after their main method has returned. Commands for a controller's port (19xxx) need one too,
 * because their output depends on how often a new client tried to connect.
 */
const needsProcess = new RegExp(
  [
    String.raw`(?:^|[^&>])&(?![&>\d])`,
    String.raw`\btimeout\b|\bkill\b|KAFKA_`,
    'zookeeper-shell|kafka-run-class|verifiable|kafka-acls.* --remove',
    '--bootstrap-server localhost:19',
  ].join('|'),
);

/** Runs Kafka's tools in one JVM that keeps running (ToolHost.java), so that no command has to start its own. */
export class ToolHost {
  /** The folder of the scripts that send commands to this JVM. */
  private readonly bin: string;
  private readonly java: ChildProcess;

  /**
   * Starts the JVM.
   * @param folder an empty folder for its own files
   * @param workingFolder the working directory of its tools
   */
  constructor(
    private readonly release: Release,
    folder: string,
    workingFolder: string,
  ) {
    this.bin = join(folder, 'asking');
    const classes = join(folder, 'classes');
    mkdirSync(this.bin, { recursive: true });
    const source = join(import.meta.dirname, 'ToolHost.java');
    const jars = join(release.home, 'libs', '*');
    const compiled = spawnSync('javac', ['-nowarn', '-cp', jars, '-d', classes, source], { encoding: 'utf8' });
    if (compiled.status !== 0) throw new Error(compiled.stderr);
    spawnSync('mkfifo', [join(folder, 'calls')]);
    for (const name of readdirSync(release.bin).filter((each) => each.endsWith('.sh'))) {
      const main = /(\S+) "\$@"/.exec(readFileSync(join(release.bin, name), 'utf8'))?.[1];
      if (main !== undefined)
        writeFileSync(join(this.bin, name), launcher(folder, join(release.bin, name), main), { mode: 0o755 });
    }
    // The script starts Java with Kafka's usual options. KAFKA_OPTS ends with "ToolHost", so Java takes that as the
    // main class. The class that the script names becomes ToolHost's first argument.
    this.java = spawn(join(release.bin, 'kafka-topics.sh'), [folder], {
      cwd: workingFolder,
      env: { ...process.env, KAFKA_OPTS: `-cp ${classes}:${jars} ToolHost` },
      stdio: ['ignore', 'inherit', 'inherit'],
    });
  }

  /** The folder of the scripts that a command line should use. */
  binFor(command: string): string {
    return needsProcess.test(command) ? this.release.bin : this.bin;
  }

  close(): void {
    this.java.kill('SIGKILL');
  }
}

/** A script that lets the JVM run a tool. If a tool has ended the JVM, the script starts a process instead. */
function launcher(folder: string, tool: string, main: string): string {
  const readsInput = readers.includes(basename(tool));
  return `#!/bin/bash
isThere() { kill -0 "$(cat ${folder}/pid 2>/dev/null)" 2>/dev/null; }
for try in {1..100}; do [ -e ${folder}/pid ] && break; sleep 0.1; done
isThere || exec ${tool} "$@"
call=$(mktemp -d ${folder}/XXXXXX); mkfifo $call/done; exec 3<>$call/done
${readsInput ? 'cat > $call/in' : ''}
[ /proc/$$/fd/1 -ef /proc/$$/fd/2 ] && touch $call/joined
printf '%s\\0' ${main} "$@" > $call/args
echo $call > ${folder}/calls
until read -r -t 1 -u 3 code; do isThere || exec ${tool} "$@" ${readsInput ? '< $call/in' : ''}; done
cat $call/out; [ -e $call/joined ] || cat $call/err >&2
rm -r $call; exit $code
`;
}
