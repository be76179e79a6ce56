import { courseSentences } from './course';
import { refusalSentences } from './refusals';

/** Sentences of `kafka-lab lab` that are not part of a lab's file. */
export const labSentences = {
  ...refusalSentences,
  ...courseSentences,
  'Preparing the replay': '재실행 준비 중',
  'Replaying the commands': '명령 재실행 중',
  'No hand-in has a result. The lines above give the reasons': '결과가 나온 제출 파일이 없습니다. 이유는 위에 있습니다',
  'step {0} of {1}': '{1}단계 중 {0}단계',
  'about {0} minutes': '약 {0}분',
  'about {0} minutes. To get the same scenario again: --seed {1}': '약 {0}분. 같은 시나리오로 다시 하려면: --seed {1}',
  'Before you go on:': '계속하기 전에:',
  'Now try it:': '직접 실행해 보세요:',
  Hint: '힌트',
  Solution: '해답',
  'Answer: {1} {0}': '답하기: {1} {0}',
  'Your answer': '내 답',
  'Choose your answer with the arrow keys.': '화살표 키로 답을 고르세요.',
  'Your answer (press Enter to answer later)': '내 답 (나중에 답하려면 Enter)',
  'The question stays open. Answer it when you like: {0}': '질문은 그대로 남아 있습니다. 나중에 답하기: {0}',
  '{0}    {1}': '{0}    {1}',
  'Go on: {0}': '다음으로: {0}',
  '-- Press Enter to read on --': '-- 계속 읽으려면 Enter --',
  'A prompt that checks your work after each command: {0}': '명령마다 자동으로 확인해 주는 프롬프트: {0}',
  'A command of this step has not worked yet. Run:': '이 단계의 명령이 아직 성공하지 않았습니다. 다음을 실행하세요:',
  'Then: {0}    Or go on without it: {1}': '그다음: {0}    그냥 넘어가려면: {1}',
  'A command of step {0} did not work. To try it again: {1}': '{0}단계의 명령이 실패했습니다. 다시 해 보려면: {1}',
  'When you are ready: {0}': '준비되면: {0}',
  'repeated warnings left out: {0}': '반복되는 경고 {0}개를 생략했습니다',
  'Step {0} is done.': '{0}단계를 마쳤습니다.',
  '"{0}" is done.': '"{0}" 실습을 마쳤습니다.',
  'The next one: {0}    Leave the lab: {1}': '다음 실습: {0}    실습 나가기: {1}',
  'The step is not done yet. {0}': '아직 맞지 않는 조건이 있습니다. {0}',
  'Take back that command and the changes after it:': '그 명령과 이후의 변경을 되돌리세요:',
  'Note: this lab does not use the topic "{0}". Did you mistype a name?':
    '참고: "{0}" 토픽은 이 실습에서 쓰지 않습니다. 이름에 오타가 없는지 확인하세요.',
  'Note: brokers have no setting "{0}". Kafka stored it, but it has no effect.':
    '참고: 브로커에는 "{0}" 설정이 없습니다. 값은 저장되었지만 아무 효과가 없습니다.',
  'The solution of this step no longer works from here. Go back with: {0}':
    '지금 상태에서는 이 단계의 해답대로 해도 끝낼 수 없습니다. 되돌리기: {0}',
  'All checks pass, but step {0} would not work with the cluster as it is now.':
    '조건은 모두 맞지만, 지금 클러스터 상태로는 {0}단계를 진행할 수 없습니다.',
  'Step {0} is skipped.': '{0}단계를 건너뛰었습니다.',
  'Later steps need files that are not in your folder yet. Create them with:':
    '이후 단계에 필요한 파일입니다. 아래 명령으로 직접 만드세요:',
  'kafka-lab ran this for you:': '대신 실행한 명령:',
  'No other hint now. Show the solution: {0}    Start the step again: {1}':
    '지금은 다른 힌트가 없습니다. 해답 보기: {0}    단계 다시 시작: {1}',
  'Your answer: {0}. The result of the step shows whether it is right.':
    '{0}{으로/로} 답했습니다. 정답은 이 단계를 마칠 때 나옵니다.',
  'Your answer: {0}': '{0}{으로/로} 답했습니다.',
  'Your guess: "{0}". The end of the step shows whether it is right.':
    '내 예상: "{0}". 정답은 단계가 끝나면 알려 드립니다.',
  'Right. {0}': '맞습니다. 내 답: "{0}"',
  'Not right. You said: {0}': '틀렸습니다. 내 답: "{0}"',
  NUMBER: '번호',
  'The step went wrong at this command: {0}': '이 명령부터 실습 내용과 달라졌습니다: {0}',
  'You ran this command too early or too often: {0}': '이 명령을 너무 일찍 또는 여러 번 실행했습니다: {0}',
  'To go on, run:': '계속하려면 다음 명령을 실행하세요:',
  'Then finish the step:': '이어서 남은 명령을 실행하세요:',
  'Or start the step again: {0}': '이 단계를 처음부터 다시 하려면: {0}',
  'To finish the step from here, run:': '지금 상태에서 다음 명령을 실행하면 이 단계가 끝납니다:',
  'You have reached the goal of this step. Go on: {0}': '이 단계의 목표를 이미 달성했습니다. 다음으로: {0}',
  'The labs follow the order of kafka-lab lab list, not their numbers.':
    '실습은 번호가 아니라 kafka-lab lab list의 순서대로 이어집니다.',
  'Take the labs from top to bottom. Their numbers do not show the order.':
    '위에서부터 차례로 하세요. 번호는 이름일 뿐 순서가 아닙니다.',
  'You have finished this lab. It begins again. Your best result stays.':
    '이미 마친 실습입니다. 처음부터 다시 시작합니다. 가장 좋은 결과는 그대로 남습니다.',
  'You said "{0}".': '내 답: "{0}".',
  'That is right.': '맞습니다.',
  'The right answer is "{0}".': '정답: "{0}".',

  // Checks that only labs need.
  'number of uncommitted records{0}': '아직 커밋되지 않은{0} 레코드 수',
  'number of missing records{0}': '누락된{0} 레코드 수',
  'number of refused records{0}': '거부된{0} 레코드 수',

  // The list of labs, and leaving a lab.
  'Which lab?': '어느 실습을 할까요?',
  Lab: '실습',
  Title: '제목',
  Id: 'ID',
  Minutes: '분',
  Profile: '프로필',
  done: '완료',
  'in progress': '진행 중',
  begun: '시작함',
  'Your own cluster is back. Go on with the lab: {0}': '내 클러스터로 돌아왔습니다. 실습 이어서 하기: {0}',
  'You left the finished lab. Choose the next one: {0}': '완료한 실습에서 나왔습니다. 다음 실습 고르기: {0}',
  'You left the lab. To continue it: {0}': '실습에서 나왔습니다. 이어서 하기: {0}',

  // Errors.
  'No lab is active here. List the labs: {0}    Start one: {1}':
    '이 폴더에서 진행 중인 실습이 없습니다. 목록 보기: {0}, 시작하기: {1}',
  'No lab is active here': '이 폴더에서 진행 중인 실습이 없습니다',
  'There is no lab {0}. See the labs: {1}': '실습 {0}{이/가} 없습니다. 목록 보기: {1}',
  'This lab does not support {1}. Its profiles: {0}': '이 실습은 {1} 프로필을 지원하지 않습니다. 지원하는 프로필: {0}',
  'This lab has only one scenario. Start it without --seed':
    '이 실습은 시나리오가 하나뿐입니다. --seed 없이 시작하세요',
  'You started this lab with other options. Add --again to restart it, or leave out {0} to continue':
    '이 실습은 다른 옵션으로 이미 진행 중입니다. 새로 시작하려면 --again을 함께 쓰고, 이어서 하려면 {0} 없이 실행하세요',
  'There is a question to answer first: {0}': '먼저 답할 질문이 있습니다: {0}',
  'There is no step {0}': '{0}단계는 없습니다',
  'You have not reached step {0} yet. Finish this step, or run: {1}':
    '{0}단계는 아직 시작하지 않았습니다. 현재 단계를 마치거나 건너뛰세요: {1}',
  'This is the first step': '첫 단계입니다',
  'An older kafka-lab began this exam, so its questions keep their language.':
    '이전 버전의 kafka-lab에서 시작한 시험이라 문제의 언어는 바뀌지 않습니다.',
  'There is no question to answer now': '지금은 답할 질문이 없습니다',
  'Answer with a number': '숫자만 입력하세요',
  'Answer with ids such as 1,2,3': '1,2,3처럼 ID를 나열해 답하세요',
  'Answer with a number from 1 to {0}': '1부터 {0}까지의 번호로 답하세요',
  'Add your answer: {1} {0}': '답을 함께 입력하세요: {1} {0}',
  'The lab cannot be prepared: {0}': '실습을 준비할 수 없습니다: {0}',

  // The prompt of `kafka-lab shell`, and the table of `kafka-lab lab report`.
  'kafka-lab shell needs bash, which cannot be started: {0}': 'kafka-lab shell에 필요한 bash를 실행할 수 없습니다: {0}',
  'kafka-lab shell cannot write to {0}. Set TMPDIR to a writable folder':
    'kafka-lab shell이 {0}에 쓸 수 없습니다. TMPDIR을 쓰기 가능한 폴더로 설정하세요',
  Name: '이름',
  'Steps done': '마친 단계',
  Finished: '완료',
  'Right answers': '정답',
  Hints: '본 힌트',
  Solutions: '본 해답',
  'Failed checks': '검사 실패',
  'Skipped steps': '건너뛴 단계',
  no: '아니요',
  '{1} of {0}': '{0}개 중 {1}개',
  'Show the step again: {0}': '단계 다시 보기: {0}',
  'You have started no lab in this folder': '이 폴더에서 시작한 실습이 없습니다',
  'You are in the lab "{0}".': '"{0}" 실습을 진행 중입니다.',
  'Step {0} is waiting: "{1}". Show it: {2}': '지금은 {0}단계 "{1}"입니다. 단계 보기: {2}',
  'Your name for the trainer:': '강사에게 보일 이름:',
  'For all your work in one file: {0}': '모든 결과를 파일 하나로 제출하기: {0}',
  'You have not started the lab {0} in this folder': '이 폴더에서는 실습 {0}{을/를} 시작한 적이 없습니다',
  'This command {0}: {1}. {2}': '이 명령은 {0}: {1}. {2}',
  '{0}:{1}: this command {2}: {3}. {4}': '{0}:{1}: 이 명령은 {2}: {3}. {4}',
  "Keep the lab's files in its working directory. Or, if you trust the lab, add --shell":
    '실습 파일은 작업 디렉터리에 두세요. 신뢰할 수 있는 실습이면 --shell을 붙여도 됩니다',
  'If you trust the lab, add --shell': '신뢰할 수 있는 실습이면 --shell을 붙이세요',
  'This command {0}, which is not possible here': '이 명령은 {0}. 여기서는 할 수 없는 작업입니다',
  'reads {0}, outside its own folder': '자기 폴더 밖의 {0}{을/를} 읽습니다',
  'changes {0}, outside its own folder': '자기 폴더 밖의 {0}{을/를} 변경합니다',
  'starts the program {0}': '{0} 프로그램을 실행합니다',
  'uses the network': '네트워크를 사용합니다',
  "needs the user's terminal": '사용자의 터미널이 필요합니다',
  'Then see the question: {0}': '그다음 질문 보기: {0}',
  'answer the open question': '질문에 답하기',
  'Everything that you changed in the cluster during this step is taken back.':
    '이 단계에서 클러스터에 직접 변경한 내용은 모두 되돌렸습니다.',
  'The step is not done yet: {0}. {1}': '아직 단계가 끝나지 않았습니다: {0}. {1}',
  'Your way may work too. If you prefer the way of the solution, first run:':
    '지금 방법으로도 풀 수 있을지 모릅니다. 해답대로 진행하려면 먼저 실행하세요:',
  'The consumer has read no record.': '컨슈머가 레코드를 하나도 읽지 못했습니다.',
  'That command has failed.': '명령이 실패했습니다.',
  "The step's command also has {0}.": '이 단계의 명령에는 {0} 옵션도 있습니다.',
  'That command writes records without a key, but the step needs keys.':
    '이 명령은 키 없이 레코드를 쓰지만, 이 단계에서는 키가 필요합니다.',
  'The console producer reads keys only with the reader properties parse.key=true and key.separator.':
    '콘솔 프로듀서는 reader 속성 parse.key=true와 key.separator를 지정해야 키를 읽습니다.',
  'You left out {0}.': '{0} 옵션이 빠졌습니다.',
  'You typed {0}, but the step needs {1}.': '입력한 값은 {0}, 이 단계에 필요한 값은 {1}입니다.',
  'Try again. {0}': '다시 해 보세요. {0}',
  'That blocks this step.': '이대로는 이 단계를 끝낼 수 없습니다.',
  'That blocks step {0}.': '이대로는 {0}단계를 진행할 수 없습니다.',
  'That command came too early.': '이 명령을 너무 일찍 실행했습니다.',
  'Use {0}.': '{0} 명령을 사용하세요.',
  'Use {0} with {1}.': '{0} 명령에 {1} 옵션을 사용하세요.',
  'Type this:': '다음과 같이 입력하세요:',
  'Now see the question: {0}': '이제 질문을 보세요: {0}',
  'The explanation is about the output of commands that you did not run:':
    '아래 설명은 아직 실행하지 않은 다음 명령의 출력을 다룹니다:',
  '{0} … (write it yourself, or: {1})': '{0} … (직접 작성하세요. 도움: {1})',
  '… (write this command yourself)': '… (명령을 직접 작성하세요)',
  '… (write these {0} commands yourself)': '… (명령 {0}개를 직접 작성하세요)',
  'Stuck? {0}': '막히면: {0}',
  'The text was still waiting for Enter, so this has not run: {0}':
    'Enter를 기다리던 중이어서 이 명령은 실행되지 않았습니다: {0}',
  "The step's next command:": '이 단계의 다음 명령:',
  'Go on with the step:': '이어서 진행하세요:',
  'So far, so good. Still to run:': '여기까지 잘했습니다. 남은 명령:',
  'Then read on: {0}': '이어서 읽기: {0}',
  'You have run that command too often.': '이 명령을 필요한 횟수보다 많이 실행했습니다.',
  '{0} is only one address. The step needs at least two.':
    '주소가 {0} 하나뿐입니다. 이 단계에서는 두 개 이상 적어야 합니다.',
  '{0} does not answer. Use a broker that runs, such as {1}.':
    '{0}에서 응답이 없습니다. {1}처럼 실행 중인 브로커를 사용하세요.',
  '{0} leaves out what the step asks for.': '{0} 옵션을 쓰면 이 단계에서 봐야 할 내용이 빠집니다.',
  'Not reached: {0}': '달성하지 못함: {0}',
} as const;
