/** Sentences of exams, and of the hand-ins that `lab report` replays. */
export const examSentences = {
  // Help.
  'take an exam with questions and drills; without a subcommand: show your task':
    '문제와 훈련으로 구성된 시험을 봅니다. 하위 명령이 없으면 현재 문항을 보여 줍니다',
  'begin an exam': '시험을 시작합니다',
  'the file from your trainer, or: example': '강사에게 받은 파일 또는 example',
  'discard an exam that you have not handed in': '아직 제출하지 않은 시험을 버립니다',
  'answer the question; this replaces your earlier answer': '문제에 답합니다. 이전 답은 새 답으로 바뀝니다',
  'number of a choice': '보기 번호',
  'end this task for good, and go on to the next one': '다음 문항으로 넘어갑니다. 되돌아올 수 없습니다',
  'go on without an answer or a diagnosis': '답이나 진단 없이 넘어갑니다',
  'write a file for your trainer: your answers and commands': '답과 명령을 담은 제출 파일을 만듭니다',
  'write a file for your trainer: the seed and the commands of your last finished drill':
    '마지막으로 끝낸 훈련의 시드와 명령을 담은 제출 파일을 만듭니다',
  'the file to write; default: a file with your name in this folder':
    '저장할 파일. 기본값: 현재 폴더에 본인 이름이 들어간 파일',
  "the exam's file with the answers, to grade its hand-ins": '제출 파일을 채점할 때 쓸, 정답이 있는 시험 파일',
  "a folder with your team's drills, to replay their hand-ins": '제출 파일을 재실행할 때 쓸, 팀의 훈련이 있는 폴더',

  // The file of an exam.
  'There is no exam {0}. Name a file, or try: {1}': '{0} 시험이 없습니다. 파일을 지정하거나 예제를 실행해 보세요: {1}',
  'a list of {0} to {1} entries': '항목이 {0}~{1}개인 목록',
  'task {0}': '{0}번 문항',
  'a task needs one of the fields drill, lab and question': '문항에는 drill, lab, question 필드 중 하나가 필요합니다',
  'step {1} of the lab {0} has no question with choices': '{0} 실습의 {1}단계에는 객관식 문제가 없습니다',
  '{0} is not a lab. See the labs: {1}': '{0}{은/는} 실습이 아닙니다. 실습 목록: {1}',
  'a translation needs as many choices as its original': '번역의 보기 수는 원문과 같아야 합니다',
  'two or more different texts. Put quotes around a text that contains a colon':
    '서로 다른 텍스트 두 개 이상(콜론이 든 텍스트는 따옴표로 감싸세요)',
  'this is not valid YAML: {0}': '올바른 YAML이 아닙니다: {0}',
  'these fields are expected: {0}': '다음 필드가 있어야 합니다: {0}',
  'there is no field {0}. The fields: {1}': '{0} 필드는 없습니다. 사용할 수 있는 필드: {1}',

  // The lint of an exam.
  'it has no answer, so lab report cannot grade with this file':
    '정답이 없어서 이 파일로는 lab report가 채점할 수 없습니다',
  'it repeats task {0}': '{0}번 문항과 같습니다',
  'the learner does not see the earlier steps of its lab. Add the field situation':
    '학습자에게는 실습의 앞 단계가 보이지 않습니다. situation 필드를 추가하세요',
  'the title has a translation into {0}, but the question has none': '제목에는 {0} 번역이 있지만 문제에는 없습니다',
  '"{0}" refers to a text that the learner does not see': '"{0}": 학습자에게 보이지 않는 내용을 가리킵니다',
  '"{0}" refers to other choices, but their order is random':
    '"{0}": 다른 보기를 가리키지만 보기의 순서는 무작위입니다',
  '{0} is right in {1} of {2} questions, so a learner can guess. Change the length of the choices':
    '{2}문제 중 {1}문제에서 {0}{이/가} 정답이어서 찍어서 맞힐 수 있습니다. 보기의 길이를 바꾸세요',

  // The review of a lab's question.
  'The reason': '해설',

  // Taking an exam.
  'No exam was started in this folder. Start one: {0}': '이 폴더에서 시작한 시험이 없습니다. 시작하려면: {0}',
  '{0} is damaged. Begin again: {1}': '{0} 파일이 손상되었습니다. 다시 시작하세요: {1}',
  'An exam is not handed in yet. Go on with: {0}. To discard it, add --again':
    '아직 제출하지 않은 시험이 있습니다. 계속하려면 {0}을 실행하고, 버리려면 --again을 붙이세요',
  '{0}: task {1} of {2}': '{0}: {2}문항 중 {1}번',
  'Answer: {0} NUMBER': '답하기: {0} 번호',
  'Your answer is {0}. You can change it until: {1}':
    '{0}번을 골랐습니다. 다음 명령을 실행하기 전까지 바꿀 수 있습니다: {1}',
  'Answer first: {0} NUMBER. To go on without an answer, add --skip':
    '먼저 답하세요: {0} 번호. 답하지 않고 넘어가려면 --skip을 붙이세요',
  'Name the cause first: {0}. To go on without it, add --skip':
    '먼저 원인을 진단하세요: {0}. 진단 없이 넘어가려면 --skip을 붙이세요',
  'Noted. You can change the diagnosis until: {0}':
    '진단을 기록했습니다. 다음 명령을 실행하기 전까지 바꿀 수 있습니다: {0}',
  'end the drill, and go on with the exam': '훈련을 끝내고 다음 문항으로 넘어가기',
  'That was the last task. Hand the exam in: {0}': '모든 문항이 끝났습니다. 시험을 제출하세요: {0}',
  'Wrote {0}, with {1} of {2} tasks. Give it to your trainer.':
    '{2}문항 중 {1}문항을 {0} 파일에 저장했습니다. 강사에게 제출하세요.',
  'No drill was finished in this folder. End one first: {0}':
    '이 폴더에서 끝낸 훈련이 없습니다. 먼저 훈련을 끝내세요: {0}',
  'Wrote {0}, with the seed and your commands. Give it to your trainer.':
    '시드와 명령을 {0} 파일에 저장했습니다. 강사에게 제출하세요.',
  'It also contains what your commands used of these files: {0}. Settings have no passwords or comments.':
    '다음 파일에서 명령이 사용한 내용도 들어 있습니다: {0}. 설정의 비밀번호와 주석은 저장하지 않습니다.',
  'It also contains the input of your commands. Records are stored as you wrote them.':
    '명령에 입력한 내용도 들어 있습니다. 레코드는 입력한 그대로 저장됩니다.',
  "{0} is closed during an exam's questions. Go on with: {1}. To end it: {2}":
    '시험 문제를 푸는 동안에는 {0} 명령을 쓸 수 없습니다. 계속하려면: {1}. 시험을 끝내려면: {2}',

  // The start screen and the texts of a drill.
  'broker config only shows settings. To change one: {0}': 'broker config는 설정을 보여 주기만 합니다. 바꾸려면: {0}',
  'the original has no passage with the condition {0}': '원문에는 조건이 {0}인 구절이 없습니다',

  // The report.
  'Task {1} of {0} has no answer. Name the file that has the answers':
    '{0}의 {1}번 문항에 정답이 없습니다. 정답이 있는 파일을 지정하세요',
  '{0} has no score: {1}': '{0} 파일을 채점하지 못했습니다: {1}',
  'its drill is {0}. Name the folder of that drill with --drills':
    '{0} 훈련의 제출 파일입니다. --drills로 그 훈련이 있는 폴더를 지정하세요',
  'its exam is {0}. Name the file of that exam with --exam':
    '{0} 시험의 제출 파일입니다. --exam으로 그 시험 파일을 지정하세요',
  'its task {0} differs from that of the exam {1}': '{0}번 문항이 {1} 시험의 문항과 다릅니다',
  'a drill has more than {0} commands': '한 훈련의 명령이 {0}개를 넘습니다',
  'Exam or drill': '시험 또는 훈련',
  'Tasks done': '푼 문항',
  'Replayed drills': '재실행한 훈련',
  'A question of your exam is waiting. Show it: {0}': '아직 풀어야 할 시험 문제가 있습니다. 문제 보기: {0}',
  'This folder has no lab, finished drill or exam to hand in': '이 폴더에는 제출할 실습, 완료한 훈련, 시험이 없습니다',
  'Wrote {0} (labs: {1}, drills: {2}, exams: {3}). It contains your answers and commands. Give it to your trainer.':
    '{0} 파일을 만들었습니다(실습 {1}개, 훈련 {2}개, 시험 {3}개). 답안과 입력한 명령이 들어 있습니다. 강사에게 전달하세요.',
  'Finished labs in the file: {0}': '파일에 든 완료한 실습: {0}',
  'Unfinished labs in the file: {0}': '파일에 든 미완료 실습: {0}',
  'name a lab or use --all, but not both': '실습 이름과 --all은 함께 쓸 수 없습니다',
  'A part of {0} has no score: {1}': '{0}의 일부는 채점하지 못했습니다: {1}',
  'Other views: --by learner, --by question    All columns: --out class.csv':
    '학습자별: --by learner    질문별: --by question    모든 열: --out class.csv',
  'The hand-ins contain only practice. Add --by person': '제출 파일에 연습 기록만 있습니다. --by person을 붙이세요',
  'Labs: done/begun. Exercises: known/tried. Drills: passed/played.':
    '실습: 완료/시작, 연습 문제: 스스로 푼 문제/풀어 본 문제, 훈련: 통과/시도',
  Exercises: '연습 문제',
  Exam: '시험',
  'put all labs, practice, finished drills and the exam of this folder into one file':
    '이 폴더의 모든 실습, 연습 기록, 완료한 훈련, 시험을 파일 하나에 저장',
  'Your finished exams are kept. This hands in all: {0}': '끝낸 시험은 그대로 보관됩니다. 모두 제출하기: {0}',
} as const;
