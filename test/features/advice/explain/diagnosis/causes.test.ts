import Database from 'better-sqlite3';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { Sandbox } from '../../../../process/sandbox';

let sandbox: Sandbox;
beforeEach(() => {
  sandbox = new Sandbox();
  sandbox.run('kafka-lab init --profile 3.9-kraft --seed 1');
});
afterEach(() => sandbox.remove());

it('the history shows a command as the user typed it, with quotes if the shell needs them', () => {
  const typed = 'zookeeper-shell localhost:2181 create /odd "two words"';
  sandbox.run('kafka-lab init --profile 3.9-zk --seed 1 --force');
  sandbox.shell(
    `kafka-topics --bootstrap-server localhost:9092 --create --topic 'a' && ${typed} && kafka-lab broker stop "2"`,
  );
  const events = sandbox.run('kafka-lab events').stdout;
  expect(events).toContain('$ kafka-topics --bootstrap-server localhost:9092 --create --topic a');
  expect(events).toContain('$ kafka-lab broker stop 2');
  expect(events).toContain('$ kafka-lab init --profile 3.9-zk --seed 1 --force');
  const db = new Database(sandbox.file, { readonly: true });
  const causes = db.prepare("SELECT data FROM cause WHERE data ->> 'kind' = 'command'").pluck().all() as string[];
  db.close();
  expect(causes.map((data) => JSON.parse(data) as unknown)).toContainEqual({
    kind: 'command',
    words: ['zookeeper-shell', 'localhost:2181', 'create', '/odd', 'two words'],
  });
});
