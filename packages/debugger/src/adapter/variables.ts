/** Backs the editor's variable tree. Children are computed lazily, when the user expands a value. */
import type { StatePath } from '@barksim/sim-core/internal';
import type { DebugProtocol } from '@vscode/debugprotocol';
import { formatPath } from '../rendering/paths.ts';
import { isObject, partsOf, toKey } from '../rendering/short-values.ts';
import { inOneLine } from '../rendering/values.ts';

const VALUE_WIDTH = 200;

/** A location in a node's state. */
export interface StatePlace {
  readonly node: string;
  readonly path: StatePath;
}

type Children = DebugProtocol.Variable[] | Promise<DebugProtocol.Variable[]>;

/** Pass the result of `Variables.add` as `variablesReference` to make the variable expandable. */
export function variable(name: string, value: string, variablesReference = 0): DebugProtocol.Variable {
  return { name, value, variablesReference };
}

export class Variables {
  readonly #containers = new Map<
    number,
    { readonly children: () => Children; readonly place: StatePlace | undefined }
  >();
  /** References are never reused, because old results stay in the editor's console, where they can be expanded. */
  #lastReference = 0;

  /** Invalidates all references. Call this when the position changes, since the editor then refetches everything. */
  clear(): void {
    this.#containers.clear();
  }

  /** Registers an expandable variable, and returns the reference that the editor uses to request its children. */
  add(children: () => Children, place?: StatePlace): number {
    this.#lastReference += 1;
    this.#containers.set(this.#lastReference, { children, place });
    return this.#lastReference;
  }

  /** Like `add`, but returns 0 for a primitive. If the value is in a node's state, `place` is its location there. */
  addValue(value: unknown, place?: StatePlace): number {
    const describe = ([key, child]: readonly [unknown, unknown]): DebugProtocol.Variable => {
      const childPlace = place && { ...place, path: [...place.path, key as string] };
      const reference = isObject(child) && entriesOf(child).length > 0 ? this.addValue(child, childPlace) : 0;
      return {
        ...variable(String(key), inOneLine(child, VALUE_WIDTH), reference),
        ...(childPlace && { evaluateName: `state ${childPlace.node} ${formatPath(childPlace.path)}` }),
      };
    };
    return isObject(value) ? this.add(() => entriesOf(value).map(describe), place) : 0;
  }

  childrenOf(reference: number): Children {
    return this.#containers.get(reference)?.children() ?? [];
  }

  /** Returns a child's location in its node's state, or undefined if it isn't part of any state. */
  placeOf(reference: number, name: string): StatePlace | undefined {
    const place = this.#containers.get(reference)?.place;
    return place && { ...place, path: [...place.path, toKey(name)] };
  }
}

function entriesOf(value: object): readonly (readonly [unknown, unknown])[] {
  return ArrayBuffer.isView(value) ? Object.entries(value) : partsOf(value);
}
