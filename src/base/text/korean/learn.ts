/** The sentences of `kafka-lab learn`, and of the way between labs, rounds, drills and exams. */
export const learnSentences = {
  '{0} is damaged. It is kept as {1}': '{0} 파일이 손상되어 다음 이름으로 보관했습니다: {1}',
  '{0} is damaged. Repair it, or begin again: {1}':
    '{0} 파일이 손상되었습니다. 파일을 고치거나 처음부터 다시 시작하세요: {1}',
  '{0} is damaged. Go on with the lab: {1}': '{0} 파일이 손상되었습니다. 실습을 이어서 하려면: {1}',
  'The lab goes on at step {0}. Its earlier answers and points are lost.':
    '{0}단계부터 이어서 합니다. 지금까지의 답과 점수는 복구하지 못했습니다.',
  '{0} is damaged. Begin the step again: {1}': '{0} 파일이 손상되었습니다. 이 단계를 다시 시작하세요: {1}',
  '{0} is damaged. Make it again from the step before: {1}, then {2}':
    '{0} 파일이 손상되었습니다. 앞 단계에서 다시 만드세요: {1}, 이어서 {2}',
  '{0} is damaged. Begin the exercise again: {1}': '{0} 파일이 손상되었습니다. 이 문제를 다시 시작하세요: {1}',
  '{0} is damaged. Repair it or move it away, then try again':
    '{0} 파일이 손상되었습니다. 파일을 고치거나 다른 곳으로 옮긴 뒤 다시 시도하세요',
  'let kafka-lab do the step': '이 단계를 kafka-lab에 맡기고 넘어가기',
  'begin the step again': '단계를 처음부터 다시 하기',
  'show the task again': '문제 다시 보기',
  'take the course, or go on with it': '학습 과정을 시작하거나 이어서 하기',
  'show the whole course, and choose': '전체 과정을 보고 고르기',
  'your own cluster': '내 클러스터',
  'the cluster of lab {0}': '실습 {0}의 클러스터',
  'the cluster of the exercise': '연습 문제의 클러스터',
  'the cluster of the drill': '훈련용 클러스터',
  'This is {0}.': '{0}입니다.',
  'commands now use {0}': '이제 명령은 {0}에서 실행됩니다',
  'Commands now use the cluster of this lab: Kafka {0} ({1}).':
    '이제 명령은 이 실습의 클러스터에서 실행됩니다: Kafka {0} ({1})',
  'lab {0}': '실습 {0}',
  'practice {0}/{1}': '연습 {0}/{1}',
  'exam {0}/{1}': '시험 {0}/{1}',
  'Go on with the course: {0}': '학습 과정 이어서 하기: {0}',
  'To end this task for good: {0}': '이 문제 끝내기(되돌릴 수 없음): {0}',
  'back to your lab: {0}': '하던 실습으로 돌아가기: {0}',
  'you are back in lab {0}. Show its step: {1}': '{0}번 실습으로 돌아왔습니다. 현재 단계 보기: {1}',
  'Start your first drill: find the cause of an incident': '첫 훈련 시작: 장애 원인 찾기',
  'You know the cause from the core path. The choices: {0}':
    '원인은 핵심 과정에서 배운 것 중 하나입니다. 후보 보기: {0}',
  'Repeat the exercises that are due': '복습할 연습 문제 풀기',
  'Practise what lab {0} has taught': '실습 {0}에서 배운 내용 연습하기',
  'Practise what lab {0} and earlier labs have taught': '실습 {0} 및 이전 실습에서 배운 내용 연습하기',
  'Practise the exercises that you have not played': '아직 풀지 않은 연습 문제 풀기',
  'See what you can do now, and what you have missed': '지금까지 배운 것과 놓친 것 보기',
  'Read the guide for real clusters': '실제 클러스터 작업 안내 읽기',
  'show what you can do now, and what you have missed': '지금까지 배운 것과 놓친 것 보기',
  'show the guide for real clusters; a pipe gets Markdown':
    '실제 클러스터 작업 안내 보기. 파이프에는 Markdown으로 출력',
  'You are at the end of the core path, but you skipped labs.': '핵심 과정이 끝났지만 건너뛴 실습이 있습니다.',
  'You can now:': '이제 할 수 있는 일:',
  'read the leaders and ISRs of a topic, and write and read its records':
    '토픽의 리더와 ISR 확인하기, 레코드 쓰고 읽기',
  'tell a slow broker from a stopped one, and give leadership back':
    '느린 브로커와 멈춘 브로커 구별하기, 리더 되돌리기',
  'end an outage, and say what an unclean election would lose':
    '파티션 장애 복구하기, 언클린 선출로 무엇이 유실되는지 판단하기',
  'change a setting, and choose acks and min.insync.replicas': '설정 변경하기, acks와 min.insync.replicas 정하기',
  'restart the brokers in turn while a producer writes': '프로듀서가 쓰는 동안 브로커를 한 대씩 재시작하기',
  'You have missed:': '놓친 것:',
  'Labs with skipped steps: {0}. Repeat one: `{1}`': '단계를 건너뛴 실습: {0}. 다시 하기: `{1}`',
  'Wrong answers: {0}. Review them: `{1}`': '틀린 질문 {0}개. 복습하기: `{1}`',
  'Exercises not played: {0}. Choose them in `{1}`': '풀지 않은 연습 문제 {0}개. 메뉴에서 고르기: `{1}`',
  'Where to go on:': '다음에 할 일:',
  'One page to take to work: `{0}`': '실제 작업에 쓸 안내: `{0}`',
  'An incident with a hidden cause: `{0}`': '장애 원인을 찾는 훈련: `{0}`',
  'The other labs: `{0}`': '나머지 실습: `{0}`',
  'Continue the exam': '시험 이어서 보기',
  'Continue the drill': '훈련 이어서 하기',
  'Lab {0}, step {1} of {2}: {3}': '실습 {0}, {2}단계 중 {1}단계: {3}',
  'Core path: {0} of {1} labs.': '핵심 과정: 실습 {1}개 중 {0}개 완료.',
  'Questions due: {0}.': '복습할 질문 {0}개.',
  'Exercises due: {0}.': '복습할 연습 문제 {0}개.',
  'Your course is in {0}. Go on with it: {1}': '진행 중인 학습 과정은 {0} 폴더에 있습니다. 이어서 하기: {1}',
  'your work in {0} is not included. To hand it in, open a terminal there and run: {1}':
    '{0} 폴더의 학습 기록은 포함되지 않습니다. 제출하려면 그 폴더에서 터미널을 열고 실행하세요: {1}',
  Back: '뒤로',
  'What next?': '무엇을 할까요?',
  '{0} finished': '{0}개 완료',
  'Next: {0}': '다음: {0}',
  'Press Enter to begin, or type skip, menu or quit.':
    'Enter를 누르면 시작합니다. 건너뛰기는 skip, 전체 과정은 menu, 종료는 quit.',
  'The menu needs a terminal. List the labs: {0}': '메뉴는 터미널에서만 쓸 수 있습니다. 실습 목록 보기: {0}',
  'To go on later, in any folder: {0}': '나중에 어느 폴더에서든 이어서 할 수 있습니다: {0}',
  'If your shell does not find it: {0}': '셸이 명령을 찾지 못하면: {0}',
  'Your course was in {0}, which has no labs now.': '학습 과정을 진행하던 {0} 폴더에 지금은 실습 기록이 없습니다.',
  'The course goes on with your work in {0}': '{0} 폴더의 학습 기록으로 학습 과정을 이어 갑니다',
  'Run kafka-lab learn on a terminal. Or set KAFKA_LAB_HOME to {0}, and run:':
    '터미널에서 kafka-lab learn을 실행하세요. 또는 KAFKA_LAB_HOME을 {0} 경로로 설정하고 실행하세요:',
  'This prompt stays in its folder until you leave it. {0}':
    '이 프롬프트는 종료할 때까지 현재 폴더의 기록을 씁니다. {0}',
  '"{0}" does not apply here. These do: {1}': '여기서는 {0} 명령을 쓸 수 없습니다. 쓸 수 있는 명령: {1}',
  'Your turn. Press Enter to go on with the course, or q to quit.':
    '이제 직접 해 보세요. Enter를 누르면 학습 과정으로 이어지고, q를 누르면 끝납니다.',
  'You have done this step. Enter goes on.': '이미 마친 단계입니다. Enter를 누르면 다음으로 넘어갑니다.',
  'Commands now use the cluster of this drill. Begin with this command:':
    '이제 명령은 훈련용 클러스터에서 실행됩니다. 이 명령으로 시작하세요:',
  'write a file with your work for your trainer': '강사에게 제출할 파일 만들기',
  'A real cluster has no `kafka-lab` and no undo.': '실제 클러스터에는 `kafka-lab`도 되돌리기도 없습니다.',
  'Use `kafka-server-stop`, `kafka-server-start`, `kafka-console-producer` and the logs there.':
    '`kafka-server-stop`, `kafka-server-start`, `kafka-console-producer`와 로그를 쓰세요.',
} as const;
