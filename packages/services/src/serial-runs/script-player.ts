/** Carries out a script, as code of the test process. */
import type { Guest } from '@barksim/processes';
import { MILLISECOND, MINUTE, SECOND, type Micros, type NodeId, type Rule } from '@barksim/sim-core';
import { isWriteRoute, mayBeSuccess } from '@barksim/wire';
import { routeOf } from '../recorded-requests/routes.ts';
import type { PlannedStep } from '../workload/planned-steps.ts';
import type { TesterOptions } from '../workload/test-contract.ts';
import { isRefusal, judge, RULE_OF_MODE } from './judge.ts';
import { RequestGate, type WrittenRequest } from './request-gate.ts';
import {
  BODIES,
  mapSnapshots,
  SETTLE_MICROS,
  snapshotsOf,
  type Example,
  type Reply,
  type Script,
  type ScriptProbe,
  type ScriptResult,
  type Sending,
  type SurveyedRequest,
} from './script.ts';
import { changedTables } from './snapshots/compare.ts';
import { noteFailedRace, prepareSnapshots, readSnapshot } from './snapshots/read-snapshot.ts';
import { findSecretCells, restoreCells } from './snapshots/secret-cells.ts';
import { cellOfText, type Row, type Snapshot } from './snapshots/snapshot.ts';

const STEP_LIMIT_MICROS: Micros = MINUTE;
const PAUSE_MICROS: Micros = 200 * MILLISECOND;
/** A node that cannot be read gets this many further tries, one per second. */
const READ_RETRIES = 20;
const MAX_READS = 16;

/** A script, with what the scenario adds to it. Plain data. */
export interface ScriptOptions extends Script {
  readonly ignore: readonly string[];
  readonly stubs: readonly NodeId[];
  /** The rules of serial runs that are on. */
  readonly rules: readonly Rule[];
}

export interface ScriptedTesterOptions extends TesterOptions {
  /** Replaces the steps and the final check. */
  readonly script?: ScriptOptions;
}

export interface StepRunner {
  /** Never rejects. */
  run(step: PlannedStep): Promise<void>;
  sleep(micros: Micros): Promise<void>;
  waitAtMost(work: Promise<unknown>, micros: Micros): Promise<boolean>;
}

/** Ends a script without a result. */
class ScriptProblem extends Error {}

export class ScriptPlayer {
  readonly #guest: Guest;
  readonly #script: ScriptOptions;
  readonly #steps: StepRunner;
  readonly #gate: RequestGate;

  /** Call this before the setup. */
  constructor(guest: Guest, script: ScriptOptions, steps: StepRunner) {
    this.#guest = guest;
    this.#script = script;
    this.#steps = steps;
    this.#gate = new RequestGate(guest, script.stubs);
    prepareSnapshots(guest, script);
  }

