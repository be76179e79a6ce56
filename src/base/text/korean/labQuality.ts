/** Warnings about labs that a learner can pass without the lesson, and the checks that prevent this. */
export const labQualitySentences = {
  '{0} is right in {1} of {2} questions, so a learner can guess. Change the order or the length of the choices':
    '질문 {2}개 중 {1}개의 정답이 {0}여서 찍어서 맞힐 수 있습니다. 보기의 순서나 길이를 바꾸세요',
  'in these {0} files together, {1}': '파일 {0}개를 합치면 {1}',
  'the first choice': '첫 번째 보기',
  'the second choice': '두 번째 보기',
  'the third choice': '세 번째 보기',
  'the last choice': '마지막 보기',
  'the longest choice': '가장 긴 보기',
  'the shortest choice': '가장 짧은 보기',
  'a choice of medium length': '중간 길이의 보기',
  'a learner can pass step {0} without "{1}". Add a check that fails without it':
    '"{1}" 없이도 {0}단계를 통과할 수 있습니다. 이것을 빠뜨리면 실패하는 검사를 추가하세요',
  'step {0} is already done after "{1}". Add a check for the later commands, or end the step with another one':
    '"{1}"까지만 실행해도 {0}단계가 끝납니다. 뒤의 명령을 확인하는 검사를 추가하거나 다른 명령으로 단계를 끝내세요',
  'the cluster': '클러스터',
  'a copy': '사본',
  'the original': '원본',
  'the size of the replicas': '레플리카 크기',
  known: '확인됨',
  'not known': '알 수 없음',
  'an imported cluster gets the sizes from the output of kafka-log-dirs':
    '가져온 클러스터의 크기는 kafka-log-dirs의 출력에서 읽음',
  'the phase of the migration': '마이그레이션 단계',
  throttle: '스로틀 설정',
  'lost answer': '응답 유실',
} as const;
