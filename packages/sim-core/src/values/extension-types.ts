/**
 * The types that an `Extension` of a scenario adds to. Its package merges its declarations into these interfaces, so that
 * users get exact types although the engine knows none of them. Nothing of this exists at run time.
 */
declare global {
  namespace Barksim {
    /** The type of each further kind of fault, by its name. */
    interface Faults {}
    /** The names of further built-in rules, as keys. */
    interface Rules {}
    /** The names of further features of nodes, as keys. */
    interface Features {}
    /** Further fields of a plan. */
    interface PlanFields {}
    /** Further counts of what a run has tested. Their leaves are numbers. */
    interface Counts {}
  }
}

export type AddedFault = Barksim.Faults[keyof Barksim.Faults];
export type AddedRule = keyof Barksim.Rules;
export type AddedFeature = keyof Barksim.Features;
export type AddedPlanFields = Barksim.PlanFields;
export type AddedCounts = Barksim.Counts;
