import { join } from 'node:path';
import { stripVTControlCharacters } from 'node:util';
import { expect, onTestFinished, test } from 'vitest';
import { displayWidth } from '../../../../../src/base/text/columns';
import { heightOf } from '../../../../../src/features/course/labs/commands/pages';
import { hasScript } from '../../../../machine';
import { Sandbox } from '../../../../process/sandbox';

test.runIf(hasScript).each([
  [
    'en',
    /happen again\."[\s\S]*two\scopies[\s\S]*To pass/,
    /0 of 100.*Not passed:(?:.*Cause:.*Best repair:.*Prevention:){2}.*start settings\s+Try again: .* 415 --level 3$/s,
    'What your commands did',
  ],
  [
    'ko',
    /해결해 주세요\."[\s\S]*통과하려면/,
    /100점 만점에 0점[\s\S]*원인:[\s\S]*다시 도전하기:/,
    '입력한 명령의 결과',
  ],
])(
  'a drill with two faults begins on one screen, and ends with both repairs, in %s',
  async (language, alert, summary, history) => {
    const sandbox = new Sandbox();
    onTestFinished(() => sandbox.remove());
    const show = async (command) => {
      const line = `stty cols 80 rows 24; XDG_DATA_HOME=${join(sandbox.folder, 'data')} kafka-lab drill ${command}`;
      // A slow machine shows a line of progress, and erases it.
      return stripVTControlCharacters((await sandbox.onTerminal(line, [])).replace(/^.*\u001b\[2?K/gm, '')).trimEnd();
    };
    const briefing = await show(`start --seed 415 --level 3 --lang ${language}`);
    expect(briefing).toMatch(alert);
    expect(briefing.split('\n')[0]).toContain('"');
    expect(briefing.split('\n').filter((line) => displayWidth(line) > 80)).toEqual([]);
    expect(briefing.split('\n').length, briefing).toBeLessThan(24);
    for (const command of ['', 'apps']) {
      const text = await show(command);
      expect(heightOf(text.split(/\r?\n/), { columns: 80 }), text).toBeLessThan(24);
    }
    expect(await show('diagnose disk-full:1 || true')).toContain('full-disk');
    // Without a keyboard, the pages come at once.
    expect(await show('finish --give-up < /dev/null')).toMatch(summary);
    expect(await show('finish --full')).toContain(history);
    // The story would tell which random drill this is.
    const again = await show(`start --seed 415 --level 3 --lang ${language}`);
    expect(again.split('\n')[0]).not.toContain('"');
    expect(again).toContain('$ kafka-lab drill apps');
    await show('quit');
    const second = (await show(`start 6 --seed 3442 --level 3 --lang ${language}`)).split('\n');
    expect(second[0]).toMatch(/"(?:The Demo|고객사 시연)"/);
    expect(second[2]).toMatch(/^(?:Your biggest customer|가장 큰 고객사)/);
    expect(second.filter((line) => line.includes('$ '))).toEqual([expect.stringMatching(/drill apps \w+/)]);
    expect(second.join()).not.toContain('CAUSE:WHERE');
    expect(await show('')).toContain('kafka-lab drill diagnose CAUSE:WHERE');
    await show('diagnose wrong-address:3');
    expect(await show('diagnose min-isr-too-high:bookings')).toMatch(
      /diagnose min-isr-too-high:bookings wrong-address:3$/,
    );
  },
);
