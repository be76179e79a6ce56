import { expect, test } from 'vitest';
import { defaultProfileId, profiles } from '../../../src/base/profiles/profiles';
import { missingToolMessage, tools } from '../../../src/kafka/tools/registry';
import { parseOnly } from '../../../src/kafka/tools/withoutCluster';

const profile = profiles[defaultProfileId];
/** These scripts have no options of their own, so no hint asks their parser. */
const withoutHelp = /-server-|^kafka-run-class$|^zookeeper-shell$/;
const names = Object.keys(tools).filter((name) => !missingToolMessage(name, profile) && !withoutHelp.test(name));

test.each(names)('hints can ask the parser of %s without a cluster', async (name) => {
  const parsed = await parseOnly(await tools[name](), { argv: ['--nothing'], profile, readFile: () => '' });
  expect(parsed?.reading?.unknownAt).toBe(0);
});
