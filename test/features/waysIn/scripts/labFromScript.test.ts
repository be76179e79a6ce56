import { expect, test } from 'vitest';
import { createPay, Project, server } from './project';

async function labFrom(script: string, files: Record<string, string> = {}): Promise<string> {
  const project = new Project({ 'in/a.sh': script, ...files });
  await project.ok('kafka-lab lab new my-lab --from in/a.sh', 'kafka-lab lab lint my-lab.md --yes');
  return project.read('my-lab.md');
}

test('comments become steps, and asserts become checks', async () => {
  const script = `#!/bin/bash
# A leader crashes.

set -euo pipefail
kafka-lab init --profile 3.9-zk --brokers 4 --broker-config min.insync.replicas=2 > /dev/null || exit 2

# 1. Create a topic
${createPay}
kafka-lab assert 'topic pay exists' || exit 1

# Kill the leader. Kafka needs
# seconds to notice that.
for id in 1; do
  kafka-lab broker kill $id
done
sleep 30
# Broker 2 has taken over.
kafka-lab assert 'pay-0 leader 2' \\
  'no record lost'
kafka-lab produce pay a
exit 0
`;
  expect((await labFrom(script)).replaceAll('```', '~~~')).toBe(`---
id: my-lab
title: My lab
minutes: 4
profiles: [3.9-zk]
brokers: 4
seed: 7
config:
  min.insync.replicas: "2"
---

# My lab

A leader crashes.

## 1. Create a topic

~~~console
$ ${createPay}
Created topic pay.
~~~

~~~check
topic pay exists
~~~

## 2. Kill the leader

Kill the leader. Kafka needs
seconds to notice that.

~~~console
$ for id in 1; do
>   kafka-lab broker kill $id
> done
$ sleep 30
~~~

~~~check
pay-0 leader 2
no record lost
~~~

### After

Broker 2 has taken over.

## 3. \`kafka-lab produce pay\`

~~~console
$ kafka-lab produce pay a
Wrote 1 record to pay
~~~
`);
});

test('a check that passes from the beginning stays a command', async () => {
  expect(await labFrom(`${createPay}\nkafka-lab assert 'no record lost'`)).toContain(
    "$ kafka-lab assert 'no record lost'",
  );
});

test('the lab writes the files beside the script, and keeps an unusual init', async () => {
  const script = `kafka-lab init --first-id 0 --quiet && kafka-console-producer ${server} --topic t < data/lines.txt`;
  const lab = await labFrom(script, { 'in/data/lines.txt': 'a\r\n' });
  expect(lab).toMatch(/setup:\n {2}- kafka-lab init .*--first-id 0.*\$ printf '%s\\n' a \| cat > data\/lines\.txt/s);
});

test('sourced files, variables and a last echo make no steps of their own', async () => {
  const script = `. "$(dirname "$0")/../env.sh"\nTOPIC=pay\n# Create it\ncreate $TOPIC
    kafka-lab assert 'topic pay exists'\necho done`;
  const lab = await labFrom(script, {
    'env.sh': `# Shared\ncreate() { kafka-topics ${server} --create --topic $1; }\n`,
  });
  expect(lab.match(/^(?:## .*|\$ \S+)/gm)).toEqual([
    '## 1. Create it',
    '$ create()',
    '$ TOPIC=pay',
    '$ create',
    '$ echo',
  ]);
});

test.each([
  ['exit 3', 'it fails as a test: exits with 3'],
  ['perl -e 1', 'it needs perl'],
  ['# Nothing yet', 'it has no command'],
  [`kafka-console-producer ${server} --topic t < ../lines.txt`, 'no files from other folders'],
])('%s is refused', async (script, reason) => {
  const project = new Project({ 'in/a.sh': script, 'lines.txt': 'a\n' });
  const answer = await project.run('kafka-lab lab new my-lab --from in/a.sh');
  expect(answer).toEqual({ stdout: '', stderr: expect.stringContaining(reason), exitCode: 1 });
  expect(project.files()).not.toContain('my-lab.md');
});
