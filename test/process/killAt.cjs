// Kills the process just before or after it renames a file. KILL_AT is "before NAME" or "after NAME", with the new name.
const fs = require('node:fs');
const { basename } = require('node:path');

const { renameSync } = fs;
const killIfAt = (moment) => moment === process.env.KILL_AT && process.kill(process.pid, 'SIGKILL');
fs.renameSync = (from, to) => {
  killIfAt(`before ${basename(to)}`);
  renameSync(from, to);
  killIfAt(`after ${basename(to)}`);
};
