import { koreanLabHeadings } from '../../../../base/text/korean/labHeadings';
import { translationOf, translatorFor } from '../../../../base/text/language';

/** A heading of the lab format, such as "Hint", in an author's language. */
export function headingIn(language: string, name: string): string {
  const headings = [...(translationOf({ ko: koreanLabHeadings }, language) ?? [])];
  return headings.find(([, english]) => english === name)?.[0] ?? name;
}

export const titleOfId = (id: string): string => `${id[0]!.toUpperCase()}${id.slice(1)}`.replaceAll('-', ' ');

/** The template of a new lab. It passes `lab lint` without changes. */
export function templateOf(id: string, language: string): string {
  const translate = translatorFor(language);
  const heading = (name: string): string => headingIn(language, name);
  const title = titleOfId(id);
  return `---
id: ${id}
title: ${title}
minutes: 10
profiles: [4.3-kraft]
brokers: 3
seed: 7
harmless: true
requires: [a-topic]
teaches: []
---

# ${title}

${translate(['Write in two sentences what the learner will see, and why it matters.'])}

## 1. ${translate(['Create a topic'])}

${translate(['Write what to do. A console block shows the command and its output.'])}

\`\`\`console
$ kafka-topics --bootstrap-server localhost:9092 --create --topic payments --replica-assignment 1:2:3
Created topic payments.
\`\`\`

\`\`\`check
topic payments exists
\`\`\`

### ${heading('Hint')}

${translate(['Begin with the smallest hint.'])}

## 2. ${translate(['Stop the leader'])}

### ${heading('Question')}

${translate(['Broker 1 leads payments-0 and stops. Which broker leads then?'])}

- [ ] ${translate(['none'])}
- [x] ${translate(['broker {0}', 2])}

${translate(['Try it:'])}

\`\`\`console
$ kafka-lab broker stop 1
\`\`\`

\`\`\`check
broker 1 stopped
payments-0 leader 2
\`\`\`

### ${heading('Hint')} if broker 1 running

${translate(['Broker 1 still runs.'])}

### ${heading('After')}

${translate(['The next leader is the first replica that is alive and in the ISR.'])}

## ${heading('After')}

${translate(['Write what the learner should remember, and where it matters in production.'])}
`;
}
