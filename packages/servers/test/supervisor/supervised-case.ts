import fs from 'node:fs';
import path from 'node:path';
import { SupervisedServer } from '../../src/supervised/supervised-server.ts';
import { encodeIdentity, type ServerReply, type ServerRequest } from '../../src/supervised/supervisor-messages.ts';

const IDENTITY = encodeIdentity({ name: 'node', addresses: { node: '10.0.0.1', peer: '10.0.0.2' } });
const EPOCH_MICROS = 1_800_000_000_000_000;

/** Runs one case from a C test program under the supervisor. */
export class SupervisedCase {
  readonly server: SupervisedServer;

  constructor(binary: string, args: readonly string[], options: readonly string[] = []) {
    const installation = { name: 'the case', major: 0, binary, identity: '' };
    this.server = new SupervisedServer({ installation, args, port: 0 }, new Map(), options);
  }

  get output(): string {
    return fs.readFileSync(path.join(this.server.directory, 'log'), 'utf8');
  }

  request(request: Partial<ServerRequest>, monotonicMicros = 0): ServerReply {
    const clock = { monotonicMicros, wallMicros: EPOCH_MICROS + monotonicMicros, syncMicros: 100 };
    return this.server.exchange({ operation: 'tick', ...clock, ...request });
  }

  boot(seed = 1): ServerReply {
    this.server.reset();
    return this.request({ operation: 'boot', argument: seed, bytes: IDENTITY });
  }

  /** Returns the output of a whole run. Throws unless the case exits with 0. */
  run(seed = 1): string {
    let reply = this.boot(seed);
    while (reply.wakeMicros !== null) reply = this.request({}, reply.wakeMicros);
    if (reply.exit?.code !== 0) this.server.fail(reply.exit ? `has exited with ${reply.exit.code}` : 'waits forever');
    return this.output;
  }
}
