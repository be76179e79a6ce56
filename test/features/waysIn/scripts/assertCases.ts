const failing = "kafka-lab assert 'broker 1 stopped'";

/** Lines with an assert that fails, and whether `set -e` would have ended the script there. */
export const assertCases: readonly (readonly [line: string, fails: boolean])[] = [
  [failing, true],
  [`${failing} > /dev/null 2>&1`, true],
  [`true && ${failing}`, true],
  [`check() { kafka-lab assert "$@"; echo checked; }; check 'broker 1 stopped'`, true],
  [`for i in 1; do (${failing}; true); done`, true],
  [`said=$(${failing})`, true],
  [`trap 'echo own trap $?' ERR; ${failing}`, true],
  [`printf '%s\\n' "${failing}" true > inner.sh; bash inner.sh`, true],
  ["kafka-lab assert 'no such check'", true],
  [`${failing} || echo expected`, false],
  [`${failing} && echo unexpected`, false],
  [`! ${failing}`, false],
  [`if ${failing}; then exit 1; fi`, false],
  [`until ${failing}; do kafka-lab broker stop 1; done`, false],
  [`check() { ${failing}; }; check || true`, false],
  [`check() { ${failing}; }\n! check`, false],
  [`${failing} | cat`, false],
  ['kafka-lab broker stop 9', false],
];
