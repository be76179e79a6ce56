import { afterAll, afterEach } from 'vitest';
import { throwUncheckedFailure } from './uncheckedFailures';

afterEach(throwUncheckedFailure);
afterAll(throwUncheckedFailure);
