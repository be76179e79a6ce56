import type { ClusterPlan } from '../../model/clusterPlan';
import type { PlainRecord } from '../../model/records';
import type { Turn } from '../../model/turn';
import {
  controllerPlaces,
  filled,
  firstBrokerPort,
  firstControllerPort,
  initialConfigs,
  newDirectoryId,
  nodeUp,
  type Place,
  plannedControllerId,
  plannedPlaces,
  upSinceMs,
  votersText,
  withoutVoters,
} from '../newNodes';
import { metadataEndOffset } from './metadataLog';
import { voters, votersRecord } from './quorum';

/** The first records of a new quorum's log, in their order: BootstrapMetadata, then registrations. */
export function* kraftBirth(turn: Turn, plan: ClusterPlan): Iterable<PlainRecord> {
  const { profile } = turn;
  const { brokerConfigs, combined, dynamicQuorum } = plan;
  const sinceMs = upSinceMs(plan);
  const directoryId = () => newDirectoryId(plan.directoryChance, profile);
  const brokers = plannedPlaces(plan, firstBrokerPort);
  const controllers = combined
    ? plannedPlaces(plan, firstControllerPort)
    : controllerPlaces(plan.controllers, plannedControllerId(plan));
  const quorum = votersText(controllers);
  const ports = controllers.map(({ port }) => port);
  const complete = (properties: Readonly<Record<string, string>>, place: Place) => {
    const whole = filled({ ...properties, ...brokerConfigs }, place, quorum);
    return dynamicQuorum ? withoutVoters(whole, ports) : whole;
  };
  if (!combined) {
    for (const controller of controllers) {
      const properties = complete(profile.controllerProperties, controller);
      yield* nodeUp(controller, 'controller', properties, sinceMs, directoryId());
    }
  }
  for (const [index, broker] of brokers.entries()) {
    const planned = plan.plannedBrokers?.[index];
    const roles = combined ? combinedProperties(broker.port, controllers[index]!.port) : {};
    const properties = complete({ ...(planned?.properties ?? profile.serverProperties), ...roles }, broker);
    yield* nodeUp(broker, combined ? 'combined' : 'broker', properties, sinceMs, directoryId());
  }
  yield { type: 'ControllerChangeRecord', controllerId: controllers[0]!.id, epoch: 1, sinceMs, unlisted: 1 };
  if (dynamicQuorum) {
    yield { type: 'FeatureLevelRecord', name: 'kraft.version', featureLevel: 1 };
    yield votersRecord(voters(turn));
  }
  // metadata.version comes first, because it defines the format of the records after it.
  const features = Object.entries(profile.features);
  const metadataFirst = features.sort(
    ([a], [b]) => Number(b === 'metadata.version') - Number(a === 'metadata.version'),
  );
  for (const [name, { initial }] of metadataFirst)
    if (initial > 0) yield { type: 'FeatureLevelRecord', name, featureLevel: initial };
  yield* initialConfigs(turn, plan);
  for (const { id } of controllers) yield { type: 'RegisterControllerRecord', controllerId: id };
  for (const { id } of brokers) {
    yield { type: 'RegisterBrokerRecord', brokerId: id, brokerEpoch: metadataEndOffset(turn), fenced: true };
    yield { type: 'BrokerRegistrationChangeRecord', brokerId: id, fenced: false };
  }
}

function combinedProperties(port: number, controllerPort: number): Readonly<Record<string, string>> {
  return {
    'process.roles': 'broker,controller',
    listeners: `PLAINTEXT://localhost:${port},CONTROLLER://localhost:${controllerPort}`,
  };
}
