import type { Message } from '../../../../base/text/phrase';
import { evaluateCheck, parseCheck } from '../../../common/checks/check';
import { fill, type Incident } from '../incident/scenario';
import type { Play } from '../playing/play';
import type { DrillTexts } from './drill';

// A second fault can make a sentence of the debriefing false. So a drill's text may have passages with a condition:
// "[if CONDITION]text[else]text[end]". The condition is a check or "APPLICATION works", or several joined by "and".

const passagePattern = /\[if ([^\]\n]+)\](.*?)(?:\[else\](.*?))?\[end\]/gs;

/** The conditions that are true at the time of the alert, with the values of their placeholders. */
export function trueConditions(atAlert: Play, incidents: readonly Incident[]): ReadonlySet<string> {
  const conditions = incidents.flatMap(filledConditions);
  return new Set(conditions.filter((condition) => partsOf(condition).every((part) => holds(atAlert, part) === true)));
}

/** Keeps the true version of each passage. The placeholders of `text` must be filled. */
export function withTruePassages(text: string, conditions: ReadonlySet<string>): string {
  return text
    .replace(passagePattern, (_, condition: string, ifTrue: string, ifFalse = '') =>
      conditions.has(condition) ? ifTrue : ifFalse,
    )
    .trimEnd();
}

/** For `lab lint`: the conditions of a drill that cannot be evaluated. */
export function conditionErrors(atAlert: Play, incident: Incident): readonly Message[] {
  return filledConditions(incident)
    .flatMap(partsOf)
    .map((part) => holds(atAlert, part))
    .filter((result) => typeof result !== 'boolean');
}

/** For `lab lint`: only the conditions of the original are evaluated, so a translation must not have others. */
export function translatedConditionErrors(original: DrillTexts, translation: DrillTexts): readonly Message[] {
  const known = conditionsIn(original);
  return conditionsIn(translation)
    .filter((condition) => !known.includes(condition))
    .map((condition) => ['the original has no passage with the condition {0}', condition]);
}

function conditionsIn(texts: DrillTexts): readonly string[] {
  return Object.values(texts).flatMap((text: string) => [...text.matchAll(passagePattern)].map(([, each]) => each!));
}

function filledConditions({ file, values }: Incident): readonly string[] {
  return conditionsIn(file.drill.texts).map((condition) => fill(condition, values));
}

function partsOf(condition: string): readonly string[] {
  return condition.split(' and ');
}

/** Returns a message if the text is no condition. */
function holds(play: Play, text: string): boolean | Message {
  const application = play.state.applications.find(({ name }) => text === `${name} works`);
  if (application) return application.state === 'working';
  const check = parseCheck(text);
  return check.ok ? play.read((view) => evaluateCheck(view, check.value).passed) : check.error;
}
