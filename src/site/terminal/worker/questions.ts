import { escapeControls } from '../../../base/text/visible';
import { currentHost } from '../../../host/host';
import type { TerminalQuestion } from '../../../host/interfaces/terminal';
import { wrappedQuestion } from '../../../host/terminal/wrappedQuestion';
import type { Reading } from '../messages';
import type { PageLink } from './pageLink';

const faint = (text: string) => `\u001b[2m${text}\u001b[22m`;

/** Asks one question, and leaves a line with its answer. @throws an Error with the name ExitPromptError */
export async function askQuestion(link: PageLink, asked: TerminalQuestion): Promise<string> {
  const question = wrappedQuestion(asked, currentHost().terminal.columns);
  const title = `? \u001b[1m${question.message}\u001b[22m`;
  const printAnswer = (answer: string) =>
    link.print(`${title} \u001b[36m${answer.split('\n').map(escapeControls).join('\n')}\u001b[39m\n`);
  if (question.type === 'select') {
    const { choices, keysHelp } = question;
    const selected = Math.max(
      0,
      choices.findIndex(({ value }) => value === question.default),
    );
    const value = await readAnswer(link, { kind: 'menu', title: `${title} ${faint(keysHelp)}`, choices, selected });
    printAnswer(choices.find((choice) => choice.value === value)?.name ?? '');
    return value;
  }
  const prompt = question.default === undefined ? `${title} ` : `${title} ${faint(`(${question.default})`)} `;
  for (;;) {
    const text = (await readAnswer(link, { kind: 'question', prompt })) || (question.default ?? '');
    printAnswer(text);
    const verdict = question.validate?.(text) ?? true;
    if (verdict === true) return text;
    link.print(`\u001b[31m${verdict}\u001b[39m\n`);
  }
}

async function readAnswer(link: PageLink, reading: Reading): Promise<string> {
  const reply = await link.read(reading);
  if (typeof reply === 'object') return reply.line.trim();
  throw Object.assign(new Error('The user cancelled the question'), { name: 'ExitPromptError' });
}
