/** What `kafka-lab lab run --real` prints. */
export const realClusterSentences = {
  // Progress and result.
  'Kafka {0} with {1}': 'Kafka {0}({1})',
  '{0} on {1}, compared with the expected output for {2}': '{1}에서 {0}{을/를} 실행하고 {2}의 출력과 비교합니다',
  'skipped  {0}': '건너뜀  {0}',
  '{0} answers, {1} checks': '출력 {0}개, 조건 {1}개',
  '{0} {1}: the real cluster behaves as the lab says ({2})': '{0} {1}: 실제 클러스터의 동작이 파일과 같습니다({2})',
  'The lab ended before this was done: {0} {1}': '이 조작을 하기 전에 실습을 끝냈습니다: {0} {1}',

  // What the user must do to a broker.
  'Now {0}. Then press a key; q ends the lab.': '이제 {0}. 마치면 아무 키나 누르세요. q는 실습을 끝냅니다.',
  'stop broker {0} cleanly (SIGTERM), and wait until it has ended':
    '브로커 {0}{을/를} 정상 종료(SIGTERM)하고 끝날 때까지 기다리세요',
  'kill broker {0} (SIGKILL)': '브로커 {0}{을/를} 강제 종료(SIGKILL)하세요',
  'start broker {0} again': '브로커 {0}{을/를} 다시 시작하세요',
  'freeze the process of broker {0} (SIGSTOP)': '브로커 {0}의 프로세스를 일시 정지(SIGSTOP)하세요',
  'let the process of broker {0} continue (SIGCONT)': '브로커 {0}의 프로세스를 재개(SIGCONT)하세요',
  'keep broker {0} from fetching from other brokers; its process and its session continue':
    '프로세스와 세션은 그대로 두고, 브로커 {0}{이/가} 다른 브로커에서 복제하지 못하게 막으세요',
  'empty the data directories of broker {0}': '브로커 {0}의 데이터 디렉터리를 비우세요',
  'let broker {0} fetch from other brokers again': '브로커 {0}{이/가} 다시 복제할 수 있게 하세요',

  // Why a command or a check is skipped.
  'only the simulation knows it': '시뮬레이션에서만 알 수 있는 값입니다',
  'only a leader reports its high watermark': '하이 워터마크는 리더만 알려 줍니다',
  '{0}-{1} has no leader, so its offsets are not available': '{0}-{1}에 리더가 없어 오프셋을 조회할 수 없습니다',
  'broker {0} does not report offsets of {1}-{2}': '브로커 {0}{이/가} {1}-{2}의 오프셋을 알려 주지 않습니다',
  'broker {0} does not answer, and no other broker has the value':
    '브로커 {0}{이/가} 응답하지 않고, 다른 브로커에는 이 값이 없습니다',
  'the client and the cluster support no common version of the request':
    '클라이언트와 클러스터가 함께 지원하는 요청 버전이 없습니다',
  '{0}: only the simulation has it': '{0}: 시뮬레이션에만 있는 명령입니다',
  'check {0}: {1}': '조건 {0}: {1}',

  // Errors.
  'The lab needs brokers {0}, but the live brokers of the real cluster are {1}':
    '실습에는 브로커 {0}{이/가} 필요한데 실제 클러스터에 살아 있는 브로커는 {1}입니다',
  'The lab creates topic {0}, which the real cluster has already: delete it first':
    '실습에서 만들 토픽 {0}{이/가} 실제 클러스터에 이미 있습니다. 먼저 삭제하세요',
  'The lab needs brokers with {0}={1}; broker {2} has {3}':
    '실습에는 브로커의 {0}={1} 설정이 필요합니다. 브로커 {2}의 현재 값: {3}',
  'No broker of a real cluster answers at {0}: {1}': '{0}에서 응답하는 실제 브로커가 없습니다: {1}',
  '--real takes brokers such as localhost:9092, not {0}':
    '--real에는 localhost:9092 같은 브로커 주소가 필요합니다(입력한 값: {0})',
  '{0} is not an Apache Kafka installation: it has no bin/kafka-topics.sh':
    '{0}{은/는} Apache Kafka 설치 폴더가 아닙니다. bin/kafka-topics.sh가 없습니다',
  '{0} is not an Apache Kafka installation: it has no libs/kafka-clients-VERSION.jar':
    '{0}{은/는} Apache Kafka 설치 폴더가 아닙니다. libs/kafka-clients-VERSION.jar가 없습니다',
  'The console producer for {0} exited with code {1}': '{0}에 쓰던 콘솔 프로듀서가 종료 코드 {1}{으로/로} 끝났습니다',
  "{0} stops brokers with Kafka's scripts. --real cannot do that":
    '{0}{은/는} Kafka 스크립트로 브로커를 종료합니다. --real로는 실행할 수 없습니다',
} as const;
