import type { RequestRules } from '../../../base/profiles/profile';
import type { ErrorCode } from '../../../base/protocol/errors';
import { type Condition, conditions } from './requestConditions';

/*
 * The checks that brokers and controllers make before they execute a request (KafkaApis, ControllerApis,
 * ReplicationControlManager, ConfigAdminManager, ZkAdminManager, ConfigHelper, ReplicaManager, the coordinators).
 *
 *     requests | field | condition for refusing it | releases | error | message
 *
 * - field: a path in the request. If the path contains [], only the wrong element of that list fails, and the other
 *   elements are answered. Without [] the whole request fails. If the element does not have the field (such as
 *   `acks`), the request's field of that name is checked.
 * - condition: the name of a condition in requestConditions.ts.
 * - releases: all, ZooKeeper, KRaft, 2.x, or 3.x (which also means 4.x).
 * - message: {value} is the refused value. {node} is the id of the node that received the request.
 *
 * The first matching row is used. An indented line continues the row above it.
 */
const table = `
ApiVersions | clientSoftwareName | has illegal characters | all | INVALID_REQUEST
ApiVersions | clientSoftwareVersion | has illegal characters | all | INVALID_REQUEST

CreateTopics | topics[].name | is repeated | ZooKeeper | INVALID_REQUEST | Found multiple entries for this topic.
CreateTopics | topics[].name | is repeated | KRaft | INVALID_REQUEST | Duplicate topic name.
CreateTopics | topics[].name | is the metadata log | 3.x | INVALID_REQUEST
  | Creation of internal topic {value} is prohibited.
CreateTopics | topics[].configs | has a null in a new topic | 2.x | INVALID_REQUEST
  | Null value not supported for topic configs : {value}
CreateTopics | topics[].configs | has a null in a new topic | 3.x | INVALID_CONFIG
  | Null value not supported for topic configs: {value}
CreateTopics | topics[].replicationFactor | is given with assignments | ZooKeeper | INVALID_REQUEST | Both
  numPartitions or replicationFactor and replicasAssignments were set. Both cannot be used at the same time.
CreateTopics | topics[].numPartitions | is given with assignments | ZooKeeper | INVALID_REQUEST | Both
  numPartitions or replicationFactor and replicasAssignments were set. Both cannot be used at the same time.
CreateTopics | topics[].replicationFactor | is given with assignments | KRaft | INVALID_REQUEST | A manual partition
  assignment was specified, but replication factor was not set to -1.
CreateTopics | topics[].numPartitions | is given with assignments | KRaft | INVALID_REQUEST | A manual partition
  assignment was specified, but numPartitions was not set to -1.
CreateTopics | topics[].assignments | names a partition twice | KRaft | INVALID_REPLICA_ASSIGNMENT | Found multiple
  manual partition assignments for partition {value}
CreateTopics | topics[].assignments | leaves out a partition | all | INVALID_REPLICA_ASSIGNMENT | partitions should be
  a consecutive 0-based integer sequence
CreateTopics | topics[].replicationFactor | is below 1, but not -1 | KRaft | INVALID_REPLICATION_FACTOR | Replication
  factor must be larger than 0, or -1 to use the default value.
CreateTopics | topics[].numPartitions | is below 1, but not -1 | KRaft | INVALID_PARTITIONS | Number of partitions was
  set to an invalid non-positive value.
CreateTopics | topics[].numPartitions | is below 1, but not -1 | ZooKeeper | INVALID_PARTITIONS | Number of partitions
  must be larger than 0.
CreateTopics | topics[].replicationFactor | is below 1, but not -1 | ZooKeeper | INVALID_REPLICATION_FACTOR
  | Replication factor must be larger than 0.
CreatePartitions | topics[].name | is repeated | ZooKeeper | INVALID_REQUEST | Duplicate topic in request.
CreatePartitions | topics[].name | is repeated | KRaft | INVALID_REQUEST | Duplicate topic name.
CreatePartitions | topics[].name | is empty | ZooKeeper | UNKNOWN_SERVER_ERROR
DeleteTopics | topics[].name | is given with an id | ZooKeeper | INVALID_REQUEST
DeleteTopics | topics[].name | is given with an id | KRaft | INVALID_REQUEST | You may not specify both topic name and
  topic id.
DeleteTopics | topics[].name | is null without an id | ZooKeeper | TOPIC_AUTHORIZATION_FAILED
DeleteTopics | topics[].name | is null without an id | KRaft | INVALID_REQUEST | Neither topic name nor id were
  specified.
DeleteTopics | topics[].name | is repeated | KRaft | INVALID_REQUEST | Duplicate topic name.
ElectLeaders | electionType | is unknown | ZooKeeper | UNKNOWN_SERVER_ERROR
ElectLeaders | electionType | is unknown | KRaft | INVALID_REQUEST | Unknown election type {value}

Metadata | topics | has an id before version 12 | all | INVALID_REQUEST
DescribeCluster | endpointType | is unknown | all | UNSUPPORTED_ENDPOINT_TYPE | Unsupported endpoint type {value}
DescribeQuorum | topics[].topicName | is not the metadata log | all | UNKNOWN_TOPIC_OR_PARTITION
DescribeTopicPartitions | cursor | has a negative partition | all | INVALID_REQUEST
DescribeTopicPartitions | topics[].name | is empty | all | UNKNOWN_SERVER_ERROR

DescribeConfigs | resources[].resourceType | is unknown to the release | all | INVALID_REQUEST | This most likely
  occurs because of a request being malformed by the client library or the message was sent to an incompatible broker.
  See the broker logs for more details.
DescribeConfigs | resources[].resourceName | is a non-numeric broker id | all | INVALID_REQUEST | Broker id must be an
  integer, but it is: {value}
DescribeConfigs | resources[].resourceName | is another broker | all | INVALID_REQUEST | Unexpected broker id, expected
  {node} or empty string, but received {value}
DescribeConfigs | resources[].resourceName | is an empty broker-logger | all | INVALID_REQUEST | Broker id must not be
  empty
DescribeConfigs | resources[].resourceName | is another broker-logger | all | INVALID_REQUEST | Unexpected broker
  id, expected {node} but received {value}
DescribeConfigs | resources[].resourceName | is an empty group | all | INVALID_REQUEST | Group name must not be empty
IncrementalAlterConfigs, AlterConfigs | resources[].resourceType | is unknown | 2.x | INVALID_REQUEST | Unexpected
  resource type UNKNOWN
IncrementalAlterConfigs, AlterConfigs | resources[].resourceType | is unknown | 3.x | INVALID_REQUEST | Unknown
  resource type {value}
IncrementalAlterConfigs, AlterConfigs | resources[].resourceName | is a repeated resource | 3.x | INVALID_REQUEST | Each
  resource must appear at most once.
IncrementalAlterConfigs, AlterConfigs | resources[].resourceName | is a non-numeric broker id | 2.x | INVALID_REQUEST
  | Broker id must be an integer, but it is: {value}
IncrementalAlterConfigs, AlterConfigs | resources[].resourceName | is a non-numeric broker id | 3.x | INVALID_REQUEST
  | Node id must be an integer, but it is: {value}
IncrementalAlterConfigs, AlterConfigs | resources[].resourceName | is not the receiving broker | all
  | INVALID_REQUEST | Unexpected broker id, expected {node}, but received {value}
IncrementalAlterConfigs | resources[].resourceName | is an empty topic | 2.x | INVALID_REQUEST | Invalid
  config value for resource ConfigResource(type=TOPIC, name=''): Path must not end with / character
IncrementalAlterConfigs, AlterConfigs | resources[].resourceName | is an empty topic | 3.x | INVALID_REQUEST | Default
  topic resources are not allowed.
IncrementalAlterConfigs | resources[].configs.configOperation | is unknown | all | UNKNOWN_SERVER_ERROR
IncrementalAlterConfigs | resources[].configs | appends to a non-list | 2.x | INVALID_REQUEST | Config value append is
  not allowed for config key: {value}
IncrementalAlterConfigs | resources[].configs | appends to a non-list | KRaft | INVALID_CONFIG | Can't APPEND to key
  {value} because its type is not LIST.
IncrementalAlterConfigs | resources[].configs | appends to a non-list | 3.x | INVALID_CONFIG | Config value append is
  not allowed for config key: {value}
IncrementalAlterConfigs | resources[].configs | has a null | 2.x | INVALID_REQUEST | Null value not supported for
  : SET:{value}
IncrementalAlterConfigs | resources[].configs | has a null | 3.x | INVALID_REQUEST | Null value not supported for :
  {value}
AlterConfigs | resources[].configs | has a null | 2.x | UNKNOWN_SERVER_ERROR
AlterConfigs | resources[].configs | has a null | 3.x | INVALID_REQUEST | Null value not supported for : {value}
ListConfigResources | resourceTypes | has an unknown type | all | UNSUPPORTED_VERSION

AlterClientQuotas | entries[].entity | is empty | all | INVALID_REQUEST | Invalid empty client quota entity
AlterClientQuotas | entries[].entity | has an unknown type | all | INVALID_REQUEST | Unhandled client quota entity type:
  {value}
AlterClientQuotas | entries[].entity | has an empty name | all | INVALID_REQUEST | Empty {value} not supported
AlterClientQuotas | entries[].entity | is a repeated entity | KRaft | INVALID_REQUEST | Ignoring duplicate entity
  ClientQuotaEntity(entries={{value}})
DescribeClientQuotas | components | has an empty type | ZooKeeper | INVALID_REQUEST | Unexpected empty filter component
  entity type
DescribeClientQuotas | components | has an empty type | KRaft | INVALID_REQUEST | Invalid empty entity type.
DescribeClientQuotas | components | has an unknown type | ZooKeeper | UNSUPPORTED_VERSION | Custom entity type
  '{value}' not supported
DescribeClientQuotas | components | has an unknown type | KRaft | UNSUPPORTED_VERSION | Unsupported entity type {value}
DescribeClientQuotas | components | has a type twice | ZooKeeper | INVALID_REQUEST | Duplicate {value} filter component
  entity type
DescribeClientQuotas | components | has a type twice | KRaft | INVALID_REQUEST | Entity type {value} cannot appear more
  than once in the filter.
DescribeClientQuotas | components | has an ip and a user | ZooKeeper | INVALID_REQUEST | Invalid entity filter component
  combination, IP filter component should not be used with user or clientId filter component.
DescribeClientQuotas | components | has an ip and a user | KRaft | INVALID_REQUEST | Invalid entity filter component
  combination. IP filter component should not be used with user or clientId filter component.
DescribeClientQuotas | components.matchType | is unknown | ZooKeeper | UNKNOWN_SERVER_ERROR
DescribeClientQuotas | components.matchType | is unknown | KRaft | INVALID_REQUEST | Unknown match type {value}
DescribeClientQuotas | components | matches exact without a name | ZooKeeper | UNKNOWN_SERVER_ERROR
DescribeClientQuotas | components | matches exact without a name | KRaft | INVALID_REQUEST | Request specified
  MATCH_TYPE_EXACT, but set match string to null.
DescribeClientQuotas | components | matches any with a name | KRaft | INVALID_REQUEST | Request specified
  MATCH_TYPE_SPECIFIED, but also specified a match string.

Produce | topicData[].partitionData[].records | is null | all | UNKNOWN_SERVER_ERROR
Produce | topicData[].partitionData[].acks | is not -1, 0 or 1 | all | INVALID_REQUIRED_ACKS
Fetch | isolationLevel | is unknown | all | UNKNOWN_SERVER_ERROR
Fetch | topics[].partitions[].replicaId | has no replica | 3.x | NOT_LEADER_OR_FOLLOWER
Fetch | topics[].partitions[].partitionMaxBytes | is negative | all | UNKNOWN_SERVER_ERROR
ListOffsets | isolationLevel | is unknown | all | UNKNOWN_SERVER_ERROR
ListOffsets | topics[].partitions[].partitionIndex | is a repeated partition | all | INVALID_REQUEST
ListOffsets | topics[].partitions[].timestamp | needs a newer version | 3.x | UNSUPPORTED_VERSION
DeleteRecords | topics[].partitions[].offset | is below -1 | all | OFFSET_OUT_OF_RANGE
DescribeProducers | topics[].name | is empty | 3.x | INVALID_TOPIC_EXCEPTION | Topic name is invalid: the empty string
  is not allowed

FindCoordinator | keyType | is unknown | all | INVALID_REQUEST | This most likely occurs because of a request being
  malformed by the client library or the message was sent to an incompatible broker. See the broker logs for more
  details.
OffsetCommit, TxnOffsetCommit | topics[].partitions[].partitionIndex | does not exist | all | UNKNOWN_TOPIC_OR_PARTITION

InitProducerId, AddOffsetsToTxn, EndTxn | transactionalId | is empty | all | INVALID_REQUEST
AddPartitionsToTxn | transactions[].transactionalId | is empty | all | INVALID_REQUEST
InitProducerId | producerEpoch | is given without an id | all | INVALID_REQUEST
InitProducerId | producerId | is given without an epoch | all | INVALID_REQUEST
InitProducerId | transactionTimeoutMs | is not in 1 to transaction.max.timeout.ms | all | INVALID_TRANSACTION_TIMEOUT
`;

