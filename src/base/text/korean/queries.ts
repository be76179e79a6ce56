// The grammar of a Korean query for `kafka-lab explain`. Its vocabulary is in fixtures/explain/synonyms.yaml.

const particles =
  '들?(?:에서|에게|으로|부터|까지|마다|보다|이랑|하고|이나|이?란|이?라는|[은는이가을를의에와과랑로도만])?[은는의도]?';
/** A form of 하다, 되다, 시키다 or 이다 after a noun. */
const verbEnding = '(?:[하한할함합해했되된될됨됩돼됐]|시[키켜킨]|인가|인데|인지|입니|이에요|예요).*';
const ending = `(?:${particles}|${verbEnding})$`;
const onlyEnding = new RegExp(`^${ending}`);
const endingAfterStem = new RegExp(`(?<=.)${ending}`);

/** Words that make a query a question, and say nothing about its subject. */
const questionWord =
  '(?:[뭐뭔뭘]|무엇|무슨|어떻|어떤|왜|언제|뜻|의미|개념|정의|설명|역할|용도|방법|원리|이유|차이|알려|궁금|대[해한]|관[해한]|좀|줘|주세요)\\S*';
const isQuestionWord = new RegExp(`^${questionWord}$`);

/** The stem of a word in Hangul. Empty for a word of a question, and for an ending that follows a known word. */
export function koreanStem(word: string): string {
  return onlyEnding.test(word) || isQuestionWord.test(word) ? '' : word.replace(endingAfterStem, '');
}

const nameInQuestion = new RegExp(`^(.*\\w) ?${particles}(?: ?${questionWord})*\\??$`);
const [broker, number, topic] = ['브로커', '번', '토픽'];
const brokerWithId = new RegExp(`^(?:${broker} ?(\\d+)${number}?|(\\d+)${number} ?${broker})`);
const nameOfTopic = new RegExp(`^([\\w.-]+) ${topic}$`);

export const isKorean = (text: string): boolean => /\p{Script=Hangul}/u.test(text);

/** The name in Latin letters or digits that a query is about: "orders-0은 뭐예요?", "1번 브로커", "orders 토픽". */
export function nameInKoreanQuery(query: string): string {
  const name = query.normalize('NFC').replace(brokerWithId, 'broker $1$2').replace(nameOfTopic, `${topic} $1`);
  return nameInQuestion.exec(name)?.[1] ?? name;
}
