/**
 * One run of a durability test. The first life of the process writes a few values. After a fault, the process starts
 * again, reads the value, and writes one more.
 */
import { defineScenario } from '@barksim/authoring';
import { runSeed, SECOND, type Fault, type NodeProgram, type Scenario } from '@barksim/sim-core';
import { checkNodeVersion } from '../confinement/node-version.ts';
import type { GuestOptions } from '../guest/guest-options.ts';
import type { Guest } from '../guest/guest.ts';
import type { FileCall, FileCallHook } from '../node-internals/fs/system-calls.ts';
import { createProcessProgram } from '../process-program.ts';

/** A store that keeps one number. Both functions may return promises. */
export interface Store {
  /** Stores a number from 1 on. Returns once it is accepted, and throws if it is not. */
  write(value: number): unknown;
  /** Returns the stored number. Returns undefined or null if there is none. */
  read(): unknown;
}

/** What the store has after the fault. Everything but the old and the new value is a failure. */
export type DurabilityOutcome =
  | 'old value'
  | 'new value'
  | 'lost'
  | 'corrupt'
  | 'does not start'
  | 'stays broken'
  | 'hangs';

export interface DurabilityFault {
  /** Faults of the engine. */
  readonly faults?: readonly Fault[];
  /** Number of values that the process writes after the fault of a system call, before it starts again. */
  readonly valuesAfter?: number;
  /** Called for each system call, with its position from 0 and whether it belongs to the `write` that had a fault. */
  readonly onCall?: (call: FileCall, position: number, isSameWrite: boolean) => ReturnType<FileCallHook>;
}

/** A system call of the first life, or something else that happened to it. */
export interface DurabilityStep {
  readonly text: string;
  readonly call?: FileCall;
}

export interface DurabilityRun {
  readonly steps: readonly DurabilityStep[];
  /** What the process found after the fault. */
  readonly events: readonly string[];
  readonly outcome: DurabilityOutcome;
  /** Whether the machine crashed during the first life. */
  readonly hasCrashed: boolean;
}

export interface DurabilitySubject {
  /** The options of a process that loads the store. */
  readonly process: GuestOptions;
  /** Returns the store from what the program file exports. */
  readonly findStore: (exports: any) => Store;
}

const VALUES = 3;
const START_MICROS = 1_000;
const REBOOT_MICROS = 30 * SECOND;
const END_MICROS = 60 * SECOND;

/** The faults of a run last until the machine has restarted. */
export const FAULT_WINDOW = { at: 0, until: REBOOT_MICROS };

export function runDurabilityCase({ process, findStore }: DurabilitySubject, fault: DurabilityFault): DurabilityRun {
  const steps: DurabilityStep[] = [];
  const events: string[] = [];
  let life = 0;
  let callCount = 0;
  let [tried, accepted] = [0, 0];
  /** The value whose write had a fault. */
  let faultyValue = Infinity;
  let hasCrashed = false;
  let outcome: DurabilityOutcome | undefined;

  const fileCallHook: FileCallHook = (call) => {
    if (life !== 1) return undefined;
    const { syscall, path, dest, bytes } = call;
    const details = (dest === undefined ? '' : ` -> ${dest}`) + (bytes === undefined ? '' : `, ${bytes} bytes`);
    steps.push({ text: `${syscall} ${path}${details}`, call });
    const result = fault.onCall?.(call, callCount, faultyValue === tried);
    callCount += 1;
    if (result === undefined) return undefined;
    faultyValue = tried;
    steps.push({ text: `  ${describeFault(result)}` });
    return result;
  };

  async function writeValues(store: Store, guest: Guest): Promise<void> {
    while (tried < VALUES && tried < faultyValue + (fault.valuesAfter ?? 0)) {
      tried += 1;
      try {
        await store.write(tried);
        if (guest.isDead) return;
        accepted = tried;
        steps.push({ text: `write(${tried}) is accepted` });
        // A write of its own, so that the machine can also crash between two values.
        guest.use(({ disk }) => disk.cell('accepted').write(tried));
      } catch (error) {
        if (guest.isDead) return;
        steps.push({ text: `write(${tried}) fails: ${describe(error)}` });
      }
    }
  }

  async function readBack(store: Store): Promise<DurabilityOutcome> {
    const value = await attempt('read()', () => store.read());
    if (value === FAILED) return 'corrupt';
    const known = value ?? 0;
    if (typeof known !== 'number' || known > tried || known < 0) return 'corrupt';
    if (known < accepted) return 'lost';
    const next = tried + 1;
    if ((await attempt(`write(${next})`, () => store.write(next))) === FAILED) return 'stays broken';
    if ((await attempt('read()', () => store.read())) !== next) return 'stays broken';
    return known === tried ? 'new value' : 'old value';
  }

  async function attempt(what: string, call: () => unknown): Promise<unknown> {
    try {
      const value = await call();
      events.push(`${what} returns ${JSON.stringify(value)}`);
      return value;
    } catch (error) {
      events.push(`${what} throws ${describe(error)}`);
      return FAILED;
    }
  }

  const onLoaded = async (exports: unknown, guest: Guest): Promise<void> => {
    const store = findStore(exports);
    if (life === 1) {
      await writeValues(store, guest);
      guest.end(1);
      return;
    }
    const found = await readBack(store);
    if (guest.isDead) return;
    outcome = found;
    guest.end(0);
  };

  checkNodeVersion();
  const program = createProcessProgram('store', { ...process, fileCallHook, onLoaded });
  const scenario = scenarioOf(
    {
      ...program,
      start(host, options) {
        // The first boot comes before the faults. The second life after the fault means that the first one has failed.
        if (host.clock.monotonic() === 0) host.exit(1);
        life += 1;
        if (life === 2) hasCrashed = host.clock.monotonic() >= REBOOT_MICROS;
        if (life <= 2) return program.start(host, options);
        outcome = 'does not start';
        return host.exit(0);
      },
    },
    fault.faults ?? [],
  );
  runSeed(scenario, '1', {
    trace({ kind, data }) {
      if (kind !== 'note' || !String(data).startsWith('uncaught ')) return;
      // The error and its place.
      const text = String(data).split(/\n\s*/, 2).join(' ');
      if (life === 1) steps.push({ text });
      else events.push(text);
    },
  });
  return { steps, events, outcome: outcome ?? 'hangs', hasCrashed };
}

const FAILED = Symbol('failed');

function describe(error: unknown): string {
  return error instanceof Error ? `${error.name}: ${error.message.split('\n')[0]}` : String(error);
}

function describeFault({ code, fittingBytes = 0 }: NonNullable<ReturnType<FileCallHook>>): string {
  return fittingBytes > 0 ? `writes only ${fittingBytes} bytes` : `fails with ${code}`;
}

function scenarioOf(program: NodeProgram<any, any, any, unknown>, faults: readonly Fault[]): Scenario {
  return defineScenario({
    name: 'durability',
    nodes: { machine: program },
    disk: { syncMinMicros: 500, syncMaxMicros: 3_000, restartMicros: START_MICROS },
    duration: END_MICROS,
    faults,
    faultsEnd: null,
  });
}
