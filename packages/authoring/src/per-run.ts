/** Options that may depend on the settings of a run. */

/** A value for all runs, or a function that gets the settings of a run. */
export type PerRun<Value, Settings> = Value | ((settings: Settings) => Value);

/** Returns the value of an option for a run. */
export function forRun<Value>(option: PerRun<Value, any>, settings: unknown): Value {
  return typeof option === 'function' ? (option as (settings: unknown) => Value)(settings) : option;
}
