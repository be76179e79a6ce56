import { originals, sampleFiles, testLint } from './builtInLabs';

testLint(originals.filter((name) => !sampleFiles.includes(name)));
