/** Reads facts, the structured data attached to trace lines and violations, so that nothing has to parse text. */
import type {
  EngineFact,
  EventLines,
  Micros,
  OperationId,
  ReportedViolation,
  SourcePlace,
  TraceFact,
} from '@barksim/sim-core';
import type { CallSubject, QuerySubject, SessionFact, SessionSubject, SqlSession } from '@barksim/wire';
import { findBuiltInSource, listFrames } from '@barksim/sim-core/built-in-sources';
import type { RunCall } from './run-activity.ts';

/** The kinds of structured trace data that the debugger understands. It ignores all others. */
export type KnownFact = EngineFact | CallSubject | SessionFact | SessionSubject | QuerySubject;

/** The `data` of an `invoke` or `return` trace line. */
export interface OperationStep {
  readonly id: OperationId;
  readonly operation?: { readonly value?: unknown };
  readonly result?: unknown;
}

interface WithFact {
  readonly fact?: TraceFact | undefined;
}

type FactOfType<Type> = Extract<KnownFact, { readonly type: Type }>;

/** Returns the structured data attached to a trace line, if it has one of the given types. */
export function factOf<Type extends KnownFact['type']>(
  { fact }: WithFact,
  ...types: readonly Type[]
): FactOfType<Type> | undefined {
  return fact !== undefined && types.includes(fact.type as Type) ? (fact as FactOfType<Type>) : undefined;
}

/** Returns the entries of the given type in a violation's `about` list. */
function subjectsOf<Type extends KnownFact['type']>(
  { about = [] }: Pick<ReportedViolation, 'about'>,
  type: Type,
): FactOfType<Type>[] {
  return about.flatMap((fact) => factOf({ fact }, type) ?? []);
}

/**
 * Whether a violation is about a request, query or similar call. Operations in the client history don't count, because
 * they have no route or table name that could be used to find related calls.
 */
export function hasSubject({ about = [] }: ReportedViolation): boolean {
  return about.some(({ type }) => type !== 'operation' && type !== 'thrown');
}

/** Returns the ids of the client operations that the violation is about, and that this event completes. */
export function operationsEndedBy({ lines }: EventLines, violation: ReportedViolation): number[] {
  const ids = lines.flatMap(({ kind, data }) => (kind === 'return' ? (data as { readonly id: number }).id : []));
  return ids.filter((id) => operationsNamedBy(violation).has(id));
}

/** Returns the ids of the client operations that a violation is about. Its text calls them `op7` and so on. */
export function operationsNamedBy(violation: ReportedViolation | undefined): Set<number> {
  return new Set(violation === undefined ? [] : subjectsOf(violation, 'operation').map(({ id }) => Number(id)));
}

/** Whether a violation is about this request. */
export function isNamedBy(violation: ReportedViolation, { target, title }: RunCall): boolean {
  return violation.nodes.includes(target) && subjectsOf(violation, 'request').some((named) => named.title === title);
}

/** Whether the violation reports that this node is stuck waiting for this kind of call. */
export function isAwaitedIn(violation: ReportedViolation, { node, kind }: RunCall): boolean {
  return violation.nodes.includes(node) && subjectsOf(violation, 'waiting-call').some((named) => named.kind === kind);
}

/** Returns when the race started, or undefined if the violation isn't about a race between two requests. */
export function startOfRace(violation: Pick<ReportedViolation, 'about'>): Micros | undefined {
  return subjectsOf(violation, 'race')[0]?.startMicros;
}

export function sessionFactOf(line: WithFact): SessionFact | undefined {
  return factOf(line, 'statement', 'lock-wait', 'session-end', 'session-lost');
}

/** Identifies an explicit transaction. */
export type TransactionKey = `${number} ${string}`;

/** Returns a SQL session's current transaction, followed by any transactions whose locks it is waiting for. */
export function transactionsOf(fact: SessionFact | undefined): TransactionKey[] {
  return fact === undefined ? [] : keysOf([fact.session, ...(fact.type === 'lock-wait' ? fact.holders : [])]);
}

/** Returns the transactions that a violation is about. */
export function transactionsNamedBy(violation: Pick<ReportedViolation, 'about'>): TransactionKey[] {
  return keysOf(subjectsOf(violation, 'session'));
}

/** Returns the identifiers in the failed check's query, in lowercase. */
export function queriedNamesOf(violation: Pick<ReportedViolation, 'about'>): string[] {
  return subjectsOf(violation, 'query').flatMap(({ names }) => names);
}

function keysOf(sessions: readonly SqlSession[]): TransactionKey[] {
  return sessions.flatMap(({ client, transaction }) =>
    transaction === undefined ? [] : (`${transaction} ${client}` as const),
  );
}

/** Whether the violation message `seen` starts with the first line of the logged error `problem`. */
export function isProblemOf(seen: string, problem: string | undefined): boolean {
  return problem !== undefined && seen.startsWith(firstLineOf(problem));
}

export function firstLineOf(text: string): string {
  return text.split('\n', 1)[0]!;
}

/** Returns the innermost stack frame in user code or in a built-in node. Always undefined in a browser. */
export function placeOfException(exception: unknown): SourcePlace | undefined {
  for (const { file, line, isUserCode } of listFrames(exception)) {
    const path = process.getBuiltinModule('node:path');
    const own = isUserCode ? file : findBuiltInSource(file);
    if (own !== undefined) return { file: path.relative('', own).replaceAll(path.sep, '/'), line };
  }
  return undefined;
}
