// bats needs the real time for its watchdog and for a test's duration, and only the descriptors tell these calls from
// those of a test. Descriptor 3 is the report. Descriptor 4 is a file of its own only during a test's body.

const conditions: Readonly<Record<string, string>> = {
  // The watchdog has the report as its output. In newer versions, it has no descriptors.
  sleep: 'if [ -e /dev/fd/3 ]; then [ /dev/fd/1 -ef /dev/fd/3 ] && [ ! -f /dev/fd/4 ]; else [ ! -e /dev/fd/1 ]; fi',
  date: '[ "$*" = +%s%N ] && [ /dev/fd/4 -ef /dev/fd/3 ]',
};

/** A condition for sh: bats itself has started this program. */
export function isCallOfBats(program: string): string {
  return `[ "$BATS_TEST_NAME" ] && ${conditions[program] ?? 'false'}`;
}
