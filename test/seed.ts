import fc from 'fast-check';
import { isLong } from './long';

const defaultSeed = isLong ? undefined : 7;
const fixedSeed = process.env.KAFKA_LAB_SEED ? Number(process.env.KAFKA_LAB_SEED) : defaultSeed;

/**
 * `npm test` uses a fixed seed, so that its result depends only on the code. `npm run test:long` uses a random one,
 * which a test must name when it fails. KAFKA_LAB_SEED=n repeats a run with seed n.
 */
export const seed = fixedSeed ?? Math.floor(Math.random() * 1e9);

// Otherwise fast-check draws a seed for each property, and names it after a failure.
if (fixedSeed !== undefined) fc.configureGlobal({ seed });
