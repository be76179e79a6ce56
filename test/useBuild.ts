import { needBuild } from './builtPackage.mjs';

// The slower tests need not ask for dist. Beside their own time, that of a build does not count.
needBuild();
