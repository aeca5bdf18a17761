import { beforeEach, describe, expect, it } from 'vitest';
import type { ReplyTable } from '../../src/rpc/reply-table.ts';
import { admitRequest, loadReplyTable, openSession, saveReplyTable, useSession } from '../../src/rpc/reply-table.ts';

const CALLER = 7;

describe('a reply table', () => {
  let table: ReplyTable<string>;

  beforeEach(() => {
    table = { nextSession: 1, sessions: new Map() };
  });

  /** Executes a request if it is new. Returns its reply, or why there is none. */
  function execute(session: number, request: number, reply: string, firstOpen = request): string | undefined {
    const once = { session, request, firstOpen };
    const known = useSession(table, once);
    if (known === undefined) return 'session closed';
    const admission = admitRequest(known, once);
    if (admission === 'new') known.replies.set(request, reply);
    return admission === 'ended' ? 'ended' : known.replies.get(request);
  }

  it('keeps a reply across a leader change', () => {
    const session = openSession(table, CALLER, 100, 9);
    expect(execute(session, 101, 'first')).toBe('first');
    table = loadReplyTable(JSON.parse(JSON.stringify(saveReplyTable(table))));
    expect(execute(session, 101, 'second')).toBe('first');
  });

  it('keeps the replies to several open requests, in any order', () => {
    const session = openSession(table, CALLER, 100, 9);
    expect(execute(session, 103, 'c', 101)).toBe('c');
    expect(execute(session, 101, 'a', 101)).toBe('a');
    expect(execute(session, 103, 'again', 101)).toBe('c');
  });

  it('never executes a request that the caller has abandoned', () => {
    const session = openSession(table, CALLER, 100, 9);
    execute(session, 105, 'later');
    expect(execute(session, 104, 'late', 104)).toBe('ended');
    expect(table.sessions.get(session)?.replies.size).toBe(1);
  });

  it('opens only one session if the request is retried', () => {
    const session = openSession(table, CALLER, 100, 9);
    expect(openSession(table, CALLER, 100, 9)).toBe(session);
    expect(openSession(table, CALLER + 1, 100, 9)).not.toBe(session);
  });

  it("closes a restarted caller's old sessions once it uses the new one", () => {
    const earlier = openSession(table, CALLER, 100, 9);
    const later = openSession(table, CALLER, 500, 9);
    expect(execute(earlier, 101, 'still open')).toBe('still open');
    execute(later, 501, 'restarted');
    expect(execute(earlier, 102, 'late')).toBe('session closed');
  });

  it('closes the least recently used session if there are too many', () => {
    const first = openSession(table, 1, 100, 2);
    const second = openSession(table, 2, 100, 2);
    execute(first, 101, 'used');
    const third = openSession(table, 3, 100, 2);
    expect([...table.sessions.keys()]).toEqual([first, third]);
    expect(execute(second, 101, 'late')).toBe('session closed');
  });
});
