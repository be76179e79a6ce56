/** A Java exception as tools print it. `JavaException<string>` always has a message. */
export interface JavaException<Message extends string | null = string | null> {
  /** Full class name. */
  readonly exception: string;
  readonly message: Message;
  readonly cause?: JavaException | undefined;
  /** What the message is about, for code that must not read the message. Java has no such field. */
  readonly subject?:
    | { readonly unknownBrokerId: number }
    | { readonly replicaWithWrongDir: string }
    | { readonly settings: readonly string[] }
    | { readonly missingInLine: string };
}

/** The exception or its first cause that is of this class, given without its package. */
export function findException(thrown: JavaException | undefined, className: string): JavaException | undefined {
  return !thrown || thrown.exception.endsWith(`.${className}`) ? thrown : findException(thrown.cause, className);
}

export const rootCauseOf = (thrown: JavaException): JavaException =>
  thrown.cause ? rootCauseOf(thrown.cause) : thrown;

/** The class of the root cause, without its package. A test knows an error by this name. */
export const errorKindOf = (thrown: JavaException): string => rootCauseOf(thrown).exception.replace(/^.*[.$]/, '');

/** `new IllegalArgumentException(message)`. */
export function illegalArgument(message: string): JavaException<string> {
  return { exception: 'java.lang.IllegalArgumentException', message };
}

/** Throwable.toString(). */
export function throwableText({ exception, message }: JavaException): string {
  return message === null ? exception : `${exception}: ${message}`;
}

/** `new SomeException(cause)`. Java uses the text of the cause as the message. */
export function wrappedIn(exception: string, cause: JavaException): JavaException<string> {
  return { exception, message: throwableText(cause), cause };
}

/** Throwable.printStackTrace() without the frames: the exception, and a line for each of its causes. */
export function stackTraceText(thrown: JavaException): string {
  const text = throwableText(thrown);
  return thrown.cause ? `${text}\nCaused by: ${stackTraceText(thrown.cause)}` : text;
}

/** The exception for a file that cannot be read. For Java, an empty path is the current folder. */
export function fileReadError(path: string): JavaException<string> {
  return ['', '.', '..'].includes(path)
    ? { exception: 'java.io.IOException', message: 'Is a directory' }
    : { exception: 'java.nio.file.NoSuchFileException', message: path };
}
