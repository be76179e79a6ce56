import { type ApiName, handledMessages } from './messages';

/** The numbers of the handled requests on the wire, by name. */
export const apiKeys = Object.fromEntries(
  Object.entries(handledMessages).map(([name, { key }]) => [name, key]),
) as Readonly<Record<ApiName, number>>;
