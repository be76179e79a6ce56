import { inLanguage } from '../format/catalog';
import { fill, type Scenario } from '../incident/scenario';

/** What introduces a drill. It says nothing about the cause. */
export interface Story {
  readonly name?: string;
  readonly text?: string;
  /** The first command to type. */
  readonly command: string;
}

/** It fits every incident, so it reveals nothing. */
export const neutralCommand = 'kafka-lab drill apps';

/** The set-up must have run, because it adds values to the scenario. */
export function storyOf({ incidents: [{ file, values }] }: Scenario, language: string): Story {
  const { name, story, command = neutralCommand } = inLanguage(file, language);
  return { ...(name && { name }), ...(story && { text: fill(story, values) }), command: fill(command, values) };
}
