import { testOutput } from './testOutput';

testOutput('core');
