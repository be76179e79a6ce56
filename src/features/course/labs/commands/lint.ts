import { printEnvelope } from '../../../../base/text/envelope';
import type { Sentence } from '../../../../base/text/korean/sentences';
import { loadPaint, type Paint } from '../../../../base/text/paint';
import { english, type Message, verbatim } from '../../../../base/text/phrase';
import { dirname } from '../../../../host/paths';
import { absolutePath } from '../../../../host/process/commandState';
import { type CliContext, CliRefusal } from '../../../common/command/context';
import { localized } from '../../../common/command/language';
import type { FormatOption } from '../../../common/command/printing/output';
import { bundledLabsFolder, isBundledLab, labHeadsIn } from '../catalog/labCatalog';
import type { Finding } from '../format/finding';
import { commandsOf, consoleGroupsOf, type Lab, type Problem, type Question, variantOf } from '../format/lab';
import { readLab } from '../format/readLab';
import { applyTranslation, languageOf, originalOf, translationProblems } from '../format/translation';
import { choiceQuestionsOf, guessingWarnings } from '../lint/guessing';
import { guessableQuestions, warningsFor } from '../lint/labWarnings';
import { unknownLabs } from '../lint/terms';
import { trimLineEnds } from '../running/runBlocks';
import { differencesIn, runFile } from '../running/runFile';
import { withShell } from '../running/sandbox';
import { withBlocksOf } from '../running/update';
import { verifyLab } from '../running/verifyLab';
import { type ConsentOptions, namingLineIn, requireConsent } from './consent';
import { diffAdvice, differenceLine } from './differenceLine';
import { readLabText, UnreadableLab } from './labText';

export interface LintOptions extends ConsentOptions, FormatOption {
  readonly strict?: boolean;
}

/** Errors say that a lab does not work as written. Warnings do not fail a user's lab. */
interface Verdict {
  readonly errors: readonly Finding[];
  readonly warnings: readonly Finding[];
  /** The questions with choices. Undefined if the lab cannot be read. */
  readonly questions?: readonly Question[];
  /** The file is a drill, an exam or an exercise. */
  readonly isNoLab?: true;
  /** The blind strategies that pass, if the file is a drill that works. */
  readonly blindPasses?: readonly Sentence[];
}

/** Checks drills. They are built on labs, so the caller provides this. */
export interface DrillLinter {
  isDrill(text: string): boolean;
  lint(context: CliContext, file: string, text: string): Promise<Verdict>;
  /** The errors of several drills together. It gets the `blindPasses` of each. */
  errorsOfAll(passes: readonly (readonly Sentence[])[]): readonly Message[];
}

/** Checks exams. They are built on labs, so the caller provides this. */
export interface ExamLinter {
  isExam(file: string): boolean;
  lint(context: CliContext, file: string, text: string): Verdict;
}

/** Checks the exercises of `practice`. They are built on labs, so the caller provides this. */
export interface ExerciseLinter {
  isExercise(file: string, text: string): boolean;
  lint(context: CliContext, file: string, options: ConsentOptions): Promise<readonly Finding[]>;
}

interface Report extends Verdict {
  readonly file: string;
}

/**
 * `kafka-lab lab lint`: checks that labs work as written.
 * @throws CliRefusal if a lab has errors
 */
