import { dividedRecordings } from '../../conformance/sample';
import { logRecordings } from './replayLogs';
import { testLogRecordings } from './testLogRecordings';

testLogRecordings(dividedRecordings(logRecordings, ['4.3-kraft/incidents']).others);
