/** Runs inside the test process to send the requests for `serialRuns` and take snapshots of the resulting data. */
import type { Guest } from '@barksim/processes';
import { findAcceptEntry, MILLISECOND, MINUTE, SECOND, type Micros, type NodeId, type Rule } from '@barksim/sim-core';
import { isWriteRoute, mayBeSuccess, outcomeOfReply, type HttpState } from '@barksim/wire';
import { routeOf } from '../recorded-requests/routes.ts';
import { sleep, waitAtMost } from '../watch/waiting.ts';
import type { PlannedStep } from '../workload/planned-steps.ts';
import type { TesterOptions } from '../workload/test-contract.ts';
import { isRefusal, judge, RULE_OF_MODE } from './judge.ts';
import { RequestGate, type WrittenRequest } from './request-gate.ts';
import {
  BODIES,
  mapExpectation,
  ScriptProblem,
  SETTLE_MICROS,
  sidesOf,
  snapshotsOf,
  type Example,
  type Reply,
  type Script,
  type ScriptProbe,
  type ScriptResult,
  type Sending,
  type SurveyedRequest,
} from './script.ts';
import { noteFailedRace, prepareSnapshots, readSnapshot, readWithExpiring } from './snapshots/read-snapshot.ts';
import { findSecretCells, findSecretNames, restoreCells, restoreName } from './snapshots/secret-cells.ts';
import { cellOfText, FINAL_READS, type Row, type Snapshot } from './snapshots/snapshot.ts';

const STEP_LIMIT_MICROS: Micros = MINUTE;
const PAUSE_MICROS: Micros = 200 * MILLISECOND;
/** How many times to retry reading a node's data, once per second. */
const READ_RETRIES = 20;
const MAX_READS = 16;
/** The maximum time to wait after the last step, to detect data that changes on its own, such as from a cron job. */
const MAX_IDLE_MICROS: Micros = MINUTE;

/** A `Script` together with the scenario options needed to execute it, as plain data. */
export interface ScriptOptions extends Script {
  /** The scenario's `rules.accept`. */
  readonly accept: Readonly<Record<string, string>>;
  readonly stubs: readonly NodeId[];
  /** The enabled rules that compare this run with runs that send one request at a time. */
  readonly rules: readonly Rule[];
}

export interface ScriptedTesterOptions extends TesterOptions {
  /** If set, the test process executes this instead of the workload and the final check. */
  readonly script?: ScriptOptions;
}

/** Runs a step, ignoring any error. */
type CallStep = (step: PlannedStep) => Promise<void>;

export class ScriptPlayer {
  readonly #guest: Guest;
  readonly #script: ScriptOptions;
  readonly #callStep: CallStep;
  readonly #gate: RequestGate;

  /** Starts intercepting the test's requests, so it must run before the scenario's `setup`. */
  constructor(guest: Guest, script: ScriptOptions, callStep: CallStep) {
    this.#guest = guest;
    this.#script = script;
    this.#callStep = callStep;
    this.#gate = new RequestGate(guest, script.stubs);
    prepareSnapshots(guest, script);
  }

  async play(): Promise<void> {
    const { sending, expected, rules } = this.#script;
    const probe: ScriptProbe = this.#guest.probe;
    const result = await (sending === undefined ? this.#survey() : this.#try(sending)).catch((error: unknown) => {
      if (error instanceof ScriptProblem) return error;
      throw error;
    });
    probe.watchScript?.(result);
    if (sending === undefined || expected === undefined || !rules.includes(RULE_OF_MODE[sending.mode])) return;
    if (result instanceof ScriptProblem) return probe.giveUp(RULE_OF_MODE[sending.mode], result.message);
    if (expected.serial.length === 0) return probe.giveUp(RULE_OF_MODE[sending.mode], expected.how);
    const known = snapshotsOf(result);
    const restored = mapExpectation(
      expected,
      (snapshot) => restoreCells(snapshot, known),
      (name) => restoreName(name, known),
    );
    const { mask } = this.#guest;
    const accepts = (title: string): boolean => findAcceptEntry(this.#script, mask(title), mask) !== undefined;
    const { finding, accepted } = judge(sending, result, restored, accepts);
    for (const each of accepted) probe.report(each);
    const about = sending.mode === 'race' ? [{ type: 'race', startMicros: result.startMicros }] : undefined;
    if (finding !== undefined) probe.report({ ...finding, about });
  }

