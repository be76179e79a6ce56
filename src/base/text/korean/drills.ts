/** The sentences of `kafka-lab drill`. */
export const drillSentences = {
  // Help.
  'find and repair the hidden cause of an incident; without a subcommand: show the alert':
    '장애의 숨은 원인을 찾아 복구하는 훈련. 하위 명령이 없으면 알람을 표시',
  'start a drill on a cluster of its own': '전용 클러스터에서 훈련 시작',
  "a drill's number, its file, or a folder with drills; default: the seed chooses":
    '훈련 번호, 훈련 파일 또는 훈련이 있는 폴더. 기본값: 시드로 선택',
  'chooses the cause, the brokers, the topics and the release; default: random':
    '원인, 브로커, 토픽, 버전을 정하는 값. 기본값: 무작위',
  '1: one fault, 2: with a distraction, 3: two faults': '1: 장애 하나, 2: 무관한 현상 추가, 3: 장애 둘',
  'language of the texts': '텍스트의 언어',
  'list the drills with your best scores': '훈련 목록과 최고 점수 표시',
  "a folder with your team's drills": '팀에서 만든 훈련이 있는 폴더',
  'show the producers and consumers of the drill, with their logs': '훈련의 프로듀서·컨슈머 목록과 로그 표시',
  'show the settings and the log of only this one': '이 애플리케이션의 설정과 로그만 표시',
  'stop or start a producer or a consumer': '프로듀서나 컨슈머를 종료하거나 시작',
  'what to do': '할 일',
  'a name that kafka-lab drill apps shows': 'kafka-lab drill apps에 나오는 이름',
  'ask a technician to repair one disk or one link': '담당자에게 디스크나 링크 하나의 수리를 요청',
  'what to repair': '수리할 대상',
  "the link's other end: id of a node, or controllers, zookeeper or clients":
    '링크의 반대쪽: 노드 ID 또는 controllers, zookeeper, clients',
  'list the causes that a diagnosis can name': '진단에 쓸 수 있는 원인 목록 표시',
  'name the cause; this replaces your earlier diagnosis': '원인 진단. 이전 진단을 대체',
  'CAUSE:WHERE, where WHERE is the id of a node, a topic or a group': 'CAUSE:WHERE. WHERE는 노드 ID, 토픽 또는 그룹',
  'end the drill, and get the score and the debriefing': '훈련을 끝내고 점수와 해설 보기',
  'finish without a diagnosis': '진단 없이 끝내기',
  'show the whole debriefing on a terminal, also after the end of the drill':
    '터미널에 전체 해설 표시. 훈련이 끝난 뒤에도 사용 가능',
  'leave the drill, and return to your own cluster': '훈련에서 나와 내 클러스터로 돌아가기',

  // The alert.
  'Drill with seed {0}, level {1}': '훈련: 시드 {0}, 레벨 {1}',
  'Kafka {0} ({1}): --bootstrap-server {2}': 'Kafka {0} ({1}) 접속 주소: --bootstrap-server {2}',
  'At this level, not everything that looks wrong is the cause.':
    '이 레벨에는 이상해 보이지만 원인이 아닌 현상도 있습니다.',
  'At this level, there are two faults. Name and repair both.':
    '이 레벨에는 장애가 두 개 있습니다. 둘 다 진단하고 복구하세요.',
  "all of Kafka's tools": 'Kafka의 모든 도구',
  'metrics and log files': '메트릭과 로그 파일',
  'list, config, stop, kill and start nodes': '노드의 list, config, stop, kill, start',
  wait: '기다리기',
  'the producers and consumers, with their logs': '프로듀서·컨슈머 목록과 로그',
  'stop or start one of them': '그중 하나를 종료하거나 시작',
  'have a slow, full or failed disk repaired': '느리거나 가득 찼거나 고장 난 디스크의 수리 요청',
  'have a cut or slow link repaired': '끊겼거나 느린 링크의 수리 요청',
  'the applications, with their logs': '애플리케이션 목록과 로그',
  'have a disk repaired': '디스크 수리 요청',
  'name the cause and its place': '원인과 그 위치 진단',
  'To change a setting: {0}': '설정 바꾸기: {0}',
  'the possible causes': '가능한 원인 목록',
  'name the cause, and the node, topic or group': '원인과 그 위치(노드, 토픽, 그룹) 진단',
  'get the score and the debriefing': '점수와 해설 보기',
  'PEER is the id of a node, or controllers, zookeeper or clients.':
    'PEER에는 노드 ID 또는 controllers, zookeeper, clients를 씁니다.',
  'In WHERE, write a link or several nodes with commas, such as cut-link:2,3.':
    'WHERE에 링크나 여러 노드를 쓸 때는 쉼표로 구분합니다. 예: cut-link:2,3',
  'Other commands are closed until the end.': '다른 명령은 훈련이 끝날 때까지 쓸 수 없습니다.',
  'A command costs {0} s of cluster time, and a repair {1} s.':
    '클러스터 시간으로 명령 하나에 {0}초, 수리 한 번에 {1}초가 걸립니다.',
  'Drill "{0}" (seed {1}, level {2})': '훈련 "{0}" (시드 {1}, 레벨 {2})',
  'How to repair, name the cause and finish: {0}': '복구하고, 원인을 답하고, 끝내는 방법: {0}',
  'A hint costs no points: {0}': '힌트는 감점이 없습니다: {0}',
  'Time since the alert: {0}': '알람 후 지난 시간: {0}',

  // Guidance for the learner.
  'To pass, name and remove the cause, so that all applications work. {0}':
    '통과하려면 원인을 진단하고 제거해 모든 애플리케이션을 정상화하세요. {0}',
  'Do not make the cluster less safe. No record may be lost or processed twice.':
    '레플리카와 설정의 안전성을 낮추거나 레코드를 유실·누락·중복시키면 안 됩니다.',
  'a hint. Also: {0}': '힌트. 용어는 {0}',
  'An exam has no hints. Go on with: {0}': '시험에는 힌트가 없습니다. 계속하기: {0}',
  'You have already repaired this fault. The hint helps you to name its cause.':
    '이 장애는 이미 복구했습니다. 힌트를 보고 원인을 진단해 보세요.',
  'Still stuck? {0}': '아직 막혀 있으면: {0}',
  'That was the last hint. After the repair: {0}': '마지막 힌트입니다. 복구를 마쳤으면: {0}',
  '{0} (fault {1} of 2)': '{0} (장애 {1}/2)',
  'Hint {0} of {1}: {2}': '힌트 {0}/{1}: {2}',
  'where to look': '살펴볼 곳',
  'what that means': '단서의 의미',
  'These commands show the cause. Look for what is unusual.':
    '다음 명령의 출력에 원인이 드러납니다. 평소와 다른 점을 찾아보세요.',
  'During a drill, explain knows only words, settings and errors. {0}':
    '훈련 중에는 용어, 설정, 오류만 설명합니다. {0}',
  "During a drill, this text has Kafka's defaults, not the cluster's values.":
    '훈련 중에는 클러스터의 실제 값 대신 Kafka 기본값으로 설명합니다.',
  'Your diagnosis is now: {0}': '현재 진단: {0}',
  'It replaces: {0}': '취소된 이전 진단: {0}',
  'There are two faults. Name both in one command:': '장애가 두 개입니다. 명령 하나에 두 원인을 함께 쓰세요:',
  'You have named only one of the two causes. Finish anyway?': '원인 두 개 중 하나만 진단했습니다. 그래도 끝낼까요?',
  'The incident is not over, or the cluster is too weak. Finish anyway?':
    '장애가 남아 있거나 클러스터가 취약한 상태입니다. 그래도 끝낼까요?',
  'The drill goes on. {0}': '훈련을 계속합니다. {0}',
  'Not passed: {0}.': '통과하지 못한 이유: {0}',
  'a cause is missing or wrong': '진단이 빠졌거나 틀림',
  'the repair is not complete': '복구 미완료',
  'your changes harmed the applications': '애플리케이션에 피해를 줌',
  'records were lost': '레코드 유실',
  'The lab that teaches this: {0}': '관련 실습: {0}',
  'Try again: {0}': '다시 도전하기: {0}',
  '{0} starts new segments so often that a broker can run out of open files.':
    '{0} 때문에 세그먼트가 너무 자주 생겨 브로커의 파일 디스크립터가 고갈될 수 있습니다.',

  // During a drill.
  '{0} is not open during a drill. See what is open: {1}':
    '훈련 중에는 {0} 명령을 쓸 수 없습니다. 쓸 수 있는 명령 보기: {1}',
  'Write a duration of at most 30 days, such as: {0}': '30일 이하의 시간을 쓰세요. 예: {0}',
  'its process exits with an error. See: {1}': '프로세스가 오류를 내고 종료됩니다. 로그 보기: {1}',
  '{0} still has a process': '{0}의 프로세스가 아직 있습니다',
  '{0} does not react to SIGTERM': '{0}{이/가} SIGTERM에 반응하지 않습니다',
  'The settings of the node must match its disk': '노드의 설정이 디스크의 내용과 일치해야 합니다',
  'A drill is running. This view is closed until its end.':
    '훈련이 진행 중입니다. 훈련이 끝날 때까지 이 화면은 볼 수 없습니다.',
  'Type all lines, then press Ctrl-D.': '모든 줄을 입력한 뒤 Ctrl-D를 누르세요.',
  'Another command of this drill is still running': '이 훈련의 다른 명령이 아직 실행 중입니다',
  'No drill is running. Start one: {0}': '진행 중인 훈련이 없습니다. 시작하기: {0}',
  'A drill is running. End it first: {0}, or {1}': '진행 중인 훈련이 있습니다. 먼저 끝내세요: {0} 또는 {1}',
  'There is no drill {0}. See the drills: {1}': '{0} 훈련은 없습니다. 훈련 목록 보기: {1}',
  '{0} has no drill for level {1}': '{0} 폴더에 레벨 {1} 훈련이 없습니다',
  'This drill has no second fault. Choose level 1 or 2': '이 훈련에는 두 번째 장애가 없습니다. 레벨 1이나 2를 고르세요',
  '{0} is damaged. End the drill: {1}': '{0} 파일이 손상되었습니다. 훈련을 끝내세요: {1}',
  'You have left the drill. Commands use your own cluster again.':
    '훈련에서 나왔습니다. 이제 명령은 내 클러스터에서 실행됩니다.',
  'Write disk ID, or link ID PEER, such as: {0}': 'disk ID 또는 link ID PEER 형식으로 쓰세요. 예: {0}',
  'Write start or stop, and the name of an application. See them: {0}':
    'start 또는 stop과 애플리케이션 이름을 쓰세요. 목록 보기: {0}',
  'A disk of broker {0} has failed. Stop the broker, then ask again':
    '{0}번 브로커의 디스크가 고장 났습니다. 브로커를 종료한 뒤 다시 요청하세요',
  'The technician found nothing wrong there.': '담당자가 점검했지만 이상이 없었습니다.',
  'The technician repaired the link.': '담당자가 링크를 복구했습니다.',
  'The technician made space on the disk. The broker uses it after its next start.':
    '담당자가 디스크 공간을 확보했습니다. 브로커는 다음에 시작할 때부터 이 디스크를 사용합니다.',
  'The technician replaced the disk.': '담당자가 디스크를 교체했습니다.',
  'There is no application {0}. The applications: {1}': '{0} 애플리케이션은 없습니다. 애플리케이션 목록: {1}',
  '{0} is stopped.': '{0} 애플리케이션을 종료했습니다.',
  '{0} runs.': '{0} 애플리케이션이 실행 중입니다.',
  Application: '애플리케이션',
  Role: '역할',
  producer: '프로듀서',
  consumer: '컨슈머',
  works: '정상',
  fails: '오류',
  'These consumers assign their partitions themselves, so their groups have no members.':
    '이 컨슈머들은 파티션을 직접 할당(assign)하므로 그룹에 멤버가 없습니다.',
  'The log of {0}:': '{0} 로그:',
  'The settings and more of the log: {0}': '설정과 더 긴 로그 보기: {0}',
  Cause: '원인',
  Meaning: '의미',
  'Name the cause, and the node, topic or group that has it: {0}': '원인과 그 위치(노드, 토픽, 그룹)를 진단하세요: {0}',
  'There is no cause {0}. Did you mean {1}?': '{0} 원인은 없습니다. {1} 원인을 쓰려고 했나요?',
  '**Prevention:** {0}': '**예방:** {0}',
  'There is no cause {0}. See the causes: {1}': '원인 목록에 {0} 항목이 없습니다. 목록 보기: {1}',
  'The place is missing. Add the node, topic or group: {0}:WHERE':
    '위치가 빠졌습니다. 노드, 토픽 또는 그룹을 덧붙이세요: {0}:WHERE',
  'Name the cause first: {0}. To end without it, add --give-up':
    '먼저 원인을 진단하세요: {0}. 진단 없이 끝내려면 --give-up을 붙이세요',
  'This drill belongs to an exam. Go on with: {0}': '이 훈련은 시험의 일부입니다. 계속하기: {0}',

  // The list.
  Drill: '훈련',
  Alert: '알람',
  'Level {0}': '레벨 {0}',
  'The table shows your best scores. Start a random drill: {0}':
    '표의 숫자는 최고 점수입니다. 무작위 훈련 시작하기: {0}',

  // The debriefing.
  'Drill {0}, seed {1}, level {2}: {3} of 100 points, {4}': '훈련 {0}, 시드 {1}, 레벨 {2}: 100점 만점에 {3}점, {4}',
  passed: '통과',
  'not passed': '통과 못 함',
  Part: '항목',
  Points: '점수',
  Result: '결과',
  Diagnosis: '진단',
  Repair: '복구',
  'Avoidable loss': '막을 수 있었던 유실',
  'Time without service': '서비스 중단 시간',
  'Needless or harmful steps': '불필요하거나 해로운 조치',
  'the cluster is healthy': '클러스터 정상',
  'not complete': '완료되지 않음',
  '{0} (full points up to {1})': '{0} ({1} 이내면 만점)',
  '{0} min {1} s': '{0}분 {1}초',
  '{0} needless, {1} harmful': '불필요한 조치 {0}건, 해로운 조치 {1}건',
  'Loss, time and steps give points only after a complete repair. Still wrong:':
    '유실, 시간, 조치 점수는 완전히 복구해야 받습니다. 남은 문제:',
  'the application {0} does not work': '{0} 애플리케이션이 동작하지 않습니다',
  'The drill is not passed, because of this harm:': '다음 피해 때문에 통과하지 못했습니다:',
  '**Cause:** {0} (`{1}`)': '**원인:** {0} (`{1}`)',
  '**Best repair:** {0}': '**최선의 복구:** {0}',
  'The clues, and what your commands did: {0}': '단서와 입력한 명령의 결과 보기: {0}',
  'Back to your own cluster: {0}': '내 클러스터로 돌아가기: {0}',
  'What happened in the cluster': '무슨 일이 있었나',
  'Where it was visible': '단서는 어디에 있었나',
  'The shortest safe repair': '가장 짧고 안전한 복구 방법',
  'What your commands did': '입력한 명령의 결과',
  'Not the cause: {0}': '원인이 아니었던 것: {0}',
  'Broker {0} crashed earlier, and it recovered completely.':
    '{0}번 브로커가 앞서 한 번 죽었지만 완전히 복구되었습니다.',
  'The topic loadtest has strict settings, but no application uses it.':
    'loadtest 토픽의 설정이 엄격하지만, 이 토픽을 쓰는 애플리케이션은 없습니다.',
  'The lag of the group old-export grows, because its application was retired.':
    'old-export 그룹의 Lag이 계속 늘지만, 더 이상 쓰지 않는 애플리케이션의 그룹입니다.',
  'Two settings of {0} were changed recently, but they do no harm.':
    '최근에 {0} 토픽의 설정 두 개가 바뀌었지만 문제는 없습니다.',
  '✗ This lost {0}.': '✗ 이 명령으로 유실: {0}',
  '✗ Stopped working: {0}': '✗ 동작을 멈춤: {0}',
  '✓ Working again: {0}': '✓ 다시 동작함: {0}',
  'Counted as changes: {0}': '변경 {0}건으로 계산',
  'A sensible change, which is not counted.': '타당한 조치이므로 변경 횟수에 넣지 않습니다.',
  'It makes the cluster stronger, so it is not counted.':
    '클러스터를 더 안전하게 만드는 조치이므로 변경 횟수에 넣지 않습니다.',
  'Part of a temporary measure, which is not counted.': '원래대로 되돌린 임시 조치이므로 변경 횟수에 넣지 않습니다.',
  'The solution does this and an earlier change in one command, so it is not counted.':
    '해답에서는 앞선 변경과 함께 명령 하나로 처리하는 작업이므로 변경 횟수에 넣지 않습니다.',
  'Part of adding or replacing a broker, which is not counted.':
    '브로커를 추가하거나 교체하는 과정이므로 변경 횟수에 넣지 않습니다.',
  'Meanwhile:': '그사이에 일어난 일:',
  'Counted changes: {0}. The solution needs {1}.': '계산된 변경: {0}건. 해답은 {1}건입니다.',
  '{0} and {1} more like it': '{0} 외 {1}개',
  'Commands that changed nothing: {0}': '아무것도 바꾸지 않은 명령: {0}개',
  '... and {0} more events': '... 외 이벤트 {0}개',
  'The lab "{0}" teaches this: {1}': '관련 실습 "{0}": {1}',
  'All commands are open again, such as kafka-lab events. Back to your own cluster: {0}':
    '이제 kafka-lab events 등 모든 명령을 쓸 수 있습니다. 내 클러스터로 돌아가기: {0}',

  // What a repair leaves behind.
  'changed without need: {0}': '불필요하게 변경함: {0}',
  'added without need: {0}': '불필요하게 추가함: {0}',
  'removed without need: {0}': '불필요하게 삭제함: {0}',
  'the partitions of {0}': '{0} 토픽의 파티션',
  'the replicas of {0}': '{0} 토픽의 레플리카',
  'the preferred leaders of {0}': '{0} 토픽의 선호 리더',
  'the quota of {0}': '{0}의 쿼터',
  'an ACL of {0}': '{0}의 ACL',
  'the password of {0}': '{0}의 비밀번호',
  'the offsets of {0}': '{0} 그룹의 오프셋',
  '{0} processed {1} twice': '{0} 애플리케이션이 {1}를 중복 처리했습니다',
  '{0} denies the applications access': '{0}이 애플리케이션의 접근을 거부합니다',
  '{0} has more partitions, so its keys move to other ones':
    '{0} 토픽의 파티션이 늘어서 같은 키가 다른 파티션으로 갑니다',
  '{0} gets {1} records that its producer did not write':
    '{0} 애플리케이션이 원래 프로듀서가 보내지 않은 레코드 {1}개를 받습니다',
  'after one of your changes, no application worked': '입력한 명령 때문에 모든 애플리케이션이 멈췄습니다',
  '{0} of your changes made applications fail without need': '불필요한 변경 {0}건이 애플리케이션 장애를 일으켰습니다',
  'the link between node {0} and {1} is not repaired': '{0}번 노드와 {1} 사이의 링크가 복구되지 않았습니다',
  'broker {0} has replicas, and advertises a wrong address':
    '레플리카를 가진 {0}번 브로커가 잘못된 주소를 알리고 있습니다',
  'broker {0} has replicas, and its disk is not repaired':
    '레플리카를 가진 {0}번 브로커의 디스크가 복구되지 않았습니다',
  'the topic {0} was deleted': '{0} 토픽이 삭제되었습니다',
  '{0} lost {1} before the end of the retention': '{0} 토픽에서 보존 기간이 끝나기 전에 삭제됨: {1}',
  '{0} of {1} is {2} instead of {3}': '{1}의 {0} 값이 {2}입니다(기준: {3})',
  'cleanup.policy of {0} is {1} instead of {2}': '{0}의 cleanup.policy 값이 {1}입니다(기준: {2})',
  'partitions of {0} have too few replicas: {1} instead of {2}':
    '{0} 토픽에 레플리카가 {1}개뿐인 파티션이 있습니다(기준: {2}개)',
  'partitions of {0} are in too few racks: {1} instead of {2}':
    '{0} 토픽에 랙 {1}개에만 배치된 파티션이 있습니다(기준: {2}개)',
  'partitions of {0} have replicas that are not in sync': '{0} 토픽에 동기화되지 않은 레플리카가 있습니다',
  'the replication of {0} is throttled to {1} bytes/s': '{0} 토픽의 복제에 초당 {1}바이트의 스로틀이 걸려 있습니다',
  'too few voting controllers run in {0}: {1} instead of {2}':
    '{0}에서 실행 중인 투표 노드가 {1}개뿐입니다(기준: {2}개)',
  'min.insync.replicas of {0} is {1}, so it needs all of its {2} replicas':
    '{0} 토픽의 min.insync.replicas 값이 {1}이므로 레플리카 {2}개가 모두 필요합니다',
  'What the next failure would do': '다음 장애가 나면',
  'The trouble returns as soon as a leader or the controller needs this link.':
    '리더나 컨트롤러가 이 링크를 쓰게 되면 같은 문제가 다시 생깁니다.',
  'If this broker becomes the leader of a partition, connections to that leader fail.':
    '이 브로커가 파티션의 리더가 되면 리더에 연결할 수 없습니다.',
  'If another broker fails, the cluster cannot rely on the replicas of this disk.':
    '다른 브로커가 죽었을 때 이 디스크의 레플리카에 의존할 수 없습니다.',
  'If a consumer has to read these records again, they are gone.':
    '컨슈머가 이 레코드를 다시 읽어야 해도 남아 있지 않습니다.',
  'If one of these brokers fails or restarts, writes with acks=all fail.':
    '이 중 브로커 한 대만 죽거나 재시작해도 acks=all 쓰기가 실패합니다.',
  'The cluster notices the next slow or dead broker later, and producers wait for it until then.':
    '느려지거나 죽은 브로커를 더 늦게 감지하고, 그때까지 프로듀서가 기다립니다.',
  'A topic that is created later survives fewer failures.': '나중에 만드는 토픽이 장애에 더 취약해집니다.',
  'If a consumer stops, Kafka deletes its unread records sooner.':
    '컨슈머가 멈추면 아직 읽지 않은 레코드가 더 일찍 삭제됩니다.',
  'Fewer failed brokers are enough to stop these partitions, and fewer lost disks to lose their records.':
    '더 적은 수의 브로커 장애로도 파티션이 멈추고, 더 적은 수의 디스크 장애로도 레코드가 유실됩니다.',
  'The next failure of a rack takes more replicas of one partition with it.':
    '랙 하나에 장애가 나면 같은 파티션의 레플리카가 더 많이 함께 멈춥니다.',
  'These replicas may lack records, so the cluster cannot rely on them if the leader fails.':
    '리더가 죽었을 때 이 레플리카가 리더가 되면 레코드가 유실될 수 있습니다.',
  'After the next restart of a broker, its replicas catch up only at that rate.':
    '다음에 브로커를 재시작하면 레플리카가 이 속도로만 리더를 따라잡습니다.',
  'Fewer failed controllers are enough to end the majority, and then no partition gets a new leader.':
    '더 적은 수의 컨트롤러 장애로도 과반수가 깨지고, 그러면 새 리더를 선출할 수 없습니다.',
  'If followers fail, fewer replicas have an acknowledged record, and one more failure can lose it.':
    '팔로워가 죽으면 리더는 더 적은 레플리카에만 저장된 레코드에도 성공 응답을 보냅니다. 장애가 한 번 더 나면 그 레코드는 유실될 수 있습니다.',
  'If the last replica in sync fails, one that is behind becomes the leader, and records are lost.':
    'ISR의 마지막 레플리카가 죽으면 뒤처진 레플리카가 리더가 되고, 응답까지 받은 레코드가 유실됩니다.',
  'Kafka deletes old records, even the last one of a key.': '키의 마지막 레코드라도 오래되면 삭제됩니다.',
  'Kafka keeps only the last record of each key, and refuses records without a key.':
    '키마다 마지막 레코드만 남고, 키가 없는 레코드는 거부됩니다.',
  'The next short pause of a broker removes its replicas from the ISR.':
    '브로커가 잠깐만 멈춰도 그 브로커의 레플리카가 ISR에서 빠집니다.',
  "The leader refuses a record whose timestamp differs from the broker's clock, for example after a retry.":
    '재시도 등으로 레코드의 타임스탬프가 브로커의 시계와 어긋나면 리더가 거부합니다.',
  'a quota in {0} limits clients to {1} bytes/s': '{0}에 클라이언트를 초당 {1}바이트로 제한하는 쿼터가 있습니다',
  'After the next outage, the applications catch up only at that rate.':
    '다음 장애가 끝난 뒤 애플리케이션이 밀린 작업을 이 속도로만 처리합니다.',
  'Broker {0} still has its fault, and a new topic can get replicas there. Repair or stop it.':
    '{0}번 브로커에는 장애가 그대로 남아 있고, 새 토픽의 레플리카가 이 브로커에 배치될 수 있습니다. 복구하거나 종료하세요.',
  'The leader refuses the next big record.': '큰 레코드가 오면 리더가 거부합니다.',
  'If a consumer stops, its group loses its offsets sooner.': '컨슈머가 멈추면 그룹의 오프셋이 더 일찍 삭제됩니다.',
  'The next broker that stops does not hand over its partitions first, so they are offline for a while.':
    '브로커가 리더를 넘기지 않고 종료하므로 파티션이 한동안 오프라인이 됩니다.',
  'If the last replica in sync fails, the controller does not know which other replica has all records.':
    'ISR의 마지막 레플리카가 죽으면 어느 레플리카에 레코드가 모두 있는지 컨트롤러가 알 수 없습니다.',
  '{0}: if a broker fails, its partitions go offline, and they have no other replica.':
    '{0}: 브로커 한 대가 죽으면 그 브로커의 파티션이 오프라인이 되고, 다른 레플리카는 없습니다.',
  '{0}: if a broker fails, its partitions refuse writes with acks=all.':
    '{0}: 브로커 한 대가 죽으면 그 브로커에 레플리카가 있는 파티션이 acks=all 쓰기를 거부합니다.',
  '{0}: if a broker fails, writes go on, but a new record may be on only one replica.':
    '{0}: 브로커 한 대가 죽어도 쓰기는 계속되지만, 새 레코드가 레플리카 하나에만 저장될 수 있습니다.',
  '{0}: if a broker fails, writes go on, and {1} replicas stay in sync.':
    '{0}: 브로커 한 대가 죽어도 쓰기가 계속되고, 레플리카 {1}개가 ISR에 남습니다.',
  'But {0} has only one bootstrap server, so it cannot connect if that broker fails.':
    '다만 {0}의 부트스트랩 서버가 하나뿐이어서, 그 브로커가 죽으면 클러스터에 접속하지 못합니다.',
  'These brokers still have a throttle rate: {0}. It applies again if a topic lists throttled replicas. Delete it.':
    '브로커 {0}에 스로틀 속도 설정이 남아 있습니다. 토픽에 스로틀 대상 레플리카를 지정하면 다시 적용되므로 삭제하세요.',

  // Mistakes in a drill's file.
  'a list of texts in quotes': '따옴표로 감싼 문자열의 목록',
  'a whole number from 3 to 6': '3부터 6까지의 정수',
  'a drill has no section "{0}"': '훈련 파일에는 "{0}" 섹션을 쓸 수 없습니다',
  'the section "{0}" needs a console block': '"{0}" 섹션에 console 블록이 필요합니다',
  'the section "{0}" needs a text': '"{0}" 섹션에 설명이 필요합니다',
  'symptoms.yaml has no symptom {0}': 'symptoms.yaml에 {0} 증상이 없습니다',
  'another drill has the id {0}': '다른 훈련이 같은 ID를 씁니다: {0}',
  'the second fault {0} must be a drill with a common profile, and without more brokers':
    '두 번째 장애 {0}: 프로필이 하나 이상 겹치고 브로커 수가 더 많지 않은 훈련이어야 합니다',
  'a set-up cannot run this command: {0}': '준비 단계에서 실행할 수 없는 명령입니다: {0}',
  'the set-up failed at {0}: {1}': '준비 단계의 {0} 명령이 실패했습니다: {1}',
  'a learner cannot run this command, or it needs a shell: {0}': '학습자가 쓸 수 없거나 셸이 필요한 명령입니다: {0}',
  'this command of the solution fails: {0}': '해결 명령이 실패합니다: {0}',
  'after the solution: {0}': '해결 명령을 실행한 뒤: {0}',
  'there is no placeholder {0}': '{0} 플레이스홀더는 없습니다',
  'the first command fails: {0}': '첫 명령이 실패합니다: {0}',
  'the alert is not true: {0}': '알람이 사실과 다릅니다: {0}',
  'the application {0} works': '{0} 애플리케이션이 정상 동작합니다',
  '{0} does not print: {1}': '{0} 명령의 출력에 다음 내용이 없습니다: {1}',
  'its original, {0}, is not a drill with this id': '원본 {0} 파일이 같은 ID의 훈련이 아닙니다',
  '{0} of {1} files have problems': '파일 {1}개 중 {0}개에 문제가 있습니다',
  'doing nothing': '아무것도 하지 않기',
  'restarting everything': '전부 재시작하기',
  'forcing an unclean election': '언클린 선출 강제하기',
  'removing the replicas that lag': '뒤처진 레플리카 제거하기',
  'lowering min.insync.replicas': 'min.insync.replicas 낮추기',
  'skipping the unread records': '읽지 않은 레코드 건너뛰기',
  'creating the topic again': '토픽 다시 만들기',
  'leaving unclean elections on': '언클린 선출 켜 두기',
  'leaving a short retention': '짧은 보존 기간 남겨 두기',
  '{0} passes this drill': '"{0}" 방법으로 이 훈련을 통과할 수 있습니다',
  'note: {0} repairs this drill': '참고: "{0}" 방법으로 이 훈련이 복구됩니다',
  '{0} passes {1} of {2} drills. At most a quarter may pass':
    '"{0}" 방법으로 훈련 {2}개 중 {1}개를 통과합니다. 4분의 1 이하여야 합니다',
  '{0} ({1} hints, saw solution)': '{0} (힌트 {1}개, 해답 확인)',
  '{0} ({1} hint)': '{0} (힌트 {1}개)',
  '{0} ({1} hints)': '{0} (힌트 {1}개)',
  'Drills with the same alert have different causes. * marks a score with hints.':
    '알람이 같아도 원인은 서로 다릅니다. *는 힌트를 보고 받은 점수입니다.',
  'L1 to L3 are the levels. Choose both: {0}': 'L1~L3은 레벨입니다. 훈련과 레벨 고르기: {0}',
  'A drill is running. Show its alert: {0}': '훈련이 진행 중입니다. 알람 보기: {0}',
  "Besides Kafka's tools, you have: {0}, kafka-lab log ID": 'Kafka 도구 외에 쓸 수 있는 명령: {0}, kafka-lab log ID',
} as const;
