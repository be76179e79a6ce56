import { accessSync, constants } from 'node:fs';
import { delimiter } from 'node:path';
import { succeeds } from '../../../base/unlessFailed';
import type { ProgramSupport } from '../../interfaces/processes';
import { writeClockPrograms } from './clockPrograms';
import { DockerGuard } from './dockerGuard';
import { runInOwnGroup } from './ownGroup';
import { writeRefusingStandIns } from './refusingStandIns';

export const programSupport: ProgramSupport = {
  nodePath: process.execPath,
  delimiter,
  isExecutable: (path) => succeeds(() => accessSync(path, constants.X_OK)),
  writeClockPrograms: (pathFolder, launcher, shellId) =>
    writeClockPrograms(pathFolder, launcher, { runsTools: shellId !== undefined, id: shellId ?? process.pid }),
  writeRefusingStandIns: (folder, language) => writeRefusingStandIns(folder, language),
  runToEnd: (...settings) => runInOwnGroup(...settings),
  guardDocker: (...settings) => new DockerGuard(...settings),
};
