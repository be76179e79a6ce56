/** The template of a new lab. It passes `lab lint` without changes. */
export function templateOf(id: string): string {
  const title = `${id[0]!.toUpperCase()}${id.slice(1)}`.replaceAll('-', ' ');
  return `---
id: ${id}
title: ${title}
minutes: 10
profiles: [4.3-kraft]
clock: script
brokers: 3
seed: 7
requires: [a-topic]
teaches: []
---

# ${title}

Write in two sentences what the learner will see, and why it matters.

## 1. Create a topic

Write what to do. A console block shows the command and its output.

\`\`\`console
$ kafka-topics --bootstrap-server localhost:9092 --create --topic payments --replica-assignment 1:2:3
Created topic payments.
\`\`\`

\`\`\`check
topic payments exists
\`\`\`

### Hint

Begin with the smallest hint.

## 2. Stop the leader

### Question

Broker 1 leads payments-0 and stops. Which broker leads then?

- [ ] none
- [x] broker 2

Try it:

\`\`\`console
$ kafka-lab broker stop 1
\`\`\`

\`\`\`check
broker 1 stopped
payments-0 leader 2
\`\`\`

### Hint if broker 1 running

Broker 1 still runs.

### After

The next leader is the first replica that is alive and in the ISR.

## After

Write what the learner should remember, and where it matters in production.
`;
}
