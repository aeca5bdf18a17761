/** Tests real runs of a small scenario, both in the page's worker and precomputed. */
import { failureOf, runSeed } from '@barksim/sim-core';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
// oxlint-disable-next-line no-restricted-imports -- test support files are not exported
import { relayScenario } from '../../debugger/test/support/relay-scenario.ts';
import { precomputeRun } from '../src/html/precompute-run.ts';
import { startSimulator } from '../src/page/simulator-client.ts';
import { PageState } from '../src/page/state.ts';
import { serveSimulator, type WorkerScope } from '../src/simulator/run-simulator.ts';
import type { SavedRun, SimulatorCall } from '../src/simulator/simulator.ts';

const scenario = relayScenario(2);
const failure = failureOf(scenario, runSeed(scenario, '1'), {})!;
const { eventIndex } = failure.violation;

class WorkerInThisThread {
  onmessage!: (event: object) => void;
  readonly #scope: WorkerScope = { onmessage: null, postMessage: (data) => this.onmessage({ data }) };

  constructor() {
    serveSimulator(async (name) => (name === scenario.name ? scenario : undefined), this.#scope);
  }

  postMessage(data: SimulatorCall): void {
    this.#scope.onmessage!({ data });
  }
}

async function open(saved: SavedRun) {
  vi.stubGlobal('Worker', WorkerInThisThread);
  onTestFinished(() => void vi.unstubAllGlobals());
  const simulator = startSimulator('');
  const state = new PageState(
    { summary: '', runs: [{ title: '', name: '', command: '', sources: [], saved }] },
    simulator,
  );
  await state.openTab(0);
  return { state, simulator };
}

describe('the worker', () => {
  it('replays a saved run', async () => {
    const { state, simulator } = await open(failure);
    expect(state.run.value.violation).toEqual(failure.violation);
    expect(await simulator.describe(0, eventIndex)).toMatchObject({ index: eventIndex, payload: { type: 'rumor' } });
  });

  it('opens a branch in a new tab, and saves its failure', async () => {
    const { state, simulator } = await open(failure);
    await state.branch({ action: 'drop', event: eventIndex });
    expect(state.tab.value).toMatchObject({
      isBranch: true,
      title: expect.stringMatching(/^Without /),
      open: { id: 1 },
    });
    expect((await simulator.save(1)).name).toBe('test-relay.seed-1.branch.json');
  });

  it('does not show a run that differs from the saved one', async () => {
    const { state } = await open({ ...failure, fingerprint: 'other' });
    expect(state.tab.value).toMatchObject({ open: undefined, different: { fingerprint: failure.fingerprint } });
  });

  it('reports a missing scenario by name', async () => {
    const { state } = await open({ ...failure, scenario: 'gone' });
    expect(state.problem.value).toBe('Simulator error: this page does not include the scenario gone');
  });
});

describe('a precomputed run', () => {
  it("matches the worker's run, including each event's details", async () => {
    const { run, details } = precomputeRun(scenario, failure, () => {}).precomputed!;
    expect(run).toEqual((await open(failure)).state.run.value);
    expect(details.map(({ index }) => index)).toEqual(run.events.map(({ index }) => index));
  });

  it.each([{ fingerprint: 'other' }, { violation: { ...failure.violation, title: 'another finding' } }])(
    'is omitted if it differs from the saved run (case %#)',
    (changes) => {
      expect(precomputeRun(scenario, { ...failure, ...changes }, () => {})).toEqual({
        different: { fingerprint: failure.fingerprint },
        sources: [],
      });
    },
  );
});
