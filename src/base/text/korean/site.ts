/** The frame of the site, its guide, its files and its dialog for pasted text. */
export const siteSentences = {
  // The frame.
  Close: '닫기',
  Menu: '메뉴',
  'Colours: {0}': '색: {0}',
  Licences: '라이선스',
  Guide: '안내',
  Picture: '그림',
  Terminal: '터미널',
  'Height of the terminal': '터미널 높이',
  'Width of the guide': '안내 너비',
  'Go to the guide': '안내로 이동',
  'Go to the terminal': '터미널로 이동',
  'A simulated cluster. Nothing leaves this browser.':
    '시뮬레이션 클러스터입니다. 브라우저 밖으로 아무것도 보내지 않습니다.',

  // The welcome.
  Now: '현재',
  Labs: '실습',
  Drills: '훈련',
  'A Kafka cluster that you may break': '마음껏 망가뜨려 보는 Kafka 클러스터',
  'This cluster is yours, so try what you like. This command shows its state:':
    '내 클러스터에서 무엇이든 해 보세요. 현재 상태는 이 명령으로 봅니다:',
  'You have no cluster of your own. Create one:': '내 클러스터가 없습니다. 이 명령으로 만드세요:',
  'This cluster came with a link. This command shows its state and its problems:':
    '링크로 받은 클러스터입니다. 현재 상태와 문제는 이 명령으로 봅니다:',
  'Learn how Kafka keeps data safe': 'Kafka가 데이터 유실을 막는 원리 배우기',
  'The labs of the core path guide you step by step, and check your work.':
    '핵심 과정의 실습이 한 단계씩 안내하고 결과를 검사합니다.',
  'Put this command at the prompt': '이 명령을 프롬프트에 입력',

  // The story of the first visit.
  'Lose a record in one minute': '1분 만에 레코드 유실해 보기',
  'Three simulated Kafka brokers run in this tab.': '이 탭에서 Kafka 브로커 세 대를 시뮬레이션합니다.',
  'Broker 1 is the leader, and two followers copy its records.':
    '브로커 1이 리더이고, 팔로워 두 대가 레코드를 복제합니다.',
  'Slow the followers down, and write the record `paid`.': '팔로워를 느리게 만들고 `paid` 레코드를 써 보세요.',
  'With `acks=1`, the producer waits only for the leader.': '`acks=1`이면 프로듀서는 리더만 기다립니다.',
  'Write the record': '레코드 쓰기',
  'Acknowledged, but on one broker': '성공 응답을 받았지만 브로커 한 대에만 있습니다',
  'The leader has acknowledged `paid`, so the producer no longer keeps it.':
    '리더가 성공 응답을 보냈으므로 프로듀서는 `paid`를 더 보관하지 않습니다.',
  'But look at the picture: only broker 1 has it.': '그런데 그림을 보면 이 레코드는 브로커 1에만 있습니다.',
  'Kill the leader': '리더 강제 종료',
  'The record is lost': '레코드가 유실되었습니다',
  'Broker 2 is the new leader, and it never copied `paid`.': '새 리더인 브로커 2는 `paid`를 복제하지 못했습니다.',
  'The record is still on the disk of broker 1.': '브로커 1의 디스크에는 아직 남아 있습니다.',
  'Does that help?': '되살릴 수 있을까요?',
  'Bring broker 1 back': '브로커 1 다시 시작',
  'Try it again': '다시 해 보기',
  'It did not help.': '되살리지 못했습니다.',
  'Broker 1 follows the new leader, so it deleted `paid`.':
    '브로커 1은 새 리더의 로그에 맞추느라 `paid`를 삭제했습니다.',
  'Create the topic again, to repeat the accident from the beginning.':
    '토픽을 다시 만들어 같은 장애를 처음부터 재현해 보세요.',
  'Go back to the beginning': '처음 상태로 돌아가기',
  'The accident is the same, but timers cause it while the producer waits.':
    '장애는 똑같습니다. 다만 프로듀서가 기다리는 도중에 일어나도록 타이머로 예약합니다.',
  'Watch when the answer comes.': '응답이 언제 오는지 보세요.',
  'The ledger shows what happened to each record:': '각 레코드가 어떻게 되었는지는 이 명령으로 봅니다:',
  'Change only acks': 'acks만 바꾸기',
  'With `acks=all`, the producer waits for all brokers that are in sync (the ISR).':
    '`acks=all`이면 프로듀서는 동기화된 브로커(ISR)를 모두 기다립니다.',
  'The record survives': '레코드가 남아 있습니다',
  'Broker 1 died with the only copy again, but it had not acknowledged `paid`.':
    '이번에도 복제 전에 브로커 1이 죽었지만, `paid`의 성공 응답은 보내지 않은 상태였습니다.',
  'So the producer still had the record, and sent it to the new leader.':
    '그래서 프로듀서가 보관하던 레코드를 새 리더에 다시 보냈습니다.',
  'Watch the picture…': '그림을 보세요…',
  'One record lost, one saved': '첫 레코드는 유실했지만 다음 레코드는 지켰습니다',
  'Broker 1 replaced the first attempt with the second, so all three brokers have `paid` once.':
    '브로커 1이 처음 받은 레코드를 지우고 재전송된 레코드를 복제해서, 세 대 모두 `paid`가 하나씩 있습니다.',
  'With `acks=all`, the producer keeps a record until the whole ISR has it.':
    '`acks=all`이면 프로듀서는 ISR 전체에 복제될 때까지 레코드를 보관합니다.',
  'The ISR can shrink to one broker, so the labs add `min.insync.replicas`.':
    'ISR은 한 대로 줄어들 수도 있으므로 실습에서는 `min.insync.replicas`도 설정합니다.',
  'Undo, and go back to the story': '되돌리고 체험 이어서 하기',
  'Start lab 1': '실습 1 시작',
  'Skip to lab 1': '건너뛰고 실습 1 시작',

  // The lists of labs and drills.
  'Core path': '핵심 과정',
  'Each lab has its own cluster. The core path takes one evening. The tracks have all labs.':
    '실습마다 클러스터가 따로 있습니다. 핵심 과정은 하루 저녁이면 끝납니다. 전체 실습은 트랙별로 나뉘어 있습니다.',
  '{0} of {1} done': '{1}개 중 {0}개 완료',
  'needs the installed tool': '설치 필요',
  'Start lab {0}: {1}': '실습 {0} 시작: {1}',
  'Continue lab {0}: {1}': '실습 {0} 이어서 하기: {1}',
  'A drill is an incident with a hidden cause. You get an alert, find the cause and repair it.':
    '훈련은 원인이 숨겨진 장애 상황입니다. 알람을 보고 원인을 찾아 복구하세요.',
  'Start a random drill': '무작위 훈련 시작',
  Difficulty: '난이도',
  'one fault': '장애 하나',
  'with a distraction': '무관한 현상 추가',
  'two faults': '장애 둘',

  // A lab.
  'This lab needs the installed kafka-lab to open ports. Here you can only follow its solutions.':
    '브라우저는 포트를 열 수 없어서 이 실습에는 kafka-lab 설치가 필요합니다. 여기서는 해답만 따라 해 볼 수 있습니다.',
  'The guide shows this step.': '이 단계는 안내 창에 있습니다.',
  'The guide shows the hint.': '힌트는 안내 창에 있습니다.',
  'The guide shows the solution.': '해답은 안내 창에 있습니다.',
  'The guide shows the question.': '질문은 안내 창에 있습니다.',
  'The guide shows the alert.': '알람은 안내 창에 있습니다.',
  'The guide shows the score and the debriefing.': '점수와 해설은 안내 창에 있습니다.',
  'No question is due now.': '지금 복습할 질문이 없습니다.',
  'What the previous step showed': '이전 단계 정리',
  'Begin the lab': '실습 시작하기',
  'Show the summary': '정리 보기',
  'What this step showed': '이번 단계 정리',
  'Go back, skip or hand in': '되돌리기, 건너뛰기, 제출',
  'Read the introduction': '실습 소개 보기',
  'Back to the lab': '실습으로 돌아가기',
  'Read this after the commands above': '위 명령을 실행한 뒤에 읽으세요',
  'Sample output': '출력 예시',
  'This command ended with an error:': '오류로 끝난 명령:',
  'You have run this command:': '실행한 명령:',
  'In the picture': '그림에서 볼 것',
  Run: '실행',
  'The lab "{0}", from its beginning': '실습 "{0}" 처음부터',
  'Go to the question': '질문으로 이동',
  Answer: '답하기',
  'That is not right.': '틀렸습니다.',
  Check: '검사',
  'Next step': '다음 단계',
  'The last check failed. The terminal shows why.': '검사를 통과하지 못했습니다. 이유는 터미널에 있습니다.',
  More: '더 보기',
  'Previous step': '이전 단계',
  'Start the step again': '단계 다시 시작',
  'Skip the step': '단계 건너뛰기',
  'Leave the lab': '실습 나가기',
  'Review the missed questions': '틀린 질문 복습',
  'Your name': '이름',
  'Hand in': '제출 파일 만들기',
  'The file has all your labs, practice, finished drills and exam. Download it for your trainer.':
    '모든 실습, 연습 기록, 완료한 훈련, 시험이 파일 하나에 들어갑니다. 다운로드해서 강사에게 전달하세요.',
  'A question follows.': '실행하면 질문이 나옵니다.',

  // A drill and an exam.
  'All commands and rules': '전체 명령과 규칙',
  'Your diagnosis': '내 진단',
  'The node, topic or group that has it': '원인이 있는 노드, 토픽 또는 그룹',
  'Name the cause': '진단하기',
  'Finish the drill': '훈련 끝내기',
  'Give up, and see the cause': '포기하고 원인 보기',
  'Leave the drill': '훈련 나가기',
  'The drill has ended': '훈련이 끝났습니다',
  'You passed with {0} points.': '{0}점으로 통과했습니다.',
  'You did not pass. Points: {0}': '통과하지 못했습니다. 점수: {0}점',
  'Next task': '다음 문항',
  'Skip the task': '문항 건너뛰기',
  'That was the last task. Hand the exam in, and give the file to your trainer.':
    '모든 문항이 끝났습니다. 제출 파일을 만들어 강사에게 전달하세요.',

  // Files.
  Files: '파일',
  'These are the files of the terminal. They are stored in this browser. You can drop files here.':
    '터미널에서 쓰는 파일입니다. 이 브라우저에 저장됩니다. 파일을 여기에 끌어다 놓아도 됩니다.',
  'Download the cluster': '클러스터 다운로드',
  'Add files': '파일 추가',
  'New file': '새 파일',
  'Added: {0}': '추가한 파일: {0}',
  'There are no files yet.': '아직 파일이 없습니다.',
  Edit: '편집',
  Download: '다운로드',
  Delete: '삭제',
  Cancel: '취소',
  Save: '저장',
  'Load the cluster': '클러스터 불러오기',
  'Continue the lab': '실습 이어서 하기',
  'Start the lab': '실습 시작',
  'Start the drill': '훈련 시작',
  'Start the exam': '시험 시작',
  'Show the results': '결과 보기',
  'Delete this file? You cannot undo this.': '이 파일을 삭제할까요? 되돌릴 수 없습니다.',
  'The cluster in this file becomes your cluster.': '이 파일의 클러스터가 내 클러스터가 됩니다.',
  'This leaves the cluster of the link.': '링크로 연 클러스터에서 나갑니다.',
  'This leaves the lab or drill. Your progress is kept.': '실습이나 훈련에서 나갑니다. 진행 상황은 유지됩니다.',
  'Your own cluster is kept as a snapshot. To return to it: {0}':
    '기존 클러스터는 스냅샷으로 남습니다. 돌아가려면: {0}',
  '{0} is stored in this browser, under Files. Download it to use it elsewhere.':
    '{0} 파일은 이 브라우저의 파일 메뉴에 저장되었습니다. 다른 곳에서 쓰려면 다운로드하세요.',
  '{0} cannot be read. If it is a folder, add its files.':
    '{0}{을/를} 읽을 수 없습니다. 폴더라면 안의 파일을 추가하세요.',
  'The name of a file cannot be empty, begin with a dot or contain a slash.':
    '파일 이름은 비워 두거나 점으로 시작하거나 슬래시를 포함할 수 없습니다.',
  'Name of the file': '파일 이름',
  'Text of the file': '파일 내용',
  'The text has changed. Save it, or discard the changes.': '내용이 바뀌었습니다. 저장하거나 변경 사항을 버리세요.',
  'Discard the changes': '변경 사항 버리기',

  // The copy of a real cluster.
  'Import a real cluster': '운영 클러스터 가져오기',
  'Try a failure or a restart in a simulation of your cluster. Run this on the real one, and paste the output:':
    '실제 클러스터를 시뮬레이션해서 장애나 재시작을 미리 시험해 보세요. 실제 클러스터에서 이 명령을 실행하고 출력을 붙여 넣으세요:',
  'The output of the command': '명령의 출력',
  'The text stays in this browser, and your present cluster is kept.':
    '붙여 넣은 내용은 브라우저 밖으로 나가지 않으며, 기존 클러스터도 남아 있습니다.',
  'kafka-lab knows more if you add the output of kafka-configs, kafka-log-dirs and kafka-consumer-groups.':
    'kafka-configs, kafka-log-dirs, kafka-consumer-groups의 출력을 함께 넣으면 결과가 더 정확해집니다.',
  'Import the cluster': '클러스터 가져오기',
  'Reading the text...': '읽는 중...',
  'The cluster was not imported. The terminal shows why.': '클러스터를 가져오지 못했습니다. 이유는 터미널에 있습니다.',
  'Your imported cluster': '가져온 클러스터',
  'What the imported cluster does not know': '가져온 클러스터에 없는 정보',
  'Look at the imported cluster': '가져온 클러스터 보기',
  'Rehearse a rolling restart': '롤링 재시작 리허설',

  'An accident on a separate cluster.': '별도 클러스터의 사고입니다.',
  'Before the accident: {0}': '사고 전: {0}',
  'Broker {0} is the controller.': '컨트롤러는 브로커 {0}입니다.',
  'Yours is unchanged.': '내 클러스터는 그대로입니다.',
  'Back to my cluster': '내 클러스터로 돌아가기',
  'Fewest failures for {0}': '{0}의 최소 장애 횟수',
  'The numbers are for acks=all, and count only brokers. This command says what helps most:':
    'acks=all 기준이며 브로커 장애만 셉니다. 가장 효과적인 대책은 이 명령으로 확인하세요:',
  Crashes: '강제 종료',
  'Power failures': '정전',
  'Lost disks': '디스크 유실',
  'Racks without power': '랙 정전',
  'Racks cut off': '랙 단절',
  'Any, also cuts': '단절 포함 모든 장애',
  'Write this command yourself': '명령을 직접 작성하세요',
  'Show the command': '명령 보기',
  'Which tool?': '도구 힌트',
  'The last check': '마지막 검사 결과',
  'Open the solution': '해답 보기',
  'After that, this step gives no more points. A hint costs nothing.':
    '해답을 보면 이 단계의 남은 점수를 받을 수 없습니다. 힌트는 감점이 없습니다.',
  Practice: '연습',
  'Practise the commands': '명령 연습하기',
  'A round has ten short exercises. You type the commands from memory, and they return after days.':
    '짧은 문제 열 개를 명령을 보지 않고 풉니다. 푼 문제는 며칠 뒤에 다시 나옵니다.',
  'Continue the round': '연습 이어서 하기',
  'Start a round': '연습 시작',
  '{0} of {1} tried': '{1}문제 중 {0}문제 시도',
  '{0} to repeat': '복습 {0}개',
  'Exercise {0} of {1}': '문제 {0}/{1}',
  'The terminal shows hints and verdicts.': '힌트와 채점 결과는 터미널에 나옵니다.',
  'Start the exercise again': '문제 다시 시작',
  'Leave the round': '연습 멈추기',
  'Next exercise': '다음 문제',
  'Finish the round': '연습 마치기',
  'Skip the exercise': '문제 건너뛰기',
  'A round of practice is running. Leave it first: {0}': '연습이 진행 중입니다. 먼저 연습을 멈추세요: {0}',
  'Run the fix': '복구 명령 실행',
  'Close the result': '결과 닫기',
  'Your changes in this step are taken back.': '이 단계에서 바꾼 내용이 취소됩니다.',
  'The cluster returns to the beginning of an earlier step. Your changes since then are taken back.':
    '클러스터가 앞 단계의 시작 상태로 돌아갑니다. 그 뒤에 바꾼 내용은 취소됩니다.',
  'This also hands in your unfinished exam. Its open tasks give no points.':
    '끝내지 않은 시험도 함께 제출됩니다. 풀지 않은 문항은 점수가 없습니다.',
  'You cannot return to this task, and a missing answer gives no points.':
    '이 문항으로 돌아올 수 없고, 답하지 않은 부분은 점수가 없습니다.',
  'The drill ends, and you get the score for what you have done so far.':
    '훈련이 끝나고, 지금까지 한 작업으로 점수를 매깁니다.',
  'Your changes in this exercise are taken back.': '이 문제에서 바꾼 내용이 취소됩니다.',
  'This takes back all your commands since the story. To repeat them: {0}':
    '체험을 벗어난 뒤 실행한 명령을 모두 되돌립니다. 다시 실행하기: {0}',
  'The exercise counts as missed, and you see its solution.': '틀린 문제로 기록되고 풀이가 표시됩니다.',
  'Both terminals are busy, so this waits. Ctrl-C also cancels it: {0}':
    '두 터미널이 모두 사용 중이어서 이 명령은 대기합니다. Ctrl-C를 누르면 이 명령도 취소됩니다: {0}',
  'You cannot return to this task. Your diagnosis and your repair both count as they are now.':
    '이 문항으로 돌아올 수 없습니다. 진단과 복구 모두 지금 상태로 채점됩니다.',
  'You cannot return to this task, or change your answer.': '이 문항으로 돌아올 수 없고, 답도 바꿀 수 없습니다.',
  'The story begins on a new cluster.': '체험은 새 클러스터에서 시작합니다.',
  'Begin the story': '체험 시작하기',
  'The imported cluster becomes your cluster.': '가져온 클러스터가 지금의 클러스터를 대체합니다.',
  'Replace my cluster': '내 클러스터 교체하기',
  'This ends the command that runs in terminal 2.': '터미널 2에서 실행 중인 명령이 종료됩니다.',
  'This ends the commands that run in the terminals.': '터미널에서 실행 중인 명령이 종료됩니다.',
} as const;
