import { atLeast, between, type ConfigRow, changeRows, distinctList } from './configDefinition';
import { topicConfigs39 } from './topicConfigs39';

/**
 * Topic configurations of 4.1. A row has the name, type, default and validator. `broker` names the broker configuration
 * that gives the default. `after` inserts new rows after the row with that name. A DescribeConfigs response lists an
 * `isInternal` configuration only if it is set.
 */
export const topicConfigs41 = (): readonly ConfigRow[] =>
  changeRows(topicConfigs39(), {
    removed: ['message.format.version', 'message.timestamp.difference.max.ms', 'message.downconversion.enable'],
    changed: [
      ['segment.bytes', 'INT', '1073741824', atLeast(1048576), { broker: 'log.segment.bytes' }],
      [
        'message.timestamp.after.max.ms',
        'LONG',
        '3600000',
        atLeast(0),
        { broker: 'log.message.timestamp.after.max.ms' },
      ],
    ],
    after: {
      'remote.log.delete.on.disable': [['internal.segment.bytes', 'INT', null, undefined, { isInternal: true }]],
    },
  });

export const topicConfigs43 = (): readonly ConfigRow[] =>
  changeRows(topicConfigs41(), {
    changed: [
      ['cleanup.policy', 'LIST', 'delete', distinctList('compact', 'delete'), { broker: 'log.cleanup.policy' }],
    ],
  });

export const topicConfigs44 = (): readonly ConfigRow[] =>
  changeRows(topicConfigs43(), {
    after: {
      'max.message.bytes': [
        [
          'max.decompressed.message.bytes',
          'INT',
          '2147483639',
          between(1, 2147483639),
          { broker: 'max.decompressed.message.bytes' },
        ],
      ],
      'remote.log.copy.disable': [
        ['remote.copy.lag.ms', 'LONG', '0', atLeast(-1), { broker: 'log.remote.copy.lag.ms' }],
        ['remote.copy.lag.bytes', 'LONG', '-1', atLeast(-1), { broker: 'log.remote.copy.lag.bytes' }],
      ],
      'remote.log.delete.on.disable': [['errors.deadletterqueue.group.enable', 'BOOLEAN', 'false']],
    },
  });
