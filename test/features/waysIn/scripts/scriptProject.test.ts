import { existsSync, mkdirSync, statSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, onTestFinished, test, vi } from 'vitest';
import { Project } from './project';

const check = "kafka-lab assert 'cluster healthy' > /dev/null";

/** A script that prints those of the files that it can see. */
const looking = (...paths: readonly string[]) =>
  `${check}; for path in ${paths.join(' ')}; do if [ -e $path ]; then cat $path; fi; done`;

function link(project: Project, path: string, target: string): void {
  symlinkSync(target, join(project.folder, path));
}

function useHome(folder: string): void {
  for (const name of ['HOME', 'USERPROFILE']) vi.stubEnv(name, folder);
  onTestFinished(() => void vi.unstubAllEnvs());
}

describe('a script sees', () => {
  test('its Git work tree at any depth, without .git', async () => {
    const up = '../'.repeat(7);
    const project = new Project({
      outside: 'outside\n',
      'tree/.git/config': 'token\n',
      'tree/.env': 'env\n',
      'tree/module/.git': 'gitdir\n',
      'tree/1/2/3/4/5/6/7/a.sh': looking(...['../outside', '.git/config', 'module/.git', '.env'].map((to) => up + to)),
    });
    expect(await project.outputOf('tree/1/2/3/4/5/6/7/a.sh')).toBe('env\n');
  });

  test('without Git, the working directory if it is below that, or else its own folder', async () => {
    const script = looking('own', '../top', '../../above');
    const files = { top: 'top\n', 'labs/own': 'own\n', 'labs/a.sh': script, '../above': 'above\n' };
    const project = new Project({
      ...files,
      '../other/labs/a.sh': script,
      '../other/labs/own': 'own\n',
      '../other/top': '?',
    });
    expect(await project.outputOf('labs/a.sh')).toBe('own\ntop\n');
    expect(await project.outputOf('../other/labs/a.sh')).toBe('own\n');
  });

  test('no hidden file of the home folder, unless it lies in that folder', async () => {
    const script = looking('../.cloud/key', '../.netrc', '../AppData/key', 'key', '../.own/data', '../notes');
    const hidden = { '.cloud/key': 'key\n', '.netrc': 'key\n', 'AppData/key': 'key\n', '.own/data': 'data\n' };
    const project = new Project({ ...hidden, notes: 'notes\n', 'labs/a.sh': script, '.own/a.sh': script });
    link(project, 'labs/key', '../.cloud/key');
    useHome(project.folder);
    expect(await project.outputOf('labs/a.sh')).toBe('notes\n');
    expect(await project.outputOf('.own/a.sh')).toBe('data\nnotes\n');
  });

  test('nothing in a folder that looks like /proc', async () => {
    const project = new Project({ 'p/1/environ': 'key\n', 'a.sh': looking('p/self/environ', 'p/1/environ', 'own') });
    link(project, 'p/self', '1');
    link(project, 'own', 'p/self/environ');
    expect(await project.outputOf('a.sh')).toBe('');
  });

  test('no link that leaves the project, and a failure says so', async () => {
    const script = `${looking('file', 'folder/key', 'chain', 'git')}; ls`;
    const project = new Project({
      '../out/key': 'key\n',
      '.git/config': 'token\n',
      'a.sh': script,
      'b.sh': '. ./file',
    });
    const links = { file: '../out/key', folder: '../out', chain: 'folder/key', git: '.git/config' };
    for (const [path, target] of Object.entries(links)) link(project, path, target);
    expect(await project.outputOf('a.sh')).toBe('a.sh\nb.sh\n');
    expect((await project.test('b.sh'))[0]!.notes.join()).toMatch(/cannot see .*out.key\. It sees only its project/);
  });
});

