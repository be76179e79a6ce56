import type { EndpointType } from '../../base/protocol/fields';
import { AdminClient } from '../clients/adminClient';
import type { AdminClientSettings } from '../clients/adminSettings';
import type { BootstrapOptions } from '../parsing/parseOutcome';
import { loadProperties } from './inputFiles';
import { orThrow } from './thrown';
import type { BasicContext, ToolCall, ToolCluster } from './tool';

/** One run of a tool with its admin client. */
export interface Session {
  readonly context: BasicContext;
  readonly admin: AdminClient;
}

/** The servers and the properties of a tool's client. @throws Thrown if the properties file cannot be read */
export function clientSettings(
  context: ToolCall,
  bootstrapServers: string,
  propertiesFile: string | undefined,
  endpointType: EndpointType = 'broker',
): AdminClientSettings {
  const properties = propertiesFile === undefined ? new Map() : loadProperties(context, propertiesFile);
  return { bootstrapServers, endpointType, properties };
}

/** Opens a tool's admin client. @throws Thrown if the client cannot be created */
export function openAdmin(
  context: ToolCall & ToolCluster,
  bootstrapServers: string,
  propertiesFile: string | undefined,
  clientId?: string,
  endpointType?: EndpointType,
): AdminClient {
  const settings = clientSettings(context, bootstrapServers, propertiesFile, endpointType);
  return orThrow(
    AdminClient.create(context.environment, clientId === undefined ? settings : { ...settings, clientId }),
  );
}

/** Opens an admin client for brokers or controllers. @throws Thrown if the client cannot be created */
export function openAdminFor(
  context: ToolCall & ToolCluster,
  { bootstrapServer, bootstrapController, commandConfig }: BootstrapOptions,
): AdminClient {
  const endpointType = bootstrapServer === undefined ? 'controller' : 'broker';
  return openAdmin(
    context,
    bootstrapServer ?? bootstrapController ?? '',
    commandConfig,
    /* clientId */ undefined,
    endpointType,
  );
}
