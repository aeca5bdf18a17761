/** Database properties that are checked at the end of a run. */
import { nameSession, type SessionSubject } from '@barksim/wire';
import type { Check, NodeView } from '@barksim/authoring';
import { checkOf, type EndRule } from '@barksim/authoring/internal';
import type { ProcessState } from '@barksim/processes';
import { formatMicros, type Micros, type Rule, type WorldView } from '@barksim/sim-core';
import { WARNING_MICROS, type NodeProcess } from '@barksim/services/internal';
import { findRelay } from '../relay/real-server.ts';
import { aboutSessions, type ClientSession } from './client-session.ts';
import { watchOf, type DatabaseWatch } from './database-watch.ts';
import type { CheckedServer, CheckQuery } from './query-checks.ts';

type Groups = Readonly<Record<string, NodeView | readonly NodeView[]>>;

/** Finds a transaction or lock that has been open since at least `sinceMicros` on the server's clock. */
type FindOpen = (watch: DatabaseWatch, sinceMicros: Micros, nowMicros: Micros) => Open | undefined;

interface Open {
  /** A summary such as `has an idle transaction`. The report's title is the node group's name followed by this. */
  readonly subject: string;
  readonly seen: string;
  readonly about?: readonly SessionSubject[];
}

const DATABASE_RULES: readonly EndRule[] = [
  endRule('database/transactions-end', 'when all faults are over, each transaction ends', findOpenTransaction),
  // A leader may keep its lock, so this rule only warns.
  endRule('database/locks-end', 'when all faults are over, each advisory lock is released', findHeldLock, true),
];

const AFTER_PROMOTION = '. Another node has been promoted. To check only the new primary, query it in `finalCheck`';

/**
 * Prevents a check from passing because of a misspelled table or database name. Skips runs with faults, which may
 * prevent table creation.
 */
const CHECKS_SEE_CLIENTS: Check = checkOf({
  name: 'checks/run',
  isChecked: 'eventually',
  check(groups: Groups, { view }, { hasDrawnFaults, isOn }) {
    if (hasDrawnFaults || !isOn('checks/run')) return undefined;
    for (const { watch } of listServers(groups, view)) watch.checks.refuseBlindChecks();
    return undefined;
  },
});

/** Adds the built-in database rules and the user's `eventually` queries to a database server's node definition. */
export function withDatabaseProperties(server: NodeProcess, { always, eventually }: CheckedServer): NodeProcess {
  const checks = Object.entries(eventually).map(([name, query]) => checkOfQuery(name, query));
  if (Object.keys({ ...always, ...eventually }).length > 0) checks.unshift(CHECKS_SEE_CLIENTS);
  // These rules come first, because an open transaction is the root cause of any requests it blocks.
  return Object.assign(server, { endRules: [...DATABASE_RULES, ...server.endRules], checks });
}

/** Creates a check that runs an `eventually` query on every server that defines a query with this name. */
function checkOfQuery(name: string, { expected, about }: CheckQuery): Check {
  return checkOf({
    name,
    expected,
    about: [about],
    isChecked: 'eventually',
    check(groups: Groups, { view }) {
      const servers = listServers(groups, view).filter(({ watch }) => watch.checks.problemsAtTheEnd.has(name));
      const promoted = servers.filter(({ watch }) => watch.isPromoted);
      // A problem on the new primary matters most. The other servers count too, because clients may still use them.
      for (const { node, watch } of new Set([...promoted, ...servers])) {
        const problem = node.isUp ? watch.checks.problemsAtTheEnd.get(name) : `${node.name} is down`;
        const advice = promoted.length > 0 && !watch.isPromoted ? AFTER_PROMOTION : '';
        if (problem !== undefined) return { seen: problem + advice, nodes: [node.id] };
      }
      return undefined;
    },
  });
}

