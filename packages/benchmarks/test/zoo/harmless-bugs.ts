/**
 * The known bugs that cannot do harm, Raft's first and then BarkFS's. The reasons come from reading the code and are
 * not proofs. Every other bug is assumed to be harmful, including bugs that stop BarkFS from replacing lost replicas.
 */
export const HARMLESS_BUGS: readonly { readonly bugs: readonly string[]; readonly reason: string }[] = [
  {
    bugs: ['E1', 'E2', 'E10', 'E11', 'E27', 'E36', 'E38', 'M9'],
    reason: 'A vote is withheld or not counted. A leader still needs votes from a quorum.',
  },
  {
    bugs: ['E24'],
    reason: 'A candidate steps down whenever it receives a vote, so no node ever becomes leader.',
  },
  {
    bugs: ['E15', 'E30', 'E32', 'E40', 'F6'],
    reason: 'Pre-votes only decide whether an election starts. The election itself is correct.',
  },
  {
    bugs: ['E17'],
    reason: 'The leader helps a rival win, but it steps down before it votes, which ends its lease.',
  },
  {
    bugs: ['E21', 'E23', 'E42'],
    reason:
      'Only the timing of elections changes. A follower that confirmed a lease still waits out the minimum ' +
      'election timeout.',
  },
  {
    bugs: ['E19', 'E26', 'R27', 'M14'],
    reason: 'A leader stays in power too long, but it still needs a quorum for every commit, read round and lease.',
  },
  {
    bugs: ['M13', 'M30'],
    reason: 'The leader steps down early, which is safe at any time.',
  },
  {
    bugs: ['M15', 'T1', 'T3'],
    reason:
      'An unsuitable node may start an election, or be asked to. It still needs a quorum of voters whose logs are ' +
      'not ahead of its own.',
  },
  {
    bugs: ['T4', 'T6', 'T8', 'T10'],
    reason: 'A leadership transfer is delayed or never happens.',
  },
  {
    bugs: ['E34', 'R29', 'R33', 'R37', 'R38', 'R40', 'R60', 'F20', 'F23', 'N13', 'N18', 'N20'],
    reason: 'A follower receives entries late or not at all, but still only accepts entries that match its log.',
  },
  {
    bugs: ['R13', 'R31', 'R44', 'R56', 'R58'],
    reason: 'A match index or a commit index is too low, which only delays commits.',
  },
  {
    bugs: ['R30', 'F10'],
    reason: 'The wrong match index covers only entries that are already committed.',
  },
  {
    bugs: ['R19'],
    reason:
      'The old ack is from the same term, so the follower did store these entries. If it has since lost them, it ' +
      'does not vote.',
  },
  {
    bugs: ['R52'],
    reason: "Figure 8 needs a rival whose term is between the entry's term and the leader's. There is no such term.",
  },
  {
    bugs: ['F8'],
    reason:
      'The reply only says that the node has not yet voted in a later term, which remains true if a crash loses ' +
      'the term.',
  },
  {
    bugs: ['Q11'],
    reason:
      'A node in a later term replies with round 0, which cannot confirm a read or a lease. The reply only keeps ' +
      'the old leader from stepping down.',
  },
  {
    bugs: ['N16'],
    reason:
      'The extra entry is already applied, and its record stays on disk. A leader may throw, or fail to bring a ' +
      'follower up to date.',
  },
  {
    bugs: ['M11', 'M26', 'M32', 'M34', 'M38'],
    reason: "A configuration may be premature or unwanted, but its quorums still overlap the previous configuration's.",
  },
  {
    bugs: ['M21', 'M22', 'M36'],
    reason: 'A membership change is refused or never finished. The configuration in force is safe.',
  },
  {
    bugs: ['M40', 'Q18', 'Q20', 'Q22', 'X22'],
    reason: 'A reply is late or missing, but never wrong.',
  },
  {
    bugs: ['X12', 'X20'],
    reason:
      'Sessions expire at the wrong time, but at the same entry on all nodes. Operations from an expired session are ' +
      'not executed.',
  },
  {
    bugs: ['X24'],
    reason: 'The request is refused, and the client does not treat it as a success.',
  },
  {
    bugs: ['R54', 'R62', 'N14'],
    reason: 'This only costs bandwidth, memory or disk space.',
  },
  {
    bugs: ['B43', 'P1', 'P2'],
    reason:
      'Two leases overlap, but they have different versions. The old primary needs all its secondaries for a write,' +
      ' and those with the new version reject it.',
  },
  {
    bugs: ['P3'],
    reason: "The chosen primary's version doesn't match the lease, so it rejects all writes.",
  },
  {
    bugs: ['G1', 'G2', 'G3', 'B17'],
    reason: 'Data that nobody needs stays on disk.',
  },
  {
    bugs: ['O2', 'O3'],
    reason: 'The cluster copies replicas faster or more often than it should. The copies are correct.',
  },
  {
    bugs: ['S9'],
    reason: 'The block is already lost. The read just takes longer to fail.',
  },
];