export interface RequestCheck {
  readonly request: string;
  readonly field: string;
  readonly refuses: Condition;
  readonly releases: readonly RequestRules[];
  readonly error: ErrorCode;
  readonly message: string | undefined;
  /** The original text of the table's row. */
  readonly row: string;
}

/** The meaning of the column "releases". 'zk-2' is Kafka 2.x with ZooKeeper, and 'zk-3' is 3.x with ZooKeeper. */
const releases: Readonly<Record<string, readonly RequestRules[]>> = {
  all: ['zk-2', 'zk-3', 'kraft'],
  ZooKeeper: ['zk-2', 'zk-3'],
  KRaft: ['kraft'],
  '2.x': ['zk-2'],
  '3.x': ['zk-3', 'kraft'],
};

export const requestChecks: readonly RequestCheck[] = table
  .replaceAll(/\n {2}/g, ' ')
  .split('\n')
  .filter((row) => row !== '')
  .flatMap((row) => {
    const [requests, field, condition, where, error, message] = row.split(/ +\| +/) as [
      string,
      string,
      string,
      string,
      string,
      string?,
    ];
    const refuses = conditions[condition]!;
    const check = { field, refuses, releases: releases[where]!, error: error as ErrorCode, message, row };
    return requests.split(', ').map((request) => ({ request, ...check }));
  });
