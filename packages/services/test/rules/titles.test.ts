/** One cause has one title, however it shows. */
import { SECOND, type Fault } from '@barksim/sim-core';
import { describe, expect, it } from 'vitest';
import { reportOf, type CheckOptions } from '../support/check-programs.ts';

async function titlesOf(programs: Record<string, string>, options?: CheckOptions): Promise<unknown[]> {
  return (await reportOf(programs, options)).violations.map(({ title }) => title);
}

it.each(['Connection terminated', 'terminating connection'])(
  'a missing listener has the title of its emitter, also for the error "%s"',
  async (message) => {
    const app = `class Pool extends process.getBuiltinModule('events') {}; new Pool().emit('error', new Error('${message}'));`;
    expect(await titlesOf({ app })).toEqual([
      expect.stringMatching(/^process\/no-crash: app has no listener for 'error' of Pool in \S*app.ts$/),
    ]);
  },
);

describe('a request that waits for a lost call', () => {
  const STUCK = 'process/calls-end: app waits forever for its redis server';
  const faults: Fault[] = [{ kind: 'crash', nodes: [0], at: SECOND, until: 2 * SECOND }];
  const programsWith = (command: string) => ({
    redis: `net.createServer((socket) => socket.resume()).listen(6379);`,
    app: `serve(() => net.connect(6379, 'redis').on('error', () => {}).resume().write('*2\\r\\n$3\\r\\n${command}\\r\\n$1\\r\\nk\\r\\n'));`,
    client: `await sleep(500); http.get('http://app/', { agent: false });`,
  });

  it.each(['GET', 'DEL'])('has only the title of the server, also for %s', async (command) => {
    expect(await titlesOf(programsWith(command), { faults })).toEqual([STUCK]);
  });

  it('still fails the run if the call is accepted, because it may wait for something else', async () => {
    expect(await titlesOf(programsWith('GET'), { faults, accept: { [STUCK]: 'known' } })).toEqual([
      'process/answers: app does not answer GET /',
    ]);
  });
});
