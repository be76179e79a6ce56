import { testReleasedOutput } from './testOutput';

testReleasedOutput('others');