  async play(): Promise<void> {
    const { sending, expected, ignore, rules } = this.#script;
    const probe: ScriptProbe = this.#guest.probe;
    const result = await (sending === undefined ? this.#survey() : this.#try(sending)).catch((error: unknown) => {
      if (error instanceof ScriptProblem) return error.message;
      throw error;
    });
    probe.watchScript?.(result);
    if (sending === undefined || expected === undefined || !rules.includes(RULE_OF_MODE[sending.mode])) return;
    if (typeof result === 'string') return probe.giveUp(RULE_OF_MODE[sending.mode], result);
    if (expected.serial.length === 0) return probe.giveUp(RULE_OF_MODE[sending.mode], expected.how);
    const restore = (snapshot: Snapshot): Snapshot => restoreCells(snapshot, snapshotsOf(result));
    const serial = expected.serial.map((each) => mapSnapshots(each, restore));
    const finding = judge(sending, result, { ...expected, serial }, ignore);
    const about = sending.mode === 'race' ? [{ type: 'race', startMicros: result.startMicros }] : undefined;
    if (finding !== undefined) probe.report({ ...finding, about });
  }

  async #survey(): Promise<ScriptResult> {
    const { prefix, ignore } = this.#script;
    const surveyed: SurveyedRequest[] = [];
    // The calls that a service makes after its start must not count as those of the first request.
    await this.#steps.sleep(SETTLE_MICROS);
    const initial = await this.#readNodes();
    let state = initial;
    for (const step of prefix) {
      const [before, written] = [state, await this.#runStep(step)];
      if (written.some(writes)) {
        await this.#steps.sleep(SETTLE_MICROS);
        state = await this.#readNodes();
      }
      const tables = state === before ? [] : changedTables(before, state, ignore);
      for (const {
        http: { status },
        ...request
      } of written)
        surveyed.push({ ...request, step, tables, isAccepted: status !== undefined && mayBeSuccess({ status }) });
    }
    return { surveyed, initial, state, replies: [], routes: [], startMicros: this.#nowMicros, firstMicros: 0 };
  }

  async #try(sending: Sending): Promise<ScriptResult> {
    const { mode, order, waitMicros, leadMicros = waitMicros } = sending;
    // All modes read it, because the queries are a part of the run.
    const initial = readSnapshot(this.#guest);
    const { requests, reads } = await this.#prepare(sending);
    const startMicros = Math.ceil((this.#nowMicros + SETTLE_MICROS) / SECOND) * SECOND;
    const until = (micros: Micros): Promise<void> => this.#steps.sleep(startMicros + micros - this.#nowMicros);
    const replies: Reply[] = [];
    const bodies: Record<string, Row[]> = {};
    let firstMicros = waitMicros;
    const send = async (example: number | undefined): Promise<void> => {
      if (example === undefined) return;
      const at = replies.push({ example, status: 0, isAccepted: false }) - 1;
      const reply = await this.#gate
        .send(requests[example]!, requests.length > 1 ? example : at)
        .catch(() => undefined);
      if (reply !== undefined) replies[at] = { example, status: reply.status, isAccepted: mayBeSuccess(reply) };
      if (replies[at]!.isAccepted)
        (bodies[sending.examples[example]!.route] ??= []).push({ body: cellOfText(reply!.body) });
      if (at === 0) firstMicros = this.#nowMicros - startMicros;
    };
    await until(0);
    this.#guest.note(() => 'the trial starts');
    void send(order[0]);
    await until(leadMicros);
    const retries = mode === 'fault' && !replies.some((reply) => reply.isAccepted || isRefusal(reply));
    // Reads may change what later ones get.
    const beforeRetry = retries && sending.reads === undefined ? await this.#readNodes() : undefined;
    if (mode !== 'fault' || retries) void send(order[1]);
    await until(2 * waitMicros);
    if (mode === 'race' && replies.some(({ status }) => status >= 500)) noteFailedRace(this.#guest);
    const known = {
      replies: [...replies],
      bodies: { nodes: { [BODIES]: { ...bodies } }, unreadable: {} },
      routes: this.#guest.mask(requests.map(({ request }) => routeOf(request))),
      surveyed: [],
      startMicros,
      firstMicros,
      ...(beforeRetry && { beforeRetry }),
    };
    const result = { ...known, state: await this.#readState(reads) };
    if (mode !== 'serial') return result;
    return {
      ...result,
      initial,
      secrets: snapshotsOf(result).flatMap((each) => findSecretCells(each, this.#guest.mask)),
    };
  }

  /** Runs the prefix, and then the steps of the examples up to their requests. */
  async #prepare({ examples, reads }: Sending): Promise<Record<'requests' | 'reads', WrittenRequest[]>> {
    for (const step of this.#script.prefix) await this.#runStep(step);
    const requests: WrittenRequest[] = [];
    for (const example of examples) {
      const caught = await this.#catch(example);
      if (caught === undefined)
        throw new ScriptProblem(`the step '${example.step.name}' does not send ${example.route} again`);
      requests.push(caught);
    }
    for (const example of reads ?? []) await this.#catch(example);
    this.#gate.close();
    const all = reads === undefined ? [] : this.#gate.written.filter((each) => !writes(each));
    const distinct = new Map(all.map((each) => [JSON.stringify([each.origin, each.request]), each]));
    return { requests, reads: [...distinct.values()].slice(-MAX_READS) };
  }

  async #runStep(step: PlannedStep): Promise<WrittenRequest[]> {
    const { length } = this.#gate.written;
    this.#gate.open();
    await this.#steps.waitAtMost(this.#steps.run(step), STEP_LIMIT_MICROS);
    await this.#steps.sleep(PAUSE_MICROS);
    return this.#gate.written.slice(length);
  }

  async #catch(example: Example): Promise<WrittenRequest | undefined> {
    let caught: WrittenRequest | undefined;
    const catching = this.#gate.catch(example).then((request) => (caught = request));
    await this.#steps.waitAtMost(Promise.race([catching, this.#steps.run(example.step)]), STEP_LIMIT_MICROS);
    return caught;
  }

  async #readState(reads: readonly WrittenRequest[]): Promise<Snapshot> {
    const state = await this.#readNodes();
    const replies: Record<string, Row[]> = {};
    for (const read of reads) {
      let reply = { status: 0, body: '' };
      await this.#steps.waitAtMost(
        this.#gate.send(read).then(
          (got) => (reply = got),
          () => {},
        ),
        SETTLE_MICROS,
      );
      const row = {
        target: read.request.target,
        status: reply.status,
        body: mayBeSuccess(reply) ? cellOfText(reply.body) : null,
      };
      (replies[routeOf(read.request)] ??= []).push(row);
    }
    return reads.length === 0 ? state : { ...state, nodes: { ...state.nodes, replies } };
  }

  /** Does not mask. Runs learn different credentials, and a verdict must not depend on that. */
  async #readNodes(): Promise<Snapshot> {
    for (let retries = 0; ; retries += 1) {
      const state = readSnapshot(this.#guest);
      const [unreadable] = Object.entries(state.unreadable);
      if (unreadable === undefined) return state;
      if (retries === READ_RETRIES) throw new ScriptProblem(`cannot read the data of ${unreadable.join(': ')}`);
      await this.#steps.sleep(SECOND);
    }
  }

  get #nowMicros(): Micros {
    return this.#guest.clock.eventMicros;
  }
}

function writes({ request }: WrittenRequest): boolean {
  return isWriteRoute(routeOf(request));
}
