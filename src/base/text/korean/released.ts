import type { Sentence } from './sentences';

/** The released text of sentences whose words have changed. Users keep snapshots of pipes, so a pipe still gets it. */
export const releasedSentences: Readonly<Partial<Record<Sentence, string>>> = {
  'Wrote {0}. It contains your progress, the results of the checks, and your commands. Give it to your trainer.':
    '{0}{을/를} 저장했습니다. 진행 상황, 검사 결과, 입력한 명령이 들어 있습니다. 진행자에게 제출하세요.',
  '* The core path for one evening ({0} minutes): {1}': '* 하루 저녁에 끝내는 핵심 코스({0}분): {1}',
  'Next on the core path: {0}': '핵심 코스의 다음 실습: {0}',
  'You have finished the core path.': '핵심 코스를 모두 마쳤습니다.',
  'Core path: {0} of {1} labs done. Go on: {2}': '핵심 코스: 실습 {1}개 중 {0}개 완료. 이어서 하기: {2}',
  'Core path: {0} of {1} labs.': '핵심 코스: 실습 {1}개 중 {0}개 완료.',
  'Your course is in {0}. Go on with it: kafka-lab learn':
    '진행 중인 코스는 {0} 폴더에 있습니다. 이어서 하기: kafka-lab learn',
  'Your course was in {0}, which has no labs now.': '코스를 진행하던 {0} 폴더에 지금은 실습 기록이 없습니다.',
  'The course goes on with your work in {0}': '{0} 폴더의 학습 기록으로 코스를 이어 갑니다',
  'Counted changes: {0}. The solution needs {1}.': '계산된 변경: {0}건. 모범 답안은 {1}건입니다.',
  'The solution does this and an earlier change in one command, so it is not counted.':
    '모범 답안에서는 앞선 변경과 함께 명령 하나로 처리하는 작업이므로 변경 횟수에 넣지 않습니다.',
  '{2} has lost acknowledged records': '{2}에서 확인 응답을 받은 레코드가 유실되었습니다',
  'the leader cannot add broker {0} to the ISR, because it reaches no active controller':
    '리더가 액티브 컨트롤러에 접속하지 못해서 브로커 {0}{을/를} ISR에 넣을 수 없음',
  'no controller is active that could elect broker {0}': '브로커 {0}{을/를} 선출할 액티브 컨트롤러가 없음',
  'no controller is active that could end it': '재할당을 마칠 액티브 컨트롤러가 없음',
  'isr below minimum': '최소 ISR 미달',
  Lag: '랙(lag)',
  'lag of group {0}': '그룹 {0}의 컨슈머 랙(lag)',
  'lag of group {0} at {1}': '{1}에서 그룹 {0}의 컨슈머 랙(lag)',
  'the largest lag among the follower replicas of the broker, in records':
    '브로커의 팔로워 레플리카 중 가장 큰 랙(lag, 레코드 수)',
  '{0} (group, topic, partition, current offset, log end offset, lag)':
    '{0} (그룹, 토픽, 파티션, 현재 오프셋, 로그 끝 오프셋, 컨슈머 랙)',
};

/** Passages of the built-in drills: today's words, and the released ones. */
export const releasedDrillPassages: readonly (readonly [today: string, released: string])[] = [
  ['언클린 선출이 더 빠르지만', '언클린 리더 선출이 더 빠르지만'],
  ['과반수가 죽어서 활성', '과반수가 죽어서 액티브'],
  ['10분 뒤에 활성', '10분 뒤에 액티브'],
  ['토픽을 변경하려면 활성', '토픽을 변경하려면 액티브'],
  ['활성 컨트롤러를 선출하려면 과반수, 즉', '액티브 컨트롤러를 선출하려면 과반수, 즉'],
  ['다른 ID로 다시 올라옴', '다른 id로 다시 올라옴'],
  ['등록되지 않은 ID가 있었고', '등록되지 않은 id가 있었고'],
  ['원래 ID가 들어 있는', '원래 id가 들어 있는'],
  ['재할당에는 타임아웃이 없어서', '재할당에는 제한 시간이 없어서'],
  ['새 리더에 맞춰 로그를 잘라 냈습니다', '새 리더에 맞춰 로그를 잘라냈습니다'],
  ['잘라 낸(truncation) 기록', '잘라낸(truncation) 기록'],
  ['버려지는 다른 레플리카는', '버려지는 다른 복제본은'],
];

export function withReleasedDrillPassages(text: string): string {
  return releasedDrillPassages.reduce((result, [today, released]) => result.replaceAll(today, released), text);
}
