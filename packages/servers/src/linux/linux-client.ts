/** A Linux program as the client of a cluster. It prints its history as Jepsen's events, in lines of JSON. */
import { stub, type DeviceHost, type NodeProcess } from '@barksim/services/internal';
import { checkArguments, ScenarioError, type Micros, type OperationId } from '@barksim/sim-core';
import * as s from '@barksim/sim-core/schema';
import { NO_PORT } from '../supervised/launch.ts';
import { realServer } from '../relay/real-server.ts';
import { parseObject } from './json-lines.ts';
import { callerOf, describeProgram, PROGRAM_OPTIONS, type LinuxProgramOptions } from './linux-program.ts';
import { checkAssertion } from './sdk-assertions.ts';

const EXAMPLE = '{"process":1,"type":"invoke","f":"write","value":7}';

/**
 * Runs a Linux program that uses a cluster, for example through gRPC. Faults never stop it. It prints a line such as
 * `{"process":1,"type":"invoke","f":"write","value":7}` before each operation. Afterward, it prints the type `ok`,
 * `fail` if the operation has certainly had no effect, or else `info`. Checks such as `linearizable` judge this
 * history.
 *
 * Throws ScenarioError if an option is invalid. A missing program or a malformed event is an error of the run.
 *
 * @example
 * import { linuxClient } from 'barksim/servers';
 *
 * const client = linuxClient({ command: './driver', args: ({ hosts }) => hosts['kv']! });
 */
export function linuxClient(options: LinuxProgramOptions): NodeProcess {
  const caller = callerOf(linuxClient);
  return checkArguments(caller.locate, () => {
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
  /** By the `process` of the events. */
  readonly #open = new Map<unknown, { readonly id: OperationId; readonly f: string; readonly atMicros: Micros }>();

  constructor(host: DeviceHost) {
    this.#host = host;
  }

  onLine(line: string): void {
    checkAssertion(this.#host, line);
    const expected = this.#read(line);
    if (expected !== undefined)
      throw new ScenarioError(`${this.#host.name} prints ${line}: expected ${expected}`, undefined);
  }

  /** This and the next methods return what was expected of a wrong event. */
  #read(line: string): string | undefined {
    if (!line.includes('"process"') || !line.includes('"type"')) return undefined;
    const event = parseObject(line);
    if (event === undefined) return `a line with nothing but JSON, such as ${EXAMPLE}`;
    return event['type'] === 'invoke' ? this.#invoke(event) : this.#complete(event);
  }

  #invoke({ process, f, key, value }: Record<string, unknown>): string | undefined {
    if (typeof f !== 'string') return `the name of the operation in "f", as in ${EXAMPLE}`;
    if (this.#open.has(process)) return 'the end of its last operation first. Give each thread its own "process"';
    if (f === 'cas' && !Array.isArray(value)) return 'the old and the new value, as in "value":[3,5]';
    const values = f === 'cas' && Array.isArray(value) ? { expected: value[0], value: value[1] } : { value };
    const fields = Object.entries({ f, key, ...values }).filter(([, each]) => each !== undefined);
    const id = this.#host.history.invoke(Object.fromEntries(fields));
    this.#open.set(process, { id, f, atMicros: this.#host.monotonicMicros() });
    return undefined;
  }

  #complete({ process, type, value = null, error }: Record<string, unknown>): string | undefined {
    const [{ history }, open] = [this.#host, this.#open.get(process)];
    if (type !== 'ok' && type !== 'fail' && type !== 'info') return 'the type invoke, ok, fail or info';
    if (open === undefined) return `an "invoke" of this process first, such as ${EXAMPLE}`;
    // Late lines would make a correct history look impossible.
    if (type === 'ok' && open.atMicros === this.#host.monotonicMicros())
      return 'its "invoke" before the request, but both lines came at once. Flush the output after each line';
    this.#open.delete(process);
    if (type === 'ok') history.ok(open.id, open.f === 'cas' ? value !== false : value);
    else history[type === 'fail' ? 'fail' : 'unknown'](open.id, typeof error === 'string' ? error : type);
    return undefined;
  }
}
