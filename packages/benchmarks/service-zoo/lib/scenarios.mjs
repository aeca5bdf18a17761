// Defines the zoo's scenarios. None of them configures faults or timeouts.
import { defineScenario } from 'barksim';

/** Options for programs that use `json-file.mjs`, which exits on purpose after a disk error. */
export const SAVES_FILES = { onError: 'report' };

/** Returns a scenario with the default faults. */
export function scenario(name, options) {
  return defineScenario({ name, ...options });
}

/**
 * Returns the scenarios `NAME` and `NAME-fixed`. `optionsFor` is called once with the buggy program's file, and once
 * with its control, the matching `.fixed.mjs` file.
 */
export function withControl(name, file, optionsFor) {
  return [scenario(name, optionsFor(file)), scenario(`${name}-fixed`, optionsFor(file.replace(/mjs$/, 'fixed.mjs')))];
}
