/** A known bug of GFS-like systems: the correct programs with one rule replaced, or with one program wrapped. */
import type { AnyProgram, PlantedBug } from '@barksim/authoring/protocols';
import { makeBarkfsPrograms, type ProgramChanges } from '../programs.ts';

export interface PlantedBarkfsBug extends PlantedBug, ProgramChanges {
  programs(): { readonly m: AnyProgram; readonly cs: AnyProgram; readonly c: AnyProgram };
}

/** Fills in the names of the replaced rules, and the programs. */
export function barkfsBug(bug: Omit<PlantedBarkfsBug, 'replaces' | 'programs'>): PlantedBarkfsBug {
  const rules = { ...bug.masterRules, ...bug.chunkServerRules, ...bug.fileClientRules, ...bug.raftRules };
  return {
    ...bug,
    replaces: Object.keys(rules),
    programs() {
      const { master, chunkServer, fileClient } = makeBarkfsPrograms(bug);
      return { m: master, cs: chunkServer, c: fileClient };
    },
  };
}
