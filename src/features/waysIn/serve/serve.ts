import { type Message, type Phrase, phraseOf } from '../../../base/text/phrase';
import { Addresses } from '../../../sim/model/addresses';
import { endpointText, hostKind } from '../../../sim/model/listeners';
import { isBroker } from '../../../sim/model/liveness';
import { zooKeeperPort } from '../../../sim/model/ports';
import type { ClusterView } from '../../../sim/model/turn';
import type { ClockMode } from '../../../storage/sessions/clock';
import type { ClusterSession } from '../../../storage/sessions/clusterSession';
import { closeSessions, followForegroundScripts, openSessions } from '../../../storage/sessions/openSessions';
import { printNoticeForClients } from '../../advice/explain/hints/notices';
import { type CliContext, CliRefusal, causeOf } from '../../common/command/context';
import { suggested } from '../../common/command/hints/suggestedCommand';
import { requireInstalledTool } from '../../common/command/installedTool';
import { userTranslator } from '../../common/command/language';
import type { ServerEvents } from '../../common/wire/server';
import { MetricsServer } from '../../views/metrics/serveMetrics';
import { ServedPorts } from './servedPorts';
import { createWireServer } from './wireServer';

export interface ServeOptions {
  readonly listen: string;
  readonly readOnly?: true;
  readonly advertise?: string;
  readonly portOffset: number;
  readonly clock: ClockMode;
  readonly log?: 'requests';
  readonly metrics?: number;
}

/** How often the command checks whether a port has failed or an advertised address has changed. */
const pollMs = 200;
/** How often it looks for a started node while no port is open. */
const closedPollMs = 100;
/** The distance to the next offset to suggest. With 10000, the brokers would meet another cluster's controllers. */
const portOffsetStep = 1000;

/** `kafka-lab serve` */
export async function serveCluster(context: CliContext, options: ServeOptions): Promise<void> {
  requireInstalledTool('serve');
  const session = context.open();
  const translate = userTranslator(context);
  if (options.clock !== session.clock().mode) {
    session.setClockMode(options.clock);
    if (options.clock === 'live')
      context.out(translate(["The cluster's clock follows the wall clock now (--clock manual keeps it still)"]));
  }
  if (!/^(?:127\.[\d.]+|::1|localhost)$/.test(options.listen))
    context.err(
      translate(['kafka-lab: {0} can be reached from other machines, and clients need no password', options.listen]),
    );
  const readCluster: ClusterSession['read'] = (action) =>
    openSessions(context.invocation).at(-1)?.read(action) ??
    context.withCluster(context.path, (each) => each.read(action));
  const metrics = options.metrics === undefined ? undefined : new MetricsServer({ read: readCluster });
  if (metrics)
    context.out(translate(['Metrics for Prometheus: {0}', await metrics.start(options.metrics!, options.listen)]));
  if ('zookeeper.connect' in session.view.profile.serverProperties)
    context.err(
      translate([
        "ZooKeeper's port {0} stays closed, because only Kafka's nodes are served. A script must not wait for it",
        zooKeeperPort,
      ]),
    );
  printNoticeForClients(context);
  const warned = new Set<string>();
  const served = new ServedPorts(context.path, context.invocation.identity);
  try {
    // While no node has a port, the file stays closed, so that a fresh start can replace it.
    while ((await serveOpenPorts(context, options, warned, served)) && (await context.pause(closedPollMs)) === 'slept');
  } finally {
    served.remove();
    metrics?.stop();
  }
}

/** Serves until no node has a port. Returns false after a signal. @throws CliRefusal if a port cannot be opened */
async function serveOpenPorts(
  context: CliContext,
  options: ServeOptions,
  warned: Set<string>,
  served: ServedPorts,
): Promise<boolean> {
  const session = openSessions(context.invocation).at(-1) ?? context.open();
  const failures: Message[] = [];
  const { readOnly, listen: listenAddress, advertise: host, portOffset } = options;
  const ports = { isReadOnly: readOnly === true, listenAddress, host, portOffset };
  const server = createWireServer(
    session,
    causeOf(context),
    context,
    ports,
    eventPrinter(context, options, failures, served),
  );
  const warn = createAddressWarner(context, session, options, warned);
  warn();
  server.start();
  try {
    while (failures.length === 0 && server.hasPorts) {
      if ((await context.pause(pollMs)) !== 'slept') return false;
      followForegroundScripts(context.path, context.streams);
      warn();
    }
  } finally {
    server.stop();
    closeSessions(context.invocation);
  }
  if (failures[0] !== undefined) throw new CliRefusal(failures[0]);
  return true;
}

