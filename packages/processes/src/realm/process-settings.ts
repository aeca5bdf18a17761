/** Settings that Node.js keeps for a whole process. Each life of a simulated process has its own values. */
import { EventEmitter } from 'node:events';
import { AddedGlobals } from './added-globals.ts';

const SETTINGS: readonly (readonly [owner: any, key: string])[] = [
  [EventEmitter, 'defaultMaxListeners'],
  [Error, 'stackTraceLimit'],
  [Error, 'prepareStackTrace'],
];

function readSettings(): unknown[] {
  return SETTINGS.map(([owner, key]) => owner[key]);
}

let original: readonly unknown[] = readSettings();

/** The frames of barksim come before those of asynchronous callers, which would be cut off. */
const STACK_TRACE_LIMIT = 50;

export class ProcessSettings {
  static #active: ProcessSettings | undefined = undefined;
  readonly addedGlobals = new AddedGlobals();
  #values = SETTINGS.map(([, key], at) => (key === 'stackTraceLimit' ? STACK_TRACE_LIMIT : original[at]));

  /** Applies the settings, and stores those of the process that ran before. */
  apply(): void {
    if (ProcessSettings.#active === this) return;
    ProcessSettings.store();
    ProcessSettings.#active = this;
    writeSettings(this.#values);
    this.addedGlobals.show();
  }

  /** Stores the settings of the process that ran last. */
  static store(): void {
    if (ProcessSettings.#active !== undefined) ProcessSettings.#active.#values = readSettings();
    ProcessSettings.#active?.addedGlobals.hide();
    ProcessSettings.#active = undefined;
  }
}

function writeSettings(values: readonly unknown[]): void {
  for (const [at, [owner, key]] of SETTINGS.entries()) owner[key] = values[at];
}

export function saveOriginalSettings(): void {
  original = readSettings();
}

export function restoreOriginalSettings(): void {
  ProcessSettings.store();
  writeSettings(original);
}
