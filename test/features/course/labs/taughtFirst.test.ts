import { beforeAll, describe, expect, test } from 'vitest';
import { simpleCommandsOf } from '../../../../src/base/text/typedWords';
import { DrillCatalog, inLanguage } from '../../../../src/features/course/drills/format/catalog';
import { firstDrill } from '../../../../src/features/course/drills/format/firstDrill';
import type { Part } from '../../../../src/features/course/labs/format/lab';
import { exercisesNamed } from '../../../../src/features/course/practice/format/catalog';
import { textsIn } from '../../../../src/features/course/practice/format/exercise';
import { filled, variationOf } from '../../../../src/features/course/practice/format/variation';
import { projectFolder, Sandbox } from '../../../process/sandbox';
import { allCommandsIn, coreLabs, proseIn, tracks } from './coreLabs';

// A "name" is a tool, an option with its tool such as "kafka-topics --list", or a column such as "column Isr".

const exercises = exercisesNamed(projectFolder, []);
const laterLab = /\blab \d+|\d+번\s+실습/gi;

/** The subcommands of kafka-lab count as tools. */
function toolIn(words: readonly string[]): string | undefined {
  const call = words.join(' ');
  return /(?<![\w.-])(?:kafka-lab (?:broker |fault |clock |drill )?[a-z][a-z-]*|kafka-(?!lab)[a-z-]+)/.exec(call)?.[0];
}

const optionsIn = (words: readonly string[]) => words.flatMap((word) => /^--[a-z.-]+/.exec(word) ?? []);

function namesInCommand(command: string): readonly string[] {
  return simpleCommandsOf(command).flatMap((words) => {
    const tool = toolIn(words);
    return tool ? [tool, ...optionsIn(words).map((option) => `${tool} ${option}`)] : [];
  });
}

/** Inline code, and the lines of fenced text. */
const codeIn = (markdown: string): readonly string[] =>
  Array.from(markdown.matchAll(/```\w*\n([^`]*)```|`([^`]+)`/g)).flatMap(
    ([, block, span]) => block?.split('\n') ?? span!.replaceAll(/\s+/g, ' '),
  );

const columnsIn = (code: readonly string[]): readonly string[] =>
  code.flatMap((each) => /^\(?([A-Z][A-Za-z]+(?=:|$)|id(?=:))/.exec(each)?.[1] ?? []).map((name) => `column ${name}`);

/**
 * What a learner reads in this text of a lab. A column needs prose, because sample output explains nothing. An option
 * without a tool belongs to the tools of the same text. A sentence that points to a later lab teaches nothing.
 */
function taughtBy(parts: readonly Part[], labNumber: number): readonly string[] {
  const pointsAhead = (sentence: string) =>
    sentence.match(laterLab)?.some((name) => Number(/\d+/.exec(name)![0]) > labNumber);
  const sentences = proseIn(parts).split(/(?<=[.?]\)?\s)/);
  const code = codeIn(sentences.filter((sentence) => !pointsAhead(sentence)).join(''));
  const shown = allCommandsIn(parts.filter((part) => part.kind === 'console' && !part.isHidden));
  const tools = [...shown, ...code].flatMap(simpleCommandsOf).flatMap((words) => toolIn(words) ?? []);
  const options = code.filter((each) => each.startsWith('--')).flatMap((each) => optionsIn(each.split(' ')));
  return [
    ...[...shown, ...code].flatMap(namesInCommand),
    ...tools.flatMap((tool) => options.map((option) => `${tool} ${option}`)),
    ...columnsIn(code),
  ];
}

/** Its solution in each profile, and the columns that have its answer or that its hint names. */
function neededByExercise(id: string, language: string): readonly string[] {
  const { exercise } = exercises.find((file) => file.id === id)!;
  const { goal, hint = '' } = textsIn(exercise, language);
  const inGoal = codeIn(goal).flatMap(namesInCommand);
  const commands = exercise.profiles.flatMap((profile) =>
    filled(exercise.solution, variationOf(exercise, 0, profile).values),
  );
  return [...commands.flatMap(namesInCommand), ...columnsIn([exercise.shows ?? '', ...codeIn(hint)])].filter(
    (name) => !inGoal.includes(name),
  );
}

