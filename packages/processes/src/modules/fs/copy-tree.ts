/** `fs.cp` and `fs.cpSync`, reimplemented because some Node.js versions bypass the binding in `file-binding.ts`. */
import type { CopyOptions, Stats } from 'node:fs';
import path from 'node:path/posix';
import { runInThreadPool } from '../../bindings/fs/file-binding.ts';
import { fs } from '../../bindings/linux-modules.ts';
import { checkType, codedError } from '../../errors/argument-errors.ts';
import { fileError } from '../../errors/system-error.ts';
import type { Guest } from '../../guest/guest.ts';
import { textOf } from '../../paths/paths.ts';

type Options = CopyOptions;

/** Yields each source and target path before copying. The caller passes back whether to copy that entry. */
type Copying = Generator<readonly [from: string, to: string], void, boolean>;

export function copyTree(source: string | URL, target: string | URL, options: Options = {}): void {
  const copying = copy(textOf(source), textOf(target), checkOptions(options));
  let step = copying.next();
  while (step.done !== true) {
    const isWanted = options.filter === undefined || options.filter(...step.value);
    if (isWanted instanceof Promise)
      throw codedError(
        'ERR_INVALID_RETURN_VALUE',
        'Expected boolean to be returned from the "filter" function',
        TypeError,
      );
    step = copying.next(isWanted);
  }
}

/** The asynchronous version of `copyTree`, which also accepts an async filter. */
export async function copyTreeLater(
  guest: Guest,
  source: string | URL,
  target: string | URL,
  options: Options = {},
): Promise<void> {
  const copying = copy(textOf(source), textOf(target), checkOptions(options));
  let step = copying.next();
  while (step.done !== true) {
    const isWanted = options.filter === undefined || (await options.filter(...step.value));
    step = await runInThreadPool(guest, () => copying.next(isWanted));
  }
}

const SWITCHES = ['dereference', 'errorOnExist', 'force', 'preserveTimestamps', 'recursive', 'verbatimSymlinks'];

function checkOptions(options: Options): Options {
  checkType('options', options, 'object');
  for (const name of SWITCHES) if (name in options) checkType(`options.${name}`, Reflect.get(options, name), 'boolean');
  if (options.dereference !== true || options.verbatimSymlinks !== true) return options;
  const message = 'Option "dereference" cannot be used in combination with option "verbatimSymlinks"';
  throw codedError('ERR_INCOMPATIBLE_OPTION_PAIR', message, TypeError);
}

function copyError(code: string, name: string, nodeCode = `ERR_FS_CP_${code}`): Error {
  return Object.assign(fileError(code, 'cp', { path: name }), { code: nodeCode });
}

function* copy(from: string, to: string, options: Options): Copying {
  if (!(yield [from, to])) return;
  if (`${path.resolve(to)}/`.startsWith(`${path.resolve(from)}/`)) throw copyError('EINVAL', to);
  const status = options.dereference === true ? fs.statSync(from) : fs.lstatSync(from);
  if (fs.statSync(to, { throwIfNoEntry: false })?.isDirectory() === !status.isDirectory() && !status.isSymbolicLink())
    throw status.isDirectory()
      ? copyError('EISDIR', to, 'ERR_FS_CP_DIR_TO_NON_DIR')
      : copyError('ENOTDIR', to, 'ERR_FS_CP_NON_DIR_TO_DIR');
  if (!status.isDirectory()) return copyEntry(from, to, status, options);
  if (options.recursive !== true) throw copyError('EISDIR', from, 'ERR_FS_EISDIR');
  const isNew = fs.mkdirSync(to, { recursive: true }) !== undefined;
  for (const name of fs.readdirSync(from)) yield* copy(path.join(from, name), path.join(to, name), options);
  if (isNew) fs.chmodSync(to, status.mode);
}

function copyEntry(from: string, to: string, status: Stats, options: Options): void {
  const { force = true, errorOnExist = false, verbatimSymlinks = false, mode = 0 } = options;
  fs.mkdirSync(path.dirname(to), { recursive: true });
  if (!force && fs.existsSync(to)) {
    if (errorOnExist) throw copyError('EEXIST', to);
    return;
  }
  fs.rmSync(to, { force: true });
  if (status.isSymbolicLink()) {
    const target = fs.readlinkSync(from);
    fs.symlinkSync(verbatimSymlinks ? target : path.resolve(path.dirname(from), target), to);
    return;
  }
  fs.copyFileSync(from, to, mode);
  if (options.preserveTimestamps === true) fs.utimesSync(to, status.atime, status.mtime);
}
