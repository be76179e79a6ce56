/** The files of src that open or accept network connections. They use Node directly, and a browser leaves them out. */
export const socketFiles = [
  'features/api',
  'features/like/running',
  'features/metrics/serveMetrics',
  'features/web/server',
  'features/wire',
];
