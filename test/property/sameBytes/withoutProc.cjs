// Preloaded into our processes: hides /proc, so that they ask `ps`, as on macOS.
const fs = require('node:fs');

for (const name of ['existsSync', 'openSync', 'readdirSync', 'readFileSync', 'readlinkSync', 'statSync']) {
  const original = fs[name];
  fs[name] = (path, ...rest) => original(String(path).startsWith('/proc') ? '/no-proc' : path, ...rest);
}
