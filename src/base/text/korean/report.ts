/** Sentences of `kafka-lab lab report` about what a class missed, and of its page. */
export const reportSentences = {
  // Help.
  'for trainers: show what a class missed, and the results of each learner':
    '강사용: 학습자들이 많이 놓친 내용과 학습자별 결과를 보여 줍니다',
  'text for people, html for a projector, csv for spreadsheets, json for scripts; default: text':
    'text는 사람이 읽는 용도, html은 프로젝터용, csv는 스프레드시트용, json은 스크립트용. 기본값: text',
  'write a file; without --format, .html gives a page, .json gives JSON, and any other name gives CSV':
    '파일로 저장합니다. --format이 없으면 .html은 웹 페이지, .json은 JSON, 그 밖의 이름은 CSV가 됩니다',

  // What the class missed.
  'What most learners missed': '학습자들이 가장 많이 놓친 질문과 단계',
  'No learner missed a question or a step.': '학습자들이 놓친 질문이나 단계가 없습니다.',
  '{2} of {3} missed {0}, {1}': '{0}, {1}: {3}명 중 {2}명이 놓침',
  'The same name may be two people, so they have separate rows. {0}': '동명이인일 수 있어서 행을 따로 표시합니다. {0}',
  'Exercises known': '스스로 푼 연습 문제',
  'Exercises learned': '익힌 연습 문제',
  'The same name may be two people. See "Results by learner".':
    '동명이인이 있을 수 있습니다. "학습자별 결과"를 확인하세요.',
  'step {0}': '{0}단계',
  'the question in step {0}': '{0}단계의 질문',
  'exam {0}': '시험 {0}',
  'drill {0} (seed {1}, level {2})': '훈련 {0} (시드 {1}, 레벨 {2})',
  '{0} of {1} learners': '{1}명 중 {0}명',
  'Right answer: {0}': '정답: {0}',
  '{0} (it depends on the scenario)': '{0} (시나리오에 따라 다름)',
  'Most common wrong answer ({0}): {1}': '가장 많은 오답({0}명): {1}',
  'Opened the solution: {0}': '해답을 봄: {0}명',
  'No answer: {0}': '답하지 않음: {0}명',
  'Skipped: {0}': '건너뜀: {0}명',
  'Stuck after a failed check: {0}': '검사에 실패한 뒤 끝내지 못함: {0}명',
  'Lab to repeat: {0}': '다시 할 실습: {0}',
  'see --out class.html': '--out class.html로 확인하세요',
  'And {0} more. To see all: --out class.html': '{0}개가 더 있습니다. 모두 보기: --out class.html',
  'A page for the projector: --out class.html': '프로젝터용 페이지: --out class.html',

  // The page.
  'Results of the class (learners: {0})': '수업 결과 (학습자 {0}명)',
  'Results by learner': '학습자별 결과',
  'All answers, with names': '질문별 답과 이름',
  'This drill belongs to an exam. Hand in the whole exam: {0}': '이 훈련은 시험의 일부입니다. 시험 전체 제출하기: {0}',
  'A running drill cannot be handed in. Finish it first: {0}':
    '진행 중인 훈련은 제출할 수 없습니다. 먼저 끝내세요: {0}',
  '{0} has more than {1} lists and objects': '{0}에 든 목록과 객체가 {1}개를 넘습니다',
} as const;
