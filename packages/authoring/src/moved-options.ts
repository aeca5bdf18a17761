/** Options that `defineScenario` once had, or that a user is likely to put at the top, and where they belong. */
import { ContractError } from '@barksim/sim-core';

export type MovedOptions = Readonly<Record<string, readonly [place: string, example: string]>>;

const MOVED: MovedOptions = {
  always: ['a check in `checks`', "checks: [always('no debt', (nodes) => …)]"],
  atTheEnd: ['eventually() in `checks`', "checks: [eventually('all paid', (nodes) => …)]"],
  eventually: ['a check in `checks`', "checks: [eventually('all paid', (nodes) => …)]"],
  deadlines: ['at() in `checks`', "checks: [at('5s', 'a leader exists', (nodes) => …)]"],
  properties: ['`checks`', 'checks: [linearizable()]'],
  kit: ['the kit in `checks`', 'checks: [raftKit({ group, view })]'],
  observers: ['observer() in `checks`', 'checks: [observer((view, report) => …)]'],
  liveness: ['a check in `checks`', "checks: [liveness({ within: '5s' })]"],
  faultsEnd: ['`faults.until`', "faults: { until: '6s' }"],
  budget: ['`faults.budget`', 'faults: { budget: { limits: [ … ] } }'],
  roles: ['`faults.roles`', 'faults: { roles: { leader: (nodes) => … } }'],
  draw: ['`faults.draw`', 'faults: { draw: (streams, settings) => [ … ] }'],
  simplifications: ['`faults.simplifications`', 'faults: { simplifications: [startFaultsEarlier(1)] }'],
  kinds: ['`faults.kinds`', "faults: { kinds: ['crash'] }"],
  until: ['`faults.until`', "faults: { until: '6s' }"],
  except: ['`faults.except`', "faults: { except: ['pause'] }"],
  atMost: ['`faults.atMost`', 'faults: { atMost: { impaired: 1 } }'],
  timeouts: ['`faults.timeouts`', "faults: { timeouts: ['150ms'] }"],
  disable: ['`rules.disable`', "rules: { disable: ['process/answers'] }"],
  accept: ['`rules.accept`', "rules: { accept: { 'title from the report': 'your reason' } }"],
  failOnWarnings: ['`rules.failOnWarnings`', 'rules: { failOnWarnings: true }'],
  expectedCoverage: ['`rules.expectedCoverage`', "rules: { expectedCoverage: ['fault/crash'] }"],
  summary: ['the first line of `description`', "description: 'orders survive a crash'"],
  narrated: ['the flag --notes', 'barksim run NAME --notes'],
};

/** An extension has its own place for these. */
export const MOVED_WITHOUT_EXTENSION: MovedOptions = {
  clients: ['a group in `nodes`', 'nodes: { server, client: [2, client] }'],
};

/** Throws ContractError if one of the options belongs elsewhere. */
export function refuseMovedOptions(options: unknown, moved: MovedOptions = MOVED): void {
  const name = Object.keys(options ?? {}).find((each) => Object.hasOwn(moved, each));
  if (name === undefined) return;
  const [place, example] = moved[name]!;
  throw new ContractError(`defineScenario() has no option \`${name}\`: expected ${place}, such as ${example}`);
}
