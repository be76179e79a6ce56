import { consumerProofs } from './consumer';
import { testProofs } from './proof';

testProofs(consumerProofs);