  async #survey(): Promise<ScriptResult> {
    const { prefix, variant } = this.#script;
    const surveyed: SurveyedRequest[] = [];
    // Let the services settle, so that their startup calls aren't attributed to the first request.
    await sleep(this.#guest, SETTLE_MICROS);
    const initial = await this.#readNodes();
    let state = initial;
    for (const step of prefix) {
      const requests = await this.#surveyStep(step, state);
      surveyed.push(...requests);
      state = requests[0]?.settled ?? state;
    }
    const endMicros = this.#nowMicros;
    const result = {
      surveyed,
      initial,
      state,
      replies: [],
      routes: [],
      startMicros: endMicros,
      firstMicros: 0,
      endMicros,
    };
    if (variant === 1) return result;
    await sleep(this.#guest, Math.min(endMicros, MAX_IDLE_MICROS));
    return { ...result, afterIdling: await this.#readNodes() };
  }

  /** Runs a step, taking snapshots between its requests and afterward. `earlier` is the data before the step. */
  async #surveyStep(step: PlannedStep, earlier: Snapshot): Promise<SurveyedRequest[]> {
    const starts = new Map<HttpState, Snapshot>();
    this.#gate.onBegin = (http) => void starts.set(http, starts.size === 0 ? earlier : this.#read());
    const written = await this.#runStep(step);
    this.#gate.onBegin = undefined;
    if (written.length === 0) return [];
    await sleep(this.#guest, SETTLE_MICROS);
    const settled = await this.#readNodes();
    const dataAt = (request: WrittenRequest | undefined): Snapshot | undefined => {
      const state = request && starts.get(request.http);
      return state && Object.keys(state.unreadable).length === 0 ? state : undefined;
    };
    return written.map(({ http: { status = 0 }, ...request }, at) => {
      const before = dataAt(written[at]) ?? earlier;
      const after = dataAt(written[at + 1]) ?? settled;
      const route = this.#guest.mask(routeOf(request.request));
      const isAccepted = status > 0 && mayBeSuccess({ status });
      return { ...request, step, route, status, isAccepted, before, after, settled };
    });
  }

  async #try(sending: Sending): Promise<ScriptResult> {
    const { mode, order, waitMicros, leadMicros = waitMicros } = sending;
    // Take this snapshot in every mode, because its queries affect the run.
    const initial = this.#read();
    const { requests, reads } = await this.#prepare(sending);
    const startMicros = Math.ceil((this.#nowMicros + SETTLE_MICROS) / SECOND) * SECOND;
    const until = (micros: Micros): Promise<void> => sleep(this.#guest, startMicros + micros - this.#nowMicros);
    const replies: Reply[] = [];
    const bodies: Record<string, Row[]> = {};
    let firstMicros = waitMicros;
    let firstReplyMicros: Micros | undefined;
    const [first, second] = sidesOf(order);
    const send = async (example: number): Promise<void> => {
      const at = replies.push({ example, status: 0, isAccepted: false }) - 1;
      const reply = await this.#gate
        .send(requests[example]!, requests.length > 1 ? Math.min(example, 1) : at)
        .catch(() => undefined);
      if (reply !== undefined) {
        const { route, writingStatus } = sending.examples[example]!;
        const { status } = reply;
        replies[at] = {
          example,
          status,
          isAccepted: mayBeSuccess(reply) || (status === writingStatus && outcomeOfReply(reply) === 'refusal'),
        };
        if (mayBeSuccess(reply)) (bodies[route] ??= []).push({ body: cellOfText(reply.body) });
      }
      if (at === 0) firstReplyMicros = this.#nowMicros;
      if (at === first.length - 1) firstMicros = this.#nowMicros - startMicros;
    };
    const sendAll = async (side: readonly number[]): Promise<void> => {
      if (leadMicros === 0) await Promise.all(side.map(send));
      else for (const example of side) await send(example);
    };
    await until(0);
    this.#guest.note(() => 'the trial starts');
    void sendAll(first);
    await until(leadMicros);
    const retries = mode === 'fault' && !replies.some((reply) => reply.isAccepted || isRefusal(reply));
    // Skip this snapshot if state is observed through read requests, because they could affect later ones.
    const beforeRetry = retries && sending.reads === undefined ? await this.#readNodes() : undefined;
    if (mode !== 'fault' || retries) void sendAll(second);
    await until(2 * waitMicros);
    if (mode === 'race' && replies.some(({ status }) => status >= 500)) noteFailedRace(this.#guest);
    const known = {
      replies: [...replies],
      bodies: { nodes: { [BODIES]: { ...bodies } }, unreadable: {} },
      routes: this.#guest.mask(requests.map(({ request }) => routeOf(request))),
      surveyed: [],
      startMicros,
      firstMicros,
      firstReplyMicros,
      ...(beforeRetry && { beforeRetry }),
    };
    const result = { ...known, state: await this.#readState(reads), endMicros: this.#nowMicros };
    if (mode !== 'serial') return result;
    const cells = snapshotsOf(result).flatMap((each) => findSecretCells(each, this.#guest.mask));
    const names = snapshotsOf(result).flatMap((each) => findSecretNames(each, this.#guest.mask));
    return { ...result, initial, secrets: { cells, names } };
  }

  /** Runs the preparatory steps, then the steps under test, intercepting their requests to send them later. */
  async #prepare({ examples, reads }: Sending): Promise<Record<'requests' | 'reads', WrittenRequest[]>> {
    for (const step of this.#script.prefix) await this.#runStep(step);
    const requests: WrittenRequest[] = [];
    for (const example of examples) {
      const caught = await this.#catch(example);
      if (caught === undefined)
        throw new ScriptProblem(`the step '${example.step.name}' does not send ${example.route} again`, example);
      requests.push(caught);
    }
    for (const example of reads ?? []) await this.#catch(example);
    this.#gate.close();
    const all = reads === undefined ? [] : this.#gate.written.filter(({ request }) => !isWriteRoute(routeOf(request)));
    const distinct = new Map(all.map((each) => [JSON.stringify([each.origin, each.request]), each]));
    return { requests, reads: [...distinct.values()].slice(-MAX_READS) };
  }

  async #runStep(step: PlannedStep): Promise<WrittenRequest[]> {
    const { length } = this.#gate.written;
    this.#gate.open();
    await waitAtMost(this.#guest, this.#callStep(step), STEP_LIMIT_MICROS);
    await sleep(this.#guest, PAUSE_MICROS);
    return this.#gate.written.slice(length);
  }

  async #catch(example: Example): Promise<WrittenRequest | undefined> {
    let caught: WrittenRequest | undefined;
    const catching = this.#gate.catch(example).then((request) => (caught = request));
    await waitAtMost(this.#guest, Promise.race([catching, this.#callStep(example.step)]), STEP_LIMIT_MICROS);
    return caught;
  }

  async #readState(reads: readonly WrittenRequest[]): Promise<Snapshot> {
    const state = await this.#readNodes();
    const replies: Record<string, Row[]> = {};
    for (const read of reads) {
      let reply = { status: 0, body: '' };
      const sent = this.#gate.send(read).then(
        (got) => (reply = got),
        () => {},
      );
      await waitAtMost(this.#guest, sent, SETTLE_MICROS);
      const row = {
        target: read.request.target,
        status: reply.status,
        body: mayBeSuccess(reply) ? cellOfText(reply.body) : null,
      };
      (replies[routeOf(read.request)] ??= []).push(row);
    }
    return reads.length === 0 ? state : { ...state, nodes: { ...state.nodes, [FINAL_READS]: replies } };
  }

  /** Takes a snapshot, retrying until all nodes are readable. It isn't redacted, as that could skew comparisons. */
  async #readNodes(): Promise<Snapshot> {
    for (let retries = 0; ; retries += 1) {
      const state = this.#read();
      const [unreadable] = Object.entries(state.unreadable);
      if (unreadable === undefined) return state;
      if (retries === READ_RETRIES) throw new ScriptProblem(`cannot read the data on ${unreadable.join(': ')}`);
      await sleep(this.#guest, SECOND);
    }
  }

  #read(): Snapshot {
    return this.#script.sending === undefined ? readWithExpiring(this.#guest) : readSnapshot(this.#guest);
  }

  get #nowMicros(): Micros {
    return this.#guest.clock.eventMicros;
  }
}
