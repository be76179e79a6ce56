import { atLeast, type ConfigRow, changeRows, distinctList, oneOf } from './configDefinition';

/**
 * Group configurations of 4.1 (`GroupConfig`). A row has the name, type, default and validator. `broker` names the
 * broker configuration that gives the default.
 */
export const groupConfigs41 = (): readonly ConfigRow[] => [
  ['consumer.session.timeout.ms', 'INT', '45000', atLeast(1), { broker: 'group.consumer.session.timeout.ms' }],
  ['consumer.heartbeat.interval.ms', 'INT', '5000', atLeast(1), { broker: 'group.consumer.heartbeat.interval.ms' }],
  ['share.session.timeout.ms', 'INT', '45000', atLeast(1), { broker: 'group.share.session.timeout.ms' }],
  ['share.heartbeat.interval.ms', 'INT', '5000', atLeast(1), { broker: 'group.share.heartbeat.interval.ms' }],
  ['share.record.lock.duration.ms', 'INT', '30000', atLeast(1000), { broker: 'group.share.record.lock.duration.ms' }],
  ['share.auto.offset.reset', 'STRING', 'latest', { kind: 'shareOffsetReset' }],
  ['share.isolation.level', 'STRING', 'read_uncommitted', oneOf('read_committed', 'read_uncommitted')],
  ['streams.session.timeout.ms', 'INT', '45000', atLeast(1), { broker: 'group.streams.session.timeout.ms' }],
  ['streams.heartbeat.interval.ms', 'INT', '5000', atLeast(1), { broker: 'group.streams.heartbeat.interval.ms' }],
  ['streams.num.standby.replicas', 'INT', '0', atLeast(0), { broker: 'group.streams.num.standby.replicas' }],
];

/** Group configurations of 4.3. `after` inserts new rows after the row with that name. */
export const groupConfigs43 = (): readonly ConfigRow[] =>
  changeRows(groupConfigs41(), {
    after: {
      'consumer.heartbeat.interval.ms': [
        [
          'consumer.assignment.interval.ms',
          'INT',
          '1000',
          atLeast(0),
          { broker: 'group.consumer.assignment.interval.ms' },
        ],
      ],
      'share.record.lock.duration.ms': [
        ['share.delivery.count.limit', 'INT', '5', atLeast(2), { broker: 'group.share.delivery.count.limit' }],
        [
          'share.partition.max.record.locks',
          'INT',
          '2000',
          atLeast(100),
          { broker: 'group.share.partition.max.record.locks' },
        ],
      ],
      'share.isolation.level': [
        ['share.renew.acknowledge.enable', 'BOOLEAN', 'true'],
        ['share.assignment.interval.ms', 'INT', '1000', atLeast(0), { broker: 'group.share.assignment.interval.ms' }],
      ],
      'streams.num.standby.replicas': [
        [
          'streams.initial.rebalance.delay.ms',
          'INT',
          '3000',
          atLeast(0),
          { broker: 'group.streams.initial.rebalance.delay.ms' },
        ],
        [
          'streams.assignment.interval.ms',
          'INT',
          '1000',
          atLeast(0),
          { broker: 'group.streams.assignment.interval.ms' },
        ],
      ],
    },
  });

/** The row of an internal configuration. The broker's configuration "group.NAME" gives its default. */
const internal = (...[name, type, defaultValue, validator]: ConfigRow): ConfigRow => [
  name,
  type,
  defaultValue,
  validator,
  { broker: `group.${name}`, isInternal: true },
];

export const groupConfigs44 = (): readonly ConfigRow[] =>
  changeRows(groupConfigs43(), {
    after: {
      'consumer.assignment.interval.ms': [internal('consumer.assignor.offload.enable', 'BOOLEAN', 'true')],
      'share.assignment.interval.ms': [internal('share.assignor.offload.enable', 'BOOLEAN', 'true')],
    },
    added: [
      internal('streams.assignor.offload.enable', 'BOOLEAN', 'true'),
      internal('streams.task.offset.interval.ms', 'INT', '60000', atLeast(1)),
      internal('streams.num.warmup.replicas', 'INT', '2', atLeast(0)),
      [
        'streams.rack.aware.assignment.tags',
        'LIST',
        '',
        distinctList(),
        { broker: 'group.streams.rack.aware.assignment.tags' },
      ],
      internal('streams.acceptable.recovery.lag', 'LONG', '10000', atLeast(0)),
      ['streams.assignor.name', 'STRING', null, undefined, { broker: 'group.streams.assignors' }],
      ['errors.deadletterqueue.topic.name', 'STRING', ''],
      ['errors.deadletterqueue.copy.record.enable', 'BOOLEAN', 'false'],
    ],
  });
