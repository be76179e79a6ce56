/** Questions, output and refusals of the commands that create, change and serve a cluster. */
export const changeSentences = {
  // init.
  'Which Kafka?': '어떤 Kafka 버전을 사용할까요?',
  'How many brokers?': '브로커를 몇 개 만들까요?',
  'Write a whole number from {0} to {1}.': '{0}부터 {1}까지의 정수를 입력하세요.',
  'Nothing was done.': '아무것도 하지 않았습니다.',
  "option '{0}' needs '{1}'": "'{0}' 옵션에는 '{1}' 옵션이 필요합니다",
  "option '{0}': {1}": "'{0}' 옵션: {1}",
  "The configuration '{0}' was supplied but isn't a known config.": "'{0}'{은/는} 알 수 없는 설정입니다.",
  '{0} Did you mean {1}?': '{0} 혹시 {1}인가요?',
  "option '{0}' cannot be used with {1}: with ZooKeeper, a broker is the controller":
    "'{0}' 옵션은 {1}에서 쓸 수 없습니다. ZooKeeper 모드에서는 브로커가 컨트롤러를 맡습니다",
  "option '--combined' cannot be used with '--controllers': the brokers are the controllers":
    "'--combined' 옵션과 '--controllers' 옵션은 함께 쓸 수 없습니다. 브로커가 컨트롤러도 맡습니다",
  'kafka-lab sets {0} for each node itself': '{0}{은/는} kafka-lab이 노드마다 직접 설정합니다',
  '{0} must contain {id}, because nodes cannot share a directory':
    '여러 노드가 한 디렉터리를 함께 쓸 수 없으므로 {0}에는 {id}가 들어가야 합니다',

  // Brokers and controllers.
  'broker {0} reads server.properties only when it starts. Stop it first: {1}':
    '브로커 {0}{은/는} 시작할 때만 server.properties를 읽습니다. 먼저 종료하세요: {1}',
  'kafka-lab cannot change {0} of an existing broker': 'kafka-lab에서는 기존 브로커의 {0} 설정을 바꿀 수 없습니다',
  '{0} is not a setting of brokers. Look for it with: {1}': '{0}{은/는} 브로커 설정이 아닙니다. 찾아보기: {1}',
  'broker {0} cannot start: {1}': '브로커 {0}{을/를} 시작할 수 없습니다: {1}',
  "You can read the quorum's log only after the brokers have moved to KRaft: {0}":
    '쿼럼의 로그는 브로커까지 KRaft 모드가 된 뒤에 읽을 수 있습니다: {0}',
  'This cluster keeps its metadata in ZooKeeper: {0}': '이 클러스터의 메타데이터는 ZooKeeper에 있습니다: {0}',
  'Added broker {0} on {1}. It has no replicas yet. Create a topic, or use kafka-reassign-partitions':
    '브로커 {0}{을/를} {1}에 추가했습니다. 아직 레플리카가 없습니다. 토픽을 새로 만들거나 kafka-reassign-partitions로 옮기세요',
  "{0} can't be read": '{0}{을/를} 읽을 수 없습니다',
  'There is no controller {0}. See: {1}': '컨트롤러 {0}{이/가} 없습니다. 목록 보기: {1}',
  'Controller {0} follows the quorum. To let it vote: {1}, then {2}':
    '컨트롤러 {0}{이/가} 옵저버로 쿼럼을 따릅니다. 투표 노드로 만들려면 차례로 실행하세요: {1}, {2}',
  'Write a name.': '이름을 입력하세요.',
  'broker {0} started, but its first write failed: {1}': '브로커 {0}{이/가} 시작되었지만 첫 쓰기에 실패했습니다: {1}',
  '{0}, so the broker cannot register yet': '{0} 브로커를 아직 등록할 수 없습니다',
  '{0}, so no controller is active yet': '{0} 아직 활성 컨트롤러가 없습니다',
  'too few controllers are running for a majority': '실행 중인 컨트롤러가 과반수에 못 미쳐',
  'too few controllers reach each other for a majority': '서로 통신할 수 있는 컨트롤러가 과반수에 못 미쳐',
  'no running controller has controller.quorum.voters': '실행 중인 컨트롤러에 모두 controller.quorum.voters가 없어',
  'a majority needs a controller that is paused': '과반수에 필요한 컨트롤러가 일시 정지되어',

  // Faults.
  'write a delay with its unit, at most 1h: {0}': '지연 시간을 단위와 함께 입력하세요(최대 1h): {0}',
  "a link to '{0}' cannot be slowed down. Write the id of a broker, or clients.":
    "'{0}' 쪽 연결은 지연시킬 수 없습니다. 브로커 ID나 clients를 입력하세요.",
  'node {0} is a controller: only links of brokers and clients can be slowed down':
    '노드 {0}{은/는} 컨트롤러입니다. 브로커와 클라이언트의 연결만 지연시킬 수 있습니다',
  'node {0} has no link to itself': '노드 {0}에는 자기 자신과의 연결이 없습니다',
  'no broker is the controller now': '지금은 컨트롤러를 맡은 브로커가 없습니다',
  'broker {0} is the controller itself. Try: {1}': '브로커 {0} 자신이 컨트롤러입니다. 이렇게 해 보세요: {1}',
  'links cannot be cut while the cluster migrates': '마이그레이션 중에는 연결을 끊을 수 없습니다',
  'this cluster has no ZooKeeper': '이 클러스터에는 ZooKeeper가 없습니다',
  'node {0} opens no connections to clients': '노드 {0}{은/는} 클라이언트에 먼저 연결하지 않습니다',
  'controller {0} opens no connections to brokers': '컨트롤러 {0}{은/는} 브로커에 먼저 연결하지 않습니다',
  'Write the id of a node, or one of these words: {0}.': '노드 ID 또는 {0} 중 하나를 입력하세요.',
  'broker {0} has no log directory {1}; it has {2}':
    '브로커 {0}에는 로그 디렉터리 {1}{이/가} 없습니다. 사용할 수 있는 디렉터리: {2}',
  'broker {0} needs no kafka-storage format: with ZooKeeper it formats its disk when it starts':
    '브로커 {0}에는 kafka-storage format이 필요 없습니다. ZooKeeper 모드에서는 시작할 때 스스로 디스크를 포맷합니다',
  '{0} of broker {1} has failed already': '브로커 {1}의 {0}{은/는} 이미 고장 났습니다',
  'broker {0} does not check {1} again while it runs: {2}, then {3}':
    '브로커 {0}{은/는} 실행 중에 {1}{을/를} 다시 확인하지 않습니다. 차례로 실행하세요: {2}, {3}',
  '{0} of broker {1} is full already': '브로커 {1}의 {0}{은/는} 이미 가득 찼습니다',
  'every disk': '모든 디스크',
  'broker {0} uses {1} again after a restart: {2}, then {3}':
    '브로커 {0}{은/는} 재시작해야 {1}{을/를} 다시 사용합니다. 차례로 실행하세요: {2}, {3}',

  // undo and redo.
  '1 command': '명령 1개',
  '{0} commands': '명령 {0}개',
  'You can take back only {0}: {1}': '{0}까지만 되돌릴 수 있습니다: {1}',
  'You can repeat only {0}: {1}': '{0}까지만 다시 실행할 수 있습니다: {1}',

  // serve and web.
  "Port {0} for metrics can't be opened: {1}. Choose another one":
    '메트릭용 포트 {0}{을/를} 열 수 없습니다: {1}. 다른 포트를 지정하세요',
  "The cluster's clock follows the wall clock now (--clock manual keeps it still)":
    '이제 클러스터의 시계가 실제 시계를 따릅니다(멈춰 두려면 --clock manual)',
  'kafka-lab: {0} can be reached from other machines, and clients need no password':
    'kafka-lab: 다른 컴퓨터에서도 {0}에 접속할 수 있으며, 비밀번호를 묻지 않습니다',
  'Metrics for Prometheus: {0}': 'Prometheus용 메트릭: {0}',
  'kafka-lab: broker {0} advertises {1}.': 'kafka-lab: 브로커 {0}{이/가} 알리는 주소는 {1}입니다.',
  '{0} Clients cannot reach it there: this listener is at port {1} of this computer':
    '{0} 이 리스너는 이 컴퓨터의 포트 {1}에 있으므로 클라이언트가 그 주소로 접속할 수 없습니다',
  '{0} Clients cannot reach it there, unless {1} resolves to the address of --listen':
    '{0} {1}{이/가} --listen 주소를 가리키지 않으면 클라이언트가 접속할 수 없습니다',
  'Port {0} of node {1} is taken, probably by another kafka-lab serve or a real broker. Use other ports: {2}':
    '노드 {1}의 포트 {0}{을/를} 다른 kafka-lab serve나 실제 브로커 등이 사용 중입니다. 다른 포트 사용하기: {2}',
  "Port {0} of node {1} can't be opened: {2}": '노드 {1}의 포트 {0}{을/를} 열 수 없습니다: {2}',
  "Port {0} can't be opened: {1}": '포트 {0}{을/를} 열 수 없습니다: {1}',
  'The cluster as a page: {0}': '브라우저에서 클러스터 보기: {0}',
  'Ctrl-C ends it.': '끝내려면 Ctrl-C를 누르세요.',
  'Write a duration with its unit, at most 1h, such as 45s, 5m or 0s.':
    '45s, 5m, 0s처럼 단위를 붙여 1h 이하의 시간을 쓰세요.',
  'Name a topic, or end the load with --off.': '토픽을 지정하거나 --off로 부하를 끝내세요.',
  'Only Kafka itself writes to {0}.': '{0}에는 Kafka만 쓸 수 있습니다.',
  'The load can write to at most {0} partitions.': '부하를 줄 수 있는 파티션은 최대 {0}개입니다.',
  'The topic {0} has no load.': '토픽 {0}에는 부하가 없습니다.',
  'A producer writes to {0} while the clock moves.': '시계가 가는 동안 프로듀서가 {0}에 레코드를 씁니다.',
  'return of broker {0} as the leader': '브로커 {0}의 리더 복귀',
  'Writes with acks=all wait for {0} in {1}.': '{1}에서 acks=all 쓰기가 {0}{을/를} 기다립니다.',
  'the producer gets its acknowledgement for offset {0}': '프로듀서가 오프셋 {0}의 성공 응답을 받음',
  'the producer gets no acknowledgement for offset {0}': '프로듀서가 오프셋 {0}의 성공 응답을 받지 못함',
  'Only the brokers write to {0}': '{0}에는 브로커만 쓸 수 있습니다',
  'No leader of {0} answers, so nothing was written. See why: {1}':
    '{0}의 리더가 응답하지 않아 아무것도 쓰지 않았습니다. 이유 보기: {1}',
  'The leader of {0} refuses the write: {1}': '{0}의 리더가 쓰기를 거부합니다: {1}',
  'Sent {0} to {1}. The producer waits for its acknowledgement':
    '{1}에 {0}{을/를} 보냈습니다. 프로듀서는 성공 응답을 기다립니다',
  'with acks=all: end at once, and let a later fetch confirm the write':
    'acks=all일 때: 바로 끝내고, 쓰기 확인은 이후의 fetch에 맡김',
  'ZooKeeper has stopped.': 'ZooKeeper가 종료되었습니다.',
  'ZooKeeper is running again.': 'ZooKeeper가 다시 실행 중입니다.',
} as const;
