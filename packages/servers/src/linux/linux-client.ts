/** Runs a Linux program as a cluster's client. The program prints its history as Jepsen-style JSON events. */
import { stub, type DeviceHost, type NodeProcess } from '@barksim/services/internal';
import { ScenarioError, type Micros, type OperationId } from '@barksim/sim-core';
import * as s from '@barksim/sim-core/schema';
import { defineServer } from '../process/define-server.ts';
import { NO_PORT } from '../supervised/launch.ts';
import { realServer } from '../relay/real-server.ts';
import { parseObject } from './json-lines.ts';
import { describeProgram, PROGRAM_OPTIONS, type LinuxProgramOptions } from './linux-program.ts';
import { checkAssertion } from './sdk-assertions.ts';

const EXAMPLE = '{"process":1,"type":"invoke","f":"write","value":7}';

/**
 * Runs a Linux program that talks to a cluster, for example over gRPC. Faults never stop it. Before each operation, it
 * must print a line such as `{"process":1,"type":"invoke","f":"write","value":7}`. Afterward, it prints another line
 * with the type `ok` (succeeded), `fail` (definitely had no effect) or `info` (unknown outcome). Checks such as
 * `linearizable` then verify this history.
 *
 * Throws ScenarioError if an option is invalid. A missing program or a malformed event is reported at run time.
 *
 * @example
 * import { linuxClient } from 'barksim/servers';
 *
 * const client = linuxClient({ command: './driver', args: ({ hosts }) => hosts['kv']! });
 */
export function linuxClient(options: LinuxProgramOptions): NodeProcess {
  return defineServer(linuxClient, (caller) => {
    s.checkOptions(options, s.object(PROGRAM_OPTIONS, { required: ['command'] }), 'linuxClient()');
    const describe = describeProgram(options, { port: NO_PORT }, caller);
    return stub(
      realServer({
        listening: { port: NO_PORT, allowHalfOpen: true },
        describe,
        createProtocol: (_link, host) => new PrintedHistory(host),
      }),
    );
  });
}

class PrintedHistory {
  readonly variesBootTime = true;
  readonly #host: DeviceHost;
  /** Operations in progress, keyed by the event's `process` field. */
  readonly #open = new Map<unknown, { readonly id: OperationId; readonly f: string; readonly atMicros: Micros }>();

  constructor(host: DeviceHost) {
    this.#host = host;
  }

  onLine(line: string): void {
    checkAssertion(this.#host, line);
    const expected = this.#read(line);
    if (expected !== undefined) throw new ScenarioError(`${this.#host.name} prints ${line}: expected ${expected}`);
  }

  /** Adds a printed event to the history. If the event is invalid, returns a description of what was expected. */
  #read(line: string): string | undefined {
    if (!line.includes('"process"') || !line.includes('"type"')) return undefined;
    const event = parseObject(line);
    if (event === undefined) return `a line containing only JSON, such as ${EXAMPLE}`;
    return event['type'] === 'invoke' ? this.#invoke(event) : this.#complete(event);
  }

  #invoke({ process, f, key, value }: Record<string, unknown>): string | undefined {
    if (typeof f !== 'string') return `the name of the operation in "f", as in ${EXAMPLE}`;
    if (this.#open.has(process))
      return 'its previous operation to complete first. Give each thread its own "process" id';
    if (f === 'cas' && !Array.isArray(value)) return 'the old and the new value, as in "value":[3,5]';
    const values = f === 'cas' && Array.isArray(value) ? { expected: value[0], value: value[1] } : { value };
    const fields = Object.entries({ f, key, ...values, session: process }).filter(([, each]) => each !== undefined);
    const id = this.#host.history.invoke(Object.fromEntries(fields));
    this.#open.set(process, { id, f, atMicros: this.#host.monotonicMicros() });
    return undefined;
  }

  #complete({ process, type, value = null, error }: Record<string, unknown>): string | undefined {
    const { history } = this.#host;
    const open = this.#open.get(process);
    if (type !== 'ok' && type !== 'fail' && type !== 'info') return '"type" to be "invoke", "ok", "fail" or "info"';
    if (open === undefined) return `an "invoke" from this process first, such as ${EXAMPLE}`;
    // Buffered output would make a correct history look impossible.
    if (type === 'ok' && open.atMicros === this.#host.monotonicMicros())
      return 'the "invoke" line earlier, but it arrived together with this "ok". Flush the output after each line';
    this.#open.delete(process);
    if (type === 'ok') history.ok(open.id, open.f === 'cas' ? value !== false : value);
    else history[type === 'fail' ? 'fail' : 'unknown'](open.id, typeof error === 'string' ? error : type);
    return undefined;
  }
}
