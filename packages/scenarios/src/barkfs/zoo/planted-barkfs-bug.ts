/** A known bug of GFS-like systems: the correct programs with one rule replaced, or with one program wrapped. */
import type { PlantedBug } from '@barksim/authoring/faults';
import type { ProgramChanges } from '../programs.ts';

export interface PlantedBarkfsBug extends PlantedBug, ProgramChanges {}

/** Fills in the names of the replaced rules. */
export function barkfsBug(bug: Omit<PlantedBarkfsBug, 'replaces'>): PlantedBarkfsBug {
  const rules = { ...bug.masterRules, ...bug.chunkServerRules, ...bug.fileClientRules, ...bug.raftRules };
  return { ...bug, replaces: Object.keys(rules) };
}