/** The commands that `kafka-lab drill` lists. The start of the first drill points to it. */
let inBriefing: readonly string[];
beforeAll(() => {
  const sandbox = new Sandbox();
  expect(sandbox.run(`kafka-lab drill start ${firstDrill.name} --seed 1`).stdout).toMatch(/: kafka-lab drill$/m);
  const briefing = sandbox.run('kafka-lab drill').stdout;
  sandbox.remove();
  inBriefing = briefing.match(/(?<=^ {2})kafka-lab [a-z ]+/gm)!.flatMap(namesInCommand);
});

/** Its solution, Kafka's commands that show its cause, and the columns that its hints name. */
function neededByFirstDrill(language: string): readonly string[] {
  const drill = inLanguage(new DrillCatalog(projectFolder).find(firstDrill.name)!, language);
  const looks = drill.evidence.map(({ command }) => command).filter((command) => !command.startsWith('kafka-lab'));
  const commands = [drill.command ?? '', ...looks, ...drill.withLooks.solution];
  return [...commands.flatMap(namesInCommand), ...columnsIn(codeIn(drill.texts.hints))].filter(
    (name) => !inBriefing.includes(name),
  );
}

/** Goes through the core path, and lists what the learner needs before a visible text has taught it. */
function askedTooEarly(language: string, edit?: (text: string) => string): readonly string[] {
  const taught = new Set<string>();
  const faults = new Set<string>();
  const ask = (place: string, names: readonly string[]) => {
    for (const name of names) if (!taught.has(name)) faults.add(`${place}: ${name}`);
  };
  for (const { number, lab } of coreLabs(language, edit)) {
    const read = (parts: readonly Part[]) => {
      for (const name of taughtBy(parts, number)) taught.add(name);
    };
    read(lab.intro);
    for (const step of lab.steps) {
      const place = `step ${number}.${step.number}`;
      for (const [at, part] of step.parts.entries()) {
        if (part.kind !== 'console' || !part.isHidden) continue;
        read(step.parts.slice(0, at));
        ask(place, allCommandsIn([part]).flatMap(namesInCommand));
      }
      read(step.parts);
      ask(place, allCommandsIn(step.solution ?? []).flatMap(namesInCommand));
      ask(place, columnsIn(codeIn(proseIn(step.hints.flatMap(({ parts }) => parts)))));
      read([...step.parts, ...step.shownWhenDone]);
    }
    read(lab.closing);
    for (const id of tracks.exercises[number] ?? []) ask(id, neededByExercise(id, language));
  }
  ask('first drill', neededByFirstDrill(language));
  return [...faults];
}

describe.each(['en', 'ko'])('in %s', (language) => {
  const withoutProse = (word: string) => (text: string) => text.replaceAll(new RegExp(`\`${word}[^\`]*\``, 'g'), 'it');
  const hidden = (word: string) => (text: string) =>
    withoutProse(word)(text).replaceAll(new RegExp(`\`\`\`console(?=\\n[^\`]*${word})`, 'g'), '```console hidden');

  test.each([
    ['find-stopped-brokers: kafka-broker-api-versions', hidden('kafka-broker-api-versions')],
    ['step 5.5: kafka-broker-api-versions', hidden('kafka-broker-api-versions')],
    ['find-refusing-partitions: kafka-topics --under-min-isr-partitions', hidden('--under-min-isr-partitions')],
    ['find-leaderless: kafka-topics --unavailable-partitions', hidden('--unavailable-partitions')],
    ['first drill: kafka-topics --under-replicated-partitions', hidden('--under-replicated-partitions')],
    ['end-the-outage: column Elr', (text) => text.replaceAll('`Elr`', '`Elr` (lab 15)')],
    ['count-partitions: column PartitionCount', (text) => text.replace(/^PartitionCount: .*\n/m, '')],
    ['write-with-key: kafka-console-producer --property', withoutProse('--property')],
    ['keep-for-days: kafka-configs --topic', (text) => hidden('--topic clicks')(withoutProse('--topic orders')(text))],
  ])('the search finds %s', (fault, edit) => {
    expect(askedTooEarly(language, edit)).toContain(fault);
  });

  test('the core path teaches each tool, option and column before the learner needs it', () => {
    expect(askedTooEarly(language)).toEqual([]);
  });
});
