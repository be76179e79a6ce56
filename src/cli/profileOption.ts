import { Option } from 'commander';
import type { ProfileId } from '../base/profiles/profile';
import { profileIds } from '../base/profiles/releases';

/** The option `--profile`. It also takes a version without its mode, such as 2.8, if only one profile fits. */
export function profileOption(description: string): Option {
  const option = new Option('--profile <profile>', description).choices(profileIds);
  const checkChoice = option.parseArg!;
  return option.argParser((text) => {
    const fitting = profileIds.filter((id) => id.startsWith(`${text}-`));
    return checkChoice(fitting.length === 1 ? fitting[0]! : text, undefined);
  });
}

/** The same option for a command that takes it several times. */
export function repeatedProfileOption(description: string): Option {
  const option = profileOption(description);
  const parseOne = option.parseArg!;
  return option.argParser((text, earlier: readonly ProfileId[] = []) => [...earlier, parseOne(text, '' as ProfileId)]);
}
