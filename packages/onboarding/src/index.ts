/** `barksim init` and `barksim record`, without their options. */
export type { Frontend, ScenarioLoader } from './frontend.ts';
export { init, initCluster, initContainer } from './init/init.ts';
export { prepareRecording, record } from './record/record.ts';
