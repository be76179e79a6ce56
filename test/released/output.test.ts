import { testReleasedOutput } from './testOutput';

testReleasedOutput('core');
