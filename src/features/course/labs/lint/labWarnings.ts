import { differentLetters } from '../../../../base/text/nearestWord';
import { type Message, PhraseError } from '../../../../base/text/phrase';
import { type LabHead, textIfUsable } from '../catalog/labCatalog';
import { isReservedId, ownId } from '../catalog/ownId';
import type { Finding } from '../format/finding';
import { splitFrontMatter } from '../format/frontMatter';
import { consoleGroupsOf, type Lab, scenariosOf } from '../format/lab';
import { fenceOf, isShellLanguage, markdownBlocksOf } from '../format/markdown';
import { readLab } from '../format/readLab';
import { Sandbox, type SandboxHost } from '../running/sandbox';
import { commandsIn, runAll } from '../running/solutions';
import { inScenario } from '../running/verifyLab';
import { choiceQuestionsOf, guessingWarnings } from './guessing';
import { hiddenBeforeShown } from './hiddenCommands';
import { findShortcuts } from './keyCommands';
import { findDeadEnds } from './mistakes';
import { missingAtPrompt } from './setupUse';
import { untaughtTerms, withPrerequisites } from './terms';

/** A lab that `kafka-lab lab lint` checks, and the labs around it. */
export interface LintedLab {
  readonly host: SandboxHost;
  readonly lab: Lab;
  readonly text: string;
  readonly isBuiltIn: boolean;
  /** The labs of the package, without `lab` itself. */
  readonly builtInLabs: readonly LabHead[];
  /** The labs in the folder of `lab`. */
  readonly neighbours: readonly LabHead[];
  /** False if running the lab has found errors. */
  readonly worksAsWritten: boolean;
}

type Rule = (linted: LintedLab) => readonly Finding[] | Promise<readonly Finding[]>;

/**
 * A user's unchanged lab must pass in every later version. So every new rule belongs here, and so does every rule that
 * reads the content of other labs.
 */
const rules: readonly Rule[] = [
  sharedId,
  skippedBlocks,
  ({ lab }) => missingAtPrompt(lab),
  wordsBeforeTheirLab,
  commandsBeforeTheirLab,
  guessableQuestions,
  shortcuts,
  deadEnds,
];

/** Advice for a lab's author. A rule that cannot finish gives a warning too. */
export async function warningsFor(linted: LintedLab): Promise<readonly Finding[]> {
  const warnings: Finding[] = [];
  for (const rule of rules) {
    try {
      warnings.push(...(await rule(linted)));
    } catch (error) {
      if (!(error instanceof PhraseError)) throw error;
      warnings.push(aboutWholeLab(['lint could not finish one of its tests: {0}', error.phrase]));
    }
  }
  return warnings;
}

function sharedId({ host, lab, isBuiltIn }: LintedLab): readonly Finding[] {
  const { id } = lab.frontMatter;
  if (isBuiltIn || !isReservedId(host.packageFolder, id)) return [];
  return [aboutWholeLab(['kafka-lab uses the id {0} itself, so this lab saves its progress as {1}', id, ownId(id)])];
}

function skippedBlocks({ text }: LintedLab): readonly Finding[] {
  const findings: Finding[] = [];
  for (const block of markdownBlocksOf(text, splitFrontMatter(text).bodyStart)) {
    const [language = '', label] = fenceOf(block)?.words ?? [];
    const meant = isShellLanguage(language) ? 'console' : nearestFence(language);
    if (label === 'manual' || meant === undefined || meant === language) continue;
    const message: Message =
      meant === 'console'
        ? ['the {0} block does not run. Name it console, and begin each command with "$ "', language]
        : ['the {0} block is only shown as text. Did you mean {1}?', language, meant];
    findings.push({ line: block.line, message, lines: [] });
  }
  return findings;
}

/** The block of the lab format whose name differs from this word by a typing mistake at most. */
function nearestFence(word: string): string | undefined {
  const names = ['console', 'check', 'setup', 'answer', 'when'];
  return names.find(
    (name) => Math.abs(word.length - name.length) <= 2 && differentLetters(word.toLowerCase(), name) <= 2,
  );
}

function wordsBeforeTheirLab({ lab, builtInLabs, neighbours }: LintedLab): readonly Finding[] {
  const allLabs = [...builtInLabs, ...neighbours].map(({ front }) => front);
  return untaughtTerms(lab, allLabs).map(aboutWholeLab);
}

/** A lab without `requires` belongs to no course, so we cannot know what its learners have seen. */
function commandsBeforeTheirLab({ host, lab, builtInLabs, neighbours }: LintedLab): readonly Finding[] {
  const hidesCommands = lab.steps.some(({ parts }) => consoleGroupsOf(parts).some(({ isHidden }) => isHidden));
  if (!hidesCommands || lab.frontMatter.requires.length === 0) return [];
  const heads = [...builtInLabs, ...neighbours];
  const allLabs = heads.map(({ front }) => front);
  const required = withPrerequisites(lab.frontMatter, allLabs);
  const paths = new Set(heads.filter(({ front }) => required.includes(front)).map(({ path }) => path));
  const requiredLabs = [...paths].map((path) => readLab(textIfUsable(path) ?? '').lab).filter((each) => !!each);
  return hiddenBeforeShown(lab, requiredLabs, host.readCall);
}

/** The only rule that also applies to a translation, whose choices have other lengths. */
export function guessableQuestions({ lab }: Pick<LintedLab, 'lab'>): readonly Finding[] {
  return guessingWarnings(choiceQuestionsOf(lab)).map(aboutWholeLab);
}

/** All profiles share the checks, so the first profile is enough. */
function shortcuts(linted: LintedLab): Promise<readonly Finding[]> {
  const { lab } = linted;
  const scenarios = scenariosOf(lab).filter(({ profile }) => profile === lab.frontMatter.profiles[0]);
  return searchScenarios(linted, scenarios, findShortcuts);
}

function deadEnds(linted: LintedLab): Promise<readonly Finding[]> {
  return searchScenarios(linted, scenariosOf(linted.lab), findDeadEnds);
}

/** Runs `search` once for each scenario, on a cluster that is ready for the first step. */
async function searchScenarios(
  { host, lab, worksAsWritten }: LintedLab,
  scenarios: ReturnType<typeof scenariosOf>,
  search: typeof findDeadEnds,
): Promise<readonly Finding[]> {
  if (!worksAsWritten) return [];
  const findings: Finding[] = [];
  for (const scenario of scenarios) {
    await Sandbox.use(host, async (sandbox) => {
      sandbox.createCluster(lab.frontMatter, scenario.profile);
      await runAll(sandbox, [...lab.frontMatter.variants[scenario.variant]!, ...commandsIn(lab.intro, scenario)]);
      findings.push(...inScenario(lab, scenario, await search(sandbox, lab, scenario)));
    });
  }
  return findings;
}

function aboutWholeLab(message: Message): Finding {
  return { line: 1, message, lines: [] };
}
