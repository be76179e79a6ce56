import '../../../useNodeHost';
import { scenariosOf } from '../../../../src/features/course/labs/format/lab';
import { readLab } from '../../../../src/features/course/labs/format/readLab';
import { Sandbox } from '../../../../src/features/course/labs/running/sandbox';
import {
  failedCheck,
  runAll,
  runAndListChanges,
  solutionOf,
  writesFile,
} from '../../../../src/features/course/labs/running/solutions';
import { host } from './verdict/learner';

/** The conclusions are true without a wait that no check needs, and without a consumer that only looks. */
const needsNoCheck = /^sleep |^kafka-lab (?:clock advance|settle)|^kafka-console-consumer(?!.*--group)/s;

/**
 * The changing commands of a lab whose step passes without them.
 * @param unchecked the accepted ones, by the lab's id and the step's number
 */
export async function needlessCommands(
  text: string,
  unchecked: Readonly<Record<string, RegExp>> = {},
): Promise<readonly string[]> {
  const lab = readLab(text).lab!;
  const found: string[] = [];
  const scenario = scenariosOf(lab)[0]!;
  await Sandbox.use(host, async (sandbox) => {
    sandbox.createCluster(lab.frontMatter, scenario.profile);
    await runAll(sandbox, lab.frontMatter.variants[scenario.variant]!);
    for (const step of lab.steps) {
      await runAll(sandbox, step.setup);
      const restoreBeginning = sandbox.checkpoint('begin');
      const changes = await runAndListChanges(sandbox, solutionOf(step, scenario));
      const restoreEnd = sandbox.checkpoint('end');
      for (const [at, command] of changes.entries()) {
        const isAccepted =
          needsNoCheck.test(command) || unchecked[`${lab.frontMatter.id} ${step.number}`]?.test(command);
        if (isAccepted || writesFile(command)) continue;
        restoreBeginning();
        await runAll(sandbox, changes.toSpliced(at, 1));
        if (!failedCheck(sandbox, step)) found.push(`${step.number}: ${command}`);
      }
      restoreEnd();
    }
  });
  return found;
}
