import { type JavaException, throwableText } from '../clients/exceptions';
import { logLine } from '../text/logLine';
import type { ToolContext } from './tool';
import { toolsVersions } from './versions';

/** Prints an exception as the JVM does. */
export function failInJvm(context: ToolContext, thrown: JavaException): number {
  context.err(`Exception in thread "main" ${throwableText(thrown)}`);
  return 1;
}

/**
 * Prints an exception that leaves a tool's main method. In 2.8 the JVM prints it. Later tools print the message and the
 * stack trace themselves.
 */
export function failUncaught(context: ToolContext, thrown: JavaException): number {
  if (toolsVersions[context.profile.toolVersion].uncaughtShownBy === 'jvm') return failInJvm(context, thrown);
  context.err(String(thrown.message));
  context.err(throwableText(thrown));
  context.err('');
  return 1;
}

/** Prints an exception with its stack trace (Throwable.printStackTrace). */
export function failWithTrace(context: ToolContext, thrown: JavaException): number {
  context.err(throwableText(thrown));
  return 1;
}

/**
 * logger.error(Utils.stackTrace(e)). The stack trace ends with a line end, so the logger's name is on the next line.
 */
export function logStackTrace(context: ToolContext, thrown: JavaException, logger: string): void {
  context.err(logLine(context.environment.clock.nowMs, 'ERROR', `${throwableText(thrown)}\n`, logger));
}

/** ConsumerGroupCommand.printError, the error format of tools for groups. The caller chooses the exit code. */
export function printError(context: ToolContext, message: string, thrown?: JavaException): void {
  context.out(`\nError: ${message}`);
  if (thrown) context.err(throwableText(thrown));
}
