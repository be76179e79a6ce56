/** The answers to what a new user guesses. */
export const firstGuessSentences = {
  '--all takes no ids': '--all에는 ID를 함께 쓸 수 없습니다',
  'a restart cannot be scheduled. Use --after with broker stop and broker start':
    '재시작은 예약할 수 없습니다. broker stop과 broker start에 --after를 쓰세요',
  'No broker is stopped or killed, so none was started.': '종료된 브로커가 없어서 아무것도 시작하지 않았습니다.',
  'The restart was interrupted': '재시작이 중단되었습니다',
  '{0}. Not restarted: {1}': '{0}. 재시작하지 않은 브로커: {1}',
  'broker {0} has not returned': '브로커 {0}{이/가} 복귀하지 않았습니다',
  'broker {0} has not returned to the ISR of {1}': '브로커 {0}{이/가} {1}의 ISR에 복귀하지 않았습니다',
  'Each folder has one cluster, without a name. For another, use another folder or set KAFKA_LAB_HOME.':
    '클러스터에는 이름이 없고 폴더마다 하나씩 있습니다. 다른 클러스터를 쓰려면 다른 폴더로 이동하거나 KAFKA_LAB_HOME을 설정하세요.',
  'This folder has no cluster. Create one: {0}': '이 폴더에는 클러스터가 없습니다. 만들기: {0}',
  'Commands here use {0}: {1}': '여기서 명령은 {0}{을/를} 사용합니다: {1}',
  'Run npm uninstall --global kafka-lab. The other steps are in {0}':
    'npm uninstall --global kafka-lab을 실행하세요. 나머지 단계: {0}',
  'How to install another version of kafka-lab: {0}': 'kafka-lab의 다른 버전을 설치하는 방법: {0}',
  'The manual begins in {0}': '설명서의 첫 페이지: {0}',
  'Usage: {0}': '사용법: {0}',
  '{0}. The ids: {1}': '{0}. ID 보기: {1}',
  '{0} has no options.': '{0}에는 옵션이 없습니다.',
  'The options of {0}: {1}': '{0}의 옵션: {1}',
  'Try: {0}': '이렇게 해 보세요: {0}',
  'To take it back: {0}': '되돌리기: {0}',
  'Here, when all replicas are in sync: {0}': '여기서는 모든 레플리카가 동기화된 뒤에 실행하세요: {0}',
  'Here, this command edits the file and restarts: {0}': '여기서는 이 명령이 파일을 고치고 재시작합니다: {0}',
  '{0} Here, only a new cluster in another folder can have it: {1}':
    '{0} 여기서는 다른 폴더에 새 클러스터를 만들 때만 지정할 수 있습니다: {1}',
  'Look at it: {0}    Take the course: {1}': '살펴보기: {0}    과정 시작: {1}',
  'Create a first topic:': '첫 토픽 만들기:',
  '{0}. So it was not stopped': '{0}. 그래서 종료하지 않았습니다',
} as const;
