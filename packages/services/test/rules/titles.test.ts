/** Failures with the same cause share a title, whatever their symptoms. */
import { SECOND, type Fault } from '@barksim/sim-core';
import { describe, expect, it } from 'vitest';
import { reportOf, type CheckOptions } from '../support/check-programs.ts';

async function titlesOf(programs: Record<string, string>, options?: CheckOptions): Promise<unknown[]> {
  return (await reportOf(programs, options)).violations.map(({ title }) => title);
}

it.each(['Connection terminated', 'terminating connection'])(
  'a missing listener is titled after its emitter, not the error "%s"',
  async (message) => {
    const app = `class Pool extends process.getBuiltinModule('events') {}
      new Pool().emit('error', new Error('${message}'));`;
    expect(await titlesOf({ app })).toEqual([
      expect.stringMatching(/^process\/no-crash: app has no 'error' listener on Pool in \S*app.ts$/),
    ]);
  },
);

describe('a request that waits for a lost call', () => {
  const STUCK = 'process/calls-end: app may wait forever for redis';
  const faults: Fault[] = [{ kind: 'crash', nodes: [0], at: SECOND, until: 2 * SECOND }];
  const programsWith = (command: string) => ({
    redis: `net.createServer((socket) => socket.resume()).listen(6379);`,
    app: `serve(() => net.connect(6379, 'redis').on('error', () => {}).resume()
      .write('*2\\r\\n$3\\r\\n${command}\\r\\n$1\\r\\nk\\r\\n'));`,
    client: `await sleep(500); http.get('http://app/', { agent: false });`,
  });

  it.each(['GET', 'DEL'])('only gets one warning for the server, whatever the command (%s)', async (command) => {
    expect(await reportOf(programsWith(command), { faults })).toMatchObject({
      violations: [],
      remarks: [{ kind: 'warning', title: STUCK }],
    });
  });

  it('fails for the call alone with `failOnWarnings`', async () => {
    expect(await titlesOf(programsWith('GET'), { faults, failOnWarnings: true })).toEqual([STUCK]);
  });

  it('does not hide a request that is unanswered for another reason', async () => {
    const { redis, app, client } = programsWith('GET');
    const programs = {
      redis,
      app: app.replace('serve(() =>', `serve(({ url }) => url === '/forgotten' ||`),
      client: `http.get('http://app/forgotten', { agent: false }); ${client}`,
    };
    expect(await titlesOf(programs, { faults })).toEqual(['process/answers: app does not answer GET /forgotten']);
  });
});
