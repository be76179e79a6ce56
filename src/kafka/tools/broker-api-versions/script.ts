import type { BasicContext, Tool } from '../tool';
import { brokerApiVersions } from './run';
import { versions } from './versions';

export const deprecationOfScript =
  'WARNING: kafka-broker-api-versions.sh is deprecated and will be removed in the next major release. ' +
  "Use 'kafka-cluster.sh api-versions' instead.";

/** kafka-broker-api-versions.sh. The warning comes from the script, so kafka-run-class does not print it. */
export const script: Tool<BasicContext> = (context) => {
  if (versions[context.profile.toolVersion].isScriptDeprecated && !context.skipsScript)
    context.err(deprecationOfScript);
  return brokerApiVersions(context);
};
