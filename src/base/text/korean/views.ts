/** The short forms of the views on a terminal. */
export const viewSentences = {
  'name a topic or use --topic, but not both': '토픽 이름과 --topic 중 하나만 지정하세요',
  'such as orders or orders-0; also topics with commas, or a regular expression':
    '예: orders, orders-0. 쉼표로 구분한 토픽 목록이나 정규식도 됩니다',
} as const;
