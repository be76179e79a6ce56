import { randomInt } from 'node:crypto';
import { resolve } from 'node:path';
import { LabFolder } from '../../labs/labFolder';
import { findLab, inLanguage, labsIn, type ShelvedLab, shippedFolder } from '../../labs/labShelf';
import { LabStop } from '../../labs/preparation';
import { wasFinished } from '../../labs/progress';
import { readLab } from '../../labs/readLab';
import { TakenLab } from '../../labs/takenLab';
import type { ProfileId } from '../../profiles/profile';
import { activeLab, setActiveLab } from '../../runtime/clusterPlace';
import { printEnvelope } from '../../text/envelope';
import { tellIn } from '../../text/language';
import { loadPaint } from '../../text/paint';
import type { Phrase } from '../../text/phrase';
import { tableLines } from '../../text/table';
import { type CliContext, CliRefusal } from '../context';
import type { FormatOption } from '../format';
import { languageHere } from '../language';
import { askForLab } from './askLearner';
import { type ConsentOptions, readLabText, requireConsent } from './consent';
import { Page } from './page';
import { ask, printTaken, refusal, status } from './take';

interface LanguageOption {
  readonly lang?: string;
}

interface StartOptions extends FormatOption, ConsentOptions, LanguageOption {
  readonly profile?: string;
  readonly seed?: number;
  readonly again?: boolean;
}

type State = 'new' | 'begun' | 'done';

interface Listed {
  readonly number: string;
  readonly id: string;
  readonly title: string;
  readonly minutes: number;
  readonly profiles: readonly string[];
  readonly state: State;
  readonly active: boolean;
}

function listed(context: CliContext, { lang = languageHere(context) }: LanguageOption): readonly Listed[] {
  const { home } = context;
  return labsIn(shippedFolder(context.installedAt)).map((shelved) => {
    const { id, minutes, profiles } = shelved.lab.front;
    const { progress } = new LabFolder(home, id);
    return {
      number: /(\d+)-[^/]*$/.exec(shelved.path)?.[1]?.replace(/^0/, '') ?? '',
      id,
      title: inLanguage(shelved, lang).front.title,
      minutes,
      profiles,
      state: progress ? (wasFinished(progress) ? 'done' : 'begun') : 'new',
      active: activeLab(home) === id,
    };
  });
}

/** `kafka-lab lab list`: lists the labs with the learner's progress. */
export async function list(context: CliContext, options: FormatOption & LanguageOption): Promise<void> {
  const labs = listed(context, options);
  if (options.format === 'json') return printEnvelope(context.print, 'labs', labs);
  const paint = await loadPaint(context.colour);
  const tell = tellIn(options.lang ?? languageHere(context));
  const rows = labs.map(({ number, id, title, minutes, profiles, state, active }) => [
    number,
    title,
    id,
    String(minutes),
    profiles[0] ?? '',
    state === 'done'
      ? paint.good(tell(['done']))
      : active
        ? paint.warning(tell(['active']))
        : state === 'begun'
          ? tell(['begun'])
          : '',
  ]);
  const head = [...(['Lab', 'Title', 'Id', 'Minutes', 'Profile'] as const).map((name) => tell([name])), ''];
  for (const line of tableLines(paint, head, () => rows, context.columns)) context.out(line);
  const isOpen = (id: string) => new LabFolder(context.home, id).progress?.finishedMs === null;
  const nextLab =
    labs.find(({ active, id }) => active && isOpen(id)) ?? labs.find(({ state }) => state !== 'done') ?? labs[0];
  context.out('');
  context.out(tell(['Take the labs from top to bottom. Their numbers are only names.']));
  if (nextLab?.active) context.out(tell(['Go on: kafka-lab lab']));
  else if (nextLab) context.out(tell(['Begin with: kafka-lab lab start {0}', nextLab.number || nextLab.id]));
  return undefined;
}

