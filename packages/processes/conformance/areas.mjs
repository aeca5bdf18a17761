/** The parts of Node's test suite that run in the simulation. Each area's files are named `test-AREA-*`. */
export const AREAS = [
  'net',
  'http',
  'http2',
  'timers',
  'dgram',
  'dns',
  'fs',
  'process',
  'worker',
  'child-process-fork',
  'cluster',
  'module',
  'require',
];
