import { sampleFiles, testLint, translations } from '../builtInLabs';

testLint(translations.filter((name) => !sampleFiles.includes(name)));
