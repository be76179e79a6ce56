import { type JavaException, stackTraceText } from '../../base/jvm/exception';
import { printLines, printLog } from './output';
import type { ToolCall, ToolCluster, ToolOutput } from './tool';
import { toolsVersions } from './versions';

/** Prints an uncaught exception as the JVM does. Like each `fail...` function, it returns the tool's exit code. */
export function failAsJvmDoes(context: ToolOutput, thrown: JavaException): number {
  context.err(`Exception in thread "main" ${stackTraceText(thrown)}`);
  return 1;
}

/**
 * Prints an exception that a tool has no special handling for. In 2.8 the JVM prints it. In later releases, the tool's
 * main method prints the message and the stack trace.
 */
export function failUncaught(context: ToolCall & ToolOutput, thrown: JavaException): number {
  if (toolsVersions[context.profile.toolVersion].uncaughtPrintedBy === 'jvm') return failAsJvmDoes(context, thrown);
  context.err(String(thrown.message));
  context.err(stackTraceText(thrown));
  context.err('');
  return 1;
}

/** Prints a message and the stack trace to standard output. */
export function failOnStdout(context: ToolOutput, message: string, thrown: JavaException): number {
  printLines(context, [message, stackTraceText(thrown), '']);
  return 1;
}

/** Logs an exception like logger.error(Utils.stackTrace(e)). The logger's name is printed below the stack trace. */
export function logStackTrace(context: ToolOutput & ToolCluster, thrown: JavaException, logger: string): void {
  printLog(context, 'ERROR', `${stackTraceText(thrown)}\n`, logger);
}

/**
 * Prints an error as the tools for consumer, share and streams groups do (ConsumerGroupCommand.printError).
 * @param error the exception, whose stack trace follows, or else the kind of the problem
 */
export function printError(context: ToolOutput, message: string, error: JavaException | string): void {
  context.reportProblem?.(typeof error === 'string' ? { kind: error, message } : { thrown: error, message });
  context.out(`\nError: ${message}`);
  if (typeof error !== 'string') context.err(stackTraceText(error));
}
