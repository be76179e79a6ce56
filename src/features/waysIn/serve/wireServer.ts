import type { ProfileId } from '../../../base/profiles/profile';
import { Brokers } from '../../../sim/broker/brokers';
import type { CommandCause } from '../../../sim/model/causes';
import type { ClusterSession } from '../../../storage/sessions/clusterSession';
import { entryForProfile, readTable } from '../../advice/explain/glossary/entries';
import type { CliContext } from '../../common/command/context';
import { type ServerEvents, type ServerOptions, WireServer } from '../../common/wire/server';

/** Default of the brokers' socket.request.max.bytes. */
const maxRequestBytes = 100 * 1024 * 1024;

const maxConnections = 5000;

/** Longest time that a client may take to send one request, ms. */
const requestTimeoutMs = 30_000;

/** A server for the nodes' ports, with the limits of a real broker. It opens the ports at `start`. */
export function createWireServer(
  session: ClusterSession,
  cause: CommandCause,
  context: Pick<CliContext, 'packageFolder' | 'wallClock'>,
  options: Pick<ServerOptions, 'isReadOnly' | 'listenAddress' | 'host' | 'portOffset'>,
  events: ServerEvents,
): WireServer {
  const documentation = documentationOf(context.packageFolder, session.view.profile.id);
  return new WireServer(
    session,
    new Brokers(session, cause),
    { ...options, maxRequestBytes, maxConnections, requestTimeoutMs, now: context.wallClock, documentation },
    events,
  );
}

/** The texts of `kafka-lab explain` about configurations. They are read only when a client asks for documentation. */
function documentationOf(packageFolder: string, profile: ProfileId): (name: string) => string | undefined {
  return (name) => {
    const entries = readTable(packageFolder, 'configs').filter(({ configs }) => configs.includes(name));
    return entryForProfile(entries, profile)?.text;
  };
}
