import type { JavaException } from '../../clients/exceptions';
import type { ToolProfile } from '../../parsing/toolVersion';
import { adminExceptions } from '../../parsing/toolVersion';
import { executionException } from '../futureCalls';
import { Thrown, ToolExit } from '../thrown';

/** TerseException: the tool prints only its message. */
export function terseError(message: string): ToolExit {
  return new ToolExit([{ stream: 'stdout', text: message }]);
}

/** The release's AdminCommandFailedException. */
export function commandFailed(profile: ToolProfile, message: string): Thrown {
  return new Thrown({ exception: adminExceptions[profile.toolVersion].commandFailed, message });
}

/** The release's AdminOperationException. */
export function operationFailed(profile: ToolProfile, message: string): Thrown {
  return new Thrown({ exception: adminExceptions[profile.toolVersion].operation, message });
}

/** The exception of KafkaFuture.get for a failed call. */
export function executionFailed(cause: JavaException): Thrown {
  return new Thrown(executionException(cause));
}
