/** Models what the gateways guarantee to WebDAV clients: each request takes effect atomically on a single file tree. */
import { IMPOSSIBLE, isPending, type Specification } from 'barksim/protocols';

export const DIRECTORY = 'directory';
/** Stands for both 201 and 204, because the gateway chooses between them before it makes the change. */
export const DONE = 'done';

/** Maps each path to `DIRECTORY`, or to a string that identifies the file's contents. */
type Tree = Readonly<Record<string, string>>;

export type Method = 'GET' | 'PROPFIND' | 'PUT' | 'MKCOL' | 'DELETE' | 'MOVE' | 'COPY';

/** An operation's arguments. */
export interface Request {
  readonly path: string;
  readonly to?: string;
  readonly content?: string;
  /** Whether to send `Overwrite: F` or `If-None-Match: *`. */
  readonly onlyIfNew?: boolean;
  /** If set, the client sends `If-Match` with the ETag that it received for this content. */
  readonly onlyIfContent?: string;
}

/** An operation's result is `DONE`, an HTTP error status or, for a read, the entry at the path. */
export const treeModel: Specification<Tree> = {
  name: 'tree',
  functions: ['GET', 'PROPFIND', 'PUT', 'MKCOL', 'DELETE', 'MOVE', 'COPY'] satisfies Method[],
  initial: {},
  apply(tree, operation) {
    const method = operation.f as Method;
    const request = operation.value as Request;
    if (isRead(method))
      return isPending(operation) || operation.result === (tree[request.path] ?? 404) ? tree : IMPOSSIBLE;
    const refusals = refusalsOf(tree, method, request);
    if (isPending(operation)) return refusals.length > 0 ? tree : change(tree, method, request);
    if (operation.result === DONE) return refusals.length > 0 ? IMPOSSIBLE : change(tree, method, request);
    // `If-Match` can fail even if the content matches, because a copy has a different ETag.
    const mayDiffer = operation.result === 412 && request.onlyIfContent !== undefined;
    return mayDiffer || refusals.includes(operation.result as number) ? tree : IMPOSSIBLE;
  },
  isObserver: (operation) => isRead(operation.f as Method) || (!isPending(operation) && operation.result !== DONE),
  describeState: (tree) => JSON.stringify(tree),
};

export function isRead(method: Method): boolean {
  return method === 'GET' || method === 'PROPFIND';
}

/** Returns every error status that applies to the request. If there are any, the change must not happen. */
function refusalsOf(tree: Tree, method: Method, { path, to = path, onlyIfNew, onlyIfContent }: Request): number[] {
  const parent = to.slice(0, to.lastIndexOf('/'));
  const lacksParent = method !== 'DELETE' && parent !== '' && !(parent in tree);
  const hasSource = method === 'MOVE' || method === 'COPY';
  const reasons: [status: number, applies: boolean][] = [
    [404, (hasSource || method === 'DELETE') && !(path in tree)],
    // The master returns the same error for a missing source and a missing parent.
    [404, hasSource && lacksParent],
    [405, method === 'MKCOL' && path in tree],
    [409, lacksParent],
    [409, method === 'DELETE' && Object.keys(tree).some((other) => other.startsWith(`${path}/`))],
    [412, onlyIfNew === true && to in tree],
    [412, onlyIfContent !== undefined && tree[path] !== onlyIfContent],
  ];
  return reasons.filter(([, applies]) => applies).map(([status]) => status);
}

function change(tree: Tree, method: Method, { path, to, content }: Request): Tree {
  if (method === 'PUT' || method === 'MKCOL') return { ...tree, [path]: content ?? DIRECTORY };
  const after = { ...tree };
  for (const [other, entry] of Object.entries(tree)) {
    if (other !== path && !other.startsWith(`${path}/`)) continue;
    if (method !== 'COPY') delete after[other];
    if (to !== undefined) after[to + other.slice(path.length)] = entry;
  }
  return after;
}
