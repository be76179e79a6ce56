/** Why a node cannot start, stop, join or leave, and the log of `kafka-lab serve`. */
export const nodeSentences = {
  timer: '타이머',
  'in {0}, it will run {1}': '{0} 뒤 실행 예정: {1}',
  'is set': '설정됨',
  'is cancelled: {0}': '취소됨: {0}',
  'its action failed: {0}': '예약한 작업 실패: {0}',
  'Pending, due in {0}: {1}': '{0} 뒤 실행 예정: {1}',
  'Failed at {0}: {1} ({2})': '{0}에 실패: {1} ({2})',
  'More scheduled actions: {0}': '그 밖의 예약 작업: {0}개',
  'The action is scheduled, but it would fail now: {0}': '예약했습니다. 다만 지금 상태로는 실패합니다: {0}',
  '{0} actions are pending already. Cancel them: {1}': '이미 작업 {0}개가 예약되어 있습니다. 취소하려면: {1}',
  'Write a duration with its unit, at most 365d, such as 500ms, 20s or 5m.':
    '500ms, 20s, 5m처럼 단위를 붙여 쓰세요. 최대 365d입니다.',
  // Starting and stopping.
  '{0} {1}': '{0} {1}',
  '{0} cannot start: {1}': '{0}{을/를} 시작할 수 없습니다: {1}',
  'broker {0} has no session to conflict with. Start it: {1}':
    '브로커 {0}에는 충돌할 세션이 없습니다. 먼저 시작하세요: {1}',
  'the second broker {0} waits: no controller is available for its registration':
    '등록을 처리할 컨트롤러가 없어 두 번째 브로커 {0}{이/가} 대기합니다',
  '{0} is paused and does not react to SIGTERM: {1}, or {2}':
    '{0}{은/는} 일시 정지 상태여서 SIGTERM에 반응하지 않습니다: {1} 또는 {2}',
  'Replace the disk with an empty one: {0}': '빈 디스크로 교체하기: {0}',
  'Format it: {0}, then {1}': '포맷하려면 차례로 실행하세요: {0}, {1}',
  '{0} is full. Free some space: {2}': '{0} 디스크가 가득 찼습니다. 공간 확보: {2}',
  '{0}, where it keeps the metadata log, has failed': '메타데이터 로그가 있는 {0} 디렉터리가 고장 났습니다',
  'all of its log directories have failed': '모든 로그 디렉터리가 고장 났습니다',
  'a listener needs a port from 1 to 65535, not {0}': '리스너의 포트는 1~65535여야 합니다(현재 {0})',
  'it cannot listen on {0}, because its host name is {1}':
    '호스트 이름이 {1}{이어서/여서} {0} 주소에 바인딩할 수 없습니다',
  'port {0} is taken by {1}': '포트 {0}{은/는} {1}에서 사용 중입니다',
  'In a setting, {id} and {port} stand for the id and the port of each broker':
    '설정값의 {id}와 {port}는 각 브로커의 ID와 포트로 바뀝니다',
  'Broker {0} cannot start: {1}. {2}': '브로커 {0}{을/를} 시작할 수 없습니다: {1}. {2}',

  // Adding and removing nodes.
  'broker {0} is also a controller, so it cannot be removed':
    '브로커 {0}{은/는} 컨트롤러도 맡고 있어 제거할 수 없습니다',
  'broker {0} is the only broker': '브로커 {0}{은/는} 하나뿐인 브로커여서 제거할 수 없습니다',
  'broker {0} has replicas of {1}: move them first with kafka-reassign-partitions':
    '브로커 {0}에 레플리카가 남아 있습니다({1}). 먼저 kafka-reassign-partitions로 옮기세요',
  'Set another directory in log.dirs, then: {0}': 'log.dirs에 다른 디렉터리를 지정한 뒤 실행하세요: {0}',
  'Format it: {0}': '포맷하기: {0}',
  '{0}={1} is for KRaft, and this cluster has ZooKeeper':
    '{0}={1} 설정은 KRaft용인데 이 클러스터는 ZooKeeper 모드입니다',
  '{0}={1}, but a broker is expected. For a controller: {2}':
    '{0}={1} 설정은 브로커용이 아닙니다. 컨트롤러 추가하기: {2}',
  'the broker needs its own id, such as {0}': '브로커에는 고유한 ID가 필요합니다(예: {0})',
  'id {0} is taken. Use {1}': 'ID {0}{은/는} 이미 사용 중입니다. 이렇게 설정하세요: {1}',
  '{0}={1} points to another cluster': '{0}={1} 설정은 다른 클러스터를 가리킵니다',
  'port {0} is taken by {1}. Use {2}': '포트 {0}{은/는} {1}에서 사용 중입니다. 이렇게 설정하세요: {2}',
  '{0} is where node {1} keeps its logs. Set another directory in log.dirs':
    '{0}{은/는} 노드 {1}의 로그 디렉터리입니다. log.dirs에 다른 디렉터리를 지정하세요',
  "the quorum's voters are fixed while kraft.version is 0": 'kraft.version이 0이면 쿼럼의 투표 노드를 바꿀 수 없습니다',
  'Raise it: {0}': '버전 올리기: {0}',
  'Kafka {0} with {1} cannot add controllers to an existing cluster':
    'Kafka {0}({1})에서는 기존 클러스터에 컨트롤러를 추가할 수 없습니다',
  '{0}, unless the cluster was created with kafka-lab init --dynamic-quorum':
    '{0}. kafka-lab init --dynamic-quorum으로 만든 클러스터에서만 가능합니다',

  // The log of serve.
  'node {0} listens on port {1}': '노드 {0}: 포트 {1} 열림',
  'node {0} is down: port {1} is closed': '노드 {0} 종료: 포트 {1} 닫힘',
  '{0} connects to node {1}': '{0} 연결됨(노드 {1})',
  '{0} is disconnected from node {1}: {2}': '{0} 연결 종료(노드 {1}): {2}',
  '{0} at node {1}: {2}': '{0} (노드 {1}): {2}',
  'no response': '응답 없음',
  'the connection failed': '연결 오류',
  'the client closed the connection': '클라이언트가 연결을 닫음',
  'the node cannot read the request ({0})': '요청을 읽을 수 없음({0})',
  'the node does not support {0}': '노드가 {0} 요청을 지원하지 않음',
  'its request did not arrive completely in time': '요청을 끝까지 받기 전에 타임아웃',
  'node {0} is down': '노드 {0} 종료됨',
  '{0} failed with {1}': '{0} 요청 실패({1})',
  'kafka-lab serve stops': 'kafka-lab serve 종료',
  'kafka-lab had an internal error': 'kafka-lab 내부 오류',
  'the highest port is {0}': '포트 번호는 {0}까지입니다',

  // Tab completion.
  'all running nodes': '실행 중인 모든 노드',

  // Sessions.
  'its old session still holds /brokers/ids/{0} in ZooKeeper (NodeExists)':
    '이전 세션의 /brokers/ids/{0}{이/가} 아직 ZooKeeper에 남아 있습니다(NodeExists)',
  'It expires in {0} s: {1}': '세션은 {0}초 뒤에 만료됩니다: {1}',
  'broker {0} cannot be unregistered: the controllers have no majority':
    '컨트롤러가 과반수에 못 미쳐 브로커 {0}의 등록을 해제할 수 없습니다',
  'nothing was done for any of the ids': '어느 ID에도 적용하지 않았습니다',
  'nothing was done. Without the refused ids: {0}': '아무 작업도 하지 않았습니다. 거부된 ID를 빼고 실행하려면: {0}',
  'finds the active controller again': '활성 컨트롤러를 다시 찾음',
  'cannot find the active controller': '활성 컨트롤러를 찾지 못함',
  '{0} cannot find the active controller, because its settings name too few controllers':
    '{0}: 설정에 적힌 컨트롤러가 너무 적어서 활성 컨트롤러를 찾지 못합니다',
  'These brokers may be fenced after an election, because their settings name too few controllers: {0}':
    '다음 브로커는 설정에 적힌 컨트롤러가 너무 적어서, 컨트롤러 선출 뒤에 차단될 수 있습니다: {0}',
} as const;
