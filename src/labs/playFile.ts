import type { ProfileId } from '../profiles/profile';
import { blocksIn, type Lab, type Setting } from './lab';
import { type Act, actsOf, type Difference, differencesOf, isComparedIn, type PlayedBlock, playBlock } from './play';
import { readConsoleGroups } from './readLab';
import { type Host, Stage } from './stage';
import type { PlayedSetting } from './update';

/** A Markdown file whose commands are run. */
export interface PlayedFile {
  readonly text: string;
  /** Undefined if the file is not a lab. */
  readonly lab: Lab | undefined;
}

/** Runs the commands of a file: once, or for a lab once in each profile and variant. */
export async function playFile(
  host: Host,
  { text, lab }: PlayedFile,
  language = 'en',
): Promise<readonly PlayedSetting[]> {
  const { at, wallClock, installedAt } = host;
  const speaking: Host = { at, wallClock, installedAt, answer: (call) => host.answer({ ...call, language }) };
  const settings: readonly Setting[] = lab
    ? lab.front.profiles.flatMap((profile) => lab.front.variants.map((_, variant) => ({ profile, variant })))
    : [{ profile: '', variant: 0 }];
  const played: PlayedSetting[] = [];
  for (const setting of settings) {
    const acts = lab
      ? actsOf(lab, setting)
      : blocksIn(readConsoleGroups(text), setting).map((block): Act => ({ kind: 'block', block }));
    const blocks: PlayedBlock[] = [];
    await Stage.use(speaking, async (stage) => {
      if (lab) stage.makeCluster(lab.front, setting.profile as ProfileId);
      for (const act of acts)
        if (act.kind === 'command') await stage.run(act.command);
        else if (act.kind === 'block') blocks.push(await playBlock(stage, act.block));
    });
    played.push({ ...setting, blocks });
  }
  return played;
}

/** The answers in a file that differ from the output of their commands. */
export function differencesIn(
  played: readonly PlayedSetting[],
): readonly (Difference & { readonly profile: string })[] {
  return played.flatMap(({ profile, variant, blocks }) =>
    blocks
      .filter(({ block }) => isComparedIn({ profile, variant }, block))
      .flatMap((block) => differencesOf(block).map((difference) => ({ profile, ...difference }))),
  );
}
