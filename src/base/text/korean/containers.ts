export const containerSentences = {
  // The state of a container.
  'There is no container {0}': '{0} 컨테이너가 없습니다',
  'The container {0} is not running': '{0} 컨테이너가 실행 중이 아닙니다',
  'The container {0} is not paused': '{0} 컨테이너는 일시 정지 상태가 아닙니다',
  'The container {0} is paused: {1}': '{0} 컨테이너가 일시 정지되어 있습니다: {1}',
  'The container {0} cannot start: port {1} is already allocated to {2}':
    '{0} 컨테이너를 시작할 수 없습니다. {1} 포트를 이미 {2} 컨테이너가 사용 중입니다',
  'The nodes of this cluster come from a compose file. Edit the file, then run: {0}':
    '이 클러스터의 노드는 compose 파일로 정의됩니다. 파일을 수정한 뒤 실행하세요: {0}',

  // Why Kafka exits in a container.
  'it has no container: {0}': '컨테이너가 없습니다: {0}',
  'ZooKeeper is not running': 'ZooKeeper가 실행 중이 아닙니다',
  '{0}={1} leads to no ZooKeeper from its container': '이 컨테이너에서는 {0}={1} 주소로 ZooKeeper에 연결할 수 없습니다',
  '{0}={1} leads to no controller from its container': '이 컨테이너에서는 {0}={1} 주소로 컨트롤러에 연결할 수 없습니다',
  '{0} in {1} does not lead to controller {2} from its container':
    '이 컨테이너에서는 {1}의 {0} 주소로 컨트롤러 {2}에 연결할 수 없습니다',
  'it belongs to a second cluster, and kafka-lab simulates only one':
    '다른 클러스터에 속한 노드입니다. kafka-lab은 클러스터를 하나만 시뮬레이션합니다',
  'the container {0} has the same id, {1}': '{0} 컨테이너도 같은 ID({1})를 사용합니다',
  'its cluster id is {0}, but the cluster has the id {1}': '노드의 클러스터 ID({0})가 클러스터의 ID({1})와 다릅니다',
  'InconsistentClusterIdException: {0} has the id of an earlier cluster. ZooKeeper needs a volume too.':
    'InconsistentClusterIdException: {0}에 이전 클러스터의 ID가 남아 있습니다. ZooKeeper에도 볼륨이 필요합니다.',
  'To delete the old data: {0} (in a mounted folder: {1})': '이전 데이터 삭제: {0} (마운트한 폴더라면 {1})',
  'it would begin a second cluster, because only {0} has the metadata of this one':
    '이 클러스터의 메타데이터가 {0}에만 있어서 별도의 클러스터를 시작하게 됩니다',
  'kafka-lab: {0} has taken the id {1} with an empty disk.':
    'kafka-lab: {0} 컨테이너가 빈 디스크로 ID {1}{을/를} 넘겨받았습니다.',
  'Unlike in Docker, the data of {0} is gone. To go back: {1}':
    'Docker와 달리 {0}의 데이터는 사라집니다. 되돌리기: {1}',
  'The znode /migration exists. If it is from an earlier attempt, Kafka skips the copy and deletes the topics.':
    '/migration znode가 이미 있습니다. 이전 시도에서 남은 것이면 Kafka는 복사를 건너뛰고 토픽을 삭제합니다.',
  'Delete it first: {0}': '먼저 삭제하세요: {0}',
} as const;
