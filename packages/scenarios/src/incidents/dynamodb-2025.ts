/** DynamoDB, 2025. The bug is that a DNS plan is applied without rechecking that it is still the newest. */
import { always, defineScenario, program, SECOND, type Node } from '@barksim/authoring';

type Message = { type: 'check' | 'newer' | 'apply' | 'delete'; plan: number };

const dns = (comparesAgain: boolean) =>
  program({
    start: (_node: Node<Message>) => ({ active: 0, oldestKept: 0 }),
    on: {
      check({ active }, { plan }, from, node) {
        if (plan > active) node.send(from, { type: 'newer', plan });
      },
      apply(state, { plan }, _from, node) {
        if (comparesAgain && plan < state.active) return;
        node.probe.note(() => `replaces plan ${state.active} with plan ${plan}`);
        state.active = plan;
      },
      delete(state, { plan }, _from, node) {
        node.probe.note(() => `deletes all plans that are older than plan ${plan}`);
        state.oldestKept = Math.max(state.oldestKept, plan);
      },
    },
  });

/**
 * A worker that applies a plan (a version of the DNS records). It checks that its plan is newer than the active one,
 * applies it, and deletes older plans. Plan 2 is ready 1 s after plan 1.
 */
const enactor = (plan: number) =>
  program({
    start(node: Node<Message>) {
      node.after(plan * SECOND, 'send', 'check');
      return {};
    },
    on: {
      newer(_state, _message, _from, node) {
        node.probe.note(() => `confirms that plan ${plan} is newer than the active one`);
        node.after('100ms', 'send', 'apply');
      },
    },
    timers: {
      send(_state, node, type) {
        node.send(node.find('dns'), { type, plan });
        if (type === 'apply') node.after('500ms', 'send', 'delete');
      },
    },
  });

export const dynamodb2025 = defineScenario({
  name: 'incident/dynamodb-2025',
  description: 'DynamoDB, 2025: a delayed process reactivates an old DNS plan, which is then deleted',
  nodes: { slow: enactor(1), dns: dns(true), fast: enactor(2) },
  faults: [{ kind: 'pause', nodes: ['slow'], at: 1_050_000, until: 2.5 * SECOND }],
  duration: '5s',
  checks: [
    always(
      'the active plan exists',
      ({ dns: { state } }) => state.active >= state.oldestKept || `plan ${state.active} is active but was deleted`,
    ),
  ],
  bugs: { 'checks-too-early': { dns: dns(false) } },
});
