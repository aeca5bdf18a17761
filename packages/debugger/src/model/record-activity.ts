/** Builds the activity of a run from its trace. */
import type { CallPlaces, OutputRecord, OwnExit, ReportedViolation, Timeline, TraceLine } from '@barksim/sim-core';
import type { CallBodies, CallEnd, CallStart, CallUpdate } from '@barksim/wire';
import type { World } from '@barksim/sim-core/internal';
import type { CrashedFile, OutputLine, RunActivity, RunCall, RunCrash, RunExit } from './run-activity.ts';
import { factOf } from './trace-facts.ts';

const ACTIVITY_KINDS: ReadonlySet<string> = new Set(['call', 'output', 'own-exit', 'crash']);
/** The fraction that each of these lines adds to `position`. Other traces lack them, and count only the ordinary lines. */
const ACTIVITY_STEP = 2 ** -14;

/** Executes the run once more. A run of state machines has no activity. */
export function recordActivity(timeline: Pick<Timeline, 'traceActivity'>, violation?: ReportedViolation): RunActivity {
  const calls = new Map<string, RunCall>();
  const bodies = new Map<string, () => CallBodies>();
  const output: OutputLine[] = [];
  const crashes: RunCrash[] = [];
  const exits: RunExit[] = [];
  /** The numbers that servers have given to transactions, by the server and each of their batches. */
  const transactions = new Map<string, number>();
  let [lastIndex, position] = [0, 0];
  let holdings: RunActivity['holdings'];
  const trace = (line: TraceLine): void => {
    const { i: eventIndex, atMicros, kind, type, node = '', data } = line;
    if (eventIndex !== lastIndex) [lastIndex, position] = [eventIndex, 0];
    position = ACTIVITY_KINDS.has(kind) ? position + ACTIVITY_STEP : Math.floor(position) + 1;
    const moment = { eventIndex, atMicros, position };
    if (kind === 'output') output.push({ ...moment, node, ...(data as OutputRecord) });
    if (kind === 'own-exit') exits.push({ ...moment, node, ...(data as OwnExit) });
    if (kind === 'crash')
      crashes.push({ ...moment, node, loss: type as RunCrash['loss'], files: data as CrashedFile[] });
    const executed = factOf(line, 'statement');
    if (executed?.session.transaction !== undefined)
      transactions.set(`${node} ${executed.batch.id}`, executed.session.transaction);
    if (kind !== 'call') return;
    const { id, readBodies, firstBatch, ...facts } = data as CallUpdate & CallPlaces;
    if (readBodies !== undefined) return void bodies.set(id, readBodies);
    if (facts.handlerPlaces !== undefined && eventIndex > (violation?.eventIndex ?? Infinity)) return;
    if (type === 'start') return void calls.set(id, { ...(data as CallStart), node, start: moment });
    const call = calls.get(id)!;
    if (firstBatch !== undefined) {
      // A proxy gives no numbers.
      const transaction = transactions.get(`${call.target} ${firstBatch}`);
      if (transaction !== undefined) calls.set(id, { ...call, transaction });
    } else if (type === 'end') calls.set(id, { ...call, end: { ...moment, ...(facts as Omit<CallEnd, 'id'>) } });
    else calls.set(id, { ...call, ...facts, ...(type === 'arrival' && { arrival: moment }) });
  };
  timeline.traceActivity(trace, (world) => {
    if (world.eventCount === violation?.eventIndex) holdings = listHoldings(world, violation);
  });
  for (const [id, read] of bodies) calls.set(id, { ...calls.get(id)!, ...read() });
  return { calls: [...calls.values()], output, crashes, exits, ...(holdings && { holdings }) };
}

function listHoldings({ nodes, view, secrets }: World, { atMicros }: ReportedViolation): RunActivity['holdings'] {
  const stateOf = (id: number): unknown => (view.isUp(id) ? view.stateOf(id) : undefined);
  const entries = nodes.flatMap(({ id, name, isUp, nodeKind: { inspector } }) => {
    // A check at the end of the run is later than the last event.
    const nowMicros = view.monotonicClockOf(id) + atMicros - view.nowMicros;
    const holdings = isUp ? inspector.holdingsOf?.(view.stateOf(id), nowMicros, stateOf) : undefined;
    return holdings === undefined ? [] : [[name, holdings] as const];
  });
  return secrets.mask(Object.fromEntries(entries));
}
