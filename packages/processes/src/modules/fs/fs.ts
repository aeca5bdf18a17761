/**
 * `node:fs` and `node:fs/promises`: Node's own modules, which `file-binding.ts` connects to the simulated files. A few
 * functions bypass that binding, so they are replaced here.
 */
import type { CopyOptions, Dir, PathLike } from 'node:fs';
import { callbackify } from 'node:util';
import { runInThreadPool } from '../../bindings/fs/file-binding.ts';
import { functionsWithJobs } from '../../bindings/fs/file-jobs.ts';
import { openDirectory } from '../../bindings/fs/open-directory.ts';
import { systemCallsOf } from '../../bindings/fs/system-calls.ts';
import { fs } from '../../bindings/linux-modules.ts';
import { imitateMembers } from '../../confinement/imitate.ts';
import { copyModule, denyMembers } from '../../confinement/modules.ts';
import type { Guest } from '../../guest/guest.ts';
import { isPath } from '../../paths/paths.ts';
import { copyTree, copyTreeLater } from './copy-tree.ts';
import { createStatWatching } from './status-watching.ts';

export function createFs(guest: Guest): typeof fs {
  const opendir = (name: PathLike, options?: object): Promise<Dir> =>
    runInThreadPool(guest, () => openDirectory(name, options));
  const cp = (source: string | URL, target: string | URL, options?: CopyOptions): Promise<void> =>
    copyTreeLater(guest, source, target, options);
  const promises = denyMembers('fs/promises', { ...fs.promises, cp, opendir });
  imitateMembers(promises, fs.promises);
  const openLater = callbackify(promises.opendir) as (...args: unknown[]) => void;
  const module = copyModule(fs, functionsWithJobs());
  const ReadStream = withFunctionsOf(guest, module, fs.ReadStream as any);
  const WriteStream = withFunctionsOf(guest, module, fs.WriteStream as any);
  const replaced = {
    ...createStatWatching(guest),
    promises,
    cp: callbackify(promises.cp),
    cpSync: copyTree,
    opendir: (...args: any[]) =>
      (isPath(args[0]) && typeof args.at(-1) === 'function' ? openLater : (fs.opendir as any))(...args),
    opendirSync: openDirectory,
    ReadStream,
    WriteStream,
    FileReadStream: ReadStream,
    FileWriteStream: WriteStream,
    createReadStream: (name: any, options?: any) => new ReadStream(name, options),
    createWriteStream: (name: any, options?: any) => new WriteStream(name, options),
  };
  for (const [name, value] of Object.entries(replaced))
    Object.defineProperty(module, name, { value, configurable: true, enumerable: true, writable: true });
  return module;
}

/** Returns a stream class that does its I/O through `module`, so that a program's patches take effect. */
function withFunctionsOf(
  guest: Guest,
  module: typeof fs,
  Stream: new (name: any, options: any) => object,
): typeof Stream {
  return new Proxy(Stream, {
    construct(target, [name, options], newTarget) {
      const given = typeof options === 'string' ? { encoding: options } : (options ?? {});
      // Node.js rejects the `fs` option for file handles. Invalid options are passed through for it to report.
      const isPlain = typeof given === 'object' && typeof given.fd !== 'object' && given.fs === undefined;
      // Extend the options instead of copying them, because some might be inherited.
      const complete = isPlain ? Object.create(given, { fs: { value: module, enumerable: true } }) : options;
      const stream = Reflect.construct(target, [name, complete], newTarget) as InstanceType<typeof fs.ReadStream>;
      // Capture the stack now, because the file is opened later, when the program's code is no longer on it.
      const stack = systemCallsOf(guest).stackOfOpen();
      return stream.once('open', (descriptor) => systemCallsOf(guest).announceOpen(descriptor, stack));
    },
  });
}
