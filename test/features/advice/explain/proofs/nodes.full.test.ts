import { nodeProofs } from './nodes';
import { testProofs } from './proof';

testProofs(nodeProofs);
