/**
 * Finds possible sources of nondeterminism: calls whose results aren't determined by the seed, and changes that
 * `own-changes.ts` doesn't undo. Only `--verify` uses this, because it slows runs down.
 */
import asyncHooks from 'node:async_hooks';
import { linuxModule } from '../bindings/linux-modules.ts';
import { findCurrentGuest } from '../guest/current-guest.ts';
import { describeProperty } from '../isolation/own-changes.ts';
import { SharedObjects } from '../isolation/shared-objects.ts';
import { currentStack, locateCall } from '../source-positions.ts';

const CALLS = [
  {
    module: 'async_hooks',
    owner: asyncHooks,
    name: 'executionAsyncId',
    why: 'returns ids that depend on earlier runs',
  },
  { module: 'async_hooks', owner: asyncHooks, name: 'triggerAsyncId', why: 'returns ids that depend on earlier runs' },
  { module: 'url', owner: URL, name: 'createObjectURL', why: 'uses real randomness' },
];

const found = new Set<string>();
const restore: (() => void)[] = [];

function watch({ module, owner, name, why }: (typeof CALLS)[number]): void {
  const original = Object.getOwnPropertyDescriptor(owner, name)!;
  const watched: unknown = new Proxy(original.value as (...args: unknown[]) => unknown, {
    apply(target, self, args) {
      const place = findCurrentGuest() === null ? undefined : locateCall(currentStack());
      if (place !== undefined) found.add(`${name} from node:${module} ${why} (${place})`);
      return Reflect.apply(target, self, args);
    },
  });
  Object.defineProperty(owner, name, { ...original, value: watched });
  restore.push(() => Object.defineProperty(owner, name, original));
}

let everything: SharedObjects | undefined;

/** Starts watching for nondeterminism. `simulated` contains the objects that barksim provides to all processes. */
export function startDiagnosis(simulated: Readonly<Record<string, object>>): void {
  everything ??= new SharedObjects(simulated, linuxModule, true);
  for (const shared of everything.all) if (!shared.isUnchangedInDetail()) shared.takeSnapshot();
  for (const call of CALLS) watch(call);
}

function findSharedChanges(): string[] {
  return (everything?.all ?? []).flatMap((shared) => {
    const keys = shared.isUnchangedInDetail()
      ? []
      : shared.findChangedKeys().filter((key) => !shared.isLoadedLazily(key));
    return keys.map((key) => `all processes and later runs see the change to ${describeProperty(shared, key)}`);
  });
}

/** Stops watching, and describes each call or change that could have made the run nondeterministic. */
export function endDiagnosis(): string[] {
  for (const undo of restore.splice(0)) undo();
  const suspects = [...found, ...findSharedChanges()];
  found.clear();
  return suspects;
}
