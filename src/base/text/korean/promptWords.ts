/** The Korean names of each word of the prompt. `help` lists the first one. */
export const koreanPromptWords: readonly (readonly [word: string, ...names: string[]])[] = [
  ['goal', '목표'],
  ['hint', '힌트'],
  ['check', '검사', '확인', '체크'],
  ['answer', '답', '답변', '답하기', '정답'],
  ['next', '다음'],
  ['skip', '건너뛰기', '스킵'],
  ['undo', '되돌리기', '취소', '실행 취소'],
  ['redo', '다시 실행'],
  ['reset', '초기화', '리셋', '다시', '다시 시작'],
  ['menu', '메뉴'],
  ['quit', '종료', '나가기', '끝내기'],
  ['solution', '해답'],
  ['hand-in', '제출', '제출하기'],
  ['help', '도움말', '도움'],
];

/** Replaces such a name by its word. Only an answer has arguments, because "종료 1" may mean to stop broker 1. */
export function withEnglishPromptWord(line: string): string {
  const typed = line.normalize('NFC');
  for (const [word, ...names] of koreanPromptWords) {
    const name = names.find((each) => typed === each || (word === 'answer' && typed.startsWith(`${each} `)));
    if (name !== undefined) return word + typed.slice(name.length);
  }
  return line;
}
