import type { Profile } from '../../base/profiles/profile';
import { type TypedCall, typedCall } from '../../base/typedCall';
import { optionHelp, parsedWords, type ToolSyntax } from '../parsing/toolSyntax';
import { syntax as acls } from './acls/versions';
import { syntax as brokerApiVersions } from './broker-api-versions/options';
import { syntax as cluster } from './cluster/versions';
import { syntax as configs } from './configs/versions';
import { syntax as consoleConsumer } from './console-consumer/versions';
import { syntax as consoleProducer } from './console-producer/versions';
import { syntax as consumerGroups } from './consumer-groups/versions';
import { syntax as consumerPerfTest } from './consumer-perf-test/versions';
import { syntax as deleteRecords } from './delete-records/options';
import { syntax as dumpLog } from './dump-log/versions';
import { syntax as features } from './features/versions';
import { syntax as getOffsets } from './get-offsets/versions';
import { syntax as groups } from './groups/versions';
import { syntax as jmx } from './jmx/versions';
import { syntax as leaderElection } from './leader-election/versions';
import { syntax as logDirs } from './log-dirs/versions';
import { syntax as metadataQuorum } from './metadata-quorum/versions';
import { syntax as metadataShell } from './metadata-shell/versions';
import { shareGroupsSyntax, streamsGroupsSyntax } from './other-groups/versions';
import { syntax as preferredReplicaElection } from './preferred-replica-election/options';
import { syntax as producerPerfTest } from './producer-perf-test/versions';
import { syntax as reassignPartitions } from './reassign-partitions/versions';
import { syntax as replicaVerification } from './replica-verification/versions';
import { fromClassOn, toolOfClass } from './run-class/options';
import { mainClasses } from './run-class/versions';
import { kafkaStartSyntax, kafkaStopSyntax, zooKeeperStartSyntax, zooKeeperStopSyntax } from './servers/options';
import { syntax as storage } from './storage/versions';
import { syntax as topics } from './topics/versions';
import { syntax as transactions } from './transactions/versions';
import { syntax as verifiableConsumer } from './verifiable-consumer/versions';
import { syntax as verifiableProducer } from './verifiable-producer/versions';
import { syntax as zookeeperShell } from './zookeeper-shell/options';

/** The entries are functions, because the build makes imports lazy: only the options of a called tool are loaded. */
export const toolSyntaxes: Readonly<Record<string, () => ToolSyntax>> = {
  'kafka-topics': () => topics,
  'kafka-configs': () => configs,
  'kafka-acls': () => acls,
  'kafka-reassign-partitions': () => reassignPartitions,
  'kafka-console-producer': () => consoleProducer,
  'kafka-console-consumer': () => consoleConsumer,
  'kafka-consumer-groups': () => consumerGroups,
  'kafka-groups': () => groups,
  'kafka-share-groups': () => shareGroupsSyntax,
  'kafka-streams-groups': () => streamsGroupsSyntax,
  'kafka-log-dirs': () => logDirs,
  'kafka-delete-records': () => deleteRecords,
  'kafka-dump-log': () => dumpLog,
  'kafka-producer-perf-test': () => producerPerfTest,
  'kafka-consumer-perf-test': () => consumerPerfTest,
  'kafka-verifiable-producer': () => verifiableProducer,
  'kafka-verifiable-consumer': () => verifiableConsumer,
  'kafka-replica-verification': () => replicaVerification,
  'kafka-transactions': () => transactions,
  'kafka-get-offsets': () => getOffsets,
  'kafka-leader-election': () => leaderElection,
  'kafka-preferred-replica-election': () => preferredReplicaElection,
  'kafka-features': () => features,
  'kafka-cluster': () => cluster,
  'kafka-broker-api-versions': () => brokerApiVersions,
  'kafka-storage': () => storage,
  'kafka-metadata-quorum': () => metadataQuorum,
  'kafka-metadata-shell': () => metadataShell,
  'kafka-jmx': () => jmx,
  'zookeeper-shell': () => zookeeperShell,
  'kafka-server-start': () => kafkaStartSyntax,
  'kafka-server-stop': () => kafkaStopSyntax,
  'zookeeper-server-start': () => zooKeeperStartSyntax,
  'zookeeper-server-stop': () => zooKeeperStopSyntax,
};

/** A tool that is not simulated only says so. */
const notSimulated: ToolSyntax = { effect: 'reads' };

/** For kafka-run-class, the tool of the class and its arguments. */
function calledTool(name: string, argv: readonly string[]): readonly [tool: string, argv: readonly string[]] {
  if (name !== 'kafka-run-class') return [name, argv];
  const [mainClass = '', ...rest] = fromClassOn(argv);
  const tool = toolOfClass(mainClass);
  return tool === undefined ? [name, argv] : [tool, rest];
}

/** Reads a call of one of Kafka's tools with the tool's own parser. */
export function readToolCall(name: string, argv: readonly string[]): TypedCall {
  const [tool, toolArgv] = calledTool(name, argv);
  const syntax = toolSyntaxes[tool]?.() ?? notSimulated;
  return typedCall(tool, parsedWords(syntax, toolArgv), syntax);
}

/** What the tool of a command line declares about itself. Undefined unless it is a simulated tool of Kafka. */
export function syntaxOf([name = '', ...argv]: readonly string[]): ToolSyntax | undefined {
  return toolSyntaxes[calledTool(name, argv)[0]]?.();
}

/** The class that a command line starts, with its arguments. Undefined for another program. */
export function javaWordsOf([name, ...argv]: readonly string[], profile: Profile): readonly string[] | undefined {
  if (name === 'kafka-run-class') return fromClassOn(argv);
  const mainClass = Object.entries(mainClasses[profile.toolVersion]).find(([, tool]) => tool === name)?.[0];
  return mainClass === undefined ? undefined : [mainClass, ...argv];
}

/** The help texts of a tool's option. Undefined for another program. */
export function toolOptionHelp(name: string, option: string): readonly string[] | undefined {
  const syntax = toolSyntaxes[name]?.();
  return syntax && optionHelp(syntax, option);
}
