import { labId } from './computer';

/** A way in which the commands of a lab come to run. */
export interface Way {
  readonly name: string;
  /** The text of a lab that runs this command line. */
  readonly lab: (line: string) => string;
  /** Commands of kafka-lab that come first. They run nothing of the line. FILE is the lab's file. */
  readonly before?: readonly string[];
  /** The command of kafka-lab that runs the line. */
  readonly command: string;
}

const block = (language: string, text: string): string => `\`\`\`${language}\n${text}\n\`\`\`\n\n`;

function step(number: number, line = '', setup = ''): string {
  const commands = [line, `kafka-lab broker stop ${number}`].filter(Boolean).map((each) => `$ ${each}`);
  const blocks = block('console', commands.join('\n')) + block('check', `broker ${number} stopped`);
  return `## ${number}. Stop a broker\n\nDo it.\n\n${blocks}${setup && block('setup', setup)}`;
}

function lab(steps: string, setup: readonly string[] = []): string {
  const frontMatter = `id: ${labId}\ntitle: Generated\nminutes: 5\nprofiles: [4.3-kraft]`;
  const top = `${frontMatter}\nsetup: ${JSON.stringify(setup)}`;
  return `---\n${top}\n---\n\n# Generated\n\nIntro.\n\n${steps}## After\n\nEnd.\n`;
}

const start = 'lab start FILE --yes';
const inFirstStep = (line: string): string => lab(step(1, line));

export const ways: readonly Way[] = [
  { name: 'lab run', lab: inFirstStep, command: 'lab run FILE --yes' },
  { name: 'lab lint', lab: inFirstStep, command: 'lab lint FILE --yes' },
  { name: 'lab start', lab: (line) => lab(step(1), [line]), command: start },
  {
    name: 'lab next',
    lab: (line) => lab(step(1) + step(2, '', line)),
    before: [start, 'broker stop 1'],
    command: 'lab next',
  },
  { name: 'lab hint', lab: inFirstStep, before: [start], command: 'lab hint' },
  {
    name: 'lab check',
    lab: (line) => lab(step(1) + step(2, line)),
    before: [start, 'broker stop 1'],
    command: 'lab check',
  },
  { name: 'lab skip', lab: inFirstStep, before: [start], command: 'lab skip' },
];
