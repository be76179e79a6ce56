import { readCall } from '../../../../../src/cli/readCall';
import { answerCall } from '../../../../../src/entry/commands';
import { evaluateCheck, queryValue } from '../../../../../src/features/common/checks/check';
import { LabAttempt } from '../../../../../src/features/course/labs/attempt/labAttempt';
import { Sandbox } from '../../../../../src/features/course/labs/running/sandbox';
import {
  commandsIn,
  failedCheck,
  firstUnsolvableStepIn,
  runAll,
  sandboxFingerprint,
  setupAndSolution,
  solutionOf,
} from '../../../../../src/features/course/labs/running/solutions';
import { activeLab } from '../../../../../src/storage/locations/clusterPaths';
import { withSession } from '../../../../../src/storage/sessions/openSessions';
import { plainCommand } from '../../../../cli/plainCommand';
import { projectFolder } from '../../../../process/sandbox';
import { choices, generatedWays, liveServer } from './otherWays';
import { TypedShell } from './prompt';

// A learner who takes each step of a lab in other right ways, and then types slips and harmless commands before each of
// its commands. The judge runs the same commands on a cluster of its own. It uses no code of the verdicts, so this file
// also runs in a checkout of an earlier release.

export const host = {
  runCall: (call) => answerCall({ ...call, givesUpAfterMs: 15 * 60_000 }),
  invocation: plainCommand().invocation,
  readCall,
  withCluster: (path, action) => withSession(path, plainCommand().streams, action),
  wallClock: Date.now,
  packageFolder: projectFolder,
};

const harmless = [
  'ls',
  'kafka-lab status',
  'kafka-lab events --last 3',
  'kafka-lab explain isr',
  'kafka-topics --help',
];

/** A slip that `hitsOther` may get a remark although the step can still be solved. */
const slips = [
  { hitsOther: true, from: /(?<=kafka-lab (?:broker|fault) [a-z-]+ )[1-3]\b/, to: (id) => String((id % 3) + 1) },
  {
    hitsOther: true,
    from: /(?<=--topic |--entity-name (?=[a-z])|kafka-lab (?:produce|ledger) )\w+/,
    to: (name) => `${name}x`,
  },
  { hitsOther: true, from: /(?<=--partition )\d/, to: (number) => String(Number(number) + 1) },
  { hitsOther: true, from: /(?<=--election-type )\w+/, to: (type) => (type === 'unclean' ? 'preferred' : 'unclean') },
  { hitsOther: false, from: /(?<=--bootstrap-server )localhost:\d+(?![\d,])/, to: () => 'localhost:9099' },
  {
    hitsOther: false,
    from: / --(?:from-beginning|(?:replica-assignment|throttle|acks|election-type|add-config|offset|group) \S+)/,
    to: () => '',
  },
];

/** With another target, these commands can end well and change nothing. The learner has still missed the step's. */
const silentMiss = /^(?:kafka-lab fault|kafka-leader-election) /;

export interface Tally {
  otherWays: number;
  slips: number;
  remarks: number;
  harmless: number;
  /** A slip without a remark, or a step that ended at the wrong command. */
  readonly missed: string[];
  readonly falseAlarms: string[];
}

export const newTally = (): Tally => ({ otherWays: 0, slips: 0, remarks: 0, harmless: 0, missed: [], falseAlarms: [] });

/** What a learner can see of a command's success. A consumer logs an error also at the end of its --timeout-ms. */
function troubleOf(command: string, { output, exitCode }): string {
  // A filter behind the tool hides its exit code.
  if (exitCode !== 0 || /^Exception in thread "main"/m.test(output)) return 'exit';
  if (command.includes('-console-consumer')) return /total of 0 /.test(output) ? 'nothing read' : '';
  return /\] ERROR |^Error: /m.test(output) ? 'error' : '';
}

/** Returns the commands with their servers, and the number of those that have failed. */
async function runWay(judge: Sandbox, way: readonly string[]): Promise<{ commands: string[]; troubles: number }> {
  const commands: string[] = [];
  let troubles = 0;
  for (const each of way) {
    const command = each.replace(liveServer, () => {
      const live = judge.read((view) =>
        view.nodes().findLast((node) => node.role !== 'controller' && node.process === 'running'),
      );
      return `localhost:${live?.port}`;
    });
    commands.push(command);
    if (troubleOf(command, await judge.run(command)) !== '') troubles++;
  }
  return { commands, troubles };
}

