/**
 * Node's own modules, as they are on Linux for x64. Node.js reads the platform's path rules and constants when it loads
 * them. So on any other platform, we evaluate a second copy of each, and give it Linux's.
 */
import type realFs from 'node:fs';
import process from 'node:process';
import { fileURLToPath } from 'node:url';
import { realModule } from '../confinement/modules.ts';
import { memoize } from '../memoize.ts';
import { FS_CONSTANTS, OS_CONSTANTS } from '../node-internals/linux-constants.ts';
import { copyInternalModule, internalBinding, internalModule } from './internal-modules.ts';

export const IS_LINUX_X64: boolean = process.platform === 'linux' && process.arch === 'x64';

const COPIED = /^(?:constants|os|(?:fs|path|internal\/fs)(?:\/.*)?|internal\/(?:tty|streams\/fast-utf8-stream))$/;

/** The dependencies that tell a copy which platform it's on. */
const DEPENDENCIES: Readonly<Record<string, () => object>> = {
  'internal/util': () => ({ __proto__: internalModule('internal/util'), isWindows: false, isMacOS: false }),
  'internal/url': () => {
    const url = internalModule('internal/url');
    const toPathIfFileURL = (name: any): unknown => (url.isURL(name) ? fileURLToPath(name, { windows: false }) : name);
    return { __proto__: url, toPathIfFileURL };
  },
};

/** Returns a copy of a module, even on Linux, or undefined if it's the same on all platforms. */
export const findLinuxCopy: (id: string) => any = memoize((id: string) => {
  if (!COPIED.test(id)) return undefined;
  return copyInternalModule(id, {
    process: { __proto__: process, platform: 'linux' },
    modules: new Proxy({}, { get: (_, name: string) => DEPENDENCIES[name]?.() ?? findLinuxCopy(name) }),
    bindings: {
      constants: { ...internalBinding('constants'), os: OS_CONSTANTS, fs: FS_CONSTANTS },
      // Node.js defines a property on this class, which only works once.
      fs_event_wrap: { FSEvent: class extends internalBinding('fs_event_wrap').FSEvent {} },
    },
  });
});

/** Returns a public or internal module. It isn't simulated, apart from the bindings that the realm replaces. */
export function linuxModule(id: string): any {
  const copy = IS_LINUX_X64 ? undefined : findLinuxCopy(id);
  return copy ?? (id.startsWith('internal/') ? internalModule(id) : realModule(id));
}

/** Use this `fs` to change or list a process's files. The real one may have other flags and separators. */
export const fs: typeof realFs = linuxModule('fs');
