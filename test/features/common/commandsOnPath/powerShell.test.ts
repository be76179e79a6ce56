import { existsSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest';
import { powerShellQuote } from '../../../../src/base/text/powerShell';
import { ownOptionHelp } from '../../../../src/cli/readCall';
import { withCommasRestored } from '../../../../src/features/common/commandsOnPath/powerShellLists';
import { removeScripts, writeScripts } from '../../../../src/features/common/commandsOnPath/windowsScripts';
import { currentCommand } from '../../../../src/host/process/commandState';
import { toolOptionHelp } from '../../../../src/kafka/tools/readToolCall';
import { spawnSync } from '../../../childProcess.mjs';
import { projectFolder, Sandbox } from '../../../process/sandbox';

// PowerShell for Linux parses lines and passes arguments as PowerShell 7 for Windows does.
const hasPowerShell = spawnSync('sh', ['-c', 'command -v pwsh']).status === 0;
const launcher = join(projectFolder, 'bin', 'kafka-lab.cjs');

let sandbox: Sandbox;
let scripts: string;
beforeEach(() => {
  sandbox = new Sandbox();
  scripts = join(sandbox.folder, '김 민수', 'scripts');
});
afterEach(() => {
  vi.unstubAllEnvs();
  sandbox.remove();
});

/** Runs a script, and returns the lines of its output. */
function powerShell(script: string): readonly string[] {
  writeFileSync(join(sandbox.folder, 'test.ps1'), script);
  const quiet = { POWERSHELL_TELEMETRY_OPTOUT: '1', POWERSHELL_UPDATECHECK: 'Off' };
  const { stdout, stderr } = sandbox.shell('pwsh -NoProfile -NonInteractive -File test.ps1', quiet);
  expect(stderr).toBe('');
  return stdout.trimEnd().split('\n');
}

/** Writes a program that prints its name, its arguments and its input as JSON, and exits with 3. */
function echoProgram(): string {
  const path = join(sandbox.folder, 'echo.cjs');
  const words = "[...process.argv.slice(1), require('node:fs').readFileSync(0, 'utf8')]";
  writeFileSync(path, `console.log(JSON.stringify(${words})); process.exitCode = 3;`);
  return path;
}

describe('the scripts for Windows', () => {
  test.runIf(hasPowerShell)('pass arguments, input and exit code through PowerShell (if installed)', () => {
    writeScripts(scripts, 'powershell', echoProgram());
    const lines = powerShell(String.raw`$env:PATH = ${powerShellQuote(`${scripts}:`)} + $env:PATH
      $PSNativeCommandArgumentPassing = 'Legacy'
      '안녕' | kafka-configs.bat.ps1 --add-config a=1,b=[x,y] '{"a": "b c"}' '' 007 'a|b' 'C:\a b\' 주문
      $LASTEXITCODE`);
    const words = ['--add-config', 'a=1,b=[x,y]', '{"a": "b c"}', '', '007', 'a|b', 'C:\\a b\\', '주문'];
    expect(lines).toEqual([JSON.stringify(['kafka-configs', ...words, '안녕\n']), '3']);
  });

  test('work in Git Bash', () => {
    writeScripts(scripts, 'sh', echoProgram());
    const { stdout, exitCode } = sandbox.shell(`echo tea | sh '${scripts}/kafka-topics.sh' 'a b'`);
    expect([JSON.parse(stdout), exitCode]).toEqual([['kafka-topics', 'a b', 'tea\n'], 3]);
  });

  test("never replace Kafka's own batch files", () => {
    mkdirSync(scripts, { recursive: true });
    writeFileSync(join(scripts, 'kafka-topics.bat'), 'real');
    expect(() => writeScripts(scripts, 'cmd', launcher)).toThrow(
      /kafka-topics.bat is not a script that kafka-lab wrote/,
    );
    expect(readdirSync(scripts)).toEqual(['kafka-topics.bat']);
    expect(readFileSync(join(scripts, 'kafka-topics.bat'), 'utf8')).toBe('real');
  });

  test('are removed only by the installation that wrote them last', () => {
    writeScripts(scripts, 'cmd', '/elsewhere/kafka-lab.cjs');
    writeScripts(scripts, 'cmd', launcher);
    removeScripts(scripts, 'cmd', '/elsewhere/kafka-lab.cjs');
    expect(readdirSync(scripts)).toContain('kafka-topics.bat');
    removeScripts(scripts, 'cmd', launcher);
    expect(existsSync(scripts)).toBe(false);
  });
});

describe("a list that has passed through npm's shim for PowerShell", () => {
  const systemModules = String.raw`C:\Program Files\WindowsPowerShell\Modules;C:\WindowsPowerShell\v1.0\Modules`;
  const restored = (argv, name = 'kafka-consumer-groups') =>
    withCommasRestored(currentCommand(), argv, (option) => toolOptionHelp(name, option) ?? ownOptionHelp(argv, option));
  const usePowerShell = () =>
    vi.stubEnv('PSModulePath', String.raw`C:\Users\민수\문서\WindowsPowerShell\Modules;${systemModules}`);

  test.each([
    ['--add-config', 'retention.ms=1,cleanup.policy=[compact,delete]'],
    ['--add-config', 'SCRAM-SHA-256=[iterations=8192,password=secret]'],
    ['--config', 'cleanup.policy=compact,delete'],
    ['--replica-assignment', '1:2,2:3'],
    ['--object-name', 'kafka.server:type=ReplicaManager,name=LeaderCount'],
    ['--bootstrap-server=localhost:9092,localhost:9093'],
  ])('gets its commas back: %s %s', (...typed) => {
    usePowerShell();
    expect(restored(typed.map((word) => word.replaceAll(',', ' ')))).toEqual(typed);
  });

  test.each([
    ['--add-config', 'sasl.jaas.config=org.example.Login required user="a";'],
    ['--add-config', 'sasl.jaas.config=[org.example.Login required user="a";]'],
    ['--add-config', 'SCRAM-SHA-256=[password=two words]'],
    ['--add-config', 'cleanup.policy=[compact, delete]'],
    ['--config', 'cleanup.policy=compact, delete'],
    ['--files', String.raw`C:\my logs\0.log`],
    ['--group', 'my group'],
    ['--topic', 'orders', 'a b'],
  ])('is not confused with a value that has spaces: %s %s', (...typed) => {
    usePowerShell();
    expect(restored(typed)).toEqual(typed);
  });

  test.each([
    ['kafka-lab', 'tolerance', '--racks', 'a,a,b', '--controller-racks', 'a,b,c'],
    ['kafka-jmx', '--attributes', 'Count,Value'],
  ])('gets its commas back if the definition of the option speaks of a list: %s', (name, ...typed) => {
    usePowerShell();
    const broken = typed.map((word) => word.replaceAll(',', ' '));
    expect(restored(broken, name)).toEqual(typed);
  });

  test('is not assumed in cmd', () => {
    vi.stubEnv('PSModulePath', systemModules);
    expect(restored(['--topic', 'a b'])).toEqual(['--topic', 'a b']);
  });
});

test.runIf(hasPowerShell)('PowerShell finds the commands after env, and Tab completes them (if installed)', () => {
  sandbox.run('kafka-lab init --seed 1');
  sandbox.run('kafka-topics --bootstrap-server localhost:9092 --create --topic orders');
  writeScripts(scripts, 'powershell', launcher);
  writeFileSync(join(sandbox.folder, 'plan.json'), '');
  const expected = {
    'kafka-lab broker st': 'start stop',
    'kafka-topics --desc': '--describe',
    'kafka-topics.sh --topic ': 'orders',
    'echo a | .\\bin\\windows\\kafka-console-producer.bat --property "a=b c" --topic or': 'orders',
    'kafka-log-dirs --broker-list 1,': '2 3',
    'kafka-configs --topic orders --add-config retention.ms=1,unclean.l': 'unclean.leader.election.enable=',
    'kafka-reassign-partitions --reassignment-json-file pl': './plan.json',
  };
  const lines = powerShell(`node ${powerShellQuote(launcher)} env --shell powershell | Invoke-Expression
    kafka-lab completion powershell | Out-String | Invoke-Expression
    function tab($line) { "$((TabExpansion2 $line $line.Length).CompletionMatches.CompletionText | Sort-Object)" }
    ${Object.keys(expected)
      .map((line) => `tab ${powerShellQuote(line)}`)
      .join('\n')}
    # On Windows, the name is that of a script.
    Set-Alias kafka-topics ${powerShellQuote(join(scripts, 'kafka-topics.ps1'))}
    tab 'kafka-topics --desc'
    tab 'kafka-topics --topic '`);
  expect(lines).toEqual([...Object.values(expected), '--describe', 'orders']);
});
