import type { ProfileId } from '../../../base/profiles/profile';
import { defaultProfileId, modeNames, profiles } from '../../../base/profiles/profiles';
import { currentHost } from '../../../host/host';
import type { CliContext } from '../../common/command/context';
import { userTranslator } from '../../common/command/language';
import { menuKeys, runPrompt } from '../../common/command/printing/ask';

/** The answers to the questions that `init` asks if it has no flags. */
export interface InitAnswers {
  readonly profile: ProfileId;
  readonly brokers: number;
}

/** Asks on the terminal which cluster to make. @throws CliRefusal if the user cancels the questions */
export async function askForCluster(context: CliContext): Promise<InitAnswers> {
  const translate = userTranslator(context);
  return runPrompt(context, async () => {
    const answers = await currentHost().terminal.ask([
      {
        type: 'select',
        keysHelp: translate(menuKeys),
        name: 'profile',
        message: translate(['Which Kafka?']),
        default: defaultProfileId,
        choices: Object.values(profiles).map(({ id, kafkaVersion, mode }) => ({
          value: id,
          name: `${id}: Kafka ${kafkaVersion} (${modeNames[mode]})`,
        })),
      },
      {
        type: 'input',
        name: 'brokers',
        message: translate(['How many brokers?']),
        default: '3',
        validate: (text: string) =>
          /^[1-9]\d{0,2}$/.test(text) || translate(['Write a whole number from {0} to {1}.', 1, 999]),
      },
    ]);
    return {
      profile: answers.profile as ProfileId,
      brokers: Number(answers.brokers),
    };
  });
}
