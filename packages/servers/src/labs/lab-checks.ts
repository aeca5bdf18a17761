/** The checks that only need the lab's public API. They read what `packages/servers/labs/service` exposes. */
import { MILLISECOND, observer, type Check, type NodeView } from '@barksim/authoring';
import { checkOf } from '@barksim/authoring/internal';
import type { RaftView } from '@barksim/authoring/raft';
import type { WasmState } from '@barksim/processes/wasm';
import type { NodeId, WorldView } from '@barksim/sim-core';

export const MISTAKES = ['order', 'snapshot'] as const;
type Mistake = (typeof MISTAKES)[number];

export interface Exposed {
  readonly raft?: RaftView;
  /** The commands in the state machine. A command such as `n2a-1500` ends with the millisecond of its `Start` call. */
  readonly applied?: readonly string[];
  /** The index of the last snapshot that the state machine has loaded, or 0. */
  readonly snapshotIndex?: number;
  /** Whether the state machine has called `Snapshot` since the last boot. */
  readonly hasTakenSnapshot?: boolean;
  readonly hasSavedSnapshot?: boolean;
  /** The term that `Start` returned when it last returned true. */
  readonly acceptedInTerm?: number;
  /** Whether `Start` has returned true since the faults ended. */
  readonly hasAcceptedAfterFaults?: boolean;
  readonly mistakes?: Readonly<Partial<Record<Mistake, string>>>;
  /** Where the goroutines are waiting, if Raft's lock seems to be stuck. */
  readonly blockedAt?: readonly string[] | null;
}

type Server = NodeView<WasmState<Exposed>>;
type Views = { readonly n: readonly Server[] };

const AGREEMENT = 'servers apply the same commands';

/** Also detects a lost command, because the next command to be committed takes its index. */
export const sameCommands: Check = observer(
  (view, report) => {
    let first: { command: string; node: NodeId; eventIndex: number }[] = [];
    return {
      afterEvent(node) {
        const { applied = [] } = exposedBy(view, node);
        for (const [at, command] of applied.entries()) {
          const earlier = (first[at] ??= { command, node, eventIndex: view.eventCount });
          if (earlier.command === command) continue;
          const seen =
            `${view.nameOf(node)} applies "${command}" at index ${at + 1}, ` +
            `but ${view.nameOf(earlier.node)} applied "${earlier.command}" there`;
          const nodes = [...new Set([node, earlier.node])];
          const expected = 'an applied command is never lost or replaced';
          return report.violation(AGREEMENT, expected, seen, nodes, { evidence: earlier.eventIndex });
        }
      },
      countChecks: () => ({ [AGREEMENT]: first.length }),
      save: () => first,
      load: (saved) => void (first = saved),
    };
  },
  { [AGREEMENT]: 'disagreement' },
);

const ONE_ACCEPTOR = 'only one server accepts commands in a term';

/** Only uses `Start`'s own results, because `GetState` may lag behind them. */
export const oneAcceptor: Check = observer((view, report) => {
  let acceptors: Record<number, NodeId> = {};
  return {
    afterEvent(node) {
      const { acceptedInTerm: term } = exposedBy(view, node);
      if (term === undefined || (acceptors[term] ??= node) === node) return;
      const nodes = [acceptors[term], node];
      const seen = `Start returns true and term ${term} on ${nodes.map((each) => view.nameOf(each)).join(' and ')}`;
      report.violation(ONE_ACCEPTOR, 'Start only returns true on the leader, with its current term', seen, nodes);
    },
    countChecks: () => ({ [ONE_ACCEPTOR]: Object.keys(acceptors).length }),
    save: () => acceptors,
    load: (saved) => void (acceptors = saved),
  };
});

interface MistakeCheck {
  readonly name: string;
  readonly expected: string;
  readonly isTested: (exposed: Exposed) => boolean;
}

export const inOrder: Check = withoutMistake('order', {
  name: 'applyCh delivers commands in order',
  expected: 'each command arrives once, at the next index, which is the one that Start returned',
  isTested: ({ applied = [] }) => applied.length > 0,
});

