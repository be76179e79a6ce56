/** Refusals and usage errors that learners meet often. */
export const refusalSentences = {
  // The place in a drill's diagnosis.
  '"{0}" is not understood as a place. Write the id of a node, several ids such as 1,2, or one of: {1}':
    '위치를 알 수 없습니다: "{0}". 노드 ID(여러 개면 1,2처럼)를 쓰거나 다음 중에서 고르세요: {1}',
  'Your answer is understood as {0}': '답을 다음과 같이 기록했습니다: {0}',

  // Nodes, topics and partitions.
  'node {0}': '노드 {0}',
  'There is no {0}. Valid ids: {1}': '{0}{이/가} 없습니다. 사용할 수 있는 ID: {1}',
  'There is no {0}: with ZooKeeper, a broker is the controller':
    '{0}{이/가} 없습니다. ZooKeeper 모드에서는 브로커가 컨트롤러를 맡습니다',
  'There is no broker {0}. See: {1}': '브로커 {0}{이/가} 없습니다. 목록 보기: {1}',
  '{0} is already running': '{0}{은/는} 이미 실행 중입니다',
  '{0} is already paused': '{0}{은/는} 이미 일시 정지 상태입니다',
  '{0} is not running': '{0}{은/는} 실행 중이 아닙니다',
  '{0} is not paused': '{0}{은/는} 일시 정지 상태가 아닙니다',
  '{0} is paused, not stopped: {1}': '{0}{은/는} 종료된 것이 아니라 일시 정지 상태입니다. 재개하기: {1}',
  'Broker {0} is running. Kill it first, then take its disk away: {1}':
    '브로커 {0}{이/가} 실행 중입니다. 빈 디스크로 바꾸려면 먼저 강제 종료하세요: {1}',
  'There is no partition {0}. See: {1}': '파티션 {0}{이/가} 없습니다. 목록 보기: {1}',
  'There is no topic {0}. List them with: {1}': '토픽 {0}{이/가} 없습니다. 목록 보기: {1}',

  // The cluster's file.
  'There is no cluster here (no {0}). Create one with: {1}': '이 폴더에는 클러스터가 없습니다({0} 없음). 만들기: {1}',
  '{0}. Your last cluster is in {1}. Open it with: cd {2}':
    '{0}. 마지막으로 사용한 클러스터는 {1}에 있습니다. 이동하기: cd {2}',
  'There is no cluster here. Create one with: {0}': '이 폴더에는 클러스터가 없습니다. 만들려면: {0}',
  '{0}. Back to your last work: cd {1}': '{0}. 마지막으로 작업한 폴더: cd {1}',
  '{0}. Others are in: {1}': '{0}. 다른 클러스터: {1}',
  '{0}. Your last lab is in {1}. Open it with cd {2}, and then run: {3}':
    '{0}. 마지막으로 진행한 실습은 {1}에 있습니다. cd {2} 명령으로 이동한 뒤 실행하세요: {3}',
  '{0}. Your last lab is in {1}. Open it with: cd {2} && {3}':
    '{0}. 마지막으로 진행한 실습은 {1}에 있습니다. 이어서 하기: cd {2} && {3}',
  '{0}. Other labs are in: {1}': '{0}. 다른 실습: {1}',
  'There is no cluster here': '이 폴더에는 클러스터가 없습니다',
  'There is nothing to take back': '되돌릴 명령이 없습니다',
  'There is nothing to repeat': '다시 실행할 명령이 없습니다',
  'watch needs a terminal. To print the state once: {0}':
    'watch는 터미널에서만 실행할 수 있습니다. 상태를 한 번만 출력하기: {0}',

  // The command line.
  'error: {0} (see --help)': '오류: {0} (사용법: --help)',
  "unknown command '{0}'": "알 수 없는 명령 '{0}'",
  "unknown option '{0}'": "알 수 없는 옵션 '{0}'",
  "missing required argument '{0}'": "'{0}' 인자가 필요합니다",
  '{0} (Did you mean {1}?)': '{0} (혹시 {1}인가요?)',
  '{0}, or {1}': '{0} 또는 {1}',
  '{0}. Choose one of: {1}': '{0}. 사용할 수 있는 명령: {1}',
  "'{0}' is not a valid value of the argument <{1}>. {2}": "'{0}'{은/는} {1} 인자로 쓸 수 없습니다. {2}",
  "'{0}' is not a valid value of {1}. {2}": "'{0}'{은/는} {1} 값으로 쓸 수 없습니다. {2}",
  '{0} what? Write {0}s, {0}m or {0}h.': '단위가 없습니다. {0}s, {0}m, {0}h처럼 입력하세요.',
  'Write a duration such as 500ms, 22s, 5m or 2h.': '500ms, 22s, 5m, 2h처럼 입력하세요.',
  'Write a number such as 1.': '1처럼 숫자로 입력하세요.',
  'Write a topic and a partition, such as orders-0.': 'orders-0처럼 토픽과 파티션 번호를 함께 입력하세요.',
  'Write a name such as UTC or Asia/Seoul.': 'UTC, Asia/Seoul처럼 시간대 이름을 입력하세요.',
  'Write a whole number.': '정수를 입력하세요.',
  'Write KEY=VALUE.': 'KEY=VALUE 형식으로 입력하세요.',
  'The clock can move by 100 years at most ({0}h).': '시계는 한 번에 100년({0}h)까지만 진행할 수 있습니다.',
  'Write a whole number, {0} or greater.': '{0} 이상의 정수를 입력하세요.',
  "option '{0}' needs a value": "'{0}' 옵션에는 값이 필요합니다",
  "option '{0}' cannot be used with option '{1}'": "'{0}' 옵션과 '{1}' 옵션은 함께 쓸 수 없습니다",
  "too many arguments for '{0}': it takes {1}, but got {2}":
    "'{0}' 명령의 인자가 너무 많습니다. {1}개를 받는데 {2}개를 입력했습니다",
  'Allowed choices are {0}.': '사용할 수 있는 값: {0}',
  "option '--safe-order' cannot be used with ids of brokers": "'--safe-order' 옵션은 브로커 ID와 함께 쓸 수 없습니다",
  'Its disk has the id {0}. To keep the records, use that id again.':
    '디스크에 기록된 ID는 {0}입니다. 레코드를 보존하려면 그 ID를 다시 쓰세요.',
  'Cause: {0}.': '원인: {0}.',
  'its disk was full': '디스크가 가득 찼음',
  'a log directory that it needs had failed': '필요한 로그 디렉터리에 장애가 있었음',
  'its disk belonged to another cluster': '디스크가 다른 클러스터의 것이었음',
  'its disk belonged to broker {0}': '디스크가 {0}번 브로커의 것이었음',
  'another session still had its id': '같은 ID의 세션이 남아 있었음',
  'it lacked controller.quorum.voters, which a static quorum needs':
    '정적 쿼럼에 필요한 controller.quorum.voters가 없었음',
  'it could not reach ZooKeeper': 'ZooKeeper에 접속하지 못했음',
  'another process had locked {0}': '다른 프로세스가 {0} 디렉터리를 잠갔음',
  'another process had port {0}': '다른 프로세스가 {0} 포트를 쓰고 있었음',
  'another broker had registered its address': '다른 브로커가 같은 주소를 등록했음',
  'it could not listen on {0}': '{0} 주소에서 수신 대기하지 못했음',
} as const;
