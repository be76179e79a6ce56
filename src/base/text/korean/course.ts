/** Sentences of the course: tracks, scores, the review of missed questions, and the report by question. */
export const courseSentences = {
  // The list of labs.
  'Other labs': '기타 실습',
  Progress: '진행 상황',
  '{0} ({1} minutes)': '{0} ({1}분)',
  '* The core path for one evening ({0} minutes): {1}': '* 하루 저녁에 끝내는 핵심 과정({0}분): {1}',
  'You have finished the core path.': '핵심 과정을 모두 마쳤습니다.',
  'Core path: {0} of {1} labs done. Go on: {2}': '핵심 과정: 실습 {1}개 중 {0}개 완료. 이어서 하기: {2}',
  'Practise its commands from memory: {0}': '배운 명령을 보지 않고 입력해 보세요: {0}',
  'More labs: {0}    Leave the lab: {1}': '다른 실습: {0}    실습 나가기: {1}',
  'Exercise {0} of {1} is waiting. Go on: {2}': '연습 문제 {1}개 중 {0}번을 풀 차례입니다. 이어서 하기: {2}',
  'Other tracks': '다른 트랙',
  'All titles: {0}': '전체 제목: {0}',
  'Begin with: {0}': '시작하기: {0}',
  'KAFKA_LAB_LABS is {0}, but this is not a folder with labs of your own':
    'KAFKA_LAB_LABS({0})에서 직접 만든 실습을 찾지 못했습니다',

  // Scores.
  skipped: '건너뜀',
  'partly done': '일부 완료',
  unknown: '알 수 없음',
  'score {0}': '점수 {0}',
  'skipped steps: {0}': '건너뛴 단계 {0}개',
  'opened solutions: {0}': '본 해답 {0}개',
  'You are at the end of "{0}", but you skipped steps.': '"{0}" 실습이 끝났지만 건너뛴 단계가 있습니다.',
  'Score: {0}    Skipped steps: {1}    Opened solutions: {2}': '점수: {0}    건너뛴 단계: {1}개    본 해답: {2}개',
  'This answer does not count, because you opened the solution first.':
    '해답을 먼저 봤으므로 이 답은 점수에 반영되지 않습니다.',
  'Answer later': '나중에 답하기',

  // The review.
  'ask the questions that you missed again, after growing intervals': '틀린 질문을 간격을 늘려 가며 다시 풉니다',
  'Missed questions to review: {0}    Review them: {1}': '복습할 질문: {0}개    복습하기: {1}',
  'You know this question now. It will not come again.': '이제 아는 질문이므로 복습 목록에서 뺍니다.',
  'This question comes again in {0}.': '이 질문은 {0} 뒤에 다시 나옵니다.',
  'No question is due now. The next one is due in {0}.': '지금은 복습할 질문이 없습니다. 다음 복습은 {0} 뒤입니다.',
  'There is nothing to review. If you miss a question in a lab, this command asks it again.':
    '복습할 질문이 없습니다. 실습에서 틀린 질문은 이 명령으로 다시 풀 수 있습니다.',
  '1 day': '1일',
  '{0} days': '{0}일',
  '1 hour': '1시간',
  '{0} hours': '{0}시간',
  '1 minute': '1분',
  '{0} minutes': '{0}분',

  // The report.
  'show only the learners or only the questions; person, and learner on a terminal, give one row for each name':
    '학습자 또는 질문만 표시합니다. person은 이름마다 한 행을 보여 주고, 터미널에서는 learner도 같습니다',
  Score: '점수',
  Attempt: '시도 횟수',
  '{0}, step {1}, question {2}': '{0}, {1}단계, 질문 {2}',
  'The text of this question is unknown. An earlier version wrote the hand-in.':
    '이전 버전에서 만든 제출 파일이라 질문 내용을 알 수 없습니다.',
  right: '정답',
  wrong: '오답',
  'right after the solution': '해답을 본 뒤 정답',
  'not graded': '채점 전',
  'not answered': '답하지 않음',

  // The example of `lab new`.
  'Write in two sentences what the learner will see, and why it matters.':
    '학습자가 무엇을 보게 되는지, 그것이 왜 중요한지 두 문장으로 쓰세요.',
  'Create a topic': '토픽 만들기',
  'Write what to do. A console block shows the command and its output.':
    '할 일을 쓰세요. console 블록에는 명령과 그 출력을 넣습니다.',
  'Begin with the smallest hint.': '가장 가벼운 힌트부터 쓰세요.',
  'Stop the leader': '리더 정상 종료하기',
  'Broker 1 leads payments-0 and stops. Which broker leads then?':
    'payments-0의 리더인 브로커 1을 정상 종료하면 어느 브로커가 리더가 될까요?',
  'Try it:': '직접 해 보세요.',
  'Broker 1 still runs.': '브로커 1이 아직 실행 중입니다.',
  'The next leader is the first replica that is alive and in the ISR.':
    '살아 있고 ISR에 속한 레플리카 중 첫 번째가 다음 리더가 됩니다.',
  'Write what the learner should remember, and where it matters in production.':
    '학습자가 기억할 내용과, 그것이 운영 환경에서 언제 중요한지 쓰세요.',
} as const;
