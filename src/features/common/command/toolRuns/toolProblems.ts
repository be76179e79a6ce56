import { errorKindOf, type JavaException, rootCauseOf } from '../../../../base/jvm/exception';
import type { Profile } from '../../../../base/profiles/profile';
import type { Address } from '../../../../base/protocol/network';
import { cannotRun, type Problem, type ResultNotes, undone } from '../../../../base/text/commandResult';
import { isSignalExitCode } from '../../../../host/process/exitCodes';
import type { ParseOutcome } from '../../../../kafka/parsing/parseOutcome';
import type { Reading } from '../../../../kafka/parsing/reading';
import { syntaxOf } from '../../../../kafka/tools/readToolCall';
import type { ToolProblem } from '../../../../kafka/tools/tool';
import { Addresses } from '../../../../sim/model/addresses';
import type { ClusterView } from '../../../../sim/model/turn';
import { clientLocation } from '../../../../storage/sessions/clientPlace';
import { adviceForRelease, obstacleOfConsumer, problemOfArguments, problemOfUnknownHosts } from './problemKinds';
import type { RequestTrace } from './requestTrace';

/** Puts the problems of one run of a tool into its result: those that it reports, and those that any tool can have. */
export class ToolProblems {
  private parsed: ParseOutcome<unknown> | undefined;
  /** It is the message of a tool that fails without a report. */
  private lastLine: string | undefined;
  /** A tool reports a problem, and then prints it. */
  private awaitsErrorLine = false;

  constructor(
    private readonly notes: ResultNotes,
    readonly trace: RequestTrace,
  ) {}

  noteParsed(parsed: ParseOutcome<unknown>): void {
    this.parsed = parsed;
    this.notes.printedError = refusalOf(parsed);
  }

  noteLine(stream: 1 | 2, line: string): void {
    const { errorStreams = [] } = this.notes;
    const isError = stream === 2 || this.awaitsErrorLine;
    if (isError && !errorStreams.includes(stream)) this.notes.errorStreams = [...errorStreams, stream];
    this.awaitsErrorLine = false;
    this.lastLine = line;
  }

  notePrintedError(message: string): void {
    // A tool may log the exception of its parser again, with less information.
    if (this.parsed?.kind !== 'error') this.notes.printedError = message;
  }

  report(problem: ToolProblem, profile: Profile): void {
    const { notes } = this;
    this.awaitsErrorLine = !('isSilent' in problem);
    if ('missing' in problem) {
      notes.report(cannotRun(problem.missing, adviceForRelease(profile, problem.isIn)));
    } else if ('kind' in problem) {
      if (!('isSilent' in problem || problem.needsNoHint)) this.notePrintedError(problem.message);
      notes.report(undone(problem.kind, problem.message));
    } else if ('fatal' in problem) {
      notes.exception = problem.fatal;
      this.reportException(problem.fatal, undefined);
    } else {
      this.reportException(problem.thrown, problem.message);
    }
  }

  /** Reports what the parser, the requests and the exit code say about the tool's job. */
  end(exitCode: number, view: ClusterView | undefined): void {
    const problem = this.problemAtEnd(exitCode, view);
    if (problem) this.notes.report(problem);
  }

  private reportException(thrown: JavaException, message: string | undefined): void {
    this.notePrintedError(message ?? thrown.message ?? thrown.exception);
    this.notes.report(undone(errorKindOf(thrown), message ?? rootCauseOf(thrown).message ?? thrown.exception));
  }

  private problemAtEnd(exitCode: number, view: ClusterView | undefined): Problem | undefined {
    const { parsed, trace } = this;
    const { words, problems } = this.notes;
    if (parsed && parsed.kind !== 'ok') return problemOfArguments(parsed, refusalOf(parsed), words);
    if (problems.length > 0) return undefined;
    const swallowed = parsed?.reading && optionWithOptionAsValue(parsed.reading);
    if (swallowed)
      return undone('MissingValue', [
        '--{0} has no value, so it has taken {1} for one.',
        swallowed.name,
        swallowed.value!,
      ]);
    if (trace.isUnconnected) return undone('NoConnection', ['It has reached no broker.']);
    const obstacle = trace.consumer && obstacleOfConsumer(trace, view);
    if (obstacle || exitCode === 0) return obstacle;
    if (!isSignalExitCode(exitCode)) return undone('Failed', this.lastLine ?? ['exits with {0}', exitCode]);
    return syntaxOf(words)?.isEndless ? undefined : undone('Interrupted', ['It was stopped before its end.']);
  }
}

/** Kafka's message if a tool has refused its arguments. */
export function refusalOf(parsed: ParseOutcome<unknown>): string | undefined {
  if (parsed.kind === 'ok') return undefined;
  return parsed.kind === 'usage' ? parsed.refusal : (parsed.message ?? parsed.exception);
}

/** With an empty variable, `--topic $TOPIC --partitions 3` creates a topic named "--partitions", as in Kafka. */
function optionWithOptionAsValue({ grammar, given }: Reading) {
  const names = Array.isArray(grammar) ? grammar.map(({ name }) => `--${name}`) : [];
  return given.find(({ value, at, valueAt }) => value !== undefined && valueAt !== at && names.includes(value));
}

/** A client cannot run if the cluster has none of the hosts that it names. */
export function problemOfServers(view: ClusterView, servers: readonly Address[]): Problem | undefined {
  const addresses = new Addresses(view);
  // A lesson may show that the name of a container does not work outside of its network.
  const hasContainers = view.nodes().some(({ container }) => container !== undefined);
  const places = [clientLocation(), ...(hasContainers ? (['inside', 'here'] as const) : [])];
  const isKnown = (server: Address) =>
    places.some((place) => {
      const { end } = addresses.route(place, server, /* assumesAllRun */ true);
      return end !== 'unknown-host' && end !== 'other-network';
    });
  return servers.some(isKnown) ? undefined : problemOfUnknownHosts(servers, hasContainers);
}
