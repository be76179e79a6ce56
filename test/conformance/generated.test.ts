import { dividedGenerated } from './sample';
import { testRecordings } from './testRecordings';

testRecordings('generated commands', dividedGenerated().core);
