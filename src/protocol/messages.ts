import type {
  AlterClientQuotasRequest,
  AlterClientQuotasResponse,
  AlterConfigsRequest,
  AlterConfigsResponse,
  DescribeClientQuotasRequest,
  DescribeClientQuotasResponse,
  DescribeConfigsRequest,
  DescribeConfigsResponse,
  IncrementalAlterConfigsRequest,
  IncrementalAlterConfigsResponse,
  ListConfigResourcesRequest,
  ListConfigResourcesResponse,
} from './messages/configs';
import type {
  ConsumerGroupDescribeRequest,
  ConsumerGroupDescribeResponse,
  ConsumerGroupHeartbeatRequest,
  ConsumerGroupHeartbeatResponse,
} from './messages/consumerGroups';
import type { FetchRequest, FetchResponse } from './messages/fetch';
import type {
  DeleteGroupsRequest,
  DeleteGroupsResponse,
  DescribeGroupsRequest,
  DescribeGroupsResponse,
  FindCoordinatorRequest,
  FindCoordinatorResponse,
  HeartbeatRequest,
  HeartbeatResponse,
  JoinGroupRequest,
  JoinGroupResponse,
  LeaveGroupRequest,
  LeaveGroupResponse,
  ListGroupsRequest,
  ListGroupsResponse,
  SyncGroupRequest,
  SyncGroupResponse,
} from './messages/groups';
import type {
  ApiVersionsRequest,
  ApiVersionsResponse,
  DescribeClusterRequest,
  DescribeClusterResponse,
  DescribeTopicPartitionsRequest,
  DescribeTopicPartitionsResponse,
  MetadataRequest,
  MetadataResponse,
} from './messages/metadata';
import type {
  OffsetCommitRequest,
  OffsetCommitResponse,
  OffsetDeleteRequest,
  OffsetDeleteResponse,
  OffsetFetchRequest,
  OffsetFetchResponse,
} from './messages/offsets';
import type {
  AddRaftVoterRequest,
  AddRaftVoterResponse,
  DescribeQuorumRequest,
  DescribeQuorumResponse,
  RemoveRaftVoterRequest,
  RemoveRaftVoterResponse,
  UnregisterBrokerRequest,
  UnregisterBrokerResponse,
  UpdateFeaturesRequest,
  UpdateFeaturesResponse,
} from './messages/quorum';
import type {
  DeleteRecordsRequest,
  DeleteRecordsResponse,
  ListOffsetsRequest,
  ListOffsetsResponse,
  OffsetForLeaderEpochRequest,
  OffsetForLeaderEpochResponse,
  ProduceRequest,
  ProduceResponse,
} from './messages/records';
import type {
  AlterPartitionReassignmentsRequest,
  AlterPartitionReassignmentsResponse,
  AlterReplicaLogDirsRequest,
  AlterReplicaLogDirsResponse,
  DescribeLogDirsRequest,
  DescribeLogDirsResponse,
  ElectLeadersRequest,
  ElectLeadersResponse,
  ListPartitionReassignmentsRequest,
  ListPartitionReassignmentsResponse,
} from './messages/replicas';
import type {
  AlterUserScramCredentialsRequest,
  AlterUserScramCredentialsResponse,
  CreateAclsRequest,
  CreateAclsResponse,
  DeleteAclsRequest,
  DeleteAclsResponse,
  DescribeAclsRequest,
  DescribeAclsResponse,
  DescribeUserScramCredentialsRequest,
  DescribeUserScramCredentialsResponse,
} from './messages/security';
import type {
  CreatePartitionsRequest,
  CreatePartitionsResponse,
  CreateTopicsRequest,
  CreateTopicsResponse,
  DeleteTopicsRequest,
  DeleteTopicsResponse,
} from './messages/topics';
import type {
  AddOffsetsToTxnRequest,
  AddOffsetsToTxnResponse,
  AddPartitionsToTxnRequest,
  AddPartitionsToTxnResponse,
  DescribeProducersRequest,
  DescribeProducersResponse,
  DescribeTransactionsRequest,
  DescribeTransactionsResponse,
  EndTxnRequest,
  EndTxnResponse,
  InitProducerIdRequest,
  InitProducerIdResponse,
  ListTransactionsRequest,
  ListTransactionsResponse,
  TxnOffsetCommitRequest,
  TxnOffsetCommitResponse,
  WriteTxnMarkersRequest,
  WriteTxnMarkersResponse,
} from './messages/transactions';

