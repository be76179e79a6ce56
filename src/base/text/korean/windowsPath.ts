/** Sentences of `kafka-lab env` for PowerShell and cmd, about real tools on the PATH, and of `init --kafka-home`. */
export const windowsPathSentences = {
  'the shell that runs the lines; default: the one that you seem to use':
    '출력을 실행할 셸. 기본값: 사용 중인 것으로 보이는 셸',
  'cmd exists only on Windows. Use --shell sh or --shell powershell':
    'cmd는 Windows에만 있습니다. --shell sh 또는 --shell powershell을 사용하세요',
  'for a test script: sleep, date and timeout also use a simulated clock':
    '테스트 스크립트용: sleep, date, timeout도 시뮬레이션 시계를 사용',
  'env --clock needs sh, bash or zsh, and does not work on Windows. Run your script with: {0}':
    'env --clock은 sh, bash, zsh에서만 동작하며 Windows는 지원하지 않습니다. 스크립트 실행 방법: {0}',
  'to let sleep move this clock in your own script, begin the script with:':
    '직접 작성한 스크립트의 sleep으로 이 시계를 진행하려면 스크립트 앞부분에 다음 줄을 넣으세요:',
  'date cannot set a simulated clock. Use kafka-lab clock advance':
    'date로는 시뮬레이션 시계를 맞출 수 없습니다. kafka-lab clock advance를 사용하세요',
  'rem Run it with: {0}': 'rem 실행 방법: {0}',
  '{0} contains a semicolon, so it cannot be on the PATH': '{0}에 세미콜론이 있어서 PATH에 넣을 수 없습니다',
  '{0} is not a script that kafka-lab wrote: move it away':
    '{0}{은/는} kafka-lab이 만든 스크립트가 아닙니다. 다른 곳으로 옮기세요',
  "{0} has all commands now, like Kafka's bin folder. Try: {1}":
    'Kafka의 bin 폴더처럼 {0}에 모든 명령을 넣었습니다. 실행해 보기: {1}',
  'this {0} is simulated. Its cluster is in {1}': '이 {0} 명령은 시뮬레이션입니다. 클러스터 위치: {1}',
  'this {0} is simulated. The real one is {1}': '이 {0} 명령은 시뮬레이션입니다. 실제 도구: {1}',
  '{0} is a real Kafka tool and can change a real cluster. To use only simulated tools in this terminal, run:':
    '{0} 파일은 실제 Kafka 도구라서 실제 클러스터를 변경할 수 있습니다. 이 터미널에서 시뮬레이션 도구만 쓰려면 다음을 실행하세요:',
  'KAFKA_HOME leads to the real Kafka tool {0}. Type tools without a folder. To make this terminal safe, run:':
    'KAFKA_HOME에 실제 Kafka 도구({0})가 있습니다. 도구는 경로 없이 이름만 입력하세요. 이 터미널을 안전하게 쓰려면 다음을 실행하세요:',
  "to follow a course: like --empty, and this folder gets Kafka's bin and config":
    '강의를 따라 할 때 사용합니다. --empty와 같고, 이 폴더에 Kafka의 bin과 config를 만듭니다',
  '{0} is a file or a link. Use an empty folder': '{0}{은/는} 파일이거나 링크입니다. 빈 폴더를 사용하세요',
  'This folder seems to hold a real Kafka: {0}. Use an empty folder':
    '이 폴더에 실제 Kafka가 있는 것 같습니다: {0}. 빈 폴더를 사용하세요',
  'This folder is now like the download of Kafka {0} ({1}), with bin and {2}. No server runs yet.':
    '이 폴더에 Kafka {0}({1}) 배포판처럼 bin과 {2}를 만들었습니다. 실행 중인 서버는 아직 없습니다.',
  'Ports such as 9092 are open only while this runs: {0}': '9092 같은 포트는 이 명령이 실행 중일 때만 열립니다: {0}',
  'rm -rf does not reach the simulated disks. To empty them, stop all servers and run: {0}':
    'rm -rf로는 시뮬레이션된 디스크가 지워지지 않습니다. 비우려면 서버를 모두 종료한 뒤 실행하세요: {0}',
  'The speed figures come from a simulation, and say nothing about the speed of Kafka.':
    '속도 수치는 시뮬레이션 결과이므로 실제 Kafka의 성능과 무관합니다.',
  'Continue your course after its download step, or start Kafka like this:':
    '강의의 다운로드 다음 단계부터 따라 하거나, 다음과 같이 Kafka를 시작하세요:',
  "Kept your {0}. It differs from this release's file.":
    '기존 {0} 파일을 그대로 두었습니다. 이 버전의 파일과 내용이 다릅니다.',
  '{0} may belong to another program, so it gets no log. See: {1}':
    '{0} 폴더는 다른 프로그램의 것일 수 있어서 로그를 쓰지 않습니다. 로그 보기: {1}',
  'Follow a book or a video course': '책이나 동영상 강의 따라 하기',
  "This command gives you Kafka's folders bin and config. It replaces your cluster with an empty one:":
    '다음 명령은 Kafka 배포판의 bin과 config 폴더를 만듭니다. 지금의 클러스터는 빈 클러스터로 바뀝니다:',
} as const;
