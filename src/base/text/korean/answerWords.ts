/** The Korean words around the value of an answer, with their English meaning. */
const meanings: Readonly<Record<string, string>> = {
  밀리초: 'ms',
  초: 'seconds',
  분: 'minutes',
  시간: 'hours',
  일: 'days',
  주: 'weeks',
  바이트: 'bytes',
  킬로바이트: 'kb',
  메가바이트: 'mb',
  기가바이트: 'gb',
  브로커: 'broker',
  노드: 'node',
  파티션: 'partition',
  레코드: 'record',
  메시지: 'message',
  스레드: 'thread',
  쓰레드: 'thread',
  토픽: 'topic',
  그룹: 'group',
  리더: 'leader',
  레플리카: 'replica',
  오프셋: 'offset',
  값: 'value',
  이름: 'name',
  답: 'answer',
  정답: 'answer',
  총: 'total',
  몇: 'how many',
  그리고: 'and',
  및: 'and',
  또는: 'or',
  아닌: 'not',
  없음: 'none',
};

const counters = '번개대건';
const particles = '입니다|인가요|이에요|예요|이요|이랑|하고|[은는이가와과랑의요]';
const counterAndParticle = new RegExp(`[${counters}]?(?:${particles})?$`);

/** Translates these words, and drops counters and particles. Of another Korean word, the stem stays. */
export function withEnglishAnswerWords(text: string): string {
  return text.replaceAll(/[\uac00-\ud7a3]+/g, (word) => {
    const stem = word.replace(counterAndParticle, '');
    return ` ${meanings[stem] ?? stem} `;
  });
}
