// Under wine, Node cannot open its streams on a pipe of Linux, and crashes with EBADF. Node's own modules use the
// streams when they load, so this file runs before the cases.
const { createReadStream, createWriteStream } = require('node:fs');

Object.defineProperty(process, 'stdin', { value: createReadStream('', { fd: 0 }) });
Object.defineProperty(process, 'stdout', { value: createWriteStream('', { fd: 1 }) });
Object.defineProperty(process, 'stderr', { value: createWriteStream('', { fd: 2 }) });
