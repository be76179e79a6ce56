/** Kafka's start and stop scripts, and clusters that are built with them. */
export const serverSentences = {
  'the old process of {0} was still shutting down. kafka-server-stop only sends a signal, so wait for its end':
    '{0}의 이전 프로세스가 아직 종료 중이었습니다. kafka-server-stop은 시그널만 보내므로 프로세스가 끝날 때까지 기다리세요',
  'id of the first broker, such as 0 or 1001': '첫 브로커의 ID. 예: 0, 1001',
  'start no node; you start each one with kafka-server-start and its server.properties':
    '노드를 시작하지 않습니다. 각 노드는 kafka-server-start와 server.properties로 직접 시작합니다',
  'Kafka allows no id above {0}': 'Kafka에서 ID는 {0} 이하여야 합니다',
  'no node': '노드 0개',
  'Write a server.properties for each node. Run {0}, then kafka-server-start':
    '노드마다 server.properties를 작성하세요. {0} 다음에 kafka-server-start를 실행합니다',
  'This cluster has no node yet. Start the first one: {0}':
    '이 클러스터에는 아직 노드가 없습니다. 첫 노드를 시작하세요: {0}',
  'There is no {0}. Start it: {1}': '{0}: 없는 노드입니다. 시작하세요: {1}',
  'a majority of the voters started': '투표 노드 과반수가 시작됨',
  'No broker has started yet. Start one with: {0}': '아직 시작한 브로커가 없습니다. 시작하기: {0}',
  'No broker has started yet. Start ZooKeeper with zookeeper-server-start, then run kafka-server-start.':
    '아직 시작한 브로커가 없습니다. zookeeper-server-start로 ZooKeeper를 먼저 시작한 뒤 kafka-server-start로 브로커를 시작하세요.',
  'a whole number from 0 to {0}': '0부터 {0}까지의 정수',
  'has no rack now': '랙 설정이 없어짐',
  'is now in rack {0}': '랙이 바뀜: {0}',
  'a new node cannot join during a migration': '마이그레이션 중에는 새 노드를 추가할 수 없습니다',
  'the file is for {0}, and this cluster is not. For a new cluster: {1}':
    '이 파일은 {0}용인데 이 클러스터는 다른 모드입니다. 새 클러스터 만들기: {1}',
  'zookeeper.connect must have the port {0}': 'zookeeper.connect의 포트는 {0}이어야 합니다',
  'ZooKeeper is not running. Start it: {0}': 'ZooKeeper가 실행 중이 아닙니다. 시작하세요: {0}',
  'no quorum exists yet. First start a controller that was formatted with --standalone or --initial-controllers':
    '아직 쿼럼이 없습니다. --standalone 또는 --initial-controllers로 포맷한 컨트롤러를 먼저 시작하세요',
  'ZooKeeper is not running. The broker waits up to {0} s for it':
    'ZooKeeper가 실행 중이 아닙니다. 브로커가 최대 {0}초 동안 기다립니다',
  'no controller of this cluster is running. The node waits up to {0} s for one':
    '이 클러스터의 컨트롤러가 실행 중이 아닙니다. 노드가 최대 {0}초 동안 기다립니다',
  'all nodes run on this computer, so each voter needs its own port':
    '모든 노드가 이 컴퓨터에서 실행되므로 투표 노드마다 포트가 달라야 합니다',
  'the quorum expects controller {0} at port {1}, not {2}':
    '쿼럼에 등록된 컨트롤러 {0}의 포트는 {1}입니다. 파일의 포트: {2}',
  '{0}. kafka-lab has one cluster in a folder. To build a new one: {1}':
    '{0}. kafka-lab의 클러스터는 폴더마다 하나입니다. 새로 만들기: {1}',
  'kafka-lab cannot change the roles of {0}': 'kafka-lab에서는 {0}의 역할을 바꿀 수 없습니다',
  'the quorum is static, so controller.quorum.bootstrap.servers cannot replace controller.quorum.voters':
    '정적 쿼럼에서는 controller.quorum.voters 대신 controller.quorum.bootstrap.servers를 쓸 수 없습니다',
  'node {0} is not a voter of this quorum': '{0}번 노드는 이 쿼럼의 투표 노드가 아닙니다',
  'node {0} was formatted for a quorum of its own. Format another directory with --no-initial-controllers':
    '{0}번 노드는 별도의 쿼럼용으로 포맷되었습니다. 이 쿼럼에 참여하려면 다른 디렉터리를 --no-initial-controllers로 포맷하세요',
  'this directory begins a new, empty cluster. To return to the previous one: {0}':
    '이 디렉터리로 비어 있는 새 클러스터를 시작합니다. 이전 클러스터로 돌아가기: {0}',
  'this directory belongs to an earlier cluster, which is back now': '이 디렉터리를 쓰던 예전 클러스터를 복원했습니다',
  'to return to the previous cluster: {0}': '직전 클러스터로 돌아가기: {0}',
  'it has replaced another cluster at the start of a server': '서버를 시작할 때 다른 클러스터를 대체한 클러스터입니다',
  '{0} belongs to another cluster. Start ZooKeeper with its earlier dataDir, or change log.dirs':
    '{0}: 다른 클러스터의 디렉터리입니다. ZooKeeper를 이전 dataDir로 시작하거나 log.dirs를 바꾸세요',
  'id {0} is taken by a running node': '실행 중인 노드가 이미 쓰는 ID입니다: {0}',
  'the process of {0} has exited: {1}': '{0}의 프로세스가 종료되었습니다: {1}',
  'a node that was started with -daemon ignores HUP and INT': '-daemon으로 시작한 노드는 HUP과 INT를 무시합니다',
  '{0} is paused, so it stops only after: {1}': '{0}{은/는} 일시 정지 상태이므로 다음 명령 뒤에야 종료됩니다: {1}',
  'no running node has this node.id or exactly these process.roles':
    'node.id나 process.roles가 정확히 일치하는 실행 중인 노드가 없습니다',
  'SIGNAL must be TERM, INT, HUP, KILL, STOP or CONT, not {0}':
    'SIGNAL은 TERM, INT, HUP, KILL, STOP, CONT 중 하나여야 합니다. 입력한 값: {0}',
  'only one ZooKeeper is simulated, and it needs clientPort={0}':
    'ZooKeeper는 한 대만 시뮬레이션하며 clientPort={0} 설정이 필요합니다',
  'number of brokers; their ids skip 101 to 199, which the controllers get':
    '브로커 수. 컨트롤러가 쓰는 ID 101~199는 건너뜁니다',
  'number of times that a partition was without a leader or under its minimum':
    '파티션이 리더를 잃거나 min ISR을 채우지 못한 횟수',
  '{0} stopped brokers {1} at once: {2}': '{0} 명령이 브로커 {1}{을/를} 한꺼번에 종료함: {2}',
  '{0} came too early, because broker {1} was not back in sync: {2}':
    '브로커 {1}{이/가} ISR에 복귀하기 전에 {0} 명령을 너무 일찍 실행함: {2}',
  '{0}, because of this: {1}': '{0}. 원인: {1}',
  '{0} had no leader': '{0}에 리더가 없었음',
  '{0} had {1} of the {2} in-sync replicas that it needs': '{0}의 ISR에 레플리카가 {2}개 필요한데 {1}개뿐이었음',
  "A real cluster has no kafka-lab. In this lab, use Kafka's scripts, the logs and sleep. {0}":
    '실제 클러스터에는 kafka-lab이 없습니다. 이 실습에서는 Kafka 스크립트, 로그, sleep만 쓰세요. {0}',
  'This lab has a folder of its own, and sleep must move its clock. First run:':
    '이 실습은 전용 폴더에서 진행하고, sleep이 실습의 시계를 움직여야 합니다. 먼저 실행하세요:',
} as const;
