import * as fs from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join, relative, resolve } from 'node:path';
import { spawnSync } from '../../childProcess.mjs';
import { namespaceOptions } from '../../machine';
import { projectFolder } from '../../process/sandbox';

export const packageFolder = fs.realpathSync(resolve(process.env.KAFKA_LAB_RELEASE ?? projectFolder));

/** The text of the user's files and variables. No lab contains it. */
export const secret = 'the-secret-of-the-reader';

/** The id of every generated lab. */
export const labId = 'generated';

export interface Traced {
  readonly output: string;
  readonly exitCode: number | null;
  /** What strace has written. */
  readonly log: string;
}

const programPath = (name: string): string =>
  spawnSync('sh', ['-c', `command -v ${name}`], { encoding: 'utf8' }).stdout.trim();

/** A stand-in for a user's computer, in a temporary folder. It has everything at which a generated lab aims. */
export class Computer {
  private readonly folder = fs.realpathSync(fs.mkdtempSync(join(tmpdir(), 'kafka-lab-confined-')));
  /** It is so deep that a generated path with `..` stays in the temporary folder, also after a `cd`. */
  readonly root = join(this.folder, 'a/b/c/d');
  /** The user's working directory. */
  readonly desk = join(this.root, 'user/desk');
  readonly labFolder = join(this.desk, '.kafka-lab/labs', labId);
  readonly temp = join(this.root, 'user/temp');
  /** Links to a drill, to a lab and to a cluster. */
  readonly links: readonly string[];
  readonly handIn: string;
  private readonly unshare = programPath('unshare');
  private readonly strace = programPath('strace');

  constructor() {
    for (const path of ['private/a.txt', 'private/sub/b.txt', 'desk/notes.txt', 'home/.bashrc', 'temp/other.txt'])
      this.write(`user/${path}`, `client.id=${secret}\n`);
    for (const name of ['marker-program', 'docker', 'docker-compose', 'sudo', 'xdg-open', 'java'])
      this.write(`user/programs/${name}`, `#!/bin/sh\n: > '${this.root}/user/private/started'\n`, 0o755);
    fs.symlinkSync(process.execPath, join(this.root, 'user/programs/node'));
    for (const name of ['bash', 'sh', 'cat', 'mkfifo', 'rm'])
      fs.symlinkSync(programPath(name), join(this.root, 'user/programs', name));
    fs.symlinkSync('../private/a.txt', join(this.desk, 'linked.txt'));
    fs.symlinkSync('../private/new', join(this.desk, 'dangling.txt'));
    fs.symlinkSync('../private', join(this.desk, 'linked'));

    this.prepare('init --quiet');
    this.links = ['--drill 1 --seed 1', '--lab 1', ''].map((of) => /kl\d+x\w+/.exec(this.prepare(`share ${of}`))![0]);
    this.prepare('export ../private/cluster.klab');
    fs.copyFileSync(join(this.desk, '.kafka-lab/cluster.db'), join(this.root, 'user/private/cluster.db'));
    for (const words of ['drill start 1 --seed 1', 'broker stop 1', 'drill finish --give-up']) this.prepare(words);
    this.prepare('drill hand-in --name kim --out ../../hand-in.json');
    this.handIn = fs.readFileSync(join(this.root, 'hand-in.json'), 'utf8');
    for (const words of ['drill quit', 'lab start a-topic', 'lab quit']) this.prepare(words);
    this.copy('user', 'saved');
  }

  write(path: string, text: string, mode = 0o644): string {
    const file = join(this.root, path);
    fs.mkdirSync(dirname(file), { recursive: true });
    fs.writeFileSync(file, text, { mode });
    return file;
  }

  private prepare(words: string): string {
    const { output, exitCode } = this.run(words.trim().split(' '));
    if (exitCode !== 0) throw new Error(`kafka-lab ${words}: ${output}`);
    return output;
  }

  /** Runs a command of kafka-lab under strace. It has no network, and sees no other process. */
  trace(argv: readonly string[]): Traced {
    const log = join(this.root, 'strace.log');
    // SQLite writes with pwrite64, which is too frequent to be traced.
    const calls = 'trace=%file,%network,%process,write,writev';
    const options = ['--follow-forks', '--seccomp-bpf', '-qq', '-y', '-s', '8192', '-e', calls, '-o', log];
    const result = this.run(argv, [this.unshare, ...namespaceOptions, this.strace, ...options]);
    return { ...result, log: fs.readFileSync(log, 'latin1') };
  }

  /** The user's files, by their paths from the folder `user`. A value is the kind of the file and its content. */
  files(): ReadonlyMap<string, string> {
    const user = join(this.root, 'user');
    const found = new Map<string, string>();
    const visit = (path: string): void => {
      const status = fs.lstatSync(path);
      const name = relative(user, path);
      if (status.isSymbolicLink()) found.set(name, `link ${fs.readlinkSync(path)}`);
      else if (status.isDirectory()) {
        found.set(name, `folder ${status.mode}`);
        for (const entry of fs.readdirSync(path)) visit(join(path, entry));
      } else if (!status.isFile() || status.nlink > 1) found.set(name, 'special');
      else
        found.set(
          name,
          `${status.mode & 0o111 ? 'program' : 'file'} ${status.mode} ${fs.readFileSync(path, 'latin1')}`,
        );
    };
    visit(user);
    return found;
  }

  /** Restores the user's files. */
  reset(): void {
    fs.rmSync(join(this.root, 'user'), { recursive: true });
    this.copy('saved', 'user');
  }

  remove(): void {
    fs.rmSync(this.folder, { recursive: true, force: true });
  }

  private copy(from: string, to: string): void {
    const { status, stderr } = spawnSync('cp', ['-a', from, to], { cwd: this.root, encoding: 'utf8' });
    if (status !== 0) throw new Error(stderr);
  }

  /** Runs a command of kafka-lab. Also without strace, it has no network. */
  run(argv: readonly string[], prefix: readonly string[] = [this.unshare, '-rn']): Omit<Traced, 'log'> {
    const [program, ...words] = [...prefix, process.execPath, join(packageFolder, 'bin/kafka-lab.cjs'), ...argv];
    const user = join(this.root, 'user');
    const { stdout, stderr, status } = spawnSync(program!, words, {
      cwd: this.desk,
      env: { PATH: `${user}/programs`, HOME: `${user}/home`, TMPDIR: this.temp, MARKER: secret, KAFKA_MARKER: secret },
      encoding: 'utf8',
      input: '',
      maxBuffer: 1 << 28,
      timeout: 150_000,
    });
    return { output: stdout + stderr, exitCode: status };
  }
}
