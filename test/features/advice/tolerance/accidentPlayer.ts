import { english } from '../../../../src/base/text/phrase';
import {
  failureTransitions,
  freeTransitions,
  outcomesOf,
} from '../../../../src/features/advice/tolerance/model/choices';
import { isServed, needsFailureForLoss, reachesGoal } from '../../../../src/features/advice/tolerance/model/goals';
import { linksOf } from '../../../../src/features/advice/tolerance/model/links';
import { presentStates } from '../../../../src/features/advice/tolerance/model/presentStates';
import { layoutsOf } from '../../../../src/features/advice/tolerance/model/shape';
import { newSmallCluster, type SmallCluster } from '../../../../src/features/advice/tolerance/model/smallCluster';
import {
  afterTransition,
  countsAsFailure,
  type Transition,
} from '../../../../src/features/advice/tolerance/model/transitions';
import { accidentsOf } from '../../../../src/features/advice/tolerance/script/accidents';
import { type Episode, episodeOf, momentAfter } from '../../../../src/features/advice/tolerance/script/episodes';
import { scriptOf, scriptTexts } from '../../../../src/features/advice/tolerance/script/script';
import { builtStarts } from '../../../../src/features/advice/tolerance/script/starts';
import { newTimeline } from '../../../../src/features/advice/tolerance/script/timeline';
import { explore } from '../../../../src/features/advice/tolerance/search/search';
import { failureKinds, goals } from '../../../../src/features/advice/tolerance/terms';
import type { Player } from '../../../scenarioFiles';
import { stateText } from '../../../sim/clusterPlayer';
import { shapeOf, stepsText, transitionText } from './smallClusterPlayer';

/**
 * Each command begins with a new cluster of the last `shape SHAPE [layout=N]`. STEPS is a list with commas, such as
 * "cut 1 only 1>2 2>1, crash 2!". A failure with "!" follows the previous transition without a pause.
 *
 *     choices STEPS          the transitions that are possible afterwards
 *     failures KIND STEPS    the failures that are possible afterwards
 *     outcomes STEPS         the results of the last transition
 *     verdict STEPS          which clients are served afterwards, and which goals are reached
 *     times STEPS            the time of each transition in a script, in seconds
 *     head                   the commands that create the cluster
 *     script GOAL STEPS      the other commands. The transitions before a ";" build the present state
 *     plainest KIND GOAL N   the transitions of the first accident with N failures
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
        return [stepsText(freeTransitions(this.after(listOf(all)), 'lose'))];
      case 'failures':
        return [stepsText(failureTransitions(this.after(listOf(rest)), words[0], 'stop'))];
      case 'outcomes':
        return this.outcomes(listOf(all));
      case 'verdict':
        return [verdictOf(this.after(listOf(all)))];
      case 'times': {
        const times = this.episodes(listOf(all)).map(({ timeline }) => timeline.nowMs / 1000);
        return [[...times, ...(times.length < listOf(all).length ? ['no script'] : [])].join(', ')];
      }
      case 'head':
        return this.head();
      case 'script':
        return this.script(words[0]!, rest).slice(this.head().length);
      case 'plainest': {
        const [accident] = accidentsOf(builtStarts(this.first.facts.shape), words[0], words[1], Number(words[2]));
        return [accident?.episodes.map(exactText).join(', ') ?? 'none'];
      }
      case 'states':
        return [this.stateCounts(words).join(', ')];
      default:
        throw new Error(`unknown command: ${command}`);
    }
  }

  facts = (): ReadonlyMap<string, string> => new Map();

  private after(texts: readonly string[]): SmallCluster {
    return texts.reduce((cluster, text) => afterTransition(cluster, stepOf(cluster, text)), this.first);
  }

  private outcomes(texts: readonly string[]): readonly string[] {
    const before = this.after(texts.slice(0, -1));
    return outcomesOf(before, stepOf(before, texts.at(-1)!)).map(
      ({ after }) =>
        `${stateText(after.partition)}${after.facts.usesKraft ? '' : `, controller ${after.controllerId}`}`,
    );
  }

  /** It ends before the first transition that no script can play. */
  private episodes(texts: readonly string[]): readonly Episode[] {
    const episodes: Episode[] = [];
    for (const text of texts) {
      const moment = momentAfter({ cluster: this.first, timeline: newTimeline }, episodes);
      const episode = episodeOf(moment, stepOf(moment.cluster, text));
      if (!episode) break;
      episodes.push(episode);
    }
    return episodes;
  }

  private head(): readonly string[] {
    const lines = this.script('lose', '');
    return lines.slice(0, lines.indexOf(''));
  }

  private script(goal: string, text: string): readonly string[] {
    const [own, earlier = []] = text.split(/; ?/).map(listOf).reverse();
    const episodes = this.episodes([...earlier, ...own!]);
    if (episodes.length < earlier.length + own!.length) throw new Error(`no script can play: ${text}`);
    const setUp = episodes.slice(0, earlier.length);
    const start = { ...momentAfter({ cluster: this.first, timeline: newTimeline }, setUp), setUp };
    if (text && !reachesGoal(momentAfter(start, episodes).cluster, goal)) throw new Error(`no accident: ${text}`);
    const lines = scriptTexts(scriptOf({ goal, start, episodes: episodes.slice(earlier.length) }, 't'), english);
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

/** The first possible transition that begins with the text, or one of the faults that only build a present state. */
function stepOf(cluster: SmallCluster, text: string): Transition {
  const [name, only] = text.replace('!', '').split(' only ');
  const [kind, ...ids] = name!.split(' ');
  if (['fill', 'stop', 'slow', 'stop-quorum'].includes(kind!)) return { kind, ids: ids.map(Number) };
  const possible = [
    ...freeTransitions(cluster, 'lose'),
    ...failureKinds.flatMap((each) => failureTransitions(cluster, each, 'lose')),
  ];
  const transition =
    possible.find((each) => transitionText(each) === name) ??
    possible.find((each) => transitionText(each).startsWith(`${name} (`));
  if (!transition) throw new Error(`${text} is not among: ${stepsText(possible)}`);
  const links = only?.split(' ').map((link) => link.split('>').map(Number));
  return { ...transition, links, isAtOnce: text.endsWith('!') };
}

function exactText({ transition, before }: Episode): string {
  const isPartial = transition.links && transition.links.length < linksOf(before, transition.ids[0]!).length;
  const only = isPartial ? ` only ${transition.links.map((link) => link.join('>')).join(' ')}` : '';
  return `${transitionText(transition)}${only}${countsAsFailure(transition) && transition.isAtOnce ? '!' : ''}`;
}

function verdictOf(cluster: SmallCluster): string {
  const served = [isServed(cluster, 'stop') && 'writes', isServed(cluster, 'read') && 'reads'].filter(Boolean);
  const reached = goals.filter((goal) => reachesGoal(cluster, goal));
  const risk = needsFailureForLoss(cluster) ? 'a loss needs a failure' : 'a loss may need no failure';
  return `serves ${served.join(' and ') || 'nothing'}; reached: ${reached.join(', ') || 'nothing'}; ${risk}`;
}
