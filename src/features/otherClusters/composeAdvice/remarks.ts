import type { Phrase } from '../../../base/text/phrase';
import { clusterMetadataDir, dataDirsOf, dirsAfterRemoval, mountOf } from '../../../sim/cluster/containers/volumes';
import { findingText, isRefusal, jmxAdvice } from '../../../sim/model/composeFile';
import {
  type Container,
  generatedHostName,
  hostNamesOf,
  mayBeComputer,
  type Project,
} from '../../../sim/model/containers';
import { ipLiteralOf } from '../../../sim/model/network';
import { kafkaImageOf, zooKeeperImageOf } from '../compose/images';
import type { TrialNetwork } from './trialNetwork';

/** A statement about a line of a compose file. */
export interface ComposeRemark<Text = Phrase> {
  readonly kind:
    | 'file'
    | 'exit'
    | 'port'
    | 'address'
    | 'replication'
    | 'min-isr'
    | 'image'
    | 'volume'
    | 'host'
    | 'not-simulated';
  readonly service: string;
  /** The node in the service's container, if Kafka has accepted its settings. */
  readonly node?: number | undefined;
  readonly setting?: string | undefined;
  readonly line: number;
  /** Set if the line is in an override file. */
  readonly file?: string;
  readonly text: Text;
}

/** The usual address of a virtual machine of Docker Machine and Docker Toolbox. */
const dockerMachineHost = /^192\.168\.99\.10\d$/;
const looksLikeDataDir = /(?:data|-logs|lib\/kafka)\/?$/;

const isAssumedZooKeeper = ({ program, image }: Container): boolean =>
  program.kind === 'zookeeper' && !zooKeeperImageOf(image) && !kafkaImageOf(image);

/** What works, but may surprise the user. */
export function fileNotes({ containers, findings = [] }: Project): readonly ComposeRemark[] {
  const notes: ComposeRemark[] = [];
  for (const finding of findings.filter((each) => !isRefusal(each))) {
    const { service, name, line } = finding;
    const kind = finding.kind === 'not-simulated' ? 'not-simulated' : 'image';
    notes.push({ kind, service, setting: name, line, text: findingText(finding) });
  }
  const keptDirs = (each: Container) => dirsAfterRemoval({ ...each, usedDirs: dataDirsOf(each) }, false);
  const servers = containers.filter((each) => each.program.kind === 'zookeeper' && !isAssumedZooKeeper(each));
  const losesClusterId = servers.length > 0 && servers.every((each) => keptDirs(each).length === 0);
  for (const container of containers.filter(({ program }) => program.kind !== 'other')) {
    const { name, service, image, line } = container;
    const note = (kind: ComposeRemark['kind'], text: Phrase) => notes.push({ kind, service, line, text });
    const legacyImage = image.replace(/^(?:docker\.io\/)?bitnami\//, 'bitnamilegacy/');
    const needsKafka3 = container.exitsAtStart?.cause?.endsWith('kafka-4');
    const replacement = needsKafka3 ? legacyImage.replace(/(?::.*)?$/, ':3.9') : legacyImage;
    if (legacyImage !== image) note('image', ['{0} can no longer be pulled. Use {1}', image, replacement]);
    if (container.jmxPort) note('image', jmxAdvice(name));
    const keepsLogs = keptDirs(container).some((dir) => !dir.includes(generatedHostName(name)));
    const unused = container.mounts.find(({ path, source }) => source !== undefined && looksLikeDataDir.test(path));
    const hidden = hiddenVolumeNote(container);
    if (hidden) note('volume', hidden);
    else if (!keepsLogs && keptDirs(container).length > 0)
      note('volume', ['docker compose down loses the data: without KAFKA_LOG_DIRS, its folder has a random host name']);
    else if (unused && container.program.kind === 'kafka' && keptDirs(container).length === 0)
      note('volume', [
        'Kafka writes to {0}, not to the volume at {1}. docker compose down deletes its data',
        dataDirsOf(container)[0]!,
        unused.path,
      ]);
    if (!losesClusterId || !keepsLogs || clusterMetadataDir(container) !== undefined || container.exit) continue;
    if (servers.some(({ mounts }) => mounts.some(({ source }) => source)))
      note('volume', ['The volumes of ZooKeeper miss its data. After docker compose down, Kafka will not start']);
    else
      note('volume', ['Kafka has a volume, but ZooKeeper has none. After docker compose down, Kafka will not start']);
  }
  return notes.filter(({ text }, at) => at === notes.findIndex((each) => String(each.text) === String(text)));
}

/** A volume of the image hides the user's volume at a parent folder. */
function hiddenVolumeNote(container: Container): Phrase | undefined {
  const own = mountOf(container, dataDirsOf(container)[0] ?? '');
  const outer = container.mounts.find(({ path, source }) => source && own?.path.startsWith(`${path}/`));
  if (!own || own.source || !outer) return undefined;
  const paths = container.image.includes('cp-zookeeper') ? `${own.path}, /var/lib/zookeeper/log` : own.path;
  return ['{0} keeps no data: the image has its own volumes below it. Mount these: {1}', outer.path, paths];
}

/** What kafka-lab assumes about the hosts that the brokers name. The addresses of Docker Machine are notes. */
export function hostRemarks(network: TrialNetwork): { notes: ComposeRemark[]; unknowns: ComposeRemark[] } {
  const remarks = { notes: [] as ComposeRemark[], unknowns: [] as ComposeRemark[] };
  const { containers } = network.project;
  for (const { service, line } of containers.filter(isAssumedZooKeeper)) {
    const text: Phrase = ['kafka-lab does not know the image of {0}. It assumes that it runs ZooKeeper', service];
    remarks.unknowns.push({ kind: 'image', service, line, text });
  }
  const seen = new Set(containers.map(({ ip }) => ip));
  const containerNames = containers.flatMap(hostNamesOf).filter((name) => !ipLiteralOf(name));
  for (const broker of network.brokers)
    for (const { host, name } of network.listenersOf(broker).advertised) {
      if (seen.has(host.toLowerCase()) || !mayBeComputer(host)) continue;
      if (containerNames.includes(host.toLowerCase()) && !network.works('here', broker, name)) continue;
      seen.add(host.toLowerCase());
      const { origins } = broker.program;
      const { line } = origins['advertised.listeners'] ?? origins['advertised.host.name'] ?? broker;
      const place = { kind: 'host', service: broker.service, line } as const;
      if (dockerMachineHost.test(host))
        remarks.notes.push({
          ...place,
          text: ['{0} is the address of the old Docker Machine. It fails on other computers', host],
        });
      else
        remarks.unknowns.push({
          ...place,
          text: ['This works only if {0} leads to this computer. kafka-lab assumes that it does', host],
        });
    }
  return remarks;
}
