/** The short forms of the views on a terminal. */
export const viewSentences = {
  'name a topic or use --topic, but not both': '토픽 이름과 --topic 중 하나만 지정하세요',
  'such as orders or orders-0; also topics with commas, or a regular expression':
    '예: orders, orders-0. 쉼표로 구분한 토픽 목록이나 정규식도 됩니다',
  'on a terminal, also print what does not fit the screen': '터미널에서도 한 화면을 넘는 내용까지 모두 출력합니다',
  'Clock: {0}, stands still ({1})': '시계: {0}, 멈춰 있음({1})',
  'There are no such events.': '해당하는 이벤트가 없습니다.',
  'Events left out: {0}. See all: {1}': '이벤트 {0}건 생략. 모두 보기: {1}',
  'Earlier changes left out: {0}. See all: {1}': '이전 변경 {0}건 생략. 모두 보기: {1}',
  'Earlier lines left out: {0}. See all: {1}': '앞의 {0}줄 생략. 모두 보기: {1}',
  'Not listed: {0}. See all: {1}': '{0} 생략. 모두 보기: {1}',
  'Not listed: {0}. Name one, as in: {1}': '{0} 생략. 하나만 보기: {1}',
  'The causes in full: {0}': '잘린 원인 전체 보기: {0}',
  'leader {0}': '리더 {0}',
} as const;
