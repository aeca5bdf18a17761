import type { ScenarioOptions } from '@barksim/authoring';
import type { FaultOptions, Groups } from '@barksim/authoring/protocols';

/** The options that the scenarios of a protocol share. Each adds its name, and `draw` to the faults. */
export interface ClusterOptions<Settings> extends Omit<ScenarioOptions<Groups, Settings>, 'name'> {
  readonly faults: FaultOptions<string, any, Settings>;
}
