/**
 * On Windows, Node's `fs` applies Windows rules to file URLs and in `realpath`, before it calls the simulated binding.
 * A process always runs on Linux, so these functions are wrapped there.
 */
import path from 'node:path';
import { FILE_CALLS } from '../../confinement/modules.ts';
import { withArguments } from '../../globals/locale.ts';
import { textOf } from '../../paths/paths.ts';

const PATH_CALLS = `${FILE_CALLS} exists watch`.trim().split(/\s+/);

/** Converts a file URL to its POSIX path if Node.js wouldn't. Returns any other value unchanged. */
export function withoutFileUrl(value: unknown, host = path): unknown {
  return host.sep !== '/' && value instanceof URL ? textOf(value) : value;
}

/** Returns the functions to replace in `fs` or `fs/promises`. There are none on a POSIX host. */
export function posixFunctionsOf(module: Record<string, any>, host = path): object {
  if (host.sep === '/') return {};
  const convert = (original: Function): Function =>
    withArguments(original, (args) => args.map((each) => withoutFileUrl(each, host)));
  const replace = (original: Function & { native?: Function }): Function => {
    const { native } = original;
    if (native === undefined) return convert(original);
    // The native `realpath` leaves all the work to the binding.
    const realpath = convert(native.bind(module));
    return Object.assign(realpath, { native: realpath });
  };
  const names = PATH_CALLS.flatMap((name) => [name, `${name}Sync`]).filter((name) => module[name] !== undefined);
  return Object.fromEntries(names.map((name) => [name, replace(module[name])]));
}
