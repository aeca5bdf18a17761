/** Options that can depend on a run's settings. */

/** A value for all runs, or a function that computes the value from a run's settings. */
export type PerRun<Value, Settings> = Value | ((settings: Settings) => Value);

export function forRun<Value>(option: PerRun<Value, any>, settings: unknown): Value {
  return typeof option === 'function' ? (option as (settings: unknown) => Value)(settings) : option;
}
