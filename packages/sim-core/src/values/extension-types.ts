/**
 * Interfaces that an `Extension` adds to through declaration merging. This gives users exact types without the engine
 * having to know about them. None of this exists at run time.
 */
declare global {
  namespace Barksim {
    /** Additional fault types, keyed by kind. */
    interface Faults {}
    /** Additional built-in rules, keyed by name. */
    interface Rules {}
    /** Additional node features, keyed by name. */
    interface Features {}
    /** Additional plan fields. */
    interface PlanFields {}
    /** Additional counters for what a run tested. All leaf values must be numbers. */
    interface Counts {}
  }
}

export type AddedFault = Barksim.Faults[keyof Barksim.Faults];
export type AddedRule = keyof Barksim.Rules;
export type AddedFeature = keyof Barksim.Features;
export type AddedPlanFields = Barksim.PlanFields;
export type AddedCounts = Barksim.Counts;
