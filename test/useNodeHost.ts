import { resolve } from 'node:path';
import { useHost } from '../src/host/host';
import { nodeHost } from '../src/host/node/nodeHost';
import { portableShell } from '../src/host/portableShell';

// Tests and scripts that call the sources directly load this file first, in place of src/entry/main.ts.
const host = nodeHost(resolve(import.meta.dirname, '..'));
// A test may give a command an environment of its own. Its results of drills must not reach the real home either.
if (process.env.VITEST) Object.defineProperty(host.user, 'dataFolder', { value: process.env.XDG_DATA_HOME });
// With PORTABLE_SHELL=1, the recordings and labs that run inside the test's process use the browser's shell.
useHost(process.env.PORTABLE_SHELL ? { ...host, shell: portableShell() } : host);