/** Lists the database servers, except for those that a fault has permanently removed. */
function listServers(groups: Groups, view: WorldView): { node: NodeView; watch: DatabaseWatch }[] {
  const nodes = Object.values(groups).flat();
  return nodes.flatMap((node) => {
    const watch = findWatch(node.state);
    return watch === undefined || view.isLost(node.id) ? [] : { node, watch };
  });
}

function findWatch(state: ProcessState): DatabaseWatch | undefined {
  return watchOf(findRelay(state)?.protocol);
}

function endRule(rule: Rule, expected: string, findOpen: FindOpen, onlyWarns = false): EndRule {
  return {
    rule,
    suspect(group, node, view, { durationMicros, limitMicros, groups }) {
      const watch = findWatch(view.stateOf(node));
      if (watch === undefined || !view.isUp(node)) return [];
      // Ignore transactions and locks that start later, or a polling client would keep the run from ending.
      const clockMicros = view.monotonicClockOf(node);
      const found = findOpen(watch, durationMicros + clockMicros - view.nowMicros, clockMicros);
      if (found === undefined) return [];
      const subject = `${group} ${found.subject}`;
      const seen = `in ${view.nameOf(node)}, ${found.seen}`;
      // A commit on a replaced primary may wait for its standby forever, even if no client depends on it.
      const isReplaced = !watch.isPromoted && groups[group]!.some((id) => findWatch(view.stateOf(id))?.isPromoted);
      const isWarning = onlyWarns || isReplaced;
      const dueMicros = durationMicros + (isWarning ? WARNING_MICROS : limitMicros);
      return [{ rule, expected, subject, seen, about: found.about, isWarning, node, dueMicros }];
    },
  };
}

function findOpenTransaction({ sessions }: DatabaseWatch, sinceMicros: Micros, nowMicros: Micros): Open | undefined {
  const open = [...sessions].filter(({ transaction }) => (transaction?.startedAtMicros ?? Infinity) <= sinceMicros);
  // The root cause is a session that isn't blocked by another one.
  const session = open.find(({ blockers }) => blockers.length === 0) ?? open[0];
  if (session === undefined) return undefined;
  const { transaction, running, blockers } = session;
  const name = nameSession(session.subject);
  const age = formatMicros(nowMicros - transaction!.startedAtMicros);
  const waiters = [...sessions].filter((other) => other.blockers.includes(session));
  const effect = waiters.length === 0 ? '' : `. It is blocking ${namesOf(waiters)}`;
  const about = aboutSessions([session, ...blockers, ...waiters].map(({ subject }) => subject));
  if (running === undefined) {
    const fact = transaction!.lastFact?.();
    const last = [fact?.batch.sql, fact?.result].filter(Boolean).join(' -> ');
    const seen =
      `${name} has been open for ${age} and is idle after: ${last}${effect}. ` +
      'End it with COMMIT or ROLLBACK on every path';
    return { subject: 'has an idle transaction', seen, about };
  }
  const doing = blockers.length === 0 ? 'is still running' : `is still waiting for a lock held by ${namesOf(blockers)}`;
  const seen = `${name} ${doing} after ${age}: ${session.asSent(running).sql}${effect}`;
  return { subject: 'has a statement that never finishes', seen, about };
}

function findHeldLock({ locks }: DatabaseWatch, sinceMicros: Micros, nowMicros: Micros): Open | undefined {
  const lock = locks.find((each) => each.sinceMicros <= sinceMicros);
  if (lock === undefined) return undefined;
  const age = formatMicros(nowMicros - lock.sinceMicros);
  const held = `${lock.session.client} has held the advisory lock ${lock.key} for ${age}`;
  const seen = `${held}. Unlock it on the same connection, or disable this rule if the lock is for leader election`;
  return { subject: 'has an advisory lock that is never released', seen };
}

function namesOf(sessions: readonly ClientSession[]): string {
  return [...new Set(sessions.map(({ subject }) => nameSession(subject)))].join(' and ');
}
