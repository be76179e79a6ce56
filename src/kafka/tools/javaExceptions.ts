import { fileReadError, type JavaException, wrappedIn } from '../../base/jvm/exception';

/** The exception of Utils.readFileAsString. */
export function unreadableFile(path: string): JavaException {
  return { exception: 'java.io.IOException', message: `Unable to read file ${path}`, cause: fileReadError(path) };
}

/** java.lang.ClassNotFoundException. Its message is the class name. */
export function classNotFound(className: string): JavaException & { readonly message: string } {
  return { exception: 'java.lang.ClassNotFoundException', message: className };
}

/** java.lang.RuntimeException. It has the given message, or wraps the given exception. */
export function runtimeException(cause: JavaException | string): JavaException {
  const exception = 'java.lang.RuntimeException';
  return typeof cause === 'string' ? { exception, message: cause } : wrappedIn(exception, cause);
}

export function nullPointerException(message: string | null): JavaException {
  return { exception: 'java.lang.NullPointerException', message };
}
