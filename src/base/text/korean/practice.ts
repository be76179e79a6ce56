/** `kafka-lab practice` */
export const practiceSentences = {
  "Use Kafka's tools with {0}.": 'Kafka 도구에는 {0} 옵션을 붙이세요.',
  'For brokers and time: {0}': '브로커와 시간: {0}',
  'Then: {0}': '다음: {0}',
  'Answer: {0}': '답하기: {0}',
  'give up, and see the solution': '포기하고 해답 보기',
  'The answer is {0}.': '정답은 {0}입니다.',
  'Look at {0}.': '{0} 설정을 살펴보세요.',
  'The JSON has this shape: {0}': 'JSON 형식: {0}',
  'That answer is unclear, and does not count. Give only the value that the question asks for.':
    '답이 분명하지 않아 채점하지 않았습니다. 문제에서 묻는 값만 입력하세요.',
  'This exercise is over, but you can still look at its cluster. Enter goes on.':
    '문제는 끝났지만 클러스터는 더 살펴볼 수 있습니다. Enter를 누르면 넘어갑니다.',
  'You have learned all exercises of this set. Further rounds only repeat them.':
    '이 범위의 문제를 모두 익혔습니다. 이제부터는 익힌 문제만 다시 나옵니다.',
  'You have tried all exercises of this set, and none is due. See when they return: kafka-lab practice list':
    '이 범위의 문제를 모두 풀어 봤고, 지금 복습할 문제는 없습니다. 복습 일정: kafka-lab practice list',
  'leave the round': '연습 멈추기',
  'Done with the solution, so it counts as missed.': '풀이를 보고 해결했으므로 틀린 문제로 기록됩니다.',
  'Right.': '맞았습니다.',
  'Not yet. {0}': '아직 끝나지 않았습니다. {0}',
  'The goal is not reached yet.': '아직 목표를 이루지 못했습니다.',
  'Kafka cannot take that back. To try again: {0}': 'Kafka에서는 되돌릴 수 없는 작업입니다. 다시 하기: {0}',
  'This exercise must begin again: {0}': '이 문제는 처음부터 다시 풀어야 합니다: {0}',
  'The usual way:': '보통은 이렇게 합니다.',
  'To go on without it: {0}': '건너뛰기: {0}',
  'Skipped. It returns with other values.': '건너뛰었습니다. 값이 바뀌어 다시 나옵니다.',
  'You knew {0} of {1}.': '{1}문제 중 {0}문제를 스스로 풀었습니다.',
  learned: '다 익힘',
  'repeat now': '지금 복습',
  'again in {0}': '{0} 뒤 복습',
  'Another round: kafka-lab practice': '한 번 더 연습하기: kafka-lab practice',
  'You have left the round. To go on with it: kafka-lab practice': '연습을 멈췄습니다. 이어서 하기: kafka-lab practice',
  'Questions of labs that are due: {0}. Answer them: kafka-lab lab review':
    '복습할 실습 질문이 {0}개 있습니다: kafka-lab lab review',
  'Exercises that are due: {0}. Repeat them: kafka-lab practice':
    '복습할 연습 문제가 {0}개 있습니다: kafka-lab practice',
  'Due: {0}, new: {1}, learned: {2}. Begin a round: kafka-lab practice [SUBJECT]':
    '복습 {0}개, 새 문제 {1}개, 다 익힘 {2}개. 시작: kafka-lab practice [SUBJECT]',
  practice: '연습',

  'No round is running. Begin one: kafka-lab practice': '진행 중인 연습이 없습니다. 시작하기: kafka-lab practice',
  'This exercise asks for a change, not for an answer': '이 문제는 답을 적는 것이 아니라 클러스터를 바꾸는 문제입니다',
  'There are no exercises for {0}. The subjects are {1}.': '{0}에 해당하는 연습 문제가 없습니다. 주제는 {1}입니다.',
  'None of these exercises works in {0}': '고른 문제 중 {0}에서 풀 수 있는 것이 없습니다',
  '{0} is closed during practice. To leave: kafka-lab practice quit':
    '연습 중에는 {0} 명령을 쓸 수 없습니다. 나가기: kafka-lab practice quit',
  'During practice, only the tools of Kafka show the cluster. {0}':
    '연습 중에는 Kafka 도구로만 클러스터를 볼 수 있습니다. {0}',

  'That was not asked for: {0}.': '문제에서 요구하지 않은 변경입니다. {0}.',
  'That is {0}. {1}': '그 값은 {0}입니다. {1}',
  'The answer is not {0}.': '{0}{은/는} 답이 아닙니다.',
  'an empty value': '빈 값',
  unset: '미설정',
  '{2} has lost acknowledged records': '{2}에서 성공 응답을 받은 레코드가 유실되었습니다',
  'the topic {2} was deleted': '{2} 토픽이 삭제되었습니다',
  'the topic {0} was created': '{0} 토픽이 만들어졌습니다',
  'the records of {2} before offset {1} were deleted': '{2}에서 오프셋 {1} 이전의 레코드가 삭제되었습니다',
  'records were written to {2}': '{2}에 레코드가 기록되었습니다',
  '{2} has {1} partitions instead of {0}': '{2}의 파티션이 {0}개에서 {1}개가 되었습니다',
  'the group {2} was deleted': '{2} 그룹이 삭제되었습니다',
  'broker {2} has been stopped': '브로커 {2}{이/가} 종료되었습니다',
  'broker {2} has been started': '브로커 {2}{이/가} 시작되었습니다',
  '{3} of the topic {2} is {1} instead of {0}': '{2} 토픽의 {3} 값이 {0}에서 {1}{으로/로} 바뀌었습니다',
  '{3} of broker {2} is {1} instead of {0}': '브로커 {2}의 {3} 값이 {0}에서 {1}{으로/로} 바뀌었습니다',
  "the brokers' default for {2} is {1} instead of {0}": '{2}의 브로커 기본값이 {0}에서 {1}{으로/로} 바뀌었습니다',
  '{3} in the file of node {2} is {1} instead of {0}':
    '노드 {2} 설정 파일의 {3} 값이 {0}에서 {1}{으로/로} 바뀌었습니다',
  'the replicas of {2} are {1} instead of {0}': '{2}의 레플리카가 {0}에서 {1}{으로/로} 바뀌었습니다',
  'the leader of {2} is {1} instead of {0}': '{2}의 리더가 {0}에서 {1}{으로/로} 바뀌었습니다',
  'the offset of {3} in the group {2} is {1} instead of {0}':
    '{2} 그룹의 {3} 오프셋이 {0}에서 {1}{으로/로} 바뀌었습니다',
  'ACLs, quotas or users were changed': 'ACL, 쿼터 또는 사용자가 바뀌었습니다',

  '{0}: the field {1} is missing, unknown or has a wrong value':
    '{0}: {1} 필드가 빠졌거나, 없는 필드이거나, 값이 잘못되었습니다',
  '{0}: an exercise needs either checks or an answer': '{0}: 연습 문제에는 checks와 answer 중 하나만 있어야 합니다',
  'This command of the set-up has failed: {0}': '준비 명령이 실패했습니다: {0}',
  'the placeholder {0} has no value': '{0}에 넣을 값이 없습니다',
  'this way must differ from the solution': '이 방법은 해답과 달라야 합니다',
  'the exercise is decided before the learner does anything': '학습자가 아무것도 하지 않았는데 판정이 납니다',
  'this command is closed in a round: {0}': '연습 중에는 쓸 수 없는 명령입니다: {0}',
  'the output does not show "{0}"': '출력에 "{0}" 부분이 없습니다',
  'this way does not pass': '이 방법으로는 통과하지 못합니다',
  'this way is judged before its end': '이 방법은 끝나기 전에 판정이 납니다',
  'the wrong way passes': '틀린 방법이 통과합니다',
  'the wrong way gets no reason': '틀린 방법에 이유가 표시되지 않습니다',
  'right, but long enough ago to ask again': '맞혔지만 시간이 지나 다시 복습할 때가 됨',
} as const;
