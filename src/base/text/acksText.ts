/** The value of the setting `acks`, as a user writes it. */
export function acksText(acks: number): 'all' | '0' | '1' {
  if (acks === -1) return 'all';
  return acks === 0 ? '0' : '1';
}
