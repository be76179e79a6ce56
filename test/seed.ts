import fc from 'fast-check';
import { isLong } from './long';

const defaultSeed = isLong ? undefined : 7;

/**
 * `npm test` uses a fixed seed, so that its result depends only on the code. `npm run test:long` uses a random one.
 * KAFKA_LAB_SEED=n repeats a run with seed n.
 */
export const seed = process.env.KAFKA_LAB_SEED ? Number(process.env.KAFKA_LAB_SEED) : defaultSeed;

if (seed !== undefined) fc.configureGlobal({ seed });
