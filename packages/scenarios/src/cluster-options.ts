import type { ScenarioOptions } from '@barksim/authoring';
import type { FaultOptions, Groups } from '@barksim/authoring/protocols';

/** Options shared by all of a protocol's scenarios. Each scenario adds its own `name` and `faults.draw`. */
export interface ClusterOptions<Settings> extends Omit<ScenarioOptions<Groups, Settings>, 'name'> {
  readonly faults: FaultOptions<string, any, Settings>;
}
