/** Interprets the part after the colon in a `rules.disable` entry, such as `cache` in `process/no-leak:cache`. */
import type { NamedSubject } from '@barksim/authoring/internal';
import type { Rule } from '@barksim/sim-core';

const WITHOUT_SUBJECT: readonly Rule[] = [
  'checks/read',
  'checks/notice-loss',
  'data/atomic',
  'data/serializable',
  'reads/fresh',
  'trials/run',
];

/** Matches routes with a host, such as `GET shop/users/bob`, but not recorded steps' names, like `GET /users/*`. */
const ROUTE_WITH_HOST = /^[A-Z]+ [^/]+\//;

interface Declared {
  readonly steps: readonly string[];
  findGroups(wanted: string): readonly string[];
}

/**
 * Parses the part after the colon in a `rules.disable` entry, and lists its valid values. Returns undefined if they
 * aren't known before a run.
 */
export function readSubject(rule: Rule, subject: string, { steps, findGroups }: Declared): NamedSubject | undefined {
  const asGroup = (name: string): NamedSubject => ({ sort: 'group', name, known: findGroups(name) });
  if (/^(?:process|database)\//.test(rule)) return asGroup(subject);
  // In `client to host`, only check the client, because the host may be outside of the scenario.
  if (rule === 'requests/succeed') return asGroup(subject.split(' to ')[0]!);
  if (rule === 'steps/succeed' && ROUTE_WITH_HOST.test(subject)) return undefined;
  if (rule === 'steps/succeed' || rule === 'writes/succeed') return { sort: 'step', name: subject, known: steps };
  return WITHOUT_SUBJECT.includes(rule) ? { sort: 'subject', name: subject, known: [] } : undefined;
}
