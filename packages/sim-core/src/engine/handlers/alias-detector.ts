/**
 * Detects shared mutable objects in strict runs. It freezes two kinds of objects, so that a later change throws:
 *
 * - values passed to the host: messages, timers, records and operations
 * - objects shared between the states of two nodes, two boots of one node, or two runs
 *
 * It also remembers why each object is frozen, to explain the error. Sharing is detected only when a state is scanned,
 * so a change shortly after an object became shared can be missed.
 */
import { deepFreeze, FROZEN } from '../../fingerprint/deep-freeze.ts';
import { callSite } from '../../guards/call-site.ts';
import type { NodeId, Typed } from '../../values/ids.ts';
import { checkPlainData } from '../../plain-data/plain-data.ts';
import { ContractError } from '../../validation/contract-error.ts';
import { runningNode } from './moment.ts';
import type { SimNode } from '../node/sim-node.ts';
import { findChangedParts, visit, type StatePart } from './state-parts.ts';
import type { World } from '../world.ts';

/** Number of events between scans. Each scan only covers the node that handled the current event. */
const SCAN_INTERVAL = 64;

/** Skips frozen objects, which were already checked. */
const ONLY_NEW_PARTS = { checked: FROZEN };

/** Identifies the node state that an object belongs to. */
interface Owner {
  /** Identifies the run. */
  readonly run: object;
  readonly node: string;
  readonly boot: number;
}

/** Kept across runs, to detect objects that a module shares between runs. */
const owners = new WeakMap<object, Owner>();
/** Why each frozen object is frozen. */
const reasons = new WeakMap<object, string>();

export class AliasDetector {
  readonly #world: World;
  readonly #createSecond: () => World;
  readonly #run = {};
  /** Values passed to the host during the event `#recentEvent`. */
  #recent: object[] = [];
  #recentEvent = -1;

  /** `createSecond` returns a fresh world for re-executing the same run. */
  constructor(world: World, createSecond: () => World) {
    this.#world = world;
    this.#createSecond = createSecond;
  }

