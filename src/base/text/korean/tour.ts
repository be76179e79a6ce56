/** The sentences of `kafka-lab tour` around its steps. */
export const tourSentences = {
  '(Step {0} of {1}. Press any key to go on, q to quit)': '({1}단계 중 {0}단계. 아무 키나 누르면 계속, q는 종료)',
  'Your guess:': '내 예상:',
  'Just show me': '그냥 보기',
  'You guessed right.': '예상이 맞았습니다.',
  'Your guess was not right.': '예상과 다릅니다.',
  'Your turn. Put the commands on your PATH and start the first lab:':
    '이제 직접 해 보세요. 명령을 PATH에 넣고 첫 실습을 시작하세요:',
  'Your turn. Start the first lab:': '이제 직접 해 보세요. 첫 실습을 시작하세요:',
  'Or create your own cluster: {0}': '직접 클러스터를 만들 수도 있습니다: {0}',
  'How many failures do safer settings survive? See:': '더 안전한 설정은 장애를 몇 번까지 견딜까요? 확인해 보세요:',
} as const;
