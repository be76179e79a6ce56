import type { ClusterNode } from './cluster';

/** Where a client can run: on this computer, in the network of the brokers' containers, or on another computer. */
export const clientPlaces = ['here', 'inside', 'outside'] as const;
export type ClientPlace = (typeof clientPlaces)[number];

const containerPrefix = 'container:';

/** A container of a compose file, as the place of a client. */
export type ContainerPlace = `${typeof containerPrefix}${string}`;

/** A value of KAFKA_LAB_FROM. */
export type ClientLocation = ClientPlace | ContainerPlace;

/** The client or broker that opens a connection. */
export type Origin = ClientLocation | ClusterNode;

/** The place of a client that runs in the container with this name. */
export function inContainer(name: string): ContainerPlace {
  return `${containerPrefix}${name}`;
}

/** No container of a compose file has a name with this prefix. */
const runPrefix = 'run@';

/** The name of a container of `docker run`. @param network as the compose file calls it, or "host" or "bridge" */
export function runContainerName(network: string): string {
  return runPrefix + network;
}

/** The inverse of `runContainerName`. Undefined for a container of the compose file. */
export function networkOfRun(containerName: string): string | undefined {
  return containerName.startsWith(runPrefix) ? containerName.slice(runPrefix.length) : undefined;
}

/** The name of the container in which a client runs, if it runs in a certain one. */
export function containerNameOf(location: ClientLocation): string | undefined {
  return location.startsWith(containerPrefix) ? location.slice(containerPrefix.length) : undefined;
}

/** Undefined if the text is no value of KAFKA_LAB_FROM. */
export function parseClientLocation(text: string): ClientLocation | undefined {
  return /^container:(?:run@)?\w[\w.-]*$/.test(text)
    ? (text as ContainerPlace)
    : clientPlaces.find((each) => each === text);
}
