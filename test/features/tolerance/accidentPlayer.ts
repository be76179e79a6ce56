import { english } from '../../../src/base/text/phrase';
import { accidentsOf } from '../../../src/features/tolerance/accidents';
import { failureSteps, freeSteps, outcomesOf } from '../../../src/features/tolerance/choices';
import { isServed, needsFailureForLoss, reachesGoal } from '../../../src/features/tolerance/goals';
import { linksOf } from '../../../src/features/tolerance/links';
import { momentAfter, type Scene, sceneOf } from '../../../src/features/tolerance/scenes';
import { scriptOf, scriptTexts } from '../../../src/features/tolerance/script';
import { explore } from '../../../src/features/tolerance/search';
import { layoutsOf } from '../../../src/features/tolerance/shape';
import { newSmallCluster, type SmallCluster } from '../../../src/features/tolerance/smallCluster';
import { builtStarts, presentStates } from '../../../src/features/tolerance/starts';
import { afterStep, isFailure, type Step } from '../../../src/features/tolerance/steps';
import { failureKinds, goals } from '../../../src/features/tolerance/terms';
import { newTimeline } from '../../../src/features/tolerance/timeline';
import type { Player } from '../../scenarioFiles';
import { stateText } from '../../sim/clusterPlayer';
import { shapeOf, stepsText, stepText } from './smallClusterPlayer';

/**
 * Each command begins with a new cluster of the last `shape SHAPE [layout=N]`. STEPS is a list with commas, such as
 * "cut 1 only 1>2 2>1, crash 2!". A failure with "!" follows the previous step without a pause.
 *
 *     choices STEPS          the steps that are possible afterwards
 *     failures KIND STEPS    the failures that are possible afterwards
 *     outcomes STEPS         the results of the last step
 *     verdict STEPS          which clients are served afterwards, and which goals are reached
 *     times STEPS            the time of each step in a script, in seconds
 *     head                   the commands that create the cluster
 *     script GOAL STEPS      the other commands. The steps before a ";" build the present state
 *     plainest KIND GOAL N   the steps of the first accident with N failures
 *     states KIND GOAL N     the numbers of new states with 0 to N failures
 */
export class AccidentPlayer implements Player {
  private first!: SmallCluster;

  run(command: string): readonly string[] {
    const [name, ...words] = command.split(' ');
    const [all, rest] = [words.join(' '), words.slice(1).join(' ')];
    switch (name) {
      case 'shape':
        this.first = newSmallCluster(layoutsOf(shapeOf(all))[Number(/layout=(\d)/.exec(all)?.[1] ?? 0)]!);
        return [];
      case 'choices':
        return [stepsText(freeSteps(this.after(listOf(all)), 'lose'))];
      case 'failures':
        return [stepsText(failureSteps(this.after(listOf(rest)), words[0], 'stop'))];
      case 'outcomes':
        return this.outcomes(listOf(all));
      case 'verdict':
        return [verdictOf(this.after(listOf(all)))];
      case 'times': {
        const times = this.scenes(listOf(all)).map(({ timeline }) => timeline.nowMs / 1000);
        return [[...times, ...(times.length < listOf(all).length ? ['no script'] : [])].join(', ')];
      }
      case 'head':
        return this.head();
      case 'script':
        return this.script(words[0]!, rest).slice(this.head().length);
      case 'plainest': {
        const [accident] = accidentsOf(builtStarts(this.first.facts.shape), words[0], words[1], Number(words[2]));
        return [accident?.scenes.map(exactText).join(', ') ?? 'none'];
      }
      case 'states':
        return [this.stateCounts(words).join(', ')];
      default:
        throw new Error(`unknown command: ${command}`);
    }
  }

  facts = (): ReadonlyMap<string, string> => new Map();

  private after(texts: readonly string[]): SmallCluster {
    return texts.reduce((cluster, text) => afterStep(cluster, stepOf(cluster, text)), this.first);
  }

