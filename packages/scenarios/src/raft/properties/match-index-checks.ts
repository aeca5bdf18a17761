/**
 * Checks the match indices of a leader (§5.3) against what its followers have acknowledged in the term.
 *
 * A follower that has moved to a later term no longer sends acks to this leader. The checks then read its durable log.
 */
import { NO_TERM, termAt } from '@barksim/barkfs-nodes/raft';
import type { NodeId } from '@barksim/authoring';
import type { Reporter, WorldView } from '@barksim/authoring/observers';
import { durableEntry, durableHardState, durableSnapshot, hasLostEntry, lastDurableIndex } from './disk-state.ts';
import { MATCH_INDEX_TRUE, MONOTONE_MATCH_INDEX } from './property-names.ts';
import type { PaperState } from './raft-event.ts';
import type { WatchedNode } from './watched-node.ts';

export class MatchIndexChecks {
  readonly #view: WorldView;
  readonly #report: Reporter;

  constructor(view: WorldView, report: Reporter) {
    this.#view = view;
    this.#report = report;
  }

  /** Checks the match indices that have changed since the leader last advanced its commit index. */
  onCommit(leader: NodeId, state: PaperState, nodes: readonly WatchedNode[]): void {
    for (let peer = 0; peer < nodes.length; peer += 1) this.checkPeer(leader, peer, state, nodes);
  }

  checkPeer(leader: NodeId, peer: NodeId, state: PaperState, nodes: readonly WatchedNode[]): void {
    const watched = nodes[leader]!;
    const match = state.matchIndex[peer]!;
    const before = watched.matchIndex[peer]!;
    if (match === before) return;
    watched.matchIndex[peer] = match;
    const { acknowledgedTerm, acknowledgedIndex, sentTerm, lossTerm } = nodes[peer]!;
    const { currentTerm } = state;
    const hasDecreased = match < before && lossTerm !== currentTerm;
    if (hasDecreased || (peer !== leader && state.nextIndex[peer]! <= match)) {
      const seen = `it was ${before}, and the next index is ${state.nextIndex[peer]!}`;
      this.#reportPeer(hasDecreased ? MONOTONE_MATCH_INDEX : MATCH_INDEX_TRUE, leader, peer, match, seen);
      return;
    }
    const acknowledged = acknowledgedTerm === currentTerm ? acknowledgedIndex : 0;
    if (acknowledgedTerm === currentTerm && match <= acknowledgedIndex) return;
    if (peer !== leader && sentTerm <= currentTerm) {
      const seen = `in term ${currentTerm}, it has acknowledged ${acknowledged === 0 ? 'no entry' : `entries up to ${acknowledged}`}`;
      this.#reportPeer(MATCH_INDEX_TRUE, leader, peer, match, seen);
      return;
    }
    this.#checkDurable(leader, peer, match, state);
  }

  #checkDurable(leader: NodeId, peer: NodeId, match: number, state: PaperState): void {
    const entry = durableEntry(this.#view, peer, match);
    const term = termAt(state, match);
    const isCovered = match <= (durableSnapshot(this.#view, peer)?.lastIndex ?? 0);
    if (entry === undefined ? isCovered || hasLostEntry(this.#view, peer, match) : entry.term === term) return;
    const hardState = durableHardState(this.#view, peer);
    // Without a hard state, the follower has lost its disk.
    if (term === NO_TERM || hardState === undefined || hardState.currentTerm > state.currentTerm) return;
    const seen =
      entry === undefined
        ? `its durable log ends at ${lastDurableIndex(this.#view, peer)}`
        : `its entry has term ${entry.term}, the leader's has term ${term}`;
    this.#reportPeer(MATCH_INDEX_TRUE, leader, peer, match, seen);
  }

  #reportPeer(property: string, leader: NodeId, peer: NodeId, match: number, seen: string): void {
    this.#report.violation(
      property,
      `${this.#view.nameOf(peer)} holds the entries up to ${match}, its match index at leader ${this.#view.nameOf(leader)}, and the match index never decreases`,
      seen,
      [leader, peer],
    );
  }
}
