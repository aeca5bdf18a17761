/**
 * Node.js 26 reads or writes a whole file in one native job. During a run, these jobs make the same separate system
 * calls as earlier versions, so that a seed produces the same run on every version.
 *
 * Assumes that Node.js creates the job, sets its `ondone` and calls `run` before the `fs` function returns.
 */
import type { FileHandle } from 'node:fs/promises';
import { notSimulated } from '../../errors/not-simulated.ts';
import { currentGuest } from '../../guest/current-guest.ts';
import { fs } from '../linux-modules.ts';
import { fileBinding, findFileOwner, finishReadFile, type ReadFileContext } from './file-binding.ts';

type AnyFunction = (...args: any[]) => any;

interface Job {
  ondone(error: unknown, ...results: unknown[]): void;
  /** Only set for `fs.readFile` jobs. */
  readonly context: ReadFileContext;
}

/** The arguments of the current `fs` call. We save them because a native job doesn't expose its own. */
let starting: { readonly file: string; readonly data: any; readonly options: any } | undefined;

/** Wraps the `node:fs` functions that start a native job, so that they save their arguments in `starting`. */
export function functionsWithJobs(): object {
  if (!('WriteFileJob' in fileBinding)) return {};
  const keep = (original: AnyFunction, flag: string, optionsAt: number): AnyFunction =>
    new Proxy(original, {
      apply(target, self, args) {
        const given = args[optionsAt];
        const givenObject = typeof given === 'object' ? given : {};
        const options = typeof given === 'string' ? { encoding: given } : givenObject;
        starting = { file: args[0], data: args[1], options: { ...options, flag: options?.flag || flag } };
        try {
          return Reflect.apply(target, self, args);
        } finally {
          starting = undefined;
        }
      },
    });
  return {
    readFile: keep(fs.readFile, 'r', 1),
    writeFile: keep(fs.writeFile, 'w', 2),
    appendFile: keep(fs.appendFile, 'a', 2),
  };
}

function runRead(job: Job, { file, options }: NonNullable<typeof starting>): void {
  finishReadFile(currentGuest(), [file, options.flag], job.context);
}

function runWrite(job: Job, { file, data, options }: NonNullable<typeof starting>): void {
  fs.open(file, options.flag, options.mode, (openError, descriptor) => {
    if (openError !== null) return job.ondone(openError);
    fs.writeFile(descriptor, data, options, (error) =>
      fs.close(descriptor, (closeError) => job.ondone(error ?? closeError)),
    );
  });
}

/** Builds a replacement constructor for a native file job. Running the job calls `use` with the same arguments. */
function promiseJob(use: (...args: any[]) => Promise<readonly unknown[]>): (...args: unknown[]) => object {
  return (...args) => ({
    run(this: Job) {
      use(...args).then(
        (results) => this.ondone(null, ...results),
        (error: unknown) => this.ondone(error),
      );
    },
  });
}

async function withFile<Result>(
  opening: Promise<FileHandle>,
  use: (handle: FileHandle) => Promise<Result>,
): Promise<Result> {
  const handle = await opening;
  try {
    return await use(handle);
  } finally {
    await handle.close();
  }
}

const JOBS = [
  {
    name: 'ReadFileJob',
    run: runRead,
    // A descriptor of -1 tells Node.js that the file is already closed.
    create: promiseJob((file, flags) =>
      withFile(fs.promises.open(file, flags), async (handle) => [await handle.readFile(), -1]),
    ),
  },
  {
    name: 'WriteFileJob',
    run: runWrite,
    create: promiseJob((file, flags, mode, data) =>
      withFile(fs.promises.open(file, flags, mode), async (handle) => [await handle.writeFile(data)]),
    ),
  },
];

/**
 * Replacements for Node's native file job classes, each paired with the object to patch. Their `run` method is replaced
 * too, because `node:fs` saved references to the original classes when it loaded.
 */
export const SIMULATED_FILE_JOBS = JOBS.flatMap(({ name, run, create }) => {
  const Native = fileBinding[name] as any;
  if (Native === undefined) return [];
  const nativeRun = Native.prototype.run as AnyFunction;
  const Simulated = new Proxy(Native, {
    construct: (target, args) => (findFileOwner() === null ? new target(...args) : create(...args)),
  });
  const methods = {
    // Earlier releases of Node.js 26 pass the file here too.
    run(this: Job, ...args: unknown[]): unknown {
      if (findFileOwner() === null) return nativeRun.apply(this, args);
      return starting === undefined ? notSimulated(`Node's native ${name}`)() : run(this, starting);
    },
  };
  return [[fileBinding as object, { [name]: Simulated }] as const, [Native.prototype as object, methods] as const];
});
