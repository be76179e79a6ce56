import { testOutput } from './testOutput';

testOutput('others');
