import type { ProfileId } from '../../../../base/profiles/profile';
import { blocksIn, type Lab, type Scenario, scenariosOf } from '../format/lab';
import { readConsoleGroups } from '../format/readLab';
import {
  actionsOf,
  type BlockOutput,
  type Difference,
  differencesOf,
  type LabAction,
  runBlock,
  showsOutputOfVariant,
} from './runBlocks';
import { Sandbox, type SandboxHost, withShell } from './sandbox';
import type { ScenarioOutput } from './update';

/** A Markdown file whose commands are run. */
export interface RunnableFile {
  readonly text: string;
  /** Undefined if the file is not a lab. */
  readonly lab: Lab | undefined;
}

/**
 * Runs the commands of a file. A lab runs once for each profile and variant (alternative set-up). Any other file runs
 * once, with '' as its profile.
 */
export async function runFile(
  host: SandboxHost,
  { text, lab }: RunnableFile,
  language = 'en',
): Promise<readonly ScenarioOutput[]> {
  const localizedHost: SandboxHost = {
    ...withShell(host, host.allowsShell),
    runCall: (call) => host.runCall({ ...call, language }),
  };
  const scenarios: readonly Scenario[] = lab ? scenariosOf(lab) : [{ profile: '', variant: 0 }];
  const results: ScenarioOutput[] = [];
  for (const scenario of scenarios) {
    const actions = lab
      ? actionsOf(lab, scenario)
      : blocksIn(readConsoleGroups(text), scenario).map((block): LabAction => ({ kind: 'block', block }));
    const blocks: BlockOutput[] = [];
    await Sandbox.use(localizedHost, async (sandbox) => {
      if (lab) sandbox.createCluster(lab.frontMatter, scenario.profile as ProfileId);
      // A 'command' is a set-up command. A 'block' has commands with their expected output. The other kinds of action
      // only mark the lab's steps, so they are skipped.
      for (const action of actions)
        if (action.kind === 'command') await sandbox.run(action.command);
        else if (action.kind === 'block') blocks.push(await runBlock(sandbox, action.block));
    });
    results.push({ ...scenario, blocks });
  }
  return results;
}

/** The commands whose actual output differs from the expected output in the file. */
export function differencesIn(
  results: readonly ScenarioOutput[],
): readonly (Difference & { readonly profile: string })[] {
  return results.flatMap(({ profile, variant, blocks }) =>
    blocks
      .filter(({ block }) => showsOutputOfVariant({ profile, variant }, block))
      .flatMap((block) => differencesOf(block).map((difference) => ({ profile, ...difference }))),
  );
}
