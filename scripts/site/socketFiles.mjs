/** The files of src that open or accept network connections. They use Node directly, and a browser leaves them out. */
export const socketFiles = [
  'features/operations/servers/serverProcess',
  'features/waysIn/api',
  'features/otherClusters/copies/running',
  'features/views/metrics/serveMetrics',
  'features/views/picture/server',
  'features/common/wire',
];
