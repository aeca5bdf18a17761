/** Implements `process.emitWarning` for a simulated process. */
import process from 'node:process';
import { checkType, invalidType } from '../../errors/argument-errors.ts';
import type { Guest } from '../guest.ts';
import { writeOutput } from './standard-streams.ts';

export function emitWarning(guest: Guest, warning: unknown, ...rest: readonly unknown[]): void {
  const error = toError(warning, rest);
  const isDeprecation = error.name === 'DeprecationWarning';
  const { noDeprecation, throwDeprecation, env, execArgv } = guest.process;
  if (isDeprecation && noDeprecation === true) return;
  const isThrown = isDeprecation && throwDeprecation === true;
  const isSilent = isThrown || env['NODE_NO_WARNINGS'] === '1' || execArgv.includes('--no-warnings');
  // Print synchronously, while the calling line is still on the stack.
  if (!isSilent) writeOutput(guest, 2, `${error.name}: ${error.message}\n`);
  process.nextTick(() => {
    if (isThrown) throw error;
    guest.process.emit('warning', error);
  });
}

/** Builds the warning from an options object, or from a type and a code. A trailing constructor is ignored. */
function toError(warning: unknown, [first, second]: readonly unknown[]): Error {
  const hasOptions = typeof first === 'object' && first !== null && !Array.isArray(first);
  const listed =
    typeof first === 'function' ? {} : { type: first, code: typeof second === 'function' ? undefined : second };
  const { type, code, detail } = (hasOptions ? first : listed) as Record<string, unknown>;
  if (type !== undefined) checkType('type', type, 'string');
  if (code !== undefined) checkType('code', code, 'string');
  if (warning instanceof Error) return warning;
  if (typeof warning !== 'string') throw invalidType('warning', 'of type string or an instance of Error', warning);
  return Object.assign(new Error(warning), {
    name: (type as string | undefined) || 'Warning',
    ...(code !== undefined && { code }),
    ...(typeof detail === 'string' && { detail }),
  });
}
