// Defines the scenarios of the zoo. None of them names faults or timeouts.
import { defineScenario } from 'barksim';

/** The options of a program that uses `json-file.mjs`. It exits on purpose when its disk fails. */
export const SAVES_FILES = { onError: 'report' };

/** Returns a scenario with the default faults. */
export function scenario(name, options) {
  return defineScenario({ name, ...options });
}

/**
 * Returns the scenarios `NAME` and `NAME-fixed`. `optionsFor` gets the program with the bug, or its twin: the file with
 * the extension `.fixed.mjs`.
 */
export function withTwin(name, file, optionsFor) {
  return [scenario(name, optionsFor(file)), scenario(`${name}-fixed`, optionsFor(file.replace(/mjs$/, 'fixed.mjs')))];
}
