/** Builds a `RunActivity` from a run's trace. */
import type {
  ActivityListener,
  CallPlaces,
  OutputRecord,
  OwnExit,
  ReportedViolation,
  TraceLine,
} from '@barksim/sim-core';
import { ACTIVITY_KINDS, type World } from '@barksim/sim-core/internal';
import type { CallBodies, CallEnd, CallStart, CallUpdate, ConnectionStep } from '@barksim/wire';
import type {
  EventMoment,
  OutputLine,
  RunActivity,
  RunCall,
  RunConnection,
  RunCrash,
  RunExit,
} from './run-activity.ts';
import { factOf } from './trace-facts.ts';

/**
 * Trace lines are numbered within each event. The optional `ACTIVITY_KINDS` lines advance the number by this tiny
 * amount instead of 1, so that other lines get the same numbers with or without them.
 */
const ACTIVITY_STEP = 2 ** -14;

export class ActivityCollector implements ActivityListener {
  /** How many times a process has asked whether to capture a stack trace, whatever the answer was. */
  originCount = 0;
  readonly #wantsOrigin: ActivityListener['wantsOrigin'];
  readonly #violation: ReportedViolation | undefined;
  readonly #calls = new Map<string, RunCall>();
  readonly #bodies = new Map<string, () => CallBodies>();
  readonly #connections = new Map<number, RunConnection & { readonly calls: string[] }>();
  readonly #output: OutputLine[] = [];
  readonly #crashes: RunCrash[] = [];
  readonly #exits: RunExit[] = [];
  /** Server-assigned transaction numbers, keyed by server name and batch id. */
  readonly #transactions = new Map<string, number>();
  #lastIndex = 0;
  #position = 0;
  #holdings: RunActivity['holdings'];

  constructor(violation?: ReportedViolation, wantsOrigin?: ActivityListener['wantsOrigin']) {
    this.#violation = violation;
    this.#wantsOrigin = wantsOrigin;
  }

  wantsOrigin(eventIndex: number): boolean {
    this.originCount += 1;
    return this.#wantsOrigin?.(eventIndex) ?? true;
  }

  trace(line: TraceLine): void {
    const { i: eventIndex, atMicros, kind, type, node = '', data } = line;
    if (eventIndex !== this.#lastIndex) {
      this.#lastIndex = eventIndex;
      this.#position = 0;
    }
    this.#position = ACTIVITY_KINDS.has(kind) ? this.#position + ACTIVITY_STEP : Math.floor(this.#position) + 1;
    const moment = { eventIndex, atMicros, position: this.#position };
    if (kind === 'output') this.#output.push({ ...moment, node, ...(data as OutputRecord) });
    if (kind === 'connection') this.#addStep(node, moment, data as ConnectionStep);
    if (kind === 'own-exit') this.#exits.push({ ...moment, node, ...(data as OwnExit) });
    if (kind === 'crash')
      this.#crashes.push({
        ...moment,
        node,
        loss: type as RunCrash['loss'],
        ...(data as Pick<RunCrash, 'files' | 'survives'>),
      });
    const executed = factOf(line, 'statement');
    if (executed?.session.transaction !== undefined)
      this.#transactions.set(`${node} ${executed.batch.id}`, executed.session.transaction);
    if (kind !== 'call') return;
    const { id, readBodies, firstBatch, ...facts } = data as CallUpdate & CallPlaces;
    if (readBodies !== undefined) return void this.#bodies.set(id, readBodies);
    if (facts.handlerPlaces !== undefined && eventIndex > (this.#violation?.eventIndex ?? Infinity)) return;
    if (type === 'start') return void this.#calls.set(id, { ...(data as CallStart), node, start: moment });
    const call = this.#calls.get(id)!;
    if (firstBatch !== undefined) {
      // A proxy doesn't assign transaction numbers.
      const transaction = this.#transactions.get(`${call.target} ${firstBatch}`);
      if (transaction !== undefined) this.#calls.set(id, { ...call, transaction });
    } else if (type === 'end') this.#calls.set(id, { ...call, end: { ...moment, ...(facts as Omit<CallEnd, 'id'>) } });
    else this.#calls.set(id, { ...call, ...facts, ...(type === 'arrival' && { arrival: moment }) });
  }

  #addStep(node: string, moment: EventMoment, step: ConnectionStep): void {
    const { id } = step;
    if (step.type === 'start')
      return void this.#connections.set(id, { id, node, target: step.target, start: moment, calls: [] });
    const known = this.#connections.get(id)!;
    if (step.type === 'call') known.calls.push(step.call);
    else if (step.type === 'request') this.#connections.set(id, { ...known, lastRequest: step.call });
    else if (step.type === 'drop') this.#connections.set(id, { ...known, dropped: { ...moment, isBusy: step.isBusy } });
    else if (step.type === 'open') this.#connections.set(id, { ...known, opened: moment });
    else if (step.type === 'process-end')
      this.#connections.set(id, { ...known, processEnds: { ...known.processEnds, [step.side]: moment } });
    else this.#connections.set(id, { end: { ...moment, ...(step.cause && { cause: step.cause }) }, ...known });
  }

  /** Call this after each event. */
  onWorld(world: World): void {
    if (world.eventCount === this.#violation?.eventIndex) this.#holdings = listHoldings(world, this.#violation);
  }

  /** Call this once, after the run. */
  finish(): RunActivity {
    const calls = [...this.#calls.values()].map((call) => ({ ...call, ...this.#bodies.get(call.id)?.() }));
    const holdings = this.#holdings;
    return {
      calls,
      connections: [...this.#connections.values()],
      output: this.#output,
      crashes: this.#crashes,
      exits: this.#exits,
      ...(holdings && { holdings }),
    };
  }
}

function listHoldings(
  { nodes, view, results: { secrets } }: World,
  { atMicros }: ReportedViolation,
): RunActivity['holdings'] {
  const stateOf = (id: number): unknown => (view.isUp(id) ? view.stateOf(id) : undefined);
  const entries = nodes.flatMap(({ id, name, isUp, nodeKind: { inspector } }) => {
    // Use the violation's time, because a check at the end of the run happens after the last event.
    const nowMicros = view.monotonicClockOf(id) + atMicros - view.nowMicros;
    const holdings = isUp ? inspector.holdingsOf?.(view.stateOf(id), nowMicros, stateOf) : undefined;
    return holdings === undefined ? [] : [[name, holdings] as const];
  });
  return secrets.mask(Object.fromEntries(entries));
}