export const correctSnapshots: Check = withoutMistake('snapshot', {
  name: 'snapshots are correct',
  expected: 'a snapshot keeps the bytes and the index that were passed to Snapshot()',
  isTested: ({ snapshotIndex = 0 }) => snapshotIndex > 0,
});

/** Unlike `always`, this only reads the event's server, which is faster, and only counts when `isTested` holds. */
function withoutMistake(field: Mistake, { name, expected, isTested }: MistakeCheck): Check {
  return observer(
    (view, report) => {
      let count = 0;
      return {
        afterEvent(node) {
          const exposed = exposedBy(view, node);
          const mistake = exposed.mistakes?.[field];
          if (isTested(exposed)) count += 1;
          if (mistake !== undefined) report.violation(name, expected, `on ${view.nameOf(node)}, ${mistake}`, [node]);
        },
        countChecks: () => ({ [name]: count }),
        save: () => count,
        load: (saved) => void (count = saved),
      };
    },
    { [name]: 'impossible-result' },
  );
}

function exposedBy(view: WorldView, node: NodeId): Exposed {
  return (node < 0 ? undefined : view.stateOf(node))?.exposed ?? {};
}

export const electsLeader: Check = checkRecovery('the servers agree on a leader after the faults', (servers) => {
  const views = servers.map(({ name, state }) => ({ name, ...state?.exposed.raft }));
  const leader = views.find(({ role }) => role === 'leader');
  if (leader === undefined) return 'no server is the leader';
  const other = views.find(({ term }) => term !== leader.term);
  return other && `${leader.name} leads term ${leader.term}, but ${other.name} is in term ${other.term}`;
});

export const appliesNewCommand: Check = checkRecovery(
  'every server applies a new command after the faults',
  (servers, faultsEndMicros) => {
    const isNew = (command: string): boolean => Number(command.split('-')[1]) * MILLISECOND >= faultsEndMicros;
    const stuck = servers.find(({ state }) => state?.exposed.applied?.some(isNew) !== true);
    const isAccepted = servers.some(({ state }) => state?.exposed.hasAcceptedAfterFaults);
    if (stuck === undefined) return isAccepted ? undefined : 'commands are applied, but Start never returns true';
    const leader = servers.find(({ state }) => state?.exposed.raft?.role === 'leader');
    if (leader === undefined) return 'no server is the leader';
    if (servers.some(({ state }) => state?.exposed.applied?.[0] !== undefined))
      return `${stuck.name} is stuck at index ${stuck.state?.exposed.applied?.length ?? 0}, and ${leader.name} leads`;
    return "no server has applied any command. If you haven't reached log replication yet, use --lab A";
  },
);

export const savesSnapshots: Check = checkRecovery('the servers save their snapshots', (servers) => {
  const caller = servers.find(({ state }) => state?.exposed.hasTakenSnapshot);
  if (caller === undefined || servers.some(({ state }) => state?.exposed.hasSavedSnapshot)) return undefined;
  return `Snapshot() was called on ${caller.name}, but no persister has one. If you're still in part C, use --lab C`;
});

function checkRecovery(
  name: string,
  findProblem: (servers: readonly Server[], faultsEndMicros: number) => string | undefined,
): Check {
  return checkOf({
    name,
    isChecked: 'eventually',
    check({ n: servers }: Views, _moment, { faultsEndMicros }) {
      const seen = findDeadlock(servers) ?? findProblem(servers, faultsEndMicros);
      return seen === undefined ? undefined : { seen };
    },
  });
}

function findDeadlock(servers: readonly Server[]): string | undefined {
  const [first, ...others] = servers.filter(({ state }) => Array.isArray(state?.exposed.blockedAt));
  if (first === undefined) return undefined;
  const places = first.state.exposed.blockedAt!.join(', ');
  const sentences = [
    `${first.name} seems deadlocked, because its lock is never released`,
    `Goroutines are blocked at ${places}`,
  ];
  if (others.length > 0) sentences.push(`The lock is also stuck on ${others.map(({ name }) => name).join(' and ')}`);
  return sentences.join('. ');
}
