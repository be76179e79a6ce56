import { describe, expect, test } from 'vitest';
import { displayWidth } from '../../../../src/base/text/columns';
import { loadPaint } from '../../../../src/base/text/paint';
import { bundledLab, inLanguage, labHeadsIn } from '../../../../src/features/course/labs/catalog/labCatalog';
import { heightOf, pagesOf } from '../../../../src/features/course/labs/commands/pages';
import { ScreenPrinter } from '../../../../src/features/course/labs/commands/screenPrinter';
import { blocksIn, consoleGroupsOf, questionsOf, scenariosOf } from '../../../../src/features/course/labs/format/lab';
import { plainCommand } from '../../../cli/plainCommand';
import { projectFolder } from '../../../process/sandbox';
import { labsFolder } from './builtInLabs';

const size = { columns: 80, rows: 24 };
const paint = await loadPaint(undefined);
const labFiles = labHeadsIn(labsFolder, 'en').map(({ front }) => bundledLab(projectFolder, front.id));
const done = { checkResults: [], isDone: true, answerResults: [], isLastStep: false };

/** A learner at a step, without a cluster. */
function learnerAt(lab, step, language = 'en', scenario = scenariosOf(lab)[0]) {
  const answers = [];
  const attempt = {
    lab,
    step,
    folder: { cluster: '/nowhere/.kafka-lab/labs/lab/cluster.db' },
    progress: { ...scenario, language, steps: {}, review: [] },
    keptFiles: [],
    stepProgress: { answers },
    get unansweredQuestion() {
      return questionsOf(step)[answers.length];
    },
    check: async () => done,
  };
  let pages = [[]];
  const context = {
    columns: size.columns,
    isInteractive: true,
    invocation: plainCommand().invocation,
    packageFolder: projectFolder,
    home: '/nowhere/.kafka-lab',
    wallClock: () => 0,
    streams: { isTerminal: () => true, output: { write: () => {} } },
    out: (line) => pages.at(-1).push(line),
    nextKey: async () => pages.push([]) && 'on',
  };
  const printer = new ScreenPrinter(context, paint, attempt, size);
  /** The pages that the printer has held back. */
  const read = async (question) => {
    pages = [[]];
    await printer.show(question);
    return pages;
  };
  return { attempt, printer, read };
}

const wordsOf = (text) => text.replaceAll(/[\s\\]+/g, ' ').trim();

/** How many of these blocks the screen has, from the first on. A hidden one needs the whole paragraph before it. */
function countOnScreen(blocks, screen, scenario) {
  let rest = wordsOf(screen.slice(blocks[0]?.isHidden ? screen.indexOf('') : 0).join('\n'));
  for (const [count, block] of blocks.entries()) {
    const commands = blocksIn([block], scenario).flatMap(({ entries }) => entries.map(({ command }) => command));
    for (const text of block.isHidden ? [' $ …'] : commands.map(wordsOf)) {
      if (!rest.includes(text)) return count;
      rest = rest.slice(rest.indexOf(text) + text.length);
    }
  }
  return blocks.length;
}

/** Reads a step and answers its questions. Returns the blocks that are off the screen when they must be typed. */
async function walk({ attempt, printer, read }) {
  const { step, progress, lab } = attempt;
  const readPages = async (question) => {
    const pages = await read(question);
    const menu = question?.choices.length ? 4 + question.choices.length : 1;
    for (const page of pages) expect(heightOf(page, size) + (page === pages.at(-1) ? menu : 1)).toBeLessThanOrEqual(24);
    return pages.flat();
  };
  const hidden = [];
  if (step === lab.steps[0]) printer.printIntro();
  printer.printStep();
  for (let from = 0; ; ) {
    const question = attempt.unansweredQuestion;
    const to = question ? step.parts.indexOf(question) : step.parts.length;
    if (!question || !printer.asksAtOnce) {
      let blocks = consoleGroupsOf(step.parts.slice(from, to));
      for (;;) {
        const screen = await readPages();
        while (heightOf(screen, size) >= size.rows) screen.shift();
        expect(screen.at(-1)).toMatch(/: kafka-lab lab (?:check|next|answer|status)$/);
        expect(displayWidth(screen.at(-1))).toBeLessThanOrEqual(size.columns);
        const count = countOnScreen(blocks, screen, progress);
        blocks = blocks.slice(count);
        if (count === 0 || !screen.at(-1).endsWith('status')) break;
        printer.nextBlock = blocks[0];
        printer.printStep();
      }
      hidden.push(...blocks);
      if (!question) break;
      printer.printOpenQuestion(question);
    }
    await readPages(question);
    attempt.stepProgress.answers.push({ text: '1' });
    printer.printAnswer(question, question.choices[0]?.text ?? '1');
    await printer.printAfterQuestion(question);
    from = to;
  }
  printer.printChecks(done);
  await readPages();
  return hidden;
}

test.each(['en', 'ko'])('in %s, every step comes in pages of 80 × 24, and ends with its commands', async (language) => {
  const withHiddenCommands = new Set();
  for (const file of labFiles) {
    const lab = inLanguage(file, language);
    for (const scenario of scenariosOf(lab).filter(({ variant }) => variant === 0))
      for (const step of lab.steps)
        if ((await walk(learnerAt(lab, step, language, scenario))).length > 0)
          withHiddenCommands.add(`${lab.frontMatter.id} ${step.number}`);
  }
  // The commands of these steps write files that are longer than a screen.
  expect([...withHiddenCommands]).toEqual(['your-program 1', 'connected-then-nothing 5']);
});

describe('on a terminal', () => {
  const at = (name, number) => {
    const { lab } = bundledLab(projectFolder, name);
    return learnerAt(lab, lab.steps[number - 1]);
  };
  const textOf = async ({ read }) => wordsOf((await read()).flat().join('\n'));

  test('the sample output waits for a request, and its explanation for the end of the step', async () => {
    const learner = at('4', 3);
    learner.attempt.stepProgress.answers.push({ text: '2' });
    learner.printer.printStep();
    expect(await textOf(learner)).not.toMatch(/Leader: 1|Broker 1 leads/);
    learner.printer.printChecks(done);
    expect(await textOf(learner)).toMatch(/^Step 3 is done. Broker 1 leads, not broker 2.*comes from the ISR/);
    learner.printer.showsAll = true;
    learner.printer.printStep();
    expect(await textOf(learner)).toMatch(/Leader: 1.*Broker 1 leads/);
  });

  test.each([
    ['4', 'start 5'],
    ['11', 'start 33'],
  ])('the end of lab %s names only one next lab', async (name, next) => {
    const learner = at(name, 1);
    learner.printer.printEnd();
    expect((await textOf(learner)).match(/start \d+/g)).toEqual([next]);
  });
});

test('a lab that does not run the newest release says so', () => {
  for (const { lab } of labFiles) {
    const [release] = lab.frontMatter.profiles[0].split('-');
    const intro = wordsOf(lab.intro.map(({ markdown }) => markdown).join(' '));
    if (release !== '4.3') expect(intro).toContain(`Kafka ${release}`);
  }
});

test('pages end between paragraphs, and lose no line of a paragraph that is taller than the screen', () => {
  const split = (text) => pagesOf(text.split(' '), { columns: 2, rows: 5 }, 1).map((page) => page.join(' '));
  expect(split('h  a  b c  d')).toEqual(['h  a', ' b c', ' d']);
  expect(split('a b c d wide')).toEqual(['a b', 'c d wide']);
});
