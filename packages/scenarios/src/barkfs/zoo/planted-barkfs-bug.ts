/** Defines a known bug from GFS-like systems as a change to one of the BarkFS programs. */
import type { AnyProgram, PlantedBug } from '@barksim/authoring/protocols';
import { makeBarkfsPrograms, type ProgramChanges } from '../programs.ts';

export interface PlantedBarkfsBug extends PlantedBug, ProgramChanges {
  programs(): { readonly m: AnyProgram; readonly cs: AnyProgram; readonly c: AnyProgram };
}

/** Completes a bug definition by deriving its `replaces` and `programs` fields. */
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
