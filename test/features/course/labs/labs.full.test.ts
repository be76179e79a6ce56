import { isLong } from '../../../long';
import { originals, sampleFiles, testLint } from './builtInLabs';

const names = isLong ? originals : originals.filter((name) => !sampleFiles.includes(name));
testLint(names, { showsEveryStep: isLong });
