import { expect, test } from 'vitest';
import { hasBash52, hasGnuShell, hasTablePrograms } from './machine';

// Without these programs, the comparisons with bash skip themselves, and a job would stay green.
test.runIf(process.env.GITHUB_ACTIONS && process.platform === 'linux')(
  'a Linux job has the programs that our shell is compared with',
  () => {
    const programs = { hasBash52, hasGnuShell, hasTablePrograms };
    expect(programs).toEqual({ hasBash52: true, hasGnuShell: true, hasTablePrograms: true });
  },
);
