import { shortened } from '../../../base/text/columns';
import { type CommandResult, meansCannotRun } from '../../../base/text/commandResult';
import { firstNames, type Message, type Phrase } from '../../../base/text/phrase';
import { shellText } from '../../../base/text/shell';
import type { Handling } from '../../../host/shell/outcomes';
import type { Obstacle, ScriptWatcher, Site } from '../../../host/shell/scriptWatcher';
import { syntaxOf } from '../../../kafka/tools/readToolCall';
import { adviceForServers, shellAdvice, standInAdvice } from '../../common/command/scripts/setUpAdvice';
import { nearestCommand } from '../../course/labs/attempt/nearestCommand';
import type { ScriptOutput } from './scriptOutput';
import { type Finding, type Place, placeText, type Verdict } from './verdict';

/** A search for a hint takes as long as several commands, and a script may fail on purpose in a loop. */
const maxHintSearches = 50;
const maxJobLength = 70;
const maxNames = 4;
const printingPrograms = 'awk cat column comm cut diff find head jq ls nl paste sed sort tail tee tr uniq'.split(' ');

interface Surroundings {
  /** Undefined for a trial, which needs no hints. */
  readonly language: string | undefined;
  /** The user's file for a path of the simulated computer. */
  readonly usersFileOf: (path: string) => { readonly absolute: string; readonly shown: string } | undefined;
  readonly clusterProblem: () => Phrase | undefined;
}

/** Passes what the built-in shell sees to the verdict, with the places that the user knows. */
export class ShellWatcher implements ScriptWatcher {
  site: Site | undefined;
  readonly language: string | undefined;
  private readonly absentPrograms = new Set<string>();
  /** The absolute paths of the user's files that the script has read with `.`. */
  readonly sourcedFiles = new Set<string>();
  /** The paths for the user, by the names in the script. */
  readonly shownFiles = new Map<string, string>();
  /** The first command that cannot run, and that the script expects with `!`. */
  private expectedObstacle: Place | undefined;
  private readonly unsetNames = new Set<string>();
  private killedJob: string | undefined;
  private hasEnded = false;
  ending: Pick<Finding, 'place' | 'clusterProblem'> = {};
  private readonly searchedCommands = new Set<string>();
  private printingSite: Site | undefined;

  constructor(
    private readonly verdict: Verdict,
    private readonly output: ScriptOutput,
    private readonly surroundings: Surroundings,
  ) {
    this.language = surroundings.language;
  }

  /** See `ScriptEnd`. */
  get notes(): readonly Phrase[] {
    const { absentPrograms, expectedObstacle } = this;
    const notes: Phrase[] = [];
    if (absentPrograms.size > 0)
      notes.push([
        'Note: the script has asked for {0}, which the built-in shell lacks.',
        [...absentPrograms].join(', '),
      ]);
    if (expectedObstacle)
      notes.push(['Note: the command at {0} cannot run, which its ! expects.', placeText(expectedObstacle)]);
    const { verdict, killedJob } = this;
    if (killedJob !== undefined && !verdict.failure)
      notes.push([
        'Note: this job was still running at the end, and was killed: {0}',
        shortened(killedJob.replace(/\s+/g, ' '), maxJobLength),
      ]);
    return notes;
  }

  /** See `ScriptEnd`. */
  get notesForFailure(): readonly Phrase[] {
    const notes: Phrase[] = [];
    const unset = [...this.unsetNames];
    // Names in lower case are the script's own, and not those of its environment.
    const variables = unset.filter((name) => /^[A-Z]/.test(name));
    if (variables.length > 0)
      notes.push(['Note: not set: {0}. Set variables in a script for --setup FILE.', firstNames(variables, maxNames)]);
    const argument = unset.find((name) => /^[1-9]/.test(name));
    if (argument) notes.push(['Note: not set: {0}. Give arguments after --.', `$${argument}`]);
    return notes;
  }

  /** Takes a piece of the script's output. */
  write(bytes: Uint8Array): void {
    if (this.hasEnded) return;
    const { site } = this;
    if (site && site !== this.printingSite) this.output.mark(() => this.placeOf(site)!);
    this.printingSite = site;
    this.output.write(bytes);
  }

  placeOf(site: Site | undefined): Place | undefined {
    return site && { ...site, file: this.shownFiles.get(site.file) ?? site.file, caller: this.placeOf(site.caller) };
  }

  wantsHint(words: readonly string[], isAsked: boolean): boolean {
    const key = `${isAsked} ${shellText(words)}`;
    const { searchedCommands } = this;
    if (this.language === undefined || searchedCommands.has(key) || searchedCommands.size >= maxHintSearches)
      return false;
    searchedCommands.add(key);
    return true;
  }

  noteResult(result: CommandResult, site: Site | undefined): void {
    this.verdict.noteResult(result, this.placeOf(site));
  }

  noteProgramEnd(words: readonly string[], site: Site): void {
    if (site !== this.printingSite && mayPrint(words)) this.output.mark(() => this.placeOf(site)!, { isSilent: true });
  }

