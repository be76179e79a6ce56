import { kafka43kraft } from './kafka43kraft';
import type { Profile } from './profile';

/** Apache Kafka 4.4.0. The interface `Profile` explains each field. */
export const kafka44kraft: Profile = {
  ...kafka43kraft,
  id: '4.4-kraft',
  kafkaVersion: '4.4.0',
  commit: '1156b2752aaa28ea',
  toolVersion: '4.4',
  refusesCordonedBrokers: true,
  countsAddedPartitionsFirst: true,
  features: {
    ...kafka43kraft.features,
    'metadata.version': { min: 7, max: 33, initial: 33 },
    'share.version': { min: 0, max: 2, initial: 2 },
  },
};