export async function takeLab(id: string, language: string, tally: Tally): Promise<void> {
  const shell = await TypedShell.open();
  await shell.type(`kafka-lab lab start ${id} --lang ${language}`);
  const attempt = () => LabAttempt.find(host, shell.home, activeLab(shell.home)!)!;
  const { lab, progress: scenario } = attempt();
  const type = async (command: string) => {
    const before = attempt().stepProgress;
    const printed = (await shell.type(command)).replaceAll(/^(?:\[2026|\tat ).*\n/gm, '');
    const after = attempt().stepProgress;
    const hasRemark = /^✗ /m.test(printed) || after.failedChecks > before.failedChecks;
    return { printed, hasRemark, isDone: after.doneMs !== null };
  };
  await Sandbox.use(host, async (judge) => {
    judge.createCluster(lab.frontMatter, scenario.profile);
    await runAll(judge, lab.frontMatter.variants[scenario.variant]!);
    for (const [index, step] of lab.steps.entries()) {
      await runAll(judge, step.setup);
      const solution = solutionOf(step, scenario);
      const canGoOn = async () =>
        !failedCheck(judge, step) &&
        !(await firstUnsolvableStepIn(judge, lab.steps.slice(index + 1), (each) => setupAndSolution(each, scenario)));
      const isSolvable = async (position: number) => {
        // A task has more ways than its solution. Only an event or a loss that it forbids is surely a mistake.
        const bans = step.checks.filter(({ text }) => /^happened .* none$|^no record/.test(text));
        if (step.solution) return judge.read((view) => bans.every((check) => evaluateCheck(view, check).passed));
        const restore = judge.checkpoint('slip');
        for (const wait of [[], ['kafka-lab clock advance 20s']])
          for (const from of new Set([position, position + 1, ...solution.keys(), solution.length])) {
            restore();
            await runAll(judge, [...wait, ...solution.slice(from)]);
            if (await canGoOn()) return true;
          }
        return false;
      };
      const place = (command: string) => `${id} (${language}), step ${step.number}: ${command}`;
      const trySlips = async (command: string, position: number) => {
        const restoreJudge = judge.checkpoint('before');
        const fingerprint = sandboxFingerprint(judge);
        const expectedTrouble = troubleOf(command, await judge.run(command));
        const restoreLearner = shell.checkpoint();
        for (const { from, to, hitsOther } of slips) {
          const slip = command.replace(from, to);
          // A slip that writes a file would change it for the commands after it.
          if (slip === command || />/.test(command)) continue;
          restoreJudge();
          const trouble = troubleOf(slip, await judge.run(slip));
          const hasFailed = trouble !== '' && (trouble !== expectedTrouble || slip.includes(':9099'));
          const hasChanged = sandboxFingerprint(judge) !== fingerprint;
          const { printed, hasRemark, isDone } = await type(slip);
          tally.slips++;
          if (hasRemark) tally.remarks++;
          const mayRemark = trouble !== '' || (hitsOther && (hasChanged || silentMiss.test(slip)));
          const isWrong = hasFailed || (hasChanged && (!hasRemark || !mayRemark) && !(await isSolvable(position)));
          const endsTooEarly = isDone && hasFailed && !step.solution;
          if ((isWrong && !hasRemark && !isDone) || endsTooEarly) tally.missed.push(`${place(slip)}\n${printed}`);
          if (hasRemark && !isWrong && !mayRemark) tally.falseAlarms.push(`${place(slip)}\n${printed}`);
          restoreLearner();
        }
        restoreJudge();
      };
      const expectSilence = async (command: string, mayEnd: boolean) => {
        const { printed, hasRemark, isDone } = await type(command);
        if (hasRemark) tally.falseAlarms.push(`${place(command)}\n${printed}`);
        if (isDone && !mayEnd) tally.missed.push(`${place(command)} has ended the step`);
      };
      const answer = ({ query }) =>
        shell.type(`kafka-lab lab answer ${(query && attempt().read((view) => queryValue(view, query))) || 1}`);
      const tryOtherWays = async () => {
        const [restoreJudge, restoreLearner] = [judge.checkpoint('before'), shell.checkpoint()];
        const expected = await runWay(judge, solution);
        const solved = sandboxFingerprint(judge);
        const chosen = (choices[`${id}.${step.number}`] ?? []).map((choose) => choose(solution));
        for (const way of [...chosen, ...generatedWays(solution)]) {
          restoreJudge();
          const { commands, troubles } = await runWay(judge, way);
          const isRight =
            chosen.includes(way) ||
            (troubles === expected.troubles && (sandboxFingerprint(judge) === solved || (await canGoOn())));
          if (!isRight) continue;
          tally.otherWays++;
          while (attempt().unansweredQuestion) await answer(attempt().unansweredQuestion);
          for (const command of commands) await expectSilence(command, true);
          if (attempt().stepProgress.doneMs === null)
            tally.missed.push(place(`is not done after ${commands.join('; ')}`));
          restoreLearner();
        }
        restoreJudge();
      };
      await tryOtherWays();
      let position = 0;
      for (const part of [...step.parts, ...(step.solution ?? [])]) {
        if (part.kind === 'question') await answer(part);
        for (const command of commandsIn([part], scenario)) {
          if (attempt().stepProgress.doneMs === null) {
            const look = harmless[tally.harmless++ % harmless.length]!;
            // The step may ask for the same look.
            const [program, verb] = look.split(' ');
            if (!solution.some((each) => each.startsWith(`${program} ${verb}`))) await expectSilence(look, false);
            await trySlips(command, position);
            await expectSilence(command, step.solution !== undefined || position === solution.length - 1);
          } else await shell.type(command);
          await judge.run(command);
          position++;
        }
      }
      if (solution.length > 0 && attempt().stepProgress.doneMs === null) tally.missed.push(place('is not done'));
      await shell.type('kafka-lab lab next');
    }
  });
}
