import { once } from 'node:events';
import { mkdirSync, mkdtempSync, readdirSync, realpathSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { delimiter, join } from 'node:path';
import { setTimeout as wait } from 'node:timers/promises';
import type { ProfileId } from '../../src/base/profiles/profile';
import { spawn } from '../childProcess.mjs';
import { releaseOf } from '../oracle/release';

const clusterId = 'MkU3OEVBNTcwNTJENDM2Qg';

/**
 * Kafka's stop script searches all processes of the machine. These scripts know only those that `launch` has started:
 * the file pids/NAME.PID exists for as long as the process runs.
 */
const standIns = (launchers: string): Readonly<Record<string, string>> => ({
  // launch NAME PROGRAM ARGUMENT...
  launch: `name=$1; shift
mkdir -p "$CLUSTER/logs/$name"
read -r < <(
  "$@" >> "$CLUSTER/logs/$name/server.log" 2>&1 < /dev/null &
  touch "$CLUSTER/pids/$name.$!"; echo launched
  exec > /dev/null 2>&1
  wait $!; rm "$CLUSTER/pids/$name.$!"
)`,
  'kafka-server-start': `[ "$1" = -daemon ] || { echo 'this stand-in needs -daemon' >&2; exit 2; }
id=$(sed -nE 's/^(node|broker)\\.id=//p' "$2" | tail -n 1)
role=broker; grep -qx process.roles=controller "$2" && role=controller
launch "$role-$id" '${launchers}/kafka-server-start.sh' "\${@:2}" --override "log.dirs=$CLUSTER/data-$id"`,
  'kafka-server-stop': `id='*'
[[ "$*" =~ --node-id=([0-9]+) ]] && ! [ -e "$CLUSTER/zookeeper.properties" ] && id=\${BASH_REMATCH[1]}
shopt -s nullglob
for file in "$CLUSTER"/pids/{broker,controller}-$id.*; do kill -s "\${SIGNAL:-TERM}" "\${file##*.}"; done`,
});

/** A script's `kill` reaches only the cluster's processes and the script's own jobs. */
const guardedKill = `kill() {
  local pid=\${!#}
  compgen -G "$CLUSTER/pids/*.$pid" > /dev/null || jobs -p | grep -qx "$pid" || { echo "not ours: $pid" >&2; return 1; }
  builtin kill "$@"
}`;

/** A plain server.properties. With KRaft, the brokers 1, 2 and 3 are also the controllers. */
export function brokerFile(profile: ProfileId, id: number): string {
  const listener = `listeners=PLAINTEXT://localhost:${9091 + id}`;
  if (profile.endsWith('-zk'))
    return `broker.id=${id}\nzookeeper.connect=localhost:2181\nzookeeper.connection.timeout.ms=60000\n${listener}\n`;
  const isVoter = id <= 3;
  return `node.id=${id}
process.roles=${isVoter ? 'broker,controller' : 'broker'}
controller.quorum.voters=1@localhost:19092,2@localhost:19093,3@localhost:19094
controller.listener.names=CONTROLLER
${listener}${isVoter ? `,CONTROLLER://localhost:${19091 + id}` : ''}
`;
}

/**
 * A real cluster that a script operates with Kafka's commands, with or without `.sh`. Its folder has
 * server-ID.properties and logs/broker-ID/server.log. It also has ZooKeeper, or the controllers that the brokers' files
 * name: combined nodes, or one of its own. The data is always in the folder data-ID, whatever `log.dirs` says. It needs
 * a network namespace of its own.
 */
export class OperatedCluster {
  readonly folder = realpathSync(mkdtempSync(join(tmpdir(), 'kafka-lab-operated-')));

  constructor(private readonly profile: ProfileId) {
    const launchers = releaseOf(profile).bin;
    const bin = join(this.folder, 'bin');
    for (const each of [bin, join(this.folder, 'pids')]) mkdirSync(each);
    const scripts = standIns(launchers);
    for (const [name, text] of Object.entries(scripts))
      writeFileSync(join(bin, name), `#!/bin/bash\n${text}\n`, { mode: 0o755 });
    const tools = readdirSync(launchers).flatMap((file) => /^(.*)\.sh$/.exec(file)?.[1] ?? []);
    for (const name of new Set([...tools, ...Object.keys(scripts)])) {
      if (!(name in scripts)) symlinkSync(join(launchers, `${name}.sh`), join(bin, name));
      symlinkSync(name, join(bin, `${name}.sh`));
    }
  }

  /**
   * Starts all servers, and returns when the brokers have started.
   * @param files the text of server.properties for the brokers 1, 2 and so on
   */
  async start(files: readonly string[]): Promise<void> {
    const ids = files.map((_, index) => index + 1);
    for (const id of ids) this.write(`server-${id}.properties`, files[id - 1]!);
    const { output, exitCode } = await this.shell(`set -e
${this.profile.endsWith('-zk') ? this.prepareZooKeeper() : this.prepareKraft(files[0]!, ids)}
for id in ${ids.join(' ')}; do kafka-server-start -daemon "$PWD/server-$id.properties"; done
for id in ${ids.join(' ')}; do
  until grep -Eq 'Kafka Server started|KafkaServer id=.*] started' logs/broker-$id/server.log; do
    compgen -G "pids/broker-$id.*" > /dev/null || { tail -n 30 logs/*/server.log; exit 1; }
    sleep 1
  done
done`);
    if (exitCode !== 0) throw new Error(`the cluster did not start:\n${output}`);
  }

  /** Runs a script in bash, in the cluster's folder. `output` has both of its streams. */
  async shell(script: string): Promise<{ readonly output: string; readonly exitCode: number | null }> {
    const PATH = join(this.folder, 'bin') + delimiter + process.env.PATH;
    // The script goes through a variable, so that `pgrep -f` does not find its text in the arguments of bash.
    const env = { ...process.env, PATH, CLUSTER: this.folder, SCRIPT: `exec 2>&1\n${guardedKill}\n${script}` };
    const child = spawn('bash', ['--norc', '-c', 'eval "$SCRIPT"'], {
      cwd: this.folder,
      env,
      stdio: ['ignore', 'pipe', 'ignore'],
    });
    let output = '';
    child.stdout.setEncoding('utf8').on('data', (text: string) => (output += text));
    const [exitCode] = await once(child, 'close');
    return { output, exitCode };
  }

  /** Kills the processes that `launch` has started, and deletes the folder. */
  async close(): Promise<void> {
    await this.shell('for pid in $(ls pids | cut -d . -f 2); do kill -KILL "$pid"; done');
    for (let tries = 0; tries < 100 && readdirSync(join(this.folder, 'pids')).length > 0; tries++) await wait(200);
    rmSync(this.folder, { recursive: true, force: true });
  }

  private write(name: string, text: string): void {
    writeFileSync(join(this.folder, name), text);
  }

  /** Returns the commands that start ZooKeeper. */
  private prepareZooKeeper(): string {
    this.write('zookeeper.properties', `dataDir=${this.folder}/zk\nclientPort=2181\nadmin.enableServer=false\n`);
    return 'launch zookeeper zookeeper-server-start zookeeper.properties';
  }

  /** Returns the commands that format all disks and start the controller, if it is no broker. */
  private prepareKraft(firstFile: string, brokerIds: readonly number[]): string {
    if (firstFile.includes('process.roles=broker,controller')) return formatCommands(brokerIds);
    const [voters, id, address] = /^controller\.quorum\.voters=(\d+)@([^,\s]+)$/m.exec(firstFile) ?? [];
    if (voters === undefined) throw new Error('controller.quorum.voters must name one controller');
    const lines = [`node.id=${id}`, 'process.roles=controller', voters, `listeners=CONTROLLER://${address}`];
    // With KRaft, only the controller reads this setting.
    const rebalance = firstFile.match(/^auto\.leader\.rebalance\.enable=.*/gm) ?? [];
    this.write(
      `server-${id}.properties`,
      [...lines, 'controller.listener.names=CONTROLLER', ...rebalance, ''].join('\n'),
    );
    return `${formatCommands([Number(id), ...brokerIds])}\nkafka-server-start -daemon server-${id}.properties`;
  }
}

function formatCommands(ids: readonly number[]): string {
  return `for id in ${ids.join(' ')}; do
  { cat server-$id.properties; echo; echo "log.dirs=$PWD/data-$id"; } > format.properties
  kafka-storage format -t ${clusterId} -c format.properties
done`;
}
