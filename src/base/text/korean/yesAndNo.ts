/** Korean answers to a yes-or-no question. The keys y and n type ㅛ and ㅜ while the keyboard writes Hangul. */
export const koreanYesAndNo: ReadonlyMap<string, boolean> = new Map([
  ...['네', '예', '응', 'ㅛ'].map((word) => [word, true] as const),
  ...['아니요', '아니오', '아뇨', '아니', 'ㅜ'].map((word) => [word, false] as const),
]);
