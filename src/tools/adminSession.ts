import { AdminClient } from '../clients/adminClient';
import type { EndpointType } from '../protocol/fields';
import { clientSettings } from './clientSettings';
import { orThrow } from './thrown';
import type { ToolContext } from './tool';

/** Opens a tool's admin client. @throws Thrown if it cannot be created */
export function openAdmin(
  context: ToolContext,
  bootstrapServers: string,
  propertiesFile: string | undefined,
  clientId?: string,
  endpointType?: EndpointType,
): AdminClient {
  const settings = orThrow(clientSettings(context, bootstrapServers, propertiesFile, endpointType));
  return orThrow(
    AdminClient.create(context.environment, clientId === undefined ? settings : { ...settings, clientId }),
  );
}

/** The connection options of a tool that can use brokers or, since KIP-919, controllers. */
export interface BootstrapOptions {
  readonly bootstrapServer: string | undefined;
  readonly bootstrapController: string | undefined;
  readonly commandConfig: string | undefined;
}

/** Opens an admin client for brokers or controllers. @throws Thrown if it cannot be created */
export function openAdminFor(
  context: ToolContext,
  { bootstrapServer, bootstrapController, commandConfig }: BootstrapOptions,
): AdminClient {
  const endpointType = bootstrapServer === undefined ? 'controller' : 'broker';
  return openAdmin(context, bootstrapServer ?? bootstrapController ?? '', commandConfig, undefined, endpointType);
}
