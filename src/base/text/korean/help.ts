/** The main help page, and the help of the commands for learning, set-up and going back. */
export const helpSentences = {
  // Words that commander prints.
  'Usage:': '사용법:',
  'Arguments:': '인자:',
  'Options:': '옵션:',
  'Commands:': '명령:',
  '[options]': '[옵션]',
  '[command]': '[명령]',
  'choices:': '선택지:',
  'default:': '기본값:',
  'display help for command': '도움말을 보여 줍니다',

  // Headings, and the first lesson.
  "Learn how Kafka keeps data safe, on a simulated cluster with Kafka's own commands.":
    '시뮬레이션 클러스터에서 Kafka의 실제 명령으로 Kafka가 데이터를 지키는 원리를 배웁니다.',
  'Learn how Kafka keeps data safe, on a simulated cluster.':
    '시뮬레이션 클러스터에서 Kafka가 데이터를 지키는 원리를 배웁니다.',
  'Start here:': '처음이라면:',
  'Your own cluster:': '내 클러스터:',
  'create a cluster of three brokers in this folder': '이 폴더에 브로커 3개로 된 클러스터를 만듭니다',
  'stop a broker; also: start, kill': '브로커를 종료합니다. 시작은 start, 강제 종료는 kill',
  'show problems, brokers and leaders': '문제, 브로커, 리더를 보여 줍니다',
  'explain a term, a partition or a message': '용어, 파티션, 메시지를 설명합니다',
  "Kafka's tools, with --bootstrap-server localhost:9092:": 'Kafka 도구(--bootstrap-server localhost:9092를 붙입니다):',
  'create topics, and show their leaders: --describe': '토픽을 만들고 리더를 조회합니다: --describe',
  'change settings: --alter': '설정을 바꿉니다: --alter',
  'run a preferred or an unclean election': '선호 리더 선출이나 언클린 선출을 실행합니다',
  'All commands: {0}    One command: {1}': '전체 명령: {0}    명령별 도움말: {1}',
  'Learning:': '배우기:',
  'Set-up:': '준비와 정리:',
  'Going back:': '되돌리기:',
  'Change the cluster:': '클러스터 바꾸기:',
  'Look at the cluster:': '클러스터 살펴보기:',
  'Example:': '예:',
  'Examples:': '예:',
  "Kafka's tools, which are commands of their own:": 'Kafka 도구(kafka-lab 없이 이름만으로 실행합니다):',
  'If your shell does not find them: {0}': '셸이 명령을 찾지 못하면: {0}',
  'A first lesson:': '처음 해 보기:',
  'It stops one of three brokers. Which broker leads orders-0 then, and why?':
    '브로커 세 대 중 하나를 종료합니다. orders-0의 리더는 누가, 왜 맡게 될까요?',
  'Watch a lesson: {0}    Start a lab: {1}': '둘러보기: {0}    실습 시작: {1}',
  'Help for a command: {0}    Version: {1}': '명령별 도움말: {0}    버전: {1}',

  // lab, tour and shell.
  'take a lab or write one; without a subcommand: show your current step':
    '실습을 하거나 만듭니다. 하위 명령이 없으면 현재 단계를 보여 줍니다',
  'text for people, json for scripts': 'text는 사람이 읽는 용도, json은 스크립트용',
  'on a terminal, list the labs of every track': '터미널에서도 모든 트랙의 실습을 보여 줍니다',
  'list all labs, and your progress': '모든 실습과 내 진행 상황을 보여 줍니다',
  'language of the text, such as ko; default: the locale': '실습 언어(예: ko). 생략하면 로케일을 따릅니다',
  "begin or continue a lab; all commands then use the lab's cluster":
    '실습을 시작하거나 이어서 합니다. 이후 모든 명령은 실습의 클러스터를 사용합니다',
  'number or id from kafka-lab lab list, or a file': 'kafka-lab lab list에 나오는 번호나 ID, 또는 실습 파일',
  "Kafka's version and mode, if the lab supports several": '실습이 여러 버전을 지원할 때 사용할 Kafka 버전과 모드',
  'select a scenario of the lab; the same seed gives the same scenario':
    '실습 시나리오를 고릅니다. 시드가 같으면 시나리오도 같습니다',
  'begin again, even if you are in the middle of the lab': '진행 중인 실습이어도 처음부터 다시 시작합니다',
  "run the lab's set-up commands without asking": '실습의 준비 명령을 묻지 않고 실행합니다',
  "allow the lab's set-up to run other programs": '실습의 준비 과정에서 다른 프로그램 실행을 허용합니다',
  'show the current step': '현재 단계를 보여 줍니다',
  'check whether the step is done: exit code 0, or 1 with the reason':
    '현재 단계를 마쳤는지 검사합니다. 마쳤으면 종료 코드 0, 아니면 이유와 함께 1',
  "practise Kafka's commands from memory, in ten short exercises":
    '짧은 문제 열 개로 Kafka 명령을 보지 않고 쓰는 연습을 합니다',
  'topics, configs, brokers, elections, groups, records or moves; or an id, a file or a folder':
    'topics, configs, brokers, elections, groups, records, moves 또는 문제 ID, 파일, 폴더',
  'the same seed gives everyone the same round': '시드가 같으면 누구에게나 같은 문제가 나옵니다',
  'the release of all exercises; default: it changes': '모든 문제에 쓸 버전. 기본값: 문제마다 바뀜',
  'list the exercises, and when each one returns': '연습 문제와 복습 시기를 보여 줍니다',
  'show the exercise again': '문제를 다시 보여 줍니다',
  'judge the exercise: exit code 0, or 1 with the reason':
    '문제를 채점합니다. 맞으면 종료 코드 0, 틀리면 이유와 함께 1',
  'answer the question of the exercise': '문제의 질문에 답합니다',
  'the value that the exercise asks for': '문제에서 묻는 값',
  'name the tool, then the hard part, then the command': '도구, 핵심 단서, 명령 순으로 알려 줍니다',
  'show the usual commands; the exercise then returns soon': '보통 쓰는 명령을 보여 줍니다. 이 문제는 곧 다시 나옵니다',
  'go on to the next exercise if this one is done': '이 문제를 풀었으면 다음 문제로 넘어갑니다',
  'give up and see the solution; the exercise returns soon':
    '풀이를 포기하고 해답을 봅니다. 이 문제는 곧 다시 나옵니다',
  'begin the exercise again': '이 문제를 처음부터 다시 합니다',
  'leave the round; commands use your lab or cluster again': '연습을 멈추고 원래 실습이나 클러스터로 돌아갑니다',
  'show the next hint': '다음 힌트를 보여 줍니다',
  'show the commands that solve the step': '현재 단계의 해답을 보여 줍니다',
  'answer the question of the step': '현재 단계의 질문에 답합니다',
  'number of a choice, or a value': '보기 번호 또는 값',
  'go on to the next step if this one is done': '현재 단계를 마쳤으면 다음 단계로 넘어갑니다',
  'skip this step: kafka-lab runs its solution for you': '현재 단계를 건너뜁니다. kafka-lab이 해답을 대신 실행합니다',
  'allow the solution to run other programs': '해답에서 다른 프로그램 실행을 허용합니다',
  'go back to the beginning of the previous step': '이전 단계의 처음으로 돌아갑니다',
  'go to the beginning of a step; a later step skips those before it':
    '지정한 단계의 처음으로 이동합니다. 그 앞의 남은 단계는 건너뜁니다',
  'number of the step': '단계 번호',
  'go back to the beginning of this step': '현재 단계의 처음으로 돌아갑니다',
  'leave the lab; commands use your own cluster again': '실습에서 나갑니다. 이후 명령은 다시 내 클러스터를 사용합니다',
  'write a file for your trainer: your progress, the results of the checks, your commands':
    '강사에게 낼 제출 파일을 만듭니다(진행 상황, 검사 결과, 입력한 명령)',
  'the number or id of a lab that you have begun; default: the current one':
    '시작한 적이 있는 실습의 번호 또는 ID. 생략하면 현재 실습',
  'your name; default: asked once on a terminal, else your user name':
    '내 이름. 생략하면 터미널에서는 한 번 묻고, 그 밖에는 사용자 이름을 씁니다',
  'the file to write; default: NAME-LAB.json in this folder': '저장할 파일. 생략하면 이 폴더의 이름-실습.json',
  'files from learners, or folders with such files': '학습자의 제출 파일 또는 제출 파일이 든 폴더',
  'id of the lab and name of its file: lowercase letters, digits and -':
    '실습 ID이자 파일 이름. 영문 소문자, 숫자, -를 쓸 수 있습니다',
  'for authors: check that labs work as written, in every profile that they name':
    '작성자용: 실습이 지정한 모든 프로필에서 적힌 대로 동작하는지 검사합니다',
  'labs, drills, their translations, exams or exercises': '실습, 훈련, 그 번역본, 시험 또는 연습 문제 파일',
  'run the commands without asking': '명령을 묻지 않고 실행합니다',
  'treat warnings as errors': '경고도 오류로 처리합니다',
  'allow the file to run other programs': '파일에서 다른 프로그램 실행을 허용합니다',
  'run the console blocks of a file in a temporary folder, and compare the output':
    '파일의 console 블록을 임시 폴더에서 실행하고 출력을 비교합니다',
  'a Markdown file with console blocks': 'console 블록이 있는 Markdown 파일',
  'write the actual output into the file': '실제 출력을 파일에 기록합니다',
  "run a lab on a real cluster, such as localhost:9092, with Kafka's own tools":
    '실제 클러스터(예: localhost:9092)에서 Kafka 공식 도구로 실습을 실행합니다',
  'the folder of an unpacked download of Apache Kafka': '내려받은 Apache Kafka의 압축을 푼 폴더',
  'a command that stops and starts real brokers, with {verb} and {id} in it':
    '실제 브로커를 종료하고 시작하는 명령. 명령 안에 {verb}와 {id}를 넣습니다',
  'show a first lesson on a temporary cluster, step by step': '임시 클러스터에서 기본 동작을 한 단계씩 둘러봅니다',
  "Kafka's version and mode": 'Kafka 버전과 모드',
  'show all steps at once': '모든 단계를 한 번에 보여 줍니다',
  'open a prompt with all tools, or run the commands of a file in one process':
    '모든 도구를 쓸 수 있는 프롬프트를 열거나, 파일의 명령을 한 프로세스에서 실행합니다',
  'a script for bash': 'bash 스크립트',
  'arguments of the script': '스크립트에 넘길 인자',

  // init, env, completion, compact and destroy.
  'create a new cluster': '새 클러스터를 만듭니다',
  'number of KRaft controllers; their ids start at 101': 'KRaft 컨트롤러 수. ID는 101부터 매깁니다',
  'KRaft: every broker is also a controller (process.roles=broker,controller)':
    'KRaft: 모든 브로커가 컨트롤러도 맡습니다 (process.roles=broker,controller)',
  'KRaft: you can add and remove voters (kraft.version 1, KIP-853)':
    'KRaft: 투표 노드를 추가하고 제거할 수 있습니다 (kraft.version 1, KIP-853)',
  'fix the random choices, such as ids and the placement of replicas': 'ID와 레플리카 배치 같은 무작위 선택을 고정',
  'live is real time; manual and script are simulated. Default: live, unless kafka-lab runs the script':
    'live는 실제 시간, manual과 script는 둘 다 시뮬레이션 시계. 기본값: live(kafka-lab이 실행하는 스크립트에서는 시뮬레이션 시계)',
  'time zone of the output, such as Asia/Seoul; default: UTC with a simulated clock, else your own':
    '출력의 시간대(예: Asia/Seoul). 기본값: 시뮬레이션 시계에서는 UTC, 그 밖에는 현재 시간대',
  'add a line to server.properties of every broker; {id} is its id and {port} its port':
    '모든 브로커의 server.properties에 한 줄을 추가합니다. {id}는 브로커 ID로, {port}는 포트로 바뀝니다',
  'load a cluster that kafka-lab export wrote': 'kafka-lab export로 저장한 클러스터를 불러옵니다',
  'import a real cluster: HOST:PORT of a broker, or files with the output of kafka-topics --describe and others':
    '실제 클러스터를 가져옵니다. 브로커의 HOST:PORT나 kafka-topics --describe 등의 출력을 저장한 파일을 지정합니다',
  'with --like HOST:PORT: a client.properties for TLS and SASL':
    '--like HOST:PORT와 함께: TLS와 SASL 설정이 든 client.properties',
  'with --like: replace the names of topics and groups by others of the same length':
    '--like와 함께: 토픽과 그룹의 이름을 길이가 같은 다른 이름으로 바꿉니다',
  'replace the existing cluster': '기존 클러스터를 덮어씁니다',
  'print nothing; useful in tests that compare output, because the path varies':
    '아무것도 출력하지 않습니다. 경로가 매번 달라지므로 출력을 비교하는 테스트에 유용합니다',
  "print shell lines that put kafka-lab and Kafka's tools on the PATH":
    'kafka-lab과 Kafka 도구를 PATH에 넣는 셸 명령을 출력합니다',
  'create a folder with these commands, for calls such as ./kafka-topics.sh':
    './kafka-topics.sh처럼 실행할 수 있도록 이 명령들이 든 폴더를 만듭니다',
  'print shell lines that let Tab complete commands, topics, brokers and options':
    '명령, 토픽, 브로커, 옵션을 Tab으로 자동 완성하는 셸 스크립트를 출력합니다',
  "shrink the cluster's file; you cannot undo earlier commands afterwards":
    '클러스터 파일의 크기를 줄입니다. 그 전의 명령은 되돌릴 수 없게 됩니다',
  'delete the cluster and its snapshots': '클러스터와 스냅샷을 삭제합니다',
  'your shell': '사용 중인 셸',
  'do not ask for confirmation': '확인 없이 실행합니다',

  // undo, redo, reset, snapshot, export and import.
  'take back the last command that changed the cluster; Kafka itself has no undo':
    '클러스터를 바꾼 마지막 명령을 되돌립니다. 실제 Kafka에는 없는 기능입니다',
  'number of commands to take back': '되돌릴 명령 수',
  'repeat the command that undo took back last': 'undo로 마지막에 되돌린 명령을 다시 실행합니다',
  'number of commands to repeat': '다시 실행할 명령 수',
  'return to the state after init or import; all later changes are lost':
    'init 또는 import 직후의 상태로 되돌립니다. 이후의 변경은 모두 사라집니다',
  'save the cluster under a name, and return to it later': '클러스터를 이름 붙여 저장하고 나중에 복원합니다',
  'save the cluster as it is now': '현재 클러스터를 저장합니다',
  'letters, digits, dots, dashes and underscores': '영문자, 숫자, 점, 하이픈, 밑줄로 된 이름',
  'replace a snapshot with this name': '이름이 같은 스냅샷을 덮어씁니다',
  'return to a snapshot; the replaced cluster is kept until the next restore':
    '스냅샷을 복원합니다. 복원 전의 클러스터는 다음 복원 때까지 보관됩니다',
  'a name from kafka-lab snapshot list': 'kafka-lab snapshot list에 나오는 이름',
  'list the snapshots of this cluster': '이 클러스터의 스냅샷 목록을 보여 줍니다',
  'delete a snapshot': '스냅샷을 삭제합니다',
  'write the whole cluster, or the active lab, into a file': '클러스터 전체 또는 진행 중인 실습을 파일로 내보냅니다',
  'the new file': '새로 만들 파일',
  'replace an earlier export; other files are never replaced':
    '이전에 내보낸 파일을 덮어씁니다. 다른 파일은 덮어쓰지 않습니다',
  'load an exported cluster into this folder, or continue an exported lab':
    '내보낸 클러스터를 이 폴더에 불러오거나, 내보낸 실습을 이어서 합니다',
  'a file that kafka-lab export wrote': 'kafka-lab export로 만든 파일',
  'For Korean, add --lang ko to a command of kafka-lab, or set LANG=ko_KR.UTF-8':
    '언어 선택: kafka-lab 명령에 --lang ko 또는 --lang en을 붙이세요',
  'also show the hidden commands, the sample output and its explanation': '숨겨진 명령, 예시 출력과 그 설명도 표시',
  "{0} is one of Kafka's tools, and has its own help: {0} --help":
    '{0}{은/는} Kafka 도구이며 자체 도움말이 있습니다: {0} --help',
  "unknown word '{0}'. Try kafka-lab help faq, or for a term of Kafka: {1}":
    "'{0}'에 관한 도움말이 없습니다. 자주 묻는 질문: kafka-lab help faq, Kafka 용어: {1}",
  'Common questions: {0}    Version: {1}': '자주 묻는 질문: {0}    버전: {1}',
  'The manual: {0}': '매뉴얼: {0}',
  'Watch a lesson: {0}    Take the course: {1}': '둘러보기: {0}    학습 과정: {1}',
} as const;