  noteFailure(result: CommandResult, site: Site | undefined, handlingOf: () => Handling): void {
    this.verdict.defer(() => {
      const handling = handlingOf();
      if (handling === 'handled') return;
      const problems = result.problems.map((each) => ({
        ...each,
        advice: each.advice ?? adviceForFile(each.missingFile),
      }));
      this.verdict.noteUnhandled({ ...result, problems }, this.placeOf(site), wayOnAfter(result, handling));
    });
  }

  noteLastChance({ problems }: CommandResult): boolean {
    const { verdict } = this;
    if (problems.some(verdict.isFatal)) verdict.judgeDeferred();
    return verdict.failure === undefined;
  }

  noteObstacle(obstacle: Obstacle, site: Site | undefined): void {
    const clusterProblem = obstacle.kind === 'endless-wait' ? this.surroundings.clusterProblem() : undefined;
    const place = this.placeOf(site);
    this.verdict.fail({ reason: ['a command cannot run'], place, clusterProblem, ...factsOf(obstacle) });
  }

  noteExpected(site: Site | undefined): void {
    this.expectedObstacle ??= this.placeOf(site);
  }

  noteUnset(name: string): void {
    this.unsetNames.add(name);
  }

  /** What they print from now on is not part of the script's output. */
  noteLeftJobs(): void {
    this.hasEnded = true;
  }

  noteKilledJob(command: string): void {
    this.killedJob ??= command;
  }

  noteAbsentProgram(name: string): void {
    this.absentPrograms.add(name);
  }

  noteScriptFile(name: string, path: string, isSourced: boolean): void {
    const file = this.surroundings.usersFileOf(path);
    if (file) this.shownFiles.set(name, file.shown);
    if (file && isSourced) this.sourcedFiles.add(file.absolute);
  }

  noteEnd(exitCode: number, site: Site | undefined): void {
    if (exitCode === 0 || this.verdict.failure || this.language === undefined)
      this.ending = { place: this.placeOf(site) };
    else this.ending = { place: this.placeOf(site), clusterProblem: this.surroundings.clusterProblem() };
  }
}

/** Nothing handles a command that cannot run, and a failed assert is rarely on purpose. */
function wayOnAfter({ problems, exitCode, errorStreams }: CommandResult, handling: Handling): Phrase | undefined {
  const { severity } = problems[0]!;
  if (severity === 'missing-input') return ['If the file may be missing, branch on the command, or add || true.'];
  if (severity !== 'error' || problems.some(meansCannotRun)) return undefined;
  if (exitCode !== 0) return ['If the error is on purpose, branch on the command, or add || true.'];
  const way: Message = errorStreams
    ? ['If the error is on purpose, branch on its text with 2>&1 | grep -q, or add || true.']
    : ['If the error is on purpose, add || true.'];
  if (handling === 'ignored') return way;
  return ["The tool exits with 0 after this error, so the script's check does not see it. {0}", way];
}

/** Whether a command prints lines in one run, and none in another. */
function mayPrint(words: readonly string[]): boolean {
  const [name = '', ...args] = words;
  const tool = syntaxOf(words);
  if (tool) return tool.prints !== 'nothing';
  if (name.startsWith('docker')) return args.includes('exec') || args.includes('logs');
  if (name.endsWith('grep')) return !args.some((word) => /^-\w*q|^--quiet$/.test(word));
  return printingPrograms.includes(name) && !(name === 'sed' && args.some((word) => word.startsWith('-i')));
}

function factsOf(obstacle: Obstacle): Partial<Finding> {
  switch (obstacle.kind) {
    case 'program':
      return {
        message: ['The built-in shell has no program {0}.', obstacle.name],
        hint: adviceForProgram(obstacle.name),
      };
    case 'host':
      return { message: ['This cluster has no host {0}.', obstacle.host], hint: adviceForServers([obstacle]) };
    case 'limit':
      return { message: obstacle.message, hint: shellAdvice };
    case 'mistake':
      return { message: obstacle.message, hint: adviceForFile(obstacle.missingFile) };
    case 'endless-wait':
      return {
        reason: ['a tool would wait for ever'],
        hint: ['Give a consumer --timeout-ms or --max-messages, or end the tool with timeout or kill.'],
      };
  }
}

/** The user's computer may have this file, so its absence needs a reason. */
function adviceForFile(path: string | undefined): Message | undefined {
  if (!path?.startsWith('/') || path.startsWith('/test/')) return undefined;
  return ['A test sees no real file by its absolute path. Create the file or its folder in a script for --setup FILE.'];
}

function adviceForProgram(name: string): Message {
  // --shell refuses these too.
  if (/^(?:ssh|systemctl|kubectl)$/.test(name)) return standInAdvice(name);
  const meant = nearestCommand(name);
  if (meant !== undefined) return ['Did you mean {0}?', meant];
  return shellAdvice;
}