export async function lint(
  context: CliContext,
  files: readonly string[],
  options: LintOptions,
  drills: DrillLinter,
  exams?: ExamLinter,
  exercises?: ExerciseLinter,
): Promise<void> {
  const verdicts: Report[] = [];
  for (const [done, file] of files.entries()) {
    context.reportProgress({ task: file, ...(files.length > 1 && { done, total: files.length }) });
    const verdict = await verdictOn(context, file, options, drills, exams, exercises).catch(
      (error: unknown): Verdict => {
        if (!(error instanceof UnreadableLab) || files.length === 1) throw error;
        return { errors: [asFinding({ line: 1, message: error.phrase })], warnings: [] };
      },
    );
    verdicts.push({ file, ...verdict });
  }
  const reports = verdicts.map((verdict): Report => {
    const { file, errors, warnings } = verdict;
    const aboutCourse = courseWarnings(verdict, verdicts);
    if (options.strict) return { ...verdict, errors: [...warnings, ...aboutCourse, ...errors], warnings: [] };
    // A few built-in labs are not the whole course, so a pattern among them is no error.
    if (isBundledLab(file, context.packageFolder))
      return { ...verdict, errors: [...warnings, ...errors], warnings: aboutCourse };
    return { ...verdict, warnings: [...warnings, ...aboutCourse] };
  });
  if (options.format === 'json') printEnvelope(context.print, 'lab-lint', reports.map(reportData));
  else {
    const paint = await loadPaint(context.colour);
    for (const report of reports) printReport(context, paint, report);
  }
  const failedReports = reports.filter(({ errors }) => errors.length > 0);
  const hasDiff = failedReports.some(({ isNoLab, errors }) => !isNoLab && errors.some(isDifference));
  if (failedReports.length > 0 && !hasDiff)
    throw new CliRefusal(['{0} of {1} files have problems', failedReports.length, files.length]);
  if (failedReports.length > 0)
    throw new CliRefusal([
      '{0} of {1} labs have problems. {2}',
      failedReports.length,
      files.length,
      diffAdvice(/* placeholder in the suggested command */ 'FILE'),
    ]);
  const [tooEasy] = drills.errorsOfAll(
    reports.map(({ blindPasses }) => blindPasses).filter((each) => each !== undefined),
  );
  if (tooEasy) throw new CliRefusal(tooEasy);
}

const isDifference = ({ lines }: Finding): boolean => lines.some((line) => /^[-+] /.test(line));

/** Fewer questions often show a pattern by chance. */
const minCourseQuestions = 10;

/** Short labs can hide a pattern that a whole course has. The last file of each language gets these warnings. */
function courseWarnings(report: Report, all: readonly Report[]): readonly Finding[] {
  const course = all.filter(({ file, questions }) => questions?.length && languageOf(file) === languageOf(report.file));
  const courseQuestions = course.flatMap(({ questions = [] }) => questions);
  if (course.length < 2 || courseQuestions.length < minCourseQuestions || course.at(-1) !== report) return [];
  return guessingWarnings(courseQuestions).map((warning) =>
    asFinding({ line: 1, message: ['in these {0} files together, {1}', course.length, warning] }),
  );
}

function printReport(context: CliContext, paint: Paint, { file, errors, warnings, blindPasses = [] }: Report): void {
  const markedWarnings = warnings.map((each): Finding => ({ ...each, message: ['warning: {0}', each.message] }));
  for (const { line, message, lines: diffLines } of [...markedWarnings, ...errors]) {
    context.out(`${file}:${line}: ${localized(context, message)}`);
    for (const each of diffLines) context.out(differenceLine(each, paint));
  }
  for (const name of blindPasses)
    context.out(`${file}: ${localized(context, ['note: {0} repairs this drill', [name]])}`);
  if (errors.length === 0) context.out(`${paint.good('ok')} ${file}`);
}

function reportData({ file, errors, warnings, blindPasses }: Report) {
  const inEnglish = ({ line, message, lines }: Finding) => ({ line, message: english(message), lines });
  return {
    file,
    findings: errors.map(inEnglish),
    blindPasses,
    ...(warnings.length > 0 && { warnings: warnings.map(inEnglish) }),
  };
}

