import { expect, test } from 'vitest';
import { profiles } from '../../../../../src/base/profiles/profiles';
import { configNames } from '../../../../../src/features/advice/explain/glossary/configFacts';
import { readTable } from '../../../../../src/features/advice/explain/glossary/entries';
import { ExampleCluster } from '../../../../../src/features/advice/explain/glossary/exampleCluster';
import { clientSettings } from '../../../../../src/features/advice/explain/glossary/readers';
import { settingPages } from '../../../../../src/features/advice/explain/glossary/settings';
import { projectFolder } from '../../../../process/sandbox';
import { consumerProofs } from './consumer';
import { nodeProofs } from './nodes';
import { producerProofs } from './producer';
import { requestProofs } from './requests';

const namesOf = (...lists) => new Set(lists.flat().flatMap(({ names }) => names));
const proven = { config: namesOf(nodeProofs, requestProofs), client: namesOf(producerProofs, consumerProofs) };

/** The table of a page has the row about the effect. */
function saysFollowed(page): boolean {
  let rows = [];
  page.print({ translate: String, printHeading() {}, printMarkdown() {}, printTable: (table) => (rows = table) });
  return JSON.stringify(rows).includes('The simulation follows this setting');
}

test('explain says that the simulation follows a setting only if a proof shows it', () => {
  const described = new Set(readTable(projectFolder, 'configs').flatMap(({ configs }) => configs));
  const marked = new Set<string>();
  const unproven = new Set<string>();
  for (const profile of Object.values(profiles)) {
    const cluster = new ExampleCluster(profile, undefined);
    const ofClients = clientSettings(readTable(projectFolder, 'settings'), profile.toolVersion, profile.id).keys();
    const ofNodes = [...configNames(profile.id)].filter((name) => described.has(name));
    for (const name of new Set([...ofNodes, ...ofClients])) {
      for (const page of settingPages(projectFolder, cluster, name, 'en').filter(saysFollowed)) {
        const [owner] = Object.keys(page.data);
        marked.add(name);
        if (!proven[owner].has(name)) unproven.add(`${owner} ${name}`);
      }
    }
  }
  expect(marked).toContain('segment.bytes');
  expect([...unproven]).toEqual([]);
});
