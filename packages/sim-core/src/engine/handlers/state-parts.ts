/** Traverses plain data and finds the parts of a state that a handler changed. */
import type { NodeId } from '../../values/ids.ts';
import { ImmerRunner } from './immer-runner.ts';
import type { World } from '../world.ts';

export interface StatePart {
  readonly part: object;
  readonly path: string;
}

/**
 * Calls `enter` once for each object in `root`, parents first. If `enter` returns false, the object's children are
 * skipped. `onRevisit` is called whenever an object is reached again by a different path.
 */
export function visit(
  root: unknown,
  enter: (part: object, path: string) => boolean,
  onRevisit?: (part: object, path: string, firstPath: string) => void,
): void {
  const seen = new Map<object, string>();
  const visitValue = (value: unknown, path: string): void => {
    if (typeof value !== 'object' || value === null) return;
    if (seen.has(value)) return onRevisit?.(value, path, seen.get(value)!);
    seen.set(value, path);
    if (!enter(value, path)) return;
    if (Array.isArray(value)) {
      for (let at = 0; at < value.length; at += 1)
        if (typeof value[at] === 'object') visitValue(value[at], `${path}[${at}]`);
    } else if (value instanceof Map) {
      for (const [key, item] of value) visitValue(item, `${path}.get(${JSON.stringify(key)})`);
    } else if (value instanceof Set) {
      for (const item of value) visitValue(item, `${path}.values()`);
    } else {
      for (const key of Object.keys(value)) {
        const item: unknown = value[key as keyof object];
        if (typeof item === 'object') visitValue(item, path === '' ? key : `${path}.${key}`);
      }
    }
  };
  visitValue(root, '');
}

/**
 * Finds the frozen parts of a node's state that the handler tried to change in event `index`. V8's error doesn't
 * identify the object, so this re-executes the event on an Immer draft, which allows the change, and compares the
 * states.
 *
 * `second` is a fresh world for the same run.
 */
export function findChangedParts(second: World, index: number, nodeId: NodeId): StatePart[] {
  let before: unknown;
  try {
    second.bootAll();
    while (second.eventCount < index - 1 && second.step(Infinity)) {
      // One event per iteration.
    }
    before = second.nodes[nodeId]?.state;
    second.runThroughImmer(new ImmerRunner(false));
    second.step(Infinity);
  } catch {
    // The handler tried to change something outside the state, or an earlier handler hit a now-frozen object.
    return [];
  }
  // Immer copies the changed parts and all their containers, and reuses the other parts.
  const unchanged = new Set<object>();
  visit(second.nodes[nodeId]?.state, (part) => {
    unchanged.add(part);
    return true;
  });
  const copied: StatePart[] = [];
  visit(before, (part, path) => {
    if (Object.isFrozen(part) && !unchanged.has(part)) copied.push({ part, path });
    return true;
  });
  return copied.filter(
    (container) =>
      !copied.some(({ path }) => path.startsWith(`${container.path}.`) || path.startsWith(`${container.path}[`)),
  );
}
