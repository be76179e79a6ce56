import type { History } from '../../../../sim/model/history';
import type { StoredCluster } from '../../../../sim/model/storedCluster';
import { evaluateCheck } from '../../../common/checks/check';
import { uncleanElection } from '../../../common/harm/settingRisks';
import type { Exercise } from '../format/exercise';
import { type Change, changesBetween, type Facts, factsOf } from './facts';
import { type Condition, conditionOf, Goal } from './goal';
import { isThrottle, type TopicSetting, topicSettingOf } from './settings';

/**
 * How an exercise judges one change of the cluster.
 * - `asked`: the goal asks for the change.
 * - `care`: the change is harmless and may stay, such as a test record.
 * - `detour`: the exercise stays open until the learner takes the change back, such as a throttle. It costs nothing.
 * - `miss`: the exercise counts as not known, such as after a shorter retention that the goal does not ask for.
 */
type Rating = 'asked' | 'care' | 'detour' | 'miss';

/** The cluster at one moment, compared with the set-up and with the goal. */
export class Attempt {
  readonly facts: Facts;
  readonly changes: readonly Change[];
  readonly goal: Goal;
  readonly failed: readonly Condition[];

  constructor(
    readonly view: StoredCluster,
    private readonly exercise: Exercise,
    readonly startFacts: Facts,
    readonly history: History = view.past,
  ) {
    const [checks, alternative] = [exercise.checks.map(conditionOf), exercise.alternative?.map(conditionOf)];
    const otherEnd = alternative?.every((each) => this.holds(each)) ? alternative : undefined;
    this.facts = factsOf(view);
    this.changes = changesBetween(startFacts, this.facts);
    this.goal = new Goal([...checks, ...(otherEnd ?? [])], exercise.changes);
    this.failed = otherEnd ? [] : checks.filter((each) => !this.holds(each));
  }

  changesRated(rating: Rating): readonly Change[] {
    return this.changes.filter((change) => this.ratingOf(change) === rating);
  }

  private holds(condition: Condition): boolean {
    return evaluateCheck(this.view, condition).passed;
  }

  private ratingOf(change: Change): Rating {
    const { name, before, after, isLasting } = change;
    if (this.goal.allows(name, before !== undefined)) return 'asked';
    if (/^records \S+ written$/.test(name)) return this.hasSameAnswer() ? 'care' : 'miss';
    if (isLasting) return 'miss';
    if (isThrottle(change) || name === 'access') return 'detour';
    if (name.endsWith(` config ${uncleanElection}`) && before === undefined && after === 'false') return 'care';
    const setting = topicSettingOf(this.view, change);
    if (setting) return this.ratingOfSetting(change, setting);
    // A further topic is there for a test, unless it is the goal's topic with a wrong name.
    if (/^topic \S+$/.test(name)) return this.lacksTopic() ? 'miss' : 'detour';
    const followsRestart = name.endsWith(' leader') && this.changes.some((each) => /^node \d+$/.test(each.name));
    return followsRestart && after !== 'none' ? 'detour' : 'miss';
  }

  private ratingOfSetting({ before, after }: Change, { topic, setting, isSame, isLessSafe }: TopicSetting): Rating {
    const { goal, startFacts } = this;
    if (!(`topic ${topic}` in startFacts)) return isLessSafe && goal.isAboutTopic(topic) ? 'miss' : 'care';
    if (goal.deletes(`topic ${topic}`)) return 'care';
    if (isSame) return after === undefined ? 'detour' : 'care';
    if (setting === uncleanElection && goal.allows(`records ${topic} lost`) && !this.forbidsLoss()) return 'detour';
    const isInWrongSetting = this.failed.some(
      ({ property, pattern }) => property.startsWith('config ') && pattern.values[0] === after,
    );
    return isLessSafe || isInWrongSetting || before !== undefined || !goal.isAboutTopic(topic) ? 'miss' : 'detour';
  }

  /** A test write can change what a question asks for, such as a lag. */
  private hasSameAnswer(): boolean {
    const { answer, given } = this.exercise;
    return !answer || given.every((text) => this.holds(conditionOf(text)));
  }

  private lacksTopic(): boolean {
    return this.failed.some(({ owner }) => owner.startsWith('topic ') && !(owner in this.facts));
  }

  private forbidsLoss(): boolean {
    return this.goal.conditions.some(({ property, pattern }) => property === 'lost' && pattern.operator === 'none');
  }
}