  /** Freezes a value that a node passes to its host. Throws ContractError if it is not plain data. */
  seal<T>(value: T): T {
    checkPlainData(value, 'value', ONLY_NEW_PARTS);
    if (typeof value !== 'object' || value === null) return value;
    const { eventCount } = this.#world;
    if (this.#recentEvent !== eventCount) this.#recent = [];
    this.#recentEvent = eventCount;
    this.#recent.push(value);
    if (FROZEN.has(value)) return value;
    const type = (value as Partial<Typed>).type;
    const container = type === undefined ? '' : `, in '${type}'`;
    const reason = `${this.#runningNodeName()} passed it to barksim in event ${eventCount}${container}`;
    return deepFreeze(value, (part) => {
      refuseGetters(part, `a value that ${this.#runningNodeName()} passed to barksim`);
      reasons.set(part, reason);
    });
  }

  /** Freezes a node's options, because they are part of the plan and shared between nodes and runs. */
  sealOptions(node: SimNode): void {
    deepFreeze(node.options, (part) =>
      reasons.set(part, `it is part of the options that ${node.name} was booted with`),
    );
  }

  afterEvent(node: SimNode): void {
    if (this.#world.eventCount % SCAN_INTERVAL === 0) this.scanState(node);
  }

  /** Records the owner of each object in a node's state. Freezes objects that already have another owner. */
  scanState(node: SimNode): void {
    const own: Owner = { run: this.#run, node: node.name, boot: node.bootCount };
    visit(node.state, (part, path) => {
      if (FROZEN.has(part)) return false;
      refuseGetters(part, `${path === '' ? 'the state' : `state.${path}`} of ${node.name} (${node.program.kind})`);
      const owner = owners.get(part);
      if (owner === undefined) {
        owners.set(part, own);
      } else if (owner.run !== own.run || owner.node !== own.node || owner.boot !== own.boot) {
        const reason = `state.${path} of ${node.name} is the same object as ${this.#describeOther(owner, part)}`;
        deepFreeze(part, (inner) => reasons.set(inner, reason));
        return false;
      }
      return true;
    });
  }

  #describeOther({ run, node, boot }: Owner, part: object): string {
    if (run !== this.#run)
      return `one that ${node} had in its state in an earlier run: a module or closure holds on to it`;
    const other = this.#world.nodes.find(({ name }) => name === node) as SimNode;
    if (other.bootCount !== boot)
      return `one that ${node} had in its state before it went down: a module or closure holds on to it`;
    return `state.${pathTo(part, other.state) ?? '(since removed)'} of ${node}`;
  }

  /** Explains an error caused by mutating a frozen object: which object it was and why it is frozen. */
  explain(error: unknown, nodeId: NodeId): string | undefined {
    const node = this.#world.nodes[nodeId];
    if (!(error instanceof TypeError) || node?.nodeKind.canCheckpoint !== true) return undefined;
    const refused = changesRefusedBy(error.message);
    if (refused.length === 0) return undefined;
    const explanation = (parts: readonly StatePart[], name: string): string => {
      const changed = parts.map(({ part, path }) => `${path === '' ? name : `${path} of ${name}`}${reasonOf(part)}`);
      return `${node.name} (${node.program.kind}) changed ${changed.join('; or ')}; expected it to change a copy`;
    };
    // Several objects may match the error. Re-executing the event shows whether the culprit is in the state.
    const inState = this.#changedInState(nodeId).filter(({ part }) => refused.some((accepts) => accepts(part)));
    if (inState.length > 0) return explanation(inState.slice(0, MAX_NAMED), 'state');
    const handedToHost = this.#recentEvent === this.#world.eventCount ? this.#recent : [];
    const places: [string, unknown][] = [
      ['the message or timer that it handled', this.#world.handled],
      ...handedToHost.map((root): [string, unknown] => ['what it passed to barksim', root]),
      ['state', node.state],
      ['options', node.options],
    ];
    for (const accepts of refused) {
      for (const [name, root] of places) {
        const found = findParts(root, (part) => Object.isFrozen(part) && accepts(part));
        if (found.length > 0) return explanation(found, name);
      }
    }
    return undefined;
  }

  #changedInState(nodeId: NodeId): StatePart[] {
    const { eventCount, bootingNode, runner } = this.#world;
    // There is no state yet during a boot, and under Immer, mutating the state does not throw.
    return bootingNode >= 0 || runner !== null ? [] : findChangedParts(this.#createSecond(), eventCount, nodeId);
  }

  #runningNodeName(): string {
    return runningNode(this.#world)?.name ?? 'a fault';
  }
}

/** Whether the error comes from changing a frozen object. */
export function isRefusedChange(error: unknown): boolean {
  return error instanceof TypeError && changesRefusedBy(error.message).length > 0;
}

/** Describes an exception thrown outside a handler, with its location and any advice about frozen objects. */
export function describeCrash(error: unknown): string {
  const place = error instanceof Error ? callSite(error.stack) : undefined;
  const text = String(error) + (place === undefined ? '' : ` (at ${place})`);
  return isRefusedChange(error) ? `${text}. Strict runs freeze messages and disk records, so change a copy` : text;
}

type Accepts = (part: object) => boolean;

/** Parses a V8 error about mutating a frozen object. Returns predicates that match the object, most likely first. */
function changesRefusedBy(message: string): Accepts[] {
  if (message.includes('frozen Map or Set')) return [(part) => part instanceof Map || part instanceof Set];
  const [, added] = /^Cannot add property (.+), object is not extensible$/.exec(message) ?? [];
  if (added !== undefined) {
    return [
      (part) => Array.isArray(part) && added === String(part.length),
      (part) => !Array.isArray(part) && !(added in part),
    ];
  }
  const [, changed, of] = /^Cannot (?:assign to read only|delete) property '(.+)' of (.*)$/.exec(message) ?? [];
  if (changed === undefined) return [];
  return [(part) => Object.hasOwn(part, changed) && Array.isArray(part) === (of ?? '').includes('Array')];
}

function reasonOf(part: object): string {
  const reason = reasons.get(part);
  return reason === undefined ? '' : `: ${reason}`;
}

const MAX_NAMED = 3;

function findParts(root: unknown, accepts: Accepts): StatePart[] {
  const found: StatePart[] = [];
  visit(root, (part, path) => {
    if (accepts(part)) found.push({ path, part });
    return found.length < MAX_NAMED;
  });
  return found;
}

function pathTo(wanted: object, root: unknown): string | undefined {
  return findParts(root, (part) => part === wanted)[0]?.path;
}

/** Throws ContractError if the object has a getter, which could return a different value each time. */
function refuseGetters(part: object, where: string): void {
  if (Array.isArray(part) || part instanceof Map || part instanceof Set) return;
  for (const key of Object.keys(part)) {
    if (Object.getOwnPropertyDescriptor(part, key)?.get === undefined) continue;
    throw new ContractError(`${key} in ${where} is a getter: expected plain data`);
  }
}