/** `kafka-lab lab` without a subcommand: shows the active lab, or the list of labs. */
export async function overview(context: CliContext, options: FormatOption): Promise<void> {
  if (activeLab(context.home) !== undefined) return status(context, options);
  if (options.format === 'json' || !context.canAsk) return list(context, options);
  const labs = listed(context, {});
  const chosen = await askForLab(
    context,
    tellIn(languageHere(context))(['Which lab?']),
    labs.map(({ id, number, title }) => ({ id, line: `${number.padStart(2)}  ${title}` })),
  );
  return chosen === undefined ? undefined : start(context, chosen, options);
}

/**
 * `kafka-lab lab start`: starts a lab, or continues it.
 * @param name a number of the list, an id, or a file
 * @throws CliRefusal
 */
export async function start(context: CliContext, name: string, options: StartOptions): Promise<void> {
  const { home } = context;
  const shelved = shelvedLab(context, name);
  const { id, profiles, variants } = shelved.lab.front;
  const known = TakenLab.find(context, home, id);
  const isResumed = !options.again && known !== undefined && known.progress.finishedMs === null;
  const language = options.lang ?? (isResumed ? known.progress.language : languageHere(context));
  const refuse = (phrase: Phrase) => refusal(context, phrase, language);
  const profile = options.profile ?? profiles[0]!;
  if (!(profiles as readonly string[]).includes(profile))
    throw refuse(['This lab is for {0}, not for {1}', profiles.join(', '), profile]);
  if (options.seed !== undefined && variants.length === 1)
    throw refuse(['This lab has only one scenario. Start it without --seed']);
  const variant = variantFor(options.seed, known?.progress.variant, variants.length);
  if (isResumed)
    for (const [option, isOther] of [
      ['--profile', options.profile !== undefined && profile !== known.progress.profile],
      ['--seed', options.seed !== undefined && variant !== known.progress.variant],
    ] as const)
      if (isOther)
        throw refuse([
          'You started this lab with other options. Add --again to restart it, or leave out {0} to continue',
          option,
        ]);
  let taken: TakenLab;
  if (isResumed) taken = known.speaking(language);
  else {
    const setups = [...variants[variant]!, ...shelved.lab.steps.flatMap((step) => step.setup)];
    await requireConsent(context, shelved.path, setups, options);
    const taking = { profile: profile as ProfileId, variant, language };
    try {
      taken = await TakenLab.begin(context, home, shelved.path, shelved.lab, taking, options.shell === true);
    } catch (error) {
      throw error instanceof LabStop ? refuse(error.says) : error;
    }
  }
  setActiveLab(home, id);
  if (options.format === 'json') return printTaken(context, taken);
  const page = new Page(context, await loadPaint(context.colour), taken);
  if (!isResumed && known && known.progress.finishedMs !== null)
    page.say(['You have finished this lab. It begins again.'], '');
  if (!isResumed) page.intro();
  page.step();
  return ask(context, { taken, page });
}

/**
 * The index of a variant, from 0. Seed 1 selects the first variant, seed 2 the second. Without a seed, the first start
 * selects a random variant, and each further start the next one.
 */
function variantFor(seed: number | undefined, before: number | undefined, count: number): number {
  if (seed !== undefined) return (seed - 1) % count;
  return before === undefined ? randomInt(count) : (before + 1) % count;
}

function shelvedLab(context: CliContext, name: string): ShelvedLab {
  const shipped = findLab(labsIn(shippedFolder(context.installedAt)), name);
  if (shipped) return shipped;
  if (!/\.md$/i.test(name)) {
    const begun = TakenLab.find(context, context.home, name);
    if (begun) return { path: begun.folder.text, lab: begun.lab };
    throw refusal(context, ['There is no lab {0}. See the labs: kafka-lab lab list', name]);
  }
  const { lab, problems } = readLab(readLabText(name));
  if (lab && problems.length === 0) return { path: resolve(name), lab };
  throw new CliRefusal(
    `${name}:${problems[0]?.line}: ${problems[0]?.message}. See all with: kafka-lab lab lint ${name}`,
  );
}
