import type { FaultOptions, ScenarioOptions } from '@barksim/authoring';
import type { Groups } from '@barksim/authoring/nodes';

/** The options that the scenarios of a protocol share. Each adds its name, and `draw` to the faults. */
export interface ClusterOptions<Settings> extends Omit<ScenarioOptions<Groups, Settings>, 'name'> {
  readonly faults: FaultOptions<string, any, Settings>;
}
