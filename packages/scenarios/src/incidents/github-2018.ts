/** GitHub, 2018. The bug is that the database at the other site is promoted automatically. */
import { always, defineScenario, program, SECOND, type Node } from '@barksim/authoring';

type Message = { type: 'copy'; rows: string[] };

/** A database. The primary accepts a write every 15 s and replicates it later. The replica also manages failover. */
const database = (failsOver: boolean) =>
  program({
    start(node: Node<Message>) {
      node.after('1s', 'beat');
      node.after(node.name === 'east' ? '5s' : '12s', 'write');
      return { isPrimary: node.name === 'east', rows: [] as string[], missed: 0, isInConflict: false };
    },
    timers: {
      write({ isPrimary, rows }, node) {
        node.after('15s', 'write');
        if (!isPrimary) return;
        rows.push(`${node.name}-${rows.length + 1}`);
        node.probe.note(() => `accepts the write "${rows.at(-1)}" from a user`);
      },
      beat(state, node) {
        node.after('1s', 'beat');
        const other = node.find(node.name === 'east' ? 'west' : 'east');
        if (state.isPrimary) return node.send(other, { type: 'copy', rows: state.rows });
        state.missed += 1;
        state.isPrimary = failsOver && state.missed > 20;
        if (state.isPrimary) node.probe.note(() => 'hears nothing from east and is promoted to primary');
      },
    },
    on: {
      copy(state, { rows }, _from, node) {
        state.isInConflict = state.rows.some((row) => !rows.includes(row));
        if (state.isInConflict) node.probe.note(() => 'reconnects to the other site, but their data does not match');
        else Object.assign(state, { rows, missed: 0 });
      },
    },
  });

export const github2018 = defineScenario({
  name: 'incident/github-2018',
  description: "GitHub, 2018: a 43-second partition leaves two databases missing each other's writes",
  nodes: { east: database(false), west: database(false) },
  faults: [{ kind: 'partition', groups: [['east'], ['west']], at: 10 * SECOND, until: 53 * SECOND }],
  duration: '90s',
  checks: [
    always(
      'one database has all writes',
      ({ east, west }) =>
        !east.state.isInConflict || !west.state.isInConflict || 'east and west each have writes that the other lacks',
    ),
  ],
  bugs: { 'promotes-other-site': { west: database(true) } },
});
