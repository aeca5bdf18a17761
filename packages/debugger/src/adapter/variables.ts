/** Backs the editor's variable tree. Children are computed lazily, when the user expands a value. */
import type { StatePath } from '@barksim/sim-core/internal';
import type { DebugProtocol } from '@vscode/debugprotocol';
import { formatPath } from '../rendering/paths.ts';
import { inOneLine } from '../rendering/values.ts';

const VALUE_WIDTH = 200;

/** A location in a node's state. */
export interface StatePlace {
  readonly node: string;
  readonly path: StatePath;
}

interface Container {
  readonly children: () => DebugProtocol.Variable[];
  readonly place: StatePlace | undefined;
}

export class Variables {
  #containers: Container[] = [];

  /** Invalidates all references. Call this when the position changes, since the editor then refetches everything. */
  clear(): void {
    this.#containers = [];
  }

  /** Registers an expandable variable, and returns the reference that the editor uses to request its children. */
  add(children: () => DebugProtocol.Variable[], place?: StatePlace): number {
    return this.#containers.push({ children, place });
  }

  /** Registers an object as an expandable variable. If it is part of a node's state, `place` is its location there. */
  addValue(value: object, place?: StatePlace): number {
    return this.add(
      () =>
        entriesOf(value).map(([key, child]) => {
          const childPlace = place && { ...place, path: [...place.path, key] };
          return {
            name: String(key),
            value: inOneLine(child, VALUE_WIDTH),
            variablesReference: hasChildren(child) ? this.addValue(child, childPlace) : 0,
            ...(childPlace !== undefined && {
              evaluateName: `state ${childPlace.node} ${formatPath(childPlace.path)}`,
            }),
          };
        }),
      place,
    );
  }

  childrenOf(reference: number): DebugProtocol.Variable[] {
    return this.#containers[reference - 1]?.children() ?? [];
  }

  /** Returns a child's location in its node's state, or undefined if it isn't part of any state. */
  placeOf(reference: number, name: string): StatePlace | undefined {
    const place = this.#containers[reference - 1]?.place;
    if (place === undefined) return undefined;
    return { ...place, path: [...place.path, /^\d+$/.test(name) ? Number(name) : name] };
  }
}

function hasChildren(value: unknown): value is object {
  return typeof value === 'object' && value !== null && entriesOf(value).length > 0;
}

function entriesOf(value: object): [string | number, unknown][] {
  if (value instanceof Map) return [...value] as [string | number, unknown][];
  if (value instanceof Set || Array.isArray(value)) return [...[...(value as Iterable<unknown>)].entries()];
  return Object.entries(value);
}
