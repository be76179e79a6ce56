// Loaded into a process before it starts: at its end, what it has used goes into the file that RESOURCES names.
const { peakMegabytes } = require('./peakMemory.cjs');

process.on('exit', () => {
  const { userCPUTime, systemCPUTime } = process.resourceUsage();
  const used = { seconds: (userCPUTime + systemCPUTime) / 1e6, megabytes: peakMegabytes() };
  require('node:fs').writeFileSync(process.env.RESOURCES, JSON.stringify(used));
});
