import { expect, it } from 'vitest';
import { QUIET_LINK, runSeed, SECOND, type RestartPolicy, type Scenario } from '../../../src/index.ts';
import type { Fault, NodeProgram, Typed } from '../../../src/index.ts';

/** Exits one second after each boot. */
const shortLived: NodeProgram<object, Typed, Typed, { readonly code: number }> = {
  kind: 'short-lived',
  messageTypes: [],
  timerTypes: ['end'],
  start(host, { code }) {
    host.probe.sometimes('boot');
    host.after(SECOND, { type: 'end' });
    return { code };
  },
  onMessage() {},
  onTimer: (state, _timer, host) => host.exit((state as { code: number }).code),
};

function boots(code: number, restart?: RestartPolicy, faults: readonly Fault[] = []): number | undefined {
  const scenario: Scenario = {
    name: 'test/exit',
    summary: '',
    description: '',
    durationMicros: 6.5 * SECOND,
    bugs: [],
    expectedCoverage: [],
    draw: () => ({ settings: null, faults }),
    build: () => ({
      nodes: [{ name: 'n1', program: shortLived, options: { code }, ...(restart && { restart }) }],
      network: { defaults: QUIET_LINK },
      disk: { syncMinMicros: 1, syncMaxMicros: 1, restartMicros: SECOND },
    }),
  };
  const report = runSeed(scenario, '1');
  expect(report.verdict).toBe('pass');
  return report.coverage['boot'];
}

it('restarts a program after a failure but not after a clean exit', () => {
  expect(boots(1)).toBe(4);
  expect(boots(0)).toBe(1);
});

it("follows the node's restart policy", () => {
  expect(boots(0, 'always')).toBe(4);
  expect(boots(1, 'never')).toBe(1);
});

it('restarts an exited program when power returns', () => {
  expect(boots(0, 'on-failure', [{ kind: 'crash', nodes: [0], at: 3 * SECOND, until: 4 * SECOND }])).toBe(2);
});
