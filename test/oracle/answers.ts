import { mkdtempSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { ProfileId } from '../../src/base/profiles/profile';
import { profiles } from '../../src/base/profiles/profiles';
import { converse } from '../features/common/wire/conversation';
import { questions } from '../features/common/wire/questions';
import { RawClient } from '../features/common/wire/served';
import { RealCluster } from './cluster';
import { releaseOf } from './release';

const usage = `npm run real -- answers PROFILE

Starts a real cluster, sends it the requests of test/features/common/wire/questions.ts, and writes its answers into
test/features/common/wire/answers/PROFILE.txt. PROFILE is one of ${Object.keys(profiles).join(', ')}.`;

/** The time that the brokers get to learn of a change, ms. */
const propagationMs = 400;
const portOfBroker = (nodeId: number) => 9091 + nodeId;

const profile = process.argv[2] as ProfileId;
if (!(profile in profiles)) {
  console.error(usage);
  process.exit(2);
}
const mode = profiles[profile].mode === 'kraft' ? 'kraft' : 'zk';
const shape = { mode, brokers: 3, racks: [], properties: [] } as const;
const cluster = new RealCluster(releaseOf(profile), shape, mkdtempSync(join(tmpdir(), 'answers-')));
try {
  await cluster.start();
  const exchanges = await converse(
    profile,
    questions,
    (nodeId) => RawClient.connect(portOfBroker(nodeId)),
    propagationMs,
  );
  const text = exchanges.map(({ question, answer }) => `${question}\n  ${answer}\n`).join('');
  writeFileSync(join(import.meta.dirname, '..', 'features', 'common', 'wire', 'answers', `${profile}.txt`), text);
  console.log(`${profile}: ${exchanges.length} answers`);
} finally {
  await cluster.close();
}
