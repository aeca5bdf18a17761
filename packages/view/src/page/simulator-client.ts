/** The UI's async interface to the simulator, backed by either a web worker or precomputed runs. */
import type { PrecomputedRun, ShownRun } from './page-content.ts';
import type { Simulator, SimulatorReply, SimulatorCall } from '../simulator/simulator.ts';

type Promised<Method> = Method extends (...args: infer Args) => infer Result
  ? (...args: Args) => Promise<Result>
  : never;

type Methods = { readonly [Name in keyof Simulator]: Promised<Simulator[Name]> };

export interface SimulatorClient extends Methods {
  /** Whether the page includes the simulator, which lets the user modify a run. */
  readonly canBranch: boolean;
}

/** Returns a client that serves precomputed runs instead of executing them. */
export function showPrecomputed(runs: readonly ShownRun[]): SimulatorClient {
  const precomputedOf = (id: number): PrecomputedRun => runs[id]!.precomputed!;
  return {
    canBranch: false,
    async open(saved) {
      const id = runs.findIndex((run) => run.saved === saved);
      return { id, ...precomputedOf(id) };
    },
    async describe(id, event) {
      const { details, fields } = precomputedOf(id);
      const empty = { index: event, changes: [], reasons: [], disk: [], nodes: [] };
      const found = details.find(({ index }) => index === event) ?? empty;
      return fields !== undefined && event >= fields.first ? { ...found, fields: fields.tables } : found;
    },
    branch: rejectCall,
    save: rejectCall,
  };
}

function rejectCall(): Promise<never> {
  return Promise.reject(new Error('this page does not include the simulator'));
}

/** Starts the simulator in a web worker and returns a client for it. */
export function startSimulator(code: string): SimulatorClient {
  const worker = new Worker(URL.createObjectURL(new Blob([code], { type: 'text/javascript' })));
  const pending = new Map<number, { resolve: (result: any) => void; reject: (error: Error) => void }>();
  worker.onerror = ({ message }) => {
    for (const { reject } of pending.values()) reject(new Error(message));
    pending.clear();
  };
  worker.onmessage = ({ data: { id, result, error } }: MessageEvent<SimulatorReply>) => {
    const call = pending.get(id);
    pending.delete(id);
    if (error === undefined) call?.resolve(result);
    else call?.reject(new Error(error));
  };
  let lastId = 0;
  const call =
    (name: keyof Simulator) =>
    (...args: readonly unknown[]): Promise<any> =>
      new Promise((resolve, reject) => {
        lastId += 1;
        pending.set(lastId, { resolve, reject });
        worker.postMessage({ id: lastId, name, args } satisfies SimulatorCall);
      });
  return {
    canBranch: true,
    open: call('open'),
    describe: call('describe'),
    branch: call('branch'),
    save: call('save'),
  };
}
