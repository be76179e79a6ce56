// Tests preload this file with `node --require`. When the process exits, it writes its processor time and its peak
// memory to the file that the environment variable RESOURCES names.
const { peakMegabytes } = require('./peakMemory.cjs');

process.on('exit', () => {
  const { userCPUTime, systemCPUTime } = process.resourceUsage();
  const used = { seconds: (userCPUTime + systemCPUTime) / 1e6, megabytes: peakMegabytes() };
  require('node:fs').writeFileSync(process.env.RESOURCES, JSON.stringify(used));
});
