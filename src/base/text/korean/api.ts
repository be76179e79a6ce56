export const apiSentences = {
  'The options of {0} must be an object, not {1}': '{0}의 옵션은 객체여야 합니다. 받은 값: {1}',
  '{0} has no option {1}. It has: {2}': '{0}에는 {1} 옵션이 없습니다. 사용할 수 있는 옵션: {2}',
  'The option {0} of {1} must be {2}, not {3}': '{1}의 {0} 옵션은 {2} 타입이어야 합니다. 받은 값: {3}',
  "A command must begin with kafka-lab or one of Kafka's tools, such as kafka-topics, not with {0}":
    '명령은 kafka-lab이나 kafka-topics 같은 Kafka 도구로 시작해야 합니다. 받은 값: {0}',
  'A command must be a string or an array of strings, not {0}':
    '명령은 문자열이나 문자열 배열이어야 합니다. 받은 값: {0}',
  'To open the ports of the brokers, call cluster.serve()': '브로커의 포트를 열려면 cluster.serve()를 호출하세요',
  'kafka-lab {0} needs a process of its own, so run cannot start it':
    'kafka-lab {0} 명령은 별도의 프로세스가 필요해서 run으로 실행할 수 없습니다',
  'A quote is not closed in this command: {0}': '명령에 닫히지 않은 따옴표가 있습니다: {0}',
  'run takes one command, but this text has several lines. Call run for each':
    'run은 명령을 하나만 받는데 여러 줄이 전달되었습니다. 명령마다 run을 호출하세요',
  'run uses no shell, so {0} does not work outside single quotes':
    'run은 셸을 거치지 않으므로 작은따옴표 밖에서는 {0} 문법을 쓸 수 없습니다',
  'Pass standard input as the option input, and read stdout from the result. Or call cluster.shell':
    '표준 입력은 input 옵션으로 넘기고, 출력은 결과의 stdout에서 읽거나, cluster.shell을 호출하세요',
  'The command failed with exit code {0}: {1}': '명령이 실패했습니다(종료 코드 {0}): {1}',
  'A command would have waited for ever, so it was ended as Ctrl-C does. With set -e, that ends the script':
    '명령이 끝없이 기다릴 상황이어서 Ctrl-C처럼 중단했습니다. set -e가 켜져 있으면 스크립트도 여기서 끝납니다',
  'The cluster is closed. Create another one with createCluster':
    '이미 닫힌 클러스터입니다. createCluster로 새로 만드세요',
  'Commands in {0} cannot be on the PATH. Set {1} to a folder that allows programs, with no {2} in its path':
    '{0}에 있는 명령은 PATH로 실행할 수 없습니다. 프로그램을 실행할 수 있고 경로에 {2} 문자가 없는 폴더를 {1}에 지정하세요',
  'A script must be a string or a Uint8Array, not {0}': '스크립트는 문자열이나 Uint8Array여야 합니다. 받은 값: {0}',
  'The script did not end within {0} ms. If it needs longer, set timeoutMs':
    '스크립트가 {0} ms 안에 끝나지 않았습니다. 시간이 더 필요하면 timeoutMs를 지정하세요',
  'kafka-lab {0} needs a process of its own. Start it with cluster.env':
    'kafka-lab {0} 명령은 별도의 프로세스가 필요합니다. cluster.env로 실행하세요',
  'No free ports were found for the cluster: {0}': '클러스터에 쓸 빈 포트를 찾지 못했습니다: {0}',
  'kafka-lab: {0} is refused, because this script runs against a simulated cluster. {1}':
    'kafka-lab: 시뮬레이션 클러스터를 대상으로 실행 중인 스크립트여서 {0} 호출을 거부합니다. {1}',
  'Put your own script named {0} first on the PATH, and let it call kafka-lab. For the real one: {1}':
    'kafka-lab을 호출하는 {0} 스크립트를 직접 만들어 PATH 맨 앞에 두세요. 실제 프로그램을 쓰려면: {1}',
} as const;
