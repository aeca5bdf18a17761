/** Tests the detection of misspelled names, which could otherwise make a condition pass every time. */
import { MISSING_FIELD, runSeed, UNEXPOSED, type WorldView } from '@barksim/sim-core';
import { describe, expect, it } from 'vitest';
import { ExposedValues } from '../src/checks/exposed-values.ts';
import type { Property } from '../src/checks/property.ts';
import { always, defineScenario, eventually, program, type Node } from '../src/index.ts';

describe.each([
  ['always', always],
  ['eventually', eventually],
] as const)('in %s', (_name, check) => {
  const worker = program({
    start(node: Node): { isLate?: boolean } {
      node.after('1ms', 'finish');
      return {};
    },
    timers: { finish: (state) => void (state.isLate = false) },
  });

  it.each<[string, string[], (nodes: any) => boolean]>([
    ['a field that is set later', [], ({ one }) => !one.state.isLate],
    ['a state as JSON', [], ({ one }) => JSON.stringify(one.state) !== ''],
    ['a misspelled field', ['islate'], ({ one }) => !one.state.islate],
    ['a misspelled field in a group', ['islate'], ({ many }) => !many[1].state.islate],
    ['a member that no node has', ['down'], ({ many }) => !many[0].down],
  ])('reading %s is reported as %j', (_what, missing, condition) => {
    const nodes = { one: worker, many: [2, worker] } as const;
    const scenario = defineScenario({ name: 'workers', nodes, faults: [], checks: [check('holds', condition)] });
    const { coverage } = runSeed(scenario, '0', { plan: { ...runSeed(scenario, '0').plan, watchesFields: true } });
    const reported = Object.keys(coverage).filter((name) => name.startsWith(MISSING_FIELD));
    expect(reported).toEqual(missing.map((field) => MISSING_FIELD + field));
  });
});

describe('a check that reads exposed.orders', () => {
  /** Runs the check for each set of exposed values. Returns a function that ends the run and returns its coverage. */
  function watch(history: object[], { isStrict = false, holds = true } = {}): () => string[] {
    const cluster = { nodeKinds: [{ canCheckpoint: false }], roster: { groups: { shop: [0] } } };
    const values = new ExposedValues(cluster as never, isStrict, () => undefined);
    const view = { stateOf: () => ({ exposed: history.at(-1) }) } as unknown as WorldView;
    const check = ({ shop }: any) => (shop.state.exposed.orders > 0 || holds ? undefined : { seen: 'no orders' });
    const property = values.watch({ check } as unknown as Property);
    for (const exposed of history)
      property.check({ shop: { id: 0, state: { exposed } } }, { view } as never, {} as never);
    return () => {
      const coverage: string[] = [];
      values.observe(view, { sometimes: (name: string) => coverage.push(name) } as never).atTheEnd!();
      return coverage;
    };
  }

  it('passes if the process exposed the value at any point', () => {
    expect(watch([{}, { orders: 1 }, {}], { isStrict: true })()).toEqual([]);
  });

  it('only adds a note if faults may have prevented the process from exposing the value', () => {
    expect(watch([{}], { holds: false })()).toEqual([`${UNEXPOSED}orders`]);
  });

  it('is an error at the end of a run without faults', () => {
    expect(watch([{ order: 1 }], { isStrict: true })).toThrow(/shop never exposed .*did you mean order/);
  });

  it('is an error immediately if the check fails', () => {
    expect(() => watch([{}], { isStrict: true, holds: false })).toThrow("call expose('orders', …)");
  });
});
