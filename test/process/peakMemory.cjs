const { existsSync, readFileSync } = require('node:fs');

/**
 * The highest memory use of this program so far, in megabytes. On Linux, `maxRSS` is at least the memory that the
 * parent had when it started this process. VmHWM counts only the program that runs now.
 */
exports.peakMegabytes = () => {
  const status = existsSync('/proc/self/status') ? readFileSync('/proc/self/status', 'utf8') : '';
  return Number(/^VmHWM:\s*(\d+) kB/m.exec(status)?.[1] ?? process.resourceUsage().maxRSS) / 1024;
};
