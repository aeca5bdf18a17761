/** The exercises of the course, in their order. Their files are in `exercises/`. */
export interface Exercise {
  /** The name of its directory. */
  readonly name: string;
  readonly title: string;
  /** The file with the holes. */
  readonly file: string;
  readonly hints: readonly string[];
  /** What to say when it is solved. */
  readonly afterwards: string;
}

export const LADDER: readonly Exercise[] = [
  {
    name: 'echo',
    title: 'Echo',
    file: 'server.ts',
    hints: [
      'Read the story of the failure. Two clients speak within 5 ms. What is in `state.memory` when the first answer leaves?',
      'Each answer needs its own note. The third argument of `node.after` is kept for you, and comes back as the third argument of `answer`.',
    ],
    afterwards:
      'You have found a race condition, in a program with a single thread. It needs only two requests, and a wait between question and answer.',
  },
  {
    name: 'worker-pool',
    title: 'Worker pool',
    file: 'pool.ts',
    hints: [
      'Hole 1: a job that waits behind a slow worker cannot change its mind. Keep it in `state.waiting` until a worker is in `state.free`. Hole 3 puts the worker back there.',
      "Hole 2: if the queue is full, refuse the job at once: `node.send(client, { type: 'busy', job })`. What is the longest queue that still leaves each job enough time?",
      'The slow worker may take the last job, and needs 40 of the 100 ms. In the other 60 ms, each fast worker finishes five jobs, and a bit of time is lost on the way.',
    ],
    afterwards:
      "You have built load shedding: say no early, instead of yes too late. Web servers do it with the status 503. The length of a queue follows from the time that people will wait, which is Little's law (1961).",
  },
  {
    name: 'frames',
    title: 'Frames',
    file: 'frames.ts',
    hints: [
      'A special character at the end of each text does not help, because a text may contain it. Let the receiver know the length first.',
      "Hole 1: write the length with a fixed number of digits, such as `0005hello`. `String(5).padStart(4, '0')` is `0005`.",
      'Hole 2: add each piece to `state.rest`. Then take out texts, as long as `rest` starts with a whole frame. There may be none, one or several. Leave the length in `rest` until its text is complete.',
    ],
    afterwards:
      "Length first, then the content: Kafka and PostgreSQL frame their messages like this, with a length of four bytes. Bernstein's netstrings (1997) look almost like yours: `5:hello,`.",
  },
  {
    name: 'at-most-once',
    title: 'At most once',
    file: 'counter.ts',
    hints: [
      'Hole 1: a lost request and a lost answer look the same. The client can only ask again, perhaps more than once.',
      'Hole 2: a repeated request has the same number as before. What must the server remember to notice this?',
      'A copy of an old request may arrive after a newer one of the same client. Compare with <, not with ===.',
    ],
    afterwards:
      'You have built a remote procedure call that executes at most once (Birrell and Nelson, 1984). Payment services call the number an idempotency key.',
  },
  {
    name: 'durable-calls',
    title: 'Calls that survive a crash',
    file: 'numbers.ts',
    hints: [
      'Holes 1 and 3: keep the whole book in one cell. With the number in one cell and the answers in another, a crash can separate them.',
      'Hole 2: a client that asks again must hear the same number. So the server keeps its last answer to each client: `state.answers[client] = { request, number: state.last }`.',
      'Holes 2 and 3: a repeated request may arrive while the disk is still busy with the first one. So both answers need `node.sendWhenDurable`.',
    ],
    afterwards:
      'This is durability, the D in ACID (Haerder and Reuter, 1983). PostgreSQL also syncs its log before it confirms a commit. By default, Redis answers first, and can lose the latest writes.',
  },
  {
    name: 'lock',
    title: 'A lock, and the answer "maybe"',
    file: 'lock.ts',
    hints: [
      'Hole 2: the client asks again, and the swap changes nothing. Look at `current`. Who has the lock?',
      'Hole 1: the client leaves, and enters again. Now a copy of its old message arrives: "empty the register if it has client1".',
      'With a new mark for each visit, old copies do no harm, but one can still take the lock. The client can recognize its own old marks, and put them into `state.expected`.',
    ],
    afterwards:
      'You have handled "maybe": ask for the state instead of guessing. etcd, ZooKeeper and DynamoDB build locks on the same operation.',
  },
  {
    name: 'broadcast',
    title: 'Broadcast',
    file: 'office.ts',
    hints: [
      'Hole 1: give each person except the first one a parent. The neighbors of a person are its parent and its children. With five children each, the tree is low enough.',
      'Holes 2 and 3: put news into `state.outbox`, and send what is there each time that `talk` runs. It stays there, because the message may be lost.',
      'Hole 4: remove what the message lists, and nothing else. The outbox may have newer news. For hole 1, the parent of `id` can be `Math.floor((id - 1) / 5)`.',
    ],
    afterwards:
      'You have built a broadcast over a tree, with batches and retries. Ethernet switches talk over such a tree, too (Perlman, 1985). Riak uses one that repairs itself when a node fails (Plumtree, by Leitão, Pereira and Rodrigues, 2007).',
  },
  {
    name: 'membership',
    title: 'Who is there?',
    file: 'members.ts',
    hints: [
      'Hole 1: if all ask the same member, nobody notices that another one dies. Ask the dead, too: they may only have been out of reach.',
      'Hole 2: send the message `pingForMe` to one of the peers, but not to `target`. Its fields are the same as in `ask`.',
      'Holes 3 and 4: an even number is alive. To say that a member has died, or lives again, add 1 to its number. But add nothing if the number says so already.',
    ],
    afterwards:
      'You have built the core of SWIM (Das, Gupta and Motivala, 2002). Consul and Nomad find failed servers in this way. They also suspect a member for some time before they call it dead, so that it can object.',
  },
  {
    name: 'causal-chat',
    title: 'Causal chat',
    file: 'chat.ts',
    hints: [
      'Hole 1: `state.clock` is a summary of the screen, with one number for each member. A copy of it can travel with the post.',
      'Hole 2: put the post into `state.waiting`. Then show a waiting post for which `canShow` is true, and look again: it may have been the question of another one.',
      'Hole 3: compare the two clocks, number by number. The post must wait if its author had seen more posts of any member.',
    ],
    afterwards:
      'You have built a vector clock (Fidge and Mattern, 1988), and causal broadcast on top of it (Birman, Schiper and Stephenson, 1991). Riak and Voldemort used vector clocks to find out which of two writes came later, or that neither did.',
  },
  {
    name: 'primary-backup',
    title: 'Primary and backup',
    file: 'store.ts',
    hints: [
      'Hole 1: an old primary does not know that it is old. But its backup may know. What if the backup sends the answer?',
      'Hole 2: `state.view` is the last view that this server has heard of. Compare its number with `view`. And in hole 1, think of a primary that is alone.',
      'Hole 3: a server that was away for a while has an old store. `state.copiedInView` tells in which view it last got a copy.',
    ],
    afterwards:
      'You have built primary-backup replication (Alsberg and Day, 1976). Most databases with a standby work like this. In 2018, GitHub lost the network between two sites for 43 seconds. Afterwards, each site had writes that the other did not know, and the repair took a day.',
  },
  {
    name: 'election',
    title: 'Electing a leader',
    file: 'election.ts',
    hints: [
      'Hole 1: `node.random.int(low, high)` draws a number from the seed. The wait must be clearly longer than the time between two heartbeats, which is 20 ms.',
      'Hole 3: a node has one vote in each term. What if the same candidate asks twice? What if the request is from an old term?',
      'Holes 2 and 3: write the vote to `diskOf(node)`, and read it after a crash. The vote may leave only when it is on the disk: `node.sendWhenDurable`.',
    ],
    afterwards:
      'This is how Raft elects its leaders (Ongaro and Ousterhout, 2014). etcd, Consul and CockroachDB do it in the same way. Next, a leader needs a log.',
  },
  {
    name: 'replicated-log',
    title: 'Raft: the log',
    file: 'log.ts',
    hints: [
      'Hole 1: a committed entry is in the logs of a majority. Each winner needs the vote of one of these nodes. Compare the last terms first. Only if they are the same, compare the lengths.',
      'Holes 2 and 3: `termAt(log, before)` must be `termBefore`. Then leave entries alone that have the right term already. Remove entries only from the first one with another term.',
      'Hole 4: `known` may grow only if `isSame`. The next guess is `length`, but never less than `known`.',
    ],
    afterwards:
      'You have built the log of Raft (Ongaro and Ousterhout, 2014). etcd, Consul and CockroachDB copy their data with such logs. Whoever executes the same commands in the same order has the same data.',
  },
  {
    name: 'old-terms',
    title: 'Raft: old terms',
    file: 'terms.ts',
    hints: [
      'Hole 1: voters compare the last terms first. An old entry on a majority can lose against a later one on a single node. An entry of the current term cannot: no other log has a later one.',
      'Hole 1: so only an entry of the current term can be counted. It commits all entries before it too.',
      'Hole 2: if entry number `before` has the wrong term, the node probably got all entries of this term while it was cut off. Skip them all.',
    ],
    afterwards:
      'You have repaired the most famous trap of Raft, figure 8 of its paper (Ongaro and Ousterhout, 2014). The paper describes the shortcut of hole 2 too. Tests with random faults seldom find such bugs: it helps to target the leader.',
  },
  {
    name: 'raft-store',
    title: 'A store on Raft',
    file: 'store.ts',
    hints: [
      'Hole 1: as in "At most once", a `put` is new if its `id` is higher than the last one of this client.',
      'Hole 2: a leader that is cut off does not know that the others have a new one. A `get` that goes through the log needs a majority, so an old leader never answers it.',
      'Hole 3: remove the first `executed - log.snapshot.length` entries, and no others. The snapshot needs the whole store. What happens without `lastPut` if an old `put` comes again?',
    ],
    afterwards:
      'You have built a replicated state machine (Lamport, 1978; Schneider, 1990), with the sessions and snapshots of Raft. etcd and Consul are stores of this kind, and Kubernetes keeps its state in etcd.',
  },
  {
    name: 'file-system',
    title: 'BarkFS on one master',
    file: 'barkfs.ts',
    hints: [
      'Holes 1 and 2: `file.writer` has the lease until `file.leaseEndMicros`. If it is late, somebody else may get a lease, for the next version. Then `file.leased` is higher than the version of the slow writer.',
      'Hole 3: a writer stores its text on one server, and disappears. Readers still want the old version. It needs a name of its own, such as `${file}, version ${version}`.',
      'Hole 4: calculate the checksum again. If it is not the one on the disk, the text is not the one that was written. `return` sends no answer, and another server will.',
    ],
    afterwards:
      'You have built the heart of GFS, the Google File System (Ghemawat, Gobioff and Leung, 2003), and of its relative HDFS. As in HDFS, a client gets the lease. In GFS, a chunk server gets it, and puts the writes of all clients in order.',
  },
  {
    name: 'replicated-master',
    title: 'BarkFS, replicated',
    file: 'master.ts',
    hints: [
      'Hole 1: an answer is a promise. The leader may only give it when a majority knows of it. So `request` adds the command to the log, and `execute` answers.',
      'Hole 2: a new leader must know all leases. So each master calls `handle`, not only the leader. But one answer is enough, and the time must be the same for all: `atMicros`.',
      'Hole 1: before the leader adds a request, it looks for a command in `state.log` with the same `client` and the same `request.id`. Readers go through the log too, because the leader may have been replaced.',
    ],
    afterwards:
      'You have built a replicated state machine (Lamport, 1978; Schneider, 1990), and with it a file system that survives each of its machines. The master of GFS was a single process. HDFS keeps the log of its master on a majority of several machines, so that another master can take over.',
  },
  {
    name: 'leaderless-store',
    title: 'A store without a leader',
    file: 'server.ts',
    hints: [
      'A server has two jobs. It keeps copies, and replies to whoever asks. And it works on the requests of clients, several at once. For each client, remember the request, its round, the newest copy so far, and who has replied.',
      'Put the client and the id of its request into each message between servers, and give the replies of the two rounds different types. Then you can ignore late replies. A timer repeats the question of the current round.',
      'A version can be a count, one more than the highest that you have heard of. Two writes may choose the same count, even on one server. Add the client and the id of the request, and compare them if the counts are equal.',
      'A reply in round 2 is a promise, so it needs `node.sendWhenDurable`. And a `put` that arrives twice must not get a second version. Remember the last id of each client, as in "Calls that survive a crash".',
    ],
    afterwards:
      'You have designed a whole node, for the protocol of Attiya, Bar-Noy and Dolev (1995), with several writers as in Lynch and Shvartsman (1997). Cassandra reads and writes with majorities too, and its read repair is your second round.',
  },
];
