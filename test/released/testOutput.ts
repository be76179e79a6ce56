import { join } from 'node:path';
import { expect, test } from 'vitest';
import { runToday } from './runners';
import { runScript } from './script';

const defaultProfile = '4.3-kraft';
const profiles = ['2.8-zk', '3.9-zk', '3.9-kraft', '4.1-kraft', defaultProfile, '4.4-kraft'];
const scriptRuns = [
  ...profiles.map((profile) => ({ script: 'everyday', profile, name: profile })),
  ...['drills', 'handIns', 'links'].map((script) => ({ script, profile: defaultProfile, name: script })),
];
/** The Korean sentences do not depend on the profile. */
const runs = scriptRuns.flatMap((each) =>
  (each.profile === defaultProfile ? ['en', 'ko'] : ['en']).map((language) => ({ ...each, language })),
);

/** The profiles share most of their code and sentences, so `npm test` runs only the oldest and the default one. */
const isCore = ({ name, language }: (typeof runs)[number]) =>
  language === 'en' && ['2.8-zk', defaultProfile, 'links'].includes(name);

/** Defines a test for each run of a script in this part. */
export function testOutput(part: 'core' | 'others'): void {
  test.each(runs.filter((each) => isCore(each) === (part === 'core')))(
    '$script prints its snapshot: $profile, $language',
    async ({ script, profile, name, language }) => {
      const output = runScript(runToday, script, profile, language).join('\n');
      await expect(output).toMatchFileSnapshot(join(import.meta.dirname, 'output', `${name}.${language}.txt`));
    },
  );
}
