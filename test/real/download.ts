// Downloads the releases of the tests in this folder, because they run without a network.
import { releaseOf } from '../oracle/release';

for (const profile of ['4.3-kraft', '2.8-zk'] as const) releaseOf(profile);
