import type { Phrase } from '../../../base/text/phrase';
import type { StoredCluster } from '../../../sim/model/storedCluster';
import type { CliContext } from '../../common/command/context';
import { inBuiltInShell } from './inBuiltInShell';
import { runScript, type TestScript } from './scriptRun';
import { type Finding, placeText } from './verdict';

export interface ScriptTrial<Facts> {
  /** Why the script would fail as a test even after `--update`. */
  readonly failure: Phrase | undefined;
  /** The errors that a golden file would have to list, such as "kafka-topics: TopicExistsException". */
  readonly errors: readonly string[];
  /** Undefined if the script has left no cluster. */
  readonly facts: Facts | undefined;
  /** The user's files that the script has used. */
  readonly usedFiles: readonly string[];
}

/**
 * Runs a script as `kafka-lab test --update` would, but writes nothing. So it accepts the errors of tools.
 * @param inspect reads the cluster after the script's end
 */
export async function tryScript<Facts>(
  context: CliContext,
  script: TestScript,
  inspect: (view: StoredCluster) => Facts,
): Promise<ScriptTrial<Facts>> {
  const { verdict, facts, usedFiles } = await runScript(context, script, inBuiltInShell, inspect);
  const errors = verdict.errors.map(({ name }) => name).sort();
  return { failure: verdict.failure && inOneLine(verdict.failure), errors, facts, usedFiles };
}

function inOneLine({ reason, place, message }: Finding): Phrase {
  const facts = [place && placeText(place), message].filter((fact) => fact !== undefined);
  return facts.length === 0 ? reason : ['{0} ({1})', reason, facts.reduce((one, other) => ['{0}: {1}', one, other])];
}