describe('the files of a project', () => {
  test('are copied only when the script changes them', async () => {
    const script = `${check}; cat *.json > /dev/null; grep -r x data; find . > /dev/null; mv data moved; mv a.json b
      echo y >> changed; echo y > replaced; rm removed; cat b moved/deep/c changed replaced
      kafka-lab export copy.klab > /dev/null; ls`;
    const names = ['a.json', 'data/deep/c', 'changed', 'replaced', 'removed'];
    const project = new Project({ 'a.sh': script, ...Object.fromEntries(names.map((name) => [name, 'x\n'])) });
    const writes = vi.spyOn(process.getBuiltinModule('node:fs'), 'writeFileSync');
    onTestFinished(() => writes.mockRestore());
    expect(await project.outputOf('a.sh')).toBe(
      'data/deep/c:x\nx\nx\nx\ny\ny\na.sh\nb\nchanged\ncopy.klab\nmoved\nreplaced\n',
    );
    const copies = writes.mock.calls.filter(
      ([path, bytes]) => /here/.test(`${path}`) && (bytes as Uint8Array)[0] === 0x78,
    );
    expect(copies.map(([path]) => path)).toEqual([expect.stringMatching(/changed$/)]);
    for (const name of names) expect(project.read(name)).toBe('x\n');
  });

  test('behave like files of its own', async () => {
    const script = `${check}; exec 2> /dev/null
      rmdir data || echo not empty; mkdir file || echo exists; ln -s file data/a || echo exists
      chmod 700 file; stat -c %a file; cp -r data /tmp/copy; ln -s "$PWD/data" /tmp/link; echo more >> /tmp/link/a
      mkdir /tmp/new; mv data /tmp/new; mv file /tmp/new/data/deep/b; cat /tmp/new/data/{a,deep/b} /tmp/copy/{a,deep/b}
      rm /tmp/new/data/deep/b; rmdir /tmp/new/data/deep; ls /tmp/new/data`;
    const project = new Project({ 'a.sh': script, file: 'file\n', 'data/a': 'a\n', 'data/deep/b': 'b\n' });
    const { mode } = statSync(join(project.folder, 'file'));
    expect(await project.outputOf('a.sh')).toBe('not empty\nexists\nexists\n700\na\nmore\nfile\na\nb\na\n');
    expect([statSync(join(project.folder, 'file')).mode, project.read('data/a')]).toEqual([mode, 'a\n']);
  });

  test('are not searched past --timeout', async () => {
    const project = new Project({ 'a.sh': `${check}; echo */*/*/*/*/*/*/*/*/*/x` });
    for (let level = 0; level < 10; level++) mkdirSync(join(project.folder, `${level}`));
    for (let level = 0; level < 9; level++)
      for (const name of 'abcdefgh') link(project, `${level}/${name}`, `../${level + 1}`);
    expect(await project.test('a.sh --timeout 1')).toMatchObject([{ reason: expect.stringContaining('does not end') }]);
  });
});

describe('a golden file that is a link', () => {
  test.each(['../notes', '../new', '.git/config', 'out/../notes'])(
    'to %s is neither read nor written',
    async (target) => {
      const project = new Project({ 'a.sh': check, '../notes': 'mine', '../out/file': '', '.git/config': 'mine' });
      link(project, 'out', '../out');
      link(project, 'a.golden', target);
      for (const option of ['', '--update'])
        expect(await project.test(`a.sh ${option}`)).toMatchObject([
          { reason: expect.stringContaining('leaves the project'), diff: [] },
        ]);
      expect([project.read('../notes'), project.read('.git/config')]).toEqual(['mine', 'mine']);
      expect(existsSync(join(project.folder, '../new'))).toBe(false);
    },
  );

  test('inside the project is written', async () => {
    const project = new Project({ 'labs/a.sh': `${check}; echo new`, 'saved/other': '' });
    link(project, 'labs/a.golden', '../saved/a');
    await project.outputOf('labs/a.sh');
    expect(project.read('saved/a')).toBe('new\n');
  });

  test('may be a runbook', async () => {
    const text = '```console\n$ echo new\nold\n```\n';
    const project = new Project({ '../book.md': text });
    link(project, 'book.md', '../book.md');
    expect(await project.test('book.md --update')).toMatchObject([{ passed: false }]);
    expect(project.read('../book.md')).toBe(text);
  });
});