async function verdictOn(
  context: CliContext,
  file: string,
  options: ConsentOptions,
  drills: DrillLinter,
  exams?: ExamLinter,
  exercises?: ExerciseLinter,
): Promise<Verdict> {
  const text = readLabText(file);
  if (drills.isDrill(text)) return { ...(await drills.lint(context, file, text)), isNoLab: true };
  if (exercises?.isExercise(file, text))
    return { ...bySeverity(await exercises.lint(context, file, options)), isNoLab: true };
  if (exams?.isExam(file)) return { ...exams.lint(context, file, text), isNoLab: true };
  const { lab, problems } = readLab(text);
  if (!lab || problems.length > 0) return { errors: problems.map(asFinding), warnings: [] };
  const questions = choiceQuestionsOf(lab);
  if (languageOf(file) !== undefined) {
    const { errors, warnings } = bySeverity(await translationFindings(context, file, text, lab, options));
    return { errors, warnings: [...warnings, ...guessableQuestions({ lab })], questions };
  }

  const neighbours = labHeadsIn(dirname(absolutePath(file)), 'en');
  const isBuiltIn = isBundledLab(file, context.packageFolder);
  const builtInLabs = isBuiltIn
    ? neighbours.filter(({ front }) => front.id !== lab.frontMatter.id)
    : labHeadsIn(bundledLabsFolder(context.packageFolder), 'en');
  const allLabs = [...builtInLabs, ...neighbours].map(({ front }) => front);
  const missingLabs = unknownLabs(lab, allLabs).map(
    (id): Problem => ({ line: 1, message: ['it requires {0}, and there is no such lab', id] }),
  );
  await requireConsent(context, file, commandsOf(lab), options);
  const host = withShell(context, options.shell);
  const { errors: runErrors, warnings: runWarnings } = bySeverity(await namingLineIn(file, verifyLab(host, lab)));
  const worksAsWritten = runErrors.length === 0;
  return {
    errors: [...missingLabs.map(asFinding), ...unknownLabels(lab).map(asFinding), ...runErrors],
    warnings: [
      ...runWarnings,
      ...(await warningsFor({ host, lab, text, isBuiltIn, builtInLabs, neighbours, worksAsWritten })),
    ],
    questions,
  };
}

function bySeverity(findings: readonly Finding[]): Pick<Verdict, 'errors' | 'warnings'> {
  return {
    errors: findings.filter(({ isTeachingText, isWarning }) => !isTeachingText && !isWarning),
    warnings: findings.filter(({ isTeachingText, isWarning }) => isTeachingText || isWarning),
  };
}

async function translationFindings(
  context: CliContext,
  file: string,
  text: string,
  translation: Lab,
  options: ConsentOptions,
): Promise<readonly Finding[]> {
  const originalText = readLabText(originalOf(file));
  const original = readLab(originalText).lab;
  if (!original)
    return [{ line: 1, message: ['its original, {0}, cannot be read as a lab', originalOf(file)], lines: [] }];
  const problems = translationProblems(original, translation);
  if (problems.length > 0) return problems.map(asFinding);
  // Blocks that equal those of the original need not run, because linting the original checks them.
  if (trimLineEnds(withBlocksOf(originalText, text) ?? '') === trimLineEnds(text)) return [];
  // Without --yes, skip the commands. Then a user can lint the text of a translation without giving consent.
  if (!options.yes && !isBundledLab(file, context.packageFolder)) return [];
  await requireConsent(context, file, commandsOf(original), options);
  const results = await namingLineIn(
    originalOf(file),
    runFile(
      withShell(context, options.shell),
      { text, lab: applyTranslation(original, translation) },
      languageOf(file),
    ),
  );
  return differencesIn(results).map(({ profile, command, ...difference }) => ({
    ...difference,
    message: verbatim(`${profile}: $ ${command}`),
  }));
}

function asFinding(problem: Problem): Finding {
  return { ...problem, lines: [] };
}

/**
 * Finds labels that name neither a profile nor a variant (scenario) of the lab. A label is a word after ```console. It
 * limits the block to one profile or variant.
 */
function unknownLabels(lab: Lab): readonly Problem[] {
  const { profiles, variants } = lab.frontMatter;
  const isKnown = (label: string) => {
    const variant = variantOf(label); // The label "variant-2" gives 2. Variants in labels count from 1.
    return variant === undefined ? (profiles as readonly string[]).includes(label) : variant <= variants.length;
  };
  const parts = [
    lab.intro,
    lab.closing,
    ...lab.steps.flatMap((step) => [step.parts, step.solution ?? [], step.shownWhenDone]),
  ];
  return consoleGroupsOf(parts.flat()).flatMap(({ blocks }) =>
    blocks.flatMap(({ labels, line }) => {
      const unknownLabel = labels.find((label) => !isKnown(label));
      return unknownLabel === undefined
        ? []
        : [{ line, message: ['"console {0}": {0} is not a profile or a variant of the lab', unknownLabel] }];
    }),
  );
}
