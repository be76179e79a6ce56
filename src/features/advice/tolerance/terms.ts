/** The rows of the answer. JSON output and `--kind` have these names. */
export const failureKinds = ['crash', 'power', 'disk', 'rack', 'rack-cut', 'any'] as const;

export type FailureKind = (typeof failureKinds)[number];

/** Whether one failure of this kind hits a whole rack. */
export function isRackKind(kind: FailureKind): boolean {
  return kind === 'rack' || kind === 'rack-cut';
}

/** What an accident leads to. `--goal` and `--script` have these names. */
export const goals = ['stop', 'lose', 'read'] as const;

export type Goal = (typeof goals)[number];

/** -1 is acks=all. */
export type AwaitedAcks = 1 | -1;
