/** Loads a process's `.node` files. Unknown addons are never loaded, because native code could do anything. */
import path from 'node:path/posix';
import { codedError } from '../errors/argument-errors.ts';
import { notSimulated } from '../errors/not-simulated.ts';
import { outsideOfGuests } from '../guest/current-guest.ts';
import type { Guest } from '../guest/guest.ts';
import { PASSWORD_PACKAGES } from '../guest/password-hashes.ts';
import { loadInHelper } from '../native/native-objects.ts';
import { noteInput } from '../paths/real-inputs.ts';
import { packageOf } from '../source-positions.ts';
import { toHostBinary } from './host-binaries.ts';
import { KNOWN_ADDONS } from './known-addons.ts';

/** Returns the exports of an addon. `file` is a path inside the simulation. */
export function loadAddon(guest: Guest, file: string): unknown {
  const name = packageOf(file)?.replace(/[-/](?:linux|darwin|win32)\w*-.*/, '') ?? path.basename(file);
  const entry = { ...KNOWN_ADDONS, ...guest.options.addons }[name];
  if (entry === undefined) return refuseMembers({}, name);
  if (entry === 'hide') throw codedError('ERR_DLOPEN_FAILED', `the native addon ${name} is hidden in the simulation`);
  if (entry !== 'run' && 'imitate' in entry) return entry.imitate(guest);
  const real = outsideOfGuests(() => toHostBinary(guest.project.toHost(file)));
  noteInput('bytes', real);
  const exports = loadInHelper(guest, real, PASSWORD_PACKAGES.includes(name));
  for (const [member, adapter] of Object.entries(entry === 'run' ? {} : entry.adapters)) {
    const original = exports[member];
    exports[member] = (...args: unknown[]) => adapter(original, ...args);
  }
  return exports;
}

/** Members that programs check for on arbitrary objects, so they have to stay undefined. */
const PROBED_MEMBERS: ReadonlySet<string> = new Set(['then', 'default', '__esModule', 'toJSON']);

/** Returns a proxy for `target` in which every missing member is a function that throws when it is called. */
function refuseMembers(target: object, addon: string, prefix = ''): object {
  const advice =
    `if it only does computation, add \`addons: { '${addon}': 'run' }\` to the nodeProcess options. ` +
    'Otherwise, replace its package using the `substitutes` option';
  const isRefused = (key: string | symbol): key is string => typeof key === 'string' && !PROBED_MEMBERS.has(key);
  return new Proxy(target, {
    has: (members, key) => key in members || isRefused(key),
    get(members: any, key) {
      if (!(key in members) && isRefused(key)) {
        const refuse = notSimulated(`${prefix}${key} from the native addon ${addon}`, advice);
        members[key] = refuseMembers(refuse, addon, `${prefix}${key}.`);
      }
      return members[key];
    },
  });
}
