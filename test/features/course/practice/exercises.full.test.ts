import { expect, test } from 'vitest';
import { exercisesNamed } from '../../../../src/features/course/practice/format/catalog';
import { isLong } from '../../../long';
import { projectFolder } from '../../../process/sandbox';
import { terminalFolder } from '../../advice/explain/terminalFolder';

const files = exercisesNamed(projectFolder, []);

test('each exercise has an id of its own, a hint, a reason, and a translation with the same placeholders', () => {
  expect(new Set(files.map(({ id }) => id)).size).toBe(files.length);
  const placeholdersIn = (texts) =>
    [texts.goal, texts.hint, texts.after].map((text) => new Set(text.match(/\{[a-z.]+\}/g)));
  for (const { id, exercise } of files) expect(placeholdersIn(exercise.ko), id).toEqual(placeholdersIn(exercise));
});

// In a short run, the exercises take turns with their oldest and their newest release.
test.each(files)('$id passes lint', async (file) => {
  const { text, exercise } = file;
  const { profiles } = exercise;
  const { write, succeed } = terminalFolder();
  const played = isLong ? profiles : [profiles.at(files.indexOf(file) % 2 === 0 ? 0 : -1)];
  write('exercise.yaml', text.replace(/^profiles: .*$/m, ''), `profiles: [${played}]`);
  expect((await succeed('kafka-lab lab lint exercise.yaml --yes')).out).toBe('ok exercise.yaml\n');
});
