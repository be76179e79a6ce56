import type { ProfileId } from '../profiles/profile';
import { defaultProfileId, modeNames, profiles } from '../profiles/profiles';
import { visible } from '../text/visible';
import { type CliContext, CliRefusal } from './context';

/** The answers to the questions that `init` asks if it has no flags. */
export interface InitAnswers {
  readonly profile: ProfileId;
  readonly brokers: number;
  readonly clock: 'live' | 'manual';
}

/** Asks on the terminal which cluster to make. @throws CliRefusal if the user cancels the questions */
export async function askForCluster(context: CliContext): Promise<InitAnswers> {
  const { default: inquirer } = await import('inquirer');
  return runPrompt(context, async () => {
    const answers = await inquirer.prompt([
      {
        type: 'select',
        name: 'profile',
        message: 'Which Kafka?',
        default: defaultProfileId,
        choices: Object.values(profiles).map(({ id, kafkaVersion, mode }) => ({
          value: id,
          name: `${id}: Kafka ${kafkaVersion} with ${modeNames[mode]}`,
        })),
      },
      {
        type: 'input',
        name: 'brokers',
        message: 'How many brokers?',
        default: '3',
        validate: (text: string) => (/^[1-9]\d{0,2}$/.test(text) ? true : 'a number from 1 to 999'),
      },
      {
        type: 'select',
        name: 'clock',
        message: 'Whose time?',
        default: 'live',
        choices: [
          { value: 'live', name: 'live: follows the wall clock' },
          { value: 'manual', name: 'manual: moves only when you say so' },
        ],
      },
    ]);
    return {
      profile: answers.profile as ProfileId,
      brokers: Number(answers.brokers),
      clock: answers.clock as InitAnswers['clock'],
    };
  });
}

/** Asks a yes-or-no question. Enter means no. */
export async function confirm(context: CliContext, message: string): Promise<boolean> {
  const { default: inquirer } = await import('inquirer');
  return runPrompt(
    context,
    async () =>
      (await inquirer.prompt([{ type: 'confirm', name: 'yes', message: visible(message), default: false }])).yes ===
      true,
  );
}

/**
 * Flushes the output, then asks the user.
 * @throws CliRefusal at Ctrl-C: then the command does nothing
 */
export async function runPrompt<T>(context: CliContext, ask: () => Promise<T>): Promise<T> {
  context.flush();
  try {
    return await ask();
  } catch (error) {
    if (error instanceof Error && error.name === 'ExitPromptError') throw new CliRefusal('Nothing was done.');
    throw error;
  }
}