/** Every request with its response, by Kafka's names. */
export interface Messages {
  Metadata: { readonly request: MetadataRequest; readonly response: MetadataResponse };
  DescribeTopicPartitions: {
    readonly request: DescribeTopicPartitionsRequest;
    readonly response: DescribeTopicPartitionsResponse;
  };
  DescribeCluster: { readonly request: DescribeClusterRequest; readonly response: DescribeClusterResponse };
  ApiVersions: { readonly request: ApiVersionsRequest; readonly response: ApiVersionsResponse };
  CreateTopics: { readonly request: CreateTopicsRequest; readonly response: CreateTopicsResponse };
  CreatePartitions: { readonly request: CreatePartitionsRequest; readonly response: CreatePartitionsResponse };
  DeleteTopics: { readonly request: DeleteTopicsRequest; readonly response: DeleteTopicsResponse };
  ElectLeaders: { readonly request: ElectLeadersRequest; readonly response: ElectLeadersResponse };
  AlterPartitionReassignments: {
    readonly request: AlterPartitionReassignmentsRequest;
    readonly response: AlterPartitionReassignmentsResponse;
  };
  ListPartitionReassignments: {
    readonly request: ListPartitionReassignmentsRequest;
    readonly response: ListPartitionReassignmentsResponse;
  };
  DescribeLogDirs: { readonly request: DescribeLogDirsRequest; readonly response: DescribeLogDirsResponse };
  AlterReplicaLogDirs: { readonly request: AlterReplicaLogDirsRequest; readonly response: AlterReplicaLogDirsResponse };
  DescribeConfigs: { readonly request: DescribeConfigsRequest; readonly response: DescribeConfigsResponse };
  AlterConfigs: { readonly request: AlterConfigsRequest; readonly response: AlterConfigsResponse };
  IncrementalAlterConfigs: {
    readonly request: IncrementalAlterConfigsRequest;
    readonly response: IncrementalAlterConfigsResponse;
  };
  ListConfigResources: { readonly request: ListConfigResourcesRequest; readonly response: ListConfigResourcesResponse };
  DescribeClientQuotas: {
    readonly request: DescribeClientQuotasRequest;
    readonly response: DescribeClientQuotasResponse;
  };
  AlterClientQuotas: { readonly request: AlterClientQuotasRequest; readonly response: AlterClientQuotasResponse };
  Produce: { readonly request: ProduceRequest; readonly response: ProduceResponse };
  Fetch: { readonly request: FetchRequest; readonly response: FetchResponse };
  ListOffsets: { readonly request: ListOffsetsRequest; readonly response: ListOffsetsResponse };
  OffsetForLeaderEpoch: {
    readonly request: OffsetForLeaderEpochRequest;
    readonly response: OffsetForLeaderEpochResponse;
  };
  DeleteRecords: { readonly request: DeleteRecordsRequest; readonly response: DeleteRecordsResponse };
  InitProducerId: { readonly request: InitProducerIdRequest; readonly response: InitProducerIdResponse };
  AddPartitionsToTxn: { readonly request: AddPartitionsToTxnRequest; readonly response: AddPartitionsToTxnResponse };
  AddOffsetsToTxn: { readonly request: AddOffsetsToTxnRequest; readonly response: AddOffsetsToTxnResponse };
  TxnOffsetCommit: { readonly request: TxnOffsetCommitRequest; readonly response: TxnOffsetCommitResponse };
  EndTxn: { readonly request: EndTxnRequest; readonly response: EndTxnResponse };
  WriteTxnMarkers: { readonly request: WriteTxnMarkersRequest; readonly response: WriteTxnMarkersResponse };
  DescribeProducers: { readonly request: DescribeProducersRequest; readonly response: DescribeProducersResponse };
  DescribeTransactions: {
    readonly request: DescribeTransactionsRequest;
    readonly response: DescribeTransactionsResponse;
  };
  ListTransactions: { readonly request: ListTransactionsRequest; readonly response: ListTransactionsResponse };
  FindCoordinator: { readonly request: FindCoordinatorRequest; readonly response: FindCoordinatorResponse };
  JoinGroup: { readonly request: JoinGroupRequest; readonly response: JoinGroupResponse };
  SyncGroup: { readonly request: SyncGroupRequest; readonly response: SyncGroupResponse };
  Heartbeat: { readonly request: HeartbeatRequest; readonly response: HeartbeatResponse };
  LeaveGroup: { readonly request: LeaveGroupRequest; readonly response: LeaveGroupResponse };
  ConsumerGroupHeartbeat: {
    readonly request: ConsumerGroupHeartbeatRequest;
    readonly response: ConsumerGroupHeartbeatResponse;
  };
  ConsumerGroupDescribe: {
    readonly request: ConsumerGroupDescribeRequest;
    readonly response: ConsumerGroupDescribeResponse;
  };
  ListGroups: { readonly request: ListGroupsRequest; readonly response: ListGroupsResponse };
  DescribeGroups: { readonly request: DescribeGroupsRequest; readonly response: DescribeGroupsResponse };
  DeleteGroups: { readonly request: DeleteGroupsRequest; readonly response: DeleteGroupsResponse };
  OffsetCommit: { readonly request: OffsetCommitRequest; readonly response: OffsetCommitResponse };
  OffsetFetch: { readonly request: OffsetFetchRequest; readonly response: OffsetFetchResponse };
  OffsetDelete: { readonly request: OffsetDeleteRequest; readonly response: OffsetDeleteResponse };
  DescribeQuorum: { readonly request: DescribeQuorumRequest; readonly response: DescribeQuorumResponse };
  AddRaftVoter: { readonly request: AddRaftVoterRequest; readonly response: AddRaftVoterResponse };
  RemoveRaftVoter: { readonly request: RemoveRaftVoterRequest; readonly response: RemoveRaftVoterResponse };
  UpdateFeatures: { readonly request: UpdateFeaturesRequest; readonly response: UpdateFeaturesResponse };
  DescribeUserScramCredentials: {
    readonly request: DescribeUserScramCredentialsRequest;
    readonly response: DescribeUserScramCredentialsResponse;
  };
  AlterUserScramCredentials: {
    readonly request: AlterUserScramCredentialsRequest;
    readonly response: AlterUserScramCredentialsResponse;
  };
  DescribeAcls: { readonly request: DescribeAclsRequest; readonly response: DescribeAclsResponse };
  CreateAcls: { readonly request: CreateAclsRequest; readonly response: CreateAclsResponse };
  DeleteAcls: { readonly request: DeleteAclsRequest; readonly response: DeleteAclsResponse };
  UnregisterBroker: { readonly request: UnregisterBrokerRequest; readonly response: UnregisterBrokerResponse };
}

/** A request's name. */
export type ApiName = keyof Messages;
/** The request of this name. */
export type Request<A extends ApiName> = Messages[A]['request'];
/** The response to the request of this name. */
export type Response<A extends ApiName> = Messages[A]['response'];
