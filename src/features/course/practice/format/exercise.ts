import {
  array,
  getDotPath,
  type InferOutput,
  minLength,
  optional,
  picklist,
  pipe,
  record,
  safeParse,
  strictObject,
  string,
  transform,
  union,
} from 'valibot';
import { parse } from 'yaml';
import { profileIds } from '../../../../base/profiles/releases';
import { wholeNumber } from '../../../../base/schemas';
import { translationOf } from '../../../../base/text/language';
import { phraseOf } from '../../../../base/text/phrase';
import { CliRefusal } from '../../../common/command/context';
import { exceededYamlLimit } from '../../labs/format/yamlLimits';

// docs/reference/exercise-format.md describes the fields.

const lines = optional(array(string()), []);
const commands = pipe(array(string()), minLength(1));
const numberFrom = (min: number, max: number) => pipe(string(), transform(Number), wholeNumber(min, max));
const texts = { title: string(), goal: string(), hint: optional(string()), after: optional(string()) };

const exerciseSchema = strictObject({
  ...texts,
  level: optional(numberFrom(1, 3), '1'),
  profiles: optional(pipe(array(picklist(profileIds)), minLength(1)), [...profileIds]),
  brokers: optional(numberFrom(2, 6), '4'),
  config: optional(record(string(), string()), {}),
  values: optional(pipe(array(record(string(), string())), minLength(1)), [{}]),
  setup: lines,
  given: lines,
  checks: lines,
  alternative: optional(commands),
  answer: optional(
    pipe(
      union([string(), commands]),
      transform((spellings) => [spellings].flat()),
    ),
  ),
  shows: optional(string()),
  changes: lines,
  solution: commands,
  other: commands,
  wrong: commands,
  ko: optional(strictObject(texts)),
});

export type Exercise = InferOutput<typeof exerciseSchema>;

/** @param path names the file in an error. @throws CliRefusal */
export function readExercise(text: string, path: string): Exercise {
  const { success, output, issues } = safeParse(exerciseSchema, yamlOf(text, path));
  if (!success) {
    const field = getDotPath(issues[0]) ?? 'goal';
    throw new CliRefusal(['{0}: the field {1} is missing, unknown or has a wrong value', path, field]);
  }
  if ((output.answer === undefined) === (output.checks.length === 0))
    throw new CliRefusal(['{0}: an exercise needs either checks or an answer', path]);
  return output;
}

function yamlOf(text: string, path: string): unknown {
  const exceeded = exceededYamlLimit(text);
  if (exceeded) throw new CliRefusal(['{0}: {1}', path, exceeded.message]);
  try {
    // Each value stays a text, so that 0.10 or a long number reaches a command as it was written.
    return parse(text, { schema: 'failsafe', logLevel: 'error' });
  } catch (error) {
    throw new CliRefusal(['{0}: {1}', path, String(phraseOf(error)).split(':\n')[0]!]);
  }
}

export function textsIn(exercise: Exercise, language: string): Pick<Exercise, keyof typeof texts> {
  return translationOf(exercise.ko ? { ko: exercise.ko } : {}, language) ?? exercise;
}
