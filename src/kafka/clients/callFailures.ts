import type { JavaException } from '../../base/jvm/exception';
import { type Failure, noError } from '../../base/protocol/errors';
import { exceptionOf } from './exceptions';

export class CallFailed extends Error {
  constructor(readonly thrown: JavaException) {
    super(thrown.message ?? '');
  }
}

/** The call's broker is no longer in the metadata, so the caller must look up another broker. */
export class BrokerLeft extends Error {}

/** Throws the error of a response, as a call's future does. @throws CallFailed */
export function throwIfFailed(failure: Failure = noError): void {
  if (failure.errorCode !== 'NONE') throw new CallFailed(exceptionOf(failure));
}