  private outcomes(texts: readonly string[]): readonly string[] {
    const before = this.after(texts.slice(0, -1));
    return outcomesOf(before, stepOf(before, texts.at(-1)!)).map(
      ({ after }) =>
        `${stateText(after.partition)}${after.facts.usesKraft ? '' : `, controller ${after.controllerId}`}`,
    );
  }

  /** It ends before the first step that no script can play. */
  private scenes(texts: readonly string[]): readonly Scene[] {
    const scenes: Scene[] = [];
    for (const text of texts) {
      const moment = momentAfter({ cluster: this.first, timeline: newTimeline }, scenes);
      const scene = sceneOf(moment, stepOf(moment.cluster, text));
      if (!scene) break;
      scenes.push(scene);
    }
    return scenes;
  }

  private head(): readonly string[] {
    const lines = this.script('lose', '');
    return lines.slice(0, lines.indexOf(''));
  }

  private script(goal: string, text: string): readonly string[] {
    const [own, earlier = []] = text.split(/; ?/).map(listOf).reverse();
    const scenes = this.scenes([...earlier, ...own!]);
    if (scenes.length < earlier.length + own!.length) throw new Error(`no script can play: ${text}`);
    const setUp = scenes.slice(0, earlier.length);
    const start = { ...momentAfter({ cluster: this.first, timeline: newTimeline }, setUp), setUp };
    if (text && !reachesGoal(momentAfter(start, scenes).cluster, goal)) throw new Error(`no accident: ${text}`);
    const lines = scriptTexts(scriptOf({ goal, start, scenes: scenes.slice(earlier.length) }, 't'), english);
    return lines.map((line) => line.replace(/^# /, '// '));
  }

  private stateCounts([kind, goal, limit]: readonly string[]): readonly number[] {
    const starts = presentStates(this.first.facts.shape).map((cluster) => ({ cluster, note: true }));
    const counts = Array(Number(limit) + 1).fill(0);
    for (const { failureCount } of explore({ kind, goal, starts, follow: () => true }, Number(limit)))
      counts[failureCount]++;
    return counts;
  }
}

const listOf = (text: string): readonly string[] => text.split(', ').filter(Boolean);

/** The first possible step that begins with the text, or one of the faults that only build a present state. */
function stepOf(cluster: SmallCluster, text: string): Step {
  const [name, only] = text.replace('!', '').split(' only ');
  const [kind, ...ids] = name!.split(' ');
  if (['fill', 'stop', 'slow', 'stop-quorum'].includes(kind!)) return { kind, ids: ids.map(Number) };
  const possible = [
    ...freeSteps(cluster, 'lose'),
    ...failureKinds.flatMap((each) => failureSteps(cluster, each, 'lose')),
  ];
  const step =
    possible.find((each) => stepText(each) === name) ?? possible.find((each) => stepText(each).startsWith(`${name} (`));
  if (!step) throw new Error(`${text} is not among: ${stepsText(possible)}`);
  const links = only?.split(' ').map((link) => link.split('>').map(Number));
  return { ...step, links, isAtOnce: text.endsWith('!') };
}

function exactText({ step, before }: Scene): string {
  const isPartial = step.links && step.links.length < linksOf(before, step.ids[0]!).length;
  const only = isPartial ? ` only ${step.links.map((link) => link.join('>')).join(' ')}` : '';
  return `${stepText(step)}${only}${isFailure(step) && step.isAtOnce ? '!' : ''}`;
}

function verdictOf(cluster: SmallCluster): string {
  const served = [isServed(cluster, 'stop') && 'writes', isServed(cluster, 'read') && 'reads'].filter(Boolean);
  const reached = goals.filter((goal) => reachesGoal(cluster, goal));
  const risk = needsFailureForLoss(cluster) ? 'a loss needs a failure' : 'a loss may need no failure';
  return `serves ${served.join(' and ') || 'nothing'}; reached: ${reached.join(', ') || 'nothing'}; ${risk}`;
}
