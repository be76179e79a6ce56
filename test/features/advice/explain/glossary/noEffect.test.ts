import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { profiles } from '../../../../../src/base/profiles/profiles';
import { configNames } from '../../../../../src/features/advice/explain/glossary/configFacts';
import { readTable } from '../../../../../src/features/advice/explain/glossary/entries';
import { namePattern } from '../../../../../src/features/advice/explain/glossary/meanings';
import { NoEffectTable } from '../../../../../src/features/advice/explain/glossary/noEffect';
import { clientSettings } from '../../../../../src/features/advice/explain/glossary/readers';
import { projectFolder } from '../../../../process/sandbox';
import { pathsBelow } from '../../../../projectFiles';

const table = readTable(projectFolder, 'noEffect');
const appliesTo = (id) => (entry) => entry.profiles?.includes(id) ?? true;

function entryOf(id, key, name) {
  return table.filter(appliesTo(id)).find((entry) => entry[key] && namePattern(entry[key].split(' ')).test(name));
}

it.each(Object.values(profiles))('$id: each setting has an effect or is in the table, but not both', (profile) => {
  const { id, toolVersion } = profile;
  const effects = readTable(projectFolder, 'configs').filter(appliesTo(id));
  const withEffect = new Set(effects.flatMap(({ configs }) => configs));
  const names = [...configNames(id)];
  expect(names.filter((name) => withEffect.has(name) === (entryOf(id, 'names', name) !== undefined))).toEqual([]);
  const ofClients = [...clientSettings(readTable(projectFolder, 'settings'), toolVersion).values()];
  expect(ofClients.filter(({ name, reader }) => !reader.text === !entryOf(id, 'clientNames', name))).toEqual([]);

  // Commands read the table without the YAML parser.
  const quick = new NoEffectTable(projectFolder, profile);
  for (const name of names) {
    const entry = entryOf(id, 'names', name);
    expect(quick.subjectOf(name, 'node'), name).toBe(entry?.text && entry.subject);
  }
});

/** The simulation names these only to store them. */
const onlyStored = ['SCRAM-SHA-256', 'SCRAM-SHA-512', 'request_percentage'];

// explainConfigs.test.ts watches a running cluster. This test also finds reads that need a rare situation.
it('the simulation names no setting that has no effect in any profile', () => {
  const folder = join(projectFolder, 'src');
  const code = pathsBelow(folder)
    .map((file) => file.replaceAll('\\', '/'))
    // sim/cluster/configs validates and describes all settings.
    .filter((file) => /^(?:sim\/(?!cluster\/configs\/)|features\/common\/wire\/).*\.ts$/.test(file))
    .map((file) => readFileSync(join(folder, file), 'utf8'))
    .join('\n');
  const quoted = new Set(code.match(/(?<=')[\w.-]+(?=')/g));
  const withEffect = new Set(readTable(projectFolder, 'configs').flatMap(({ configs }) => configs));
  const names = new Set(Object.values(profiles).flatMap(({ id }) => [...configNames(id)]));
  const read = [...names].filter((name) => quoted.has(name) && !onlyStored.includes(name));
  expect(read.length).toBeGreaterThan(80);
  expect(read.filter((name) => !withEffect.has(name))).toEqual([]);
});

it('each text has a translation with the same placeholders', () => {
  const placeholders = (text) => text?.match(/\{\w+\}/g) ?? [];
  for (const { subject, text, ko } of table) {
    expect(ko === undefined, subject).toBe(text === undefined);
    expect(placeholders(ko), subject).toEqual(placeholders(text));
  }
});
