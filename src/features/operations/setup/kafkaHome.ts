import { configFiles, firstCommands } from '../../../base/profiles/configFiles';
import { type HomeLayout, homeLayouts } from '../../../base/profiles/homeLayouts';
import type { Profile } from '../../../base/profiles/profile';
import { modeNames, profiles } from '../../../base/profiles/profiles';
import { fixedCommand } from '../../../base/text/phrase';
import { ClusterFileError, DiskFullError, withFileErrors } from '../../../host/files/fileErrors';
import { replaceText } from '../../../host/files/wholeText';
import { currentHost, fileSystem } from '../../../host/host';
import { dirname, join } from '../../../host/paths';
import { absolutePath } from '../../../host/process/commandState';
import { makeFolder } from '../../../storage/files/createCluster';
import { homeLogNames, kafkaHomeMarker, logsMarkerName, realKafkaJarIn } from '../../../storage/locations/kafkaHome';
import { pathExists } from '../../../storage/store/clusterFile';
import { type CliContext, CliRefusal } from '../../common/command/context';
import { usesWindowsShell } from '../../common/command/hints/shownCommands';
import { localized } from '../../common/command/language';
import { printWrapped } from '../../common/command/printing/output';
import { foreignToolIn, writeReleaseBin } from '../../common/commandsOnPath/releaseBin';

/** @throws CliRefusal if the working directory cannot become a Kafka home. Nothing has been written then */
export function requireRoomForKafkaHome(layout: HomeLayout): void {
  const { config } = homeLayouts[layout];
  const folder = absolutePath('.');
  withFileErrors(folder, 'read', () => {
    // A link may lead into a real Kafka.
    const obstacle = ['bin', join('bin', 'windows'), dirname(config), join(config), join(config, 'kraft')].find(
      (name) => fileSystem().entryIfExists(join(folder, name))?.isDirectory() === false,
    );
    if (obstacle !== undefined) throw new CliRefusal(['{0} is a file or a link. Use an empty folder', obstacle]);
    const realFile = realKafkaJarIn(folder) ?? foreignToolIn(join(folder, 'bin'));
    if (realFile !== undefined)
      throw new CliRefusal(['This folder seems to hold a real Kafka: {0}. Use an empty folder', realFile]);
  });
}

/** Writes the files, and then creates the cluster. So the same command can be repeated if either fails. */
export function createKafkaHome(
  context: CliContext,
  profile: Profile,
  layout: HomeLayout,
  createCluster: () => void,
): void {
  try {
    for (const name of writeKafkaHome(context, profile, layout))
      context.err(localized(context, ["Kept your {0}. It differs from this release's file.", name]));
    createCluster();
  } catch (error) {
    if (!(error instanceof DiskFullError)) throw error;
    throw new ClusterFileError([
      '{0}: {1}',
      error.phrase,
      ['the folder is incomplete. Free some space, and repeat the command'],
    ]);
  }
}

/** Gives the working directory the tools and the settings. Returns the user's files that differ from the release's. */
function writeKafkaHome(context: CliContext, profile: Profile, layout: HomeLayout): readonly string[] {
  const { config, ending } = homeLayouts[layout];
  const folder = absolutePath('.');
  return withFileErrors(folder, 'written', () => {
    writeReleaseBin(join(folder, 'bin'), profile, context, ending);
    replaceText(kafkaHomeMarker(folder), 'kafka-lab init --kafka-home made this folder.\n');
    const keptFiles: string[] = [];
    for (const [name, text] of configFiles(profile)) {
      const path = join(folder, config, name);
      makeFolder(dirname(path));
      if (pathExists(path) && !isUnedited(path, name)) keptFiles.push(join(config, name));
      else replaceText(path, text);
    }
    // These logs describe the cluster that was replaced.
    if (fileSystem().exists(join(folder, 'logs', logsMarkerName)))
      for (const name of Object.values(homeLogNames)) fileSystem().removeIfExists(join(folder, 'logs', name));
    return keptFiles;
  });
}

/** Whether a file is empty, or as kafka-lab wrote it for any release. Nothing is lost if it is replaced. */
function isUnedited(path: string, name: string): boolean {
  if (!fileSystem().entryIfExists(path)?.isFile()) return false;
  const text = fileSystem().readText(path);
  return text === '' || Object.values(profiles).some((profile) => configFiles(profile).get(name) === text);
}

/** Says what to type next. */
export function printKafkaHome(context: CliContext, profile: Profile, layout: HomeLayout): void {
  const { config, ending } = homeLayouts[layout];
  printWrapped(context, [
    'This folder is now like the download of Kafka {0} ({1}), with bin and {2}. No server runs yet.',
    profile.kafkaVersion,
    modeNames[profile.mode],
    config,
  ]);
  printWrapped(context, ['Continue your course after its download step, or start Kafka like this:']);
  for (const command of firstCommands[profile.id].map((each) => each.replace(' config/', ` ${config}/`))) {
    const line = usesWindowsShell()
      ? command.replace(/^\S+/, '.\\bin\\windows\\$&.bat').replaceAll('/', '\\')
      : command.replace(/^\S+/, `bin/$&${ending}`);
    context.out(`  ${line}`);
  }
  if (currentHost().isInstalled)
    printWrapped(context, ['Ports such as 9092 are open only while this runs: {0}', fixedCommand`kafka-lab serve`]);
}
