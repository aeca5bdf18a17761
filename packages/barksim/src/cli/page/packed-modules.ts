/** Executes the modules packed by `pack-scenario.ts`, inside the page. */
import * as authoring from '@barksim/authoring';
import * as protocols from '@barksim/authoring/protocols';
import * as raftKit from '@barksim/authoring/raft';
import type { Scenario } from '@barksim/sim-core';

type Exports = Record<string, unknown>;
type Import = (name: string) => Promise<Exports>;

export interface PackedModule {
  /** Maps each import specifier to a barksim entry point or to an index into the list of packed modules. */
  readonly imports: Readonly<Record<string, string | number>>;
  execute(exports: Exports, load: Import, exportAll: (from: Exports) => void, loadLater: Import): Promise<void>;
}

/** The barksim entry points that packed scenarios can import. */
const API: Readonly<Record<string, Exports>> = {
  barksim: authoring,
  'barksim/protocols': protocols,
  'barksim/raft': raftKit,
};

/** Returns the scenarios that the first module exports. */
export async function loadPackedScenarios(modules: readonly PackedModule[]): Promise<readonly Scenario[]> {
  const loaded = new Map<number, { readonly exports: Exports; readonly isDone: Promise<void> }>();
  const load = async (id: number, importers: readonly number[]): Promise<Exports> => {
    const known = loaded.get(id);
    if (known !== undefined) {
      // With circular imports, a module sees only what the other has exported so far.
      if (!importers.includes(id)) await known.isDone;
      return known.exports;
    }
    const { imports, execute } = modules[id]!;
    const exports: Exports = {};
    const importModule: Import = async (name) => {
      const target = imports[name]!;
      return typeof target === 'string' ? (API[target] ?? {}) : load(target, [...importers, id]);
    };
    const exportAll = (from: Exports): void => {
      for (const name of Object.keys(from))
        if (name !== 'default' && !(name in exports))
          Object.defineProperty(exports, name, { enumerable: true, get: () => from[name] });
    };
    const isDone = execute(exports, importModule, exportAll, importModule);
    loaded.set(id, { exports, isDone });
    await isDone;
    return exports;
  };
  const exported = Object.values(await load(0, []));
  return exported.filter((value) => typeof value === 'object' && value !== null) as Scenario[];
}
