import { producerProofs } from './producer';
import { testProofs } from './proof';

testProofs(producerProofs);
