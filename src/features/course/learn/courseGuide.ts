import { languageCodes } from '../../../base/text/language';
import { currentHost } from '../../../host/host';
import { latestLab, progressOfLab } from '../../../storage/files/labProgress';
import { activityIn, currentActivity } from '../../common/activity/current';
import type { PromptGuide } from '../../common/activity/promptGuide';
import type { CliContext } from '../../common/command/context';
import { userLanguage, userTranslator } from '../../common/command/language';
import { printWrapped } from '../../common/command/printing/output';
import { courseLabs } from '../labs/catalog/course';
import { skipExercises } from '../practice/round/skippedOffers';
import {
  anyRound,
  type CoursePlan,
  coursePlan,
  type Offer,
  progressSentences,
  type Reading,
  realClusterReading,
  summaryReading,
} from './coursePlan';
import { storedChoices, workTimeIn } from './learnerHome';
import { endOfCorePath } from './summary';

/** The language of the page, or else the person's. */
export function courseLanguage(context: CliContext): string {
  if (!currentHost().isInstalled) return userLanguage(context);
  const { home } = context;
  const language =
    context.chosenLanguage ??
    storedChoices().language ??
    activityIn(home).language() ??
    latestLab(home)?.language ??
    userLanguage(context);
  return languageCodes.find((code) => code === language) ?? 'en';
}

export const planOf = (context: CliContext): CoursePlan =>
  coursePlan(context, courseLabs(context.packageFolder, userLanguage(context)));

export const progressLine = (context: CliContext, plan: CoursePlan): string =>
  progressSentences(plan).map(userTranslator(context)).join(' ');

/** A lab or a round would go on in the language in which it began. */
export const inCourseLanguage = (context: CliContext, command: string): string =>
  `${command} --lang ${userLanguage(context)}`;

const readings: readonly Reading[] = [summaryReading, realClusterReading];

/** The end of the core path comes before all else, until the learner has gone on to a drill or to another lab. */
function readingsAtEnd({ labs, progress }: CoursePlan): readonly Reading[] {
  const active = labs.find(({ isActive }) => isActive);
  const hasGoneOn = active ? !active.lab.isCore : progress.drillsFinished > 0;
  return progress.isAtEndOfCorePath && !hasGoneOn ? readings : [];
}

/** Leads the prompt of `kafka-lab learn`. Whenever the learner has finished something, it offers the next thing. */
export class CourseGuide implements PromptGuide {
  readonly firstLine: string | undefined;
  /** The commands of the offers that the learner has skipped or read at this prompt. */
  private readonly skipped = new Set<string>();
  private offered: (Reading & Pick<Offer, 'owedIds'>) | undefined;
  private hasShownStep = false;
  private shownProgress = '';
  private storedLanguage = storedChoices().language;

  constructor(
    private readonly context: CliContext,
    beginsWithMenu = false,
  ) {
    this.firstLine = beginsWithMenu ? 'menu' : this.begin();
  }

  /** Unfinished work and the first lab need no offer. Returns their command. */
  private begin(): string | undefined {
    const { context } = this;
    const plan = planOf(context);
    const next = plan.offers[0]!;
    if (!next.isUnfinished && workTimeIn(context.home) > 0) return undefined;
    this.printProgress(plan);
    if (next.isUnfinished) printWrapped(context, next.title);
    return inCourseLanguage(context, next.command);
  }

  offer(): boolean {
    const { context } = this;
    this.followLanguage();
    this.offered = undefined;
    if (currentActivity().isUnfinished()) return this.offerNextStep();
    const plan = planOf(context);
    const offers = [...readingsAtEnd(plan), ...plan.offers];
    this.offered = offers.find(({ command }) => !this.skipped.has(command)) ?? offers.at(-1)!;
    context.out('');
    if (this.offered === summaryReading) printWrapped(context, endOfCorePath(plan)!);
    this.printProgress(plan);
    printWrapped(context, ['Next: {0}', this.offered.title]);
    printWrapped(context, ['Press Enter to begin, or type skip, menu or quit.']);
    return true;
  }

  lineFor(typed: string): string {
    const { offered } = this;
    this.hasShownStep = typed === this.firstLine || ['goal', 'menu'].includes(typed) || offered !== undefined;
    // The learner leaves a round, and must not get it again at once.
    if (typed === 'quit') this.skipped.add(anyRound.command);
    if (!offered || !['next', 'skip', 'goal'].includes(typed)) return typed;
    const isRead = typed === 'next' && readings.includes(offered);
    if (typed === 'skip' || isRead) this.skipped.add(offered.command);
    if (typed === 'skip' && offered.owedIds) skipExercises(this.context.home, offered.owedIds);
    return typed === 'next' ? inCourseLanguage(this.context, offered.command) : '';
  }

  /** The text of a step asks for its commands, also if the learner ran them yesterday. */
  private offerNextStep(): boolean {
    const { labId } = currentActivity();
    const progress = labId === undefined ? undefined : progressOfLab(this.context.home, labId);
    const isDone = typeof progress?.steps[progress.step]?.doneMs === 'number';
    if (isDone && this.hasShownStep) printWrapped(this.context, ['You have done this step. Enter goes on.']);
    return isDone;
  }

  /** `kafka-lab learn --lang` also works at this prompt. */
  private followLanguage(): void {
    const { language } = storedChoices();
    if (language !== undefined && language !== this.storedLanguage) this.context.chosenLanguage = language;
    this.storedLanguage = language;
  }

  private printProgress(plan: CoursePlan): void {
    const line = progressLine(this.context, plan);
    if (line !== this.shownProgress) printWrapped(this.context, line);
    this.shownProgress = line;
  }
}