/**
 * Returns a function that warns once about each advertised address at which this computer cannot reach the broker. It
 * reads only the settings, and opens no connection.
 */
function createAddressWarner(
  context: CliContext,
  session: ClusterSession,
  { advertise }: ServeOptions,
  warned: Set<string>,
): () => void {
  let changeCount = -1;
  return () => {
    // Check the addresses again only if the cluster has changed.
    if (changeCount === session.changes.count) return;
    changeCount = session.changes.count;
    for (const line of session.read((view) => Array.from(addressWarnings(view, advertise), userTranslator(context)))) {
      if (!warned.has(line)) context.err(line);
      warned.add(line);
    }
    context.flush();
  };
}

/** @param givenHost the value of --advertise, which replaces the advertised host names */
function* addressWarnings(view: ClusterView, givenHost: string | undefined): Iterable<Phrase> {
  const addresses = new Addresses(view);
  // With the default listeners, no advertised address can be wrong.
  if (addresses.areAllDefaultLocalhost) return;
  for (const broker of view.nodes().filter(isBroker))
    for (const port of addresses.portsOf(broker)) {
      // The listener's name is undefined for a controller listener.
      const { name } = addresses.listenerOnThisComputer(port)!;
      const address = name === undefined ? undefined : addresses.advertisedListener(broker, name);
      if (!address) continue;
      const intro: Phrase = ['kafka-lab: broker {0} advertises {1}.', broker.id, endpointText(address)];
      if (addresses.listenerOnThisComputer(address.port)?.node.id !== broker.id)
        yield ['{0} Clients cannot reach it there: this listener is at port {1} of this computer', intro, port];
      else if (givenHost === undefined && hostKind(address.host) !== 'loopback')
        yield [
          '{0} Clients cannot reach it there, unless {1} resolves to the address of --listen',
          intro,
          address.host,
        ];
    }
}

/** Returns callbacks that print the server's events. A port that cannot be opened is added to `failures`. */
function eventPrinter(
  context: CliContext,
  { log, portOffset }: ServeOptions,
  failures: Message[],
  served: ServedPorts,
): ServerEvents {
  const translate = userTranslator(context);
  const time = () => new Date(context.wallClock()).toISOString().slice('yyyy-mm-ddT'.length, -'Z'.length);
  const printLine = (line: Message) => {
    context.out(`${time()} ${translate(line)}`);
    context.flush();
  };
  return {
    portOpened: (nodeId, port) => {
      served.note(port - portOffset, /* isOpen */ true);
      printLine(['node {0} listens on port {1}', nodeId, port]);
    },
    portClosed: (nodeId, port) => {
      served.note(port - portOffset, /* isOpen */ false);
      printLine(['node {0} is down: port {1} is closed', nodeId, port]);
    },
    portFailed: (nodeId, port, reason) => failures.push(portFailure(nodeId, port, reason, portOffset)),
    internalError: (error) => context.err(`kafka-lab: ${translate(phraseOf(error))}`),
    connected: (client, nodeId) => printLine(['{0} connects to node {1}', client, nodeId]),
    closed: (client, nodeId, why) => printLine(['{0} is disconnected from node {1}: {2}', client, nodeId, why]),
    answered: (client, nodeId, { name, version, clientId }, outcome) => {
      if (log) printLine(['{0} at node {1}: {2}', `${client} ${clientId} ${name} v${version}`, nodeId, outcome]);
    },
  };
}

function portFailure(nodeId: number, port: number, reason: Phrase, portOffset: number): Message {
  return reason === 'EADDRINUSE'
    ? [
        'Port {0} of node {1} is taken, probably by another kafka-lab serve or a real broker. Use other ports: {2}',
        port,
        nodeId,
        suggested`kafka-lab serve --port-offset ${portOffset + portOffsetStep}`,
      ]
    : ["Port {0} of node {1} can't be opened: {2}", port, nodeId, reason];
}
