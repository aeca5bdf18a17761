/** An exercise in the course. Its files are in `exercises/`. */
export interface Exercise {
  /** The exercise's directory name. */
  readonly name: string;
  readonly title: string;
  /** The file that the learner edits. */
  readonly file: string;
  readonly hints: readonly string[];
  /** The message shown once the exercise is solved. */
  readonly afterwards: string;
}

export const LADDER: readonly Exercise[] = [
  {
    name: 'echo',
    title: 'Echo',
    file: 'server.ts',
    hints: [
      'Read the failure report. Two clients speak within 5 ms of each other. What is in `state.memory` when the ' +
        'first answer is sent?',
      'Each answer needs its own data. Whatever you pass as the third argument to `node.after` comes back as the ' +
        'third argument to `answer`.',
    ],
    afterwards:
      "You've fixed a race condition in a single-threaded program. All it takes is two requests and a wait " +
      'between receiving and replying.',
  },
  {
    name: 'worker-pool',
    title: 'Worker pool',
    file: 'pool.ts',
    hints: [
      "Hole 1: once a job is queued behind a slow worker, it's stuck there. Keep it in `state.waiting` until " +
        'there is a worker in `state.free`. Hole 3 puts the worker back on that list.',
      "Hole 2: if the queue is full, reject the job immediately with `node.send(client, { type: 'busy', job })`. " +
        'What is the longest queue that still lets every job finish in time?',
      'The last job might go to the slow worker, which takes 40 of the 100 ms allowed. So it can wait in the ' +
        'queue for 60 ms. In that time, each fast worker finishes five jobs, allowing for network delays.',
    ],
    afterwards:
      "You've built load shedding: an early no is better than a late yes. Web servers do this with status 503. " +
      "The right queue length depends on how long clients are willing to wait, as described by Little's law " +
      '(1961).',
  },
  {
    name: 'frames',
    title: 'Frames',
    file: 'frames.ts',
    hints: [
      "Ending each message with a special character won't work, because the message itself might contain it. Send " +
        'the length first instead.',
      "Hole 1: write the length with a fixed number of digits, as in `0005hello`. `String(5).padStart(4, '0')` " +
        'returns `0005`.',
      'Hole 2: append each piece to `state.rest`, then extract messages for as long as `rest` starts with a ' +
        'complete frame. There may be none, one or several. Leave the length in `rest` until its whole message has ' +
        'arrived.',
    ],
    afterwards:
      "You've built length-prefixed framing. Kafka and PostgreSQL frame their messages this way, with a four-byte " +
      "length. Bernstein's netstrings (1997) look almost like your frames: `5:hello,`.",
  },
  {
    name: 'at-most-once',
    title: 'At most once',
    file: 'counter.ts',
    hints: [
      'Hole 1: a lost request and a lost reply look the same. All the client can do is retry, possibly more than ' +
        'once.',
      'Hole 2: a retry has the same number as the original request. What does the server need to remember to spot ' +
        'it?',
      'A duplicate of an old request may arrive after a newer request from the same client. Compare with < rather ' +
        'than ===.',
    ],
    afterwards:
      "You've built a remote procedure call that executes at most once (Birrell and Nelson, 1984). Payment " +
      'services call the request number an idempotency key.',
  },
  {
    name: 'durable-calls',
    title: 'Calls that survive a crash',
    file: 'numbers.ts',
    hints: [
      'Holes 1 and 3: save the last number and the answers in a single disk write. If you write them ' +
        'separately, a crash can leave them out of sync.',
      'Hole 2: a client that retries must get the same number, so the server has to keep its last answer to each ' +
        'client: `state.answers[client] = { request, number: state.last }`.',
      'Holes 2 and 3: a retry may arrive while the original request is still being written to disk, so both ' +
        'answers need `node.sendWhenDurable`.',
    ],
    afterwards:
      'This is durability, the D in ACID (Haerder and Reuter, 1983). PostgreSQL also syncs its log before it ' +
      'confirms a commit. Redis replies first by default, so it can lose the latest writes.',
  },
  {
    name: 'lock',
    title: 'A lock, and the answer "maybe"',
    file: 'lock.ts',
    hints: [
      'Hole 2: suppose the client retries and the swap changes nothing. Look at `current`. Who holds the lock?',
      'Hole 1: suppose the client releases the lock and acquires it again. Then a duplicate of its old message ' +
        'arrives: "clear the register if it holds client1".',
      "If each acquisition writes a unique `state.mark`, an old duplicate can't release the lock, but can still " +
        'take it. If the client finds one of its own old marks in the register, it can set `state.expected` to that ' +
        'mark, so that its next swap replaces it.',
    ],
    afterwards:
      "You've handled a request that may or may not have succeeded by checking the state instead of guessing. " +
      'Locks in etcd, ZooKeeper and DynamoDB also rely on conditional writes such as compare-and-swap.',
  },
  {
    name: 'broadcast',
    title: 'Broadcast',
    file: 'office.ts',
    hints: [
      "Hole 1: give everyone except the first person a parent. A person's neighbors are their parent and their " +
        'children. With five children each, the tree is shallow enough.',
      "Holes 2 and 3: put news in `state.outbox`, and send its contents every time `talk` runs. Don't remove the " +
        'news yet, because the message may get lost.',
      'Hole 4: remove only the news that `from` has confirmed, because the outbox may also hold newer items. For ' +
        'hole 1, you can use `Math.floor((id - 1) / 5)` as the parent of `id`.',
    ],
    afterwards:
      "You've built a tree broadcast with batching and retries. Ethernet switches also communicate over a tree " +
      '(Perlman, 1985). Riak uses one that repairs itself when a node fails (Plumtree, by Leitão, Pereira and ' +
      'Rodrigues, 2007).',
  },
  {
    name: 'membership',
    title: 'Who is there?',
    file: 'members.ts',
    hints: [
      'Hole 1: if everyone pings the same member, nobody notices when a different one dies. Ping dead members ' +
        'too, since they may just have been unreachable.',
      'Hole 2: send a `pingForMe` message to any peer other than `target`. It has the same fields as the `ping` ' +
        'message that the `ask` timer sends.',
      'Holes 3 and 4: `state.lives` has a number for each member: even means alive, and odd means dead. To mark a ' +
        'member as dead or alive again, add 1 to its number, unless the number already shows the right state.',
    ],
    afterwards:
      "You've built the core of SWIM (Das, Gupta and Motivala, 2002), which Consul and Nomad use to detect failed " +
      'servers. They also mark a member as suspect before declaring it dead, to give it time to object.',
  },
  {
    name: 'causal-chat',
    title: 'Causal chat',
    file: 'chat.ts',
    hints: [
      'Hole 1: `state.clock` counts the posts shown so far from each member. You can send it along with the post.',
      'Hole 2: add the post to `state.waiting`. Then show any waiting post for which `canShow` is true, and ' +
        'repeat, because showing one post may unblock another.',
      'Hole 3: compare the two clocks element by element. The post has to wait if any of its counts is higher ' +
        'than yours.',
    ],
    afterwards:
      "You've built a vector clock (Fidge and Mattern, 1988) and used it for causal broadcast (Birman, Schiper " +
      'and Stephenson, 1991). Riak and Voldemort used vector clocks to tell whether one write followed another or ' +
      'the two were concurrent.',
  },
  {
    name: 'primary-backup',
    title: 'Primary and backup',
    file: 'store.ts',
    hints: [
      'Hole 1: a primary may not know that it has been replaced, but its backup might. What if the backup sends ' +
        'the answer?',
      'Hole 2: `state.view` is the latest view that this server knows about. Compare its number with `view`. In ' +
        'hole 1, remember that a primary may have no backup.',
      'Hole 3: a server that was unreachable for a while has stale data. `state.copiedInView` is the view in ' +
        'which it last received a copy.',
    ],
    afterwards:
      "You've built primary-backup replication (Alsberg and Day, 1976), which is how most databases with a " +
      'standby work. In 2018, GitHub lost the connection between two sites for 43 seconds. Each site ended up ' +
      'with writes that the other was missing, and recovery took a day.',
  },
  {
    name: 'election',
    title: 'Electing a leader',
    file: 'election.ts',
    hints: [
      'Hole 1: `node.random.int(low, high)` returns a random number based on the seed. The timeout must be well ' +
        'above the 20 ms heartbeat interval.',
      'Hole 3: a node has one vote per term. What if the same candidate asks twice? What if the request is from ' +
        'an old term?',
      'Holes 2 and 3: write the vote to `diskOf(node)`, and read it back after a crash. Use ' +
        "`node.sendWhenDurable` so that the vote isn't sent until it is on disk.",
    ],
    afterwards:
      'This is how Raft elects its leaders (Ongaro and Ousterhout, 2014), including in etcd, Consul and ' +
      "CockroachDB. Next, you'll give the leader a log.",
  },
  {
    name: 'replicated-log',
    title: 'Raft: the log',
    file: 'log.ts',
    hints: [
      'Hole 1: a committed entry is stored on a majority of nodes, so any winner needs a vote from one of them. ' +
        'Compare the last terms first, and use the lengths only to break a tie.',
      'Holes 2 and 3: `termAt(log, before)` must equal `termBefore`. Keep entries that already have the right ' +
        'term, and only truncate the log at the first entry whose term differs.',
      'Hole 4: `known` may only increase when `isSame` is true. The next guess is `length`, but never less than ' +
        '`known`.',
    ],
    afterwards:
      "You've built Raft's log replication (Ongaro and Ousterhout, 2014), which is how etcd, Consul and " +
      'CockroachDB replicate their data. Nodes that execute the same commands in the same order end up with the ' +
      'same data.',
  },
  {
    name: 'old-terms',
    title: 'Raft: old terms',
    file: 'terms.ts',
    hints: [
      'Hole 1: voters compare the last terms first, so an old entry stored on a majority can lose to a newer ' +
        "entry on a single node. An entry from the current term can't, because no log has a newer one.",
      'Hole 1: a majority is therefore only enough for an entry from the current term. Committing that entry also ' +
        'commits everything before it.',
      'Hole 2: if entry number `before` has the wrong term, the follower probably received all its entries from ' +
        'that term while it was cut off from the majority. Go back past all of them in one step.',
    ],
    afterwards:
      "You've avoided Raft's best-known pitfall, figure 8 in the paper (Ongaro and Ousterhout, 2014). The paper " +
      'also describes the shortcut from hole 2. Purely random faults rarely expose bugs like this, so it helps to ' +
      'target the leader.',
  },
  {
    name: 'raft-store',
    title: 'A store on Raft',
    file: 'store.ts',
    hints: [
      'Hole 1: as in "At most once", a `put` is new if its `id` is higher than the last one from the same client.',
      "Hole 2: a leader that is cut off doesn't know that it has been replaced. A `get` that goes through the log " +
        'needs a majority, so an old leader can never answer it.',
      'Hole 3: remove exactly the first `executed - log.snapshot.length` entries. The snapshot needs the whole ' +
        'store. Without `lastPut`, what would happen if an old `put` arrived again?',
    ],
    afterwards:
      "You've built a replicated state machine (Lamport, 1978; Schneider, 1990) with Raft's client sessions and " +
      'snapshots. etcd and Consul work this way, and Kubernetes keeps its state in etcd.',
  },
  {
    name: 'file-system',
    title: 'BarkFS on one master',
    file: 'barkfs.ts',
    hints: [
      'Holes 1 and 2: `file.writer` holds the lease until `file.leaseEndMicros`. After that, another client can ' +
        "get a lease for the next version, which makes `file.leased` higher than the slow writer's version.",
      'Hole 3: a writer might store its text on one server and then disappear, while readers still need the old ' +
        'version. Give each version its own name, such as `${file}, version ${version}`.',
      "Hole 4: recompute the checksum. If it doesn't match the stored one, the chunk is corrupt. Just `return` " +
        'without replying, and another server will answer.',
    ],
    afterwards:
      "You've built the core of the Google File System (Ghemawat, Gobioff and Leung, 2003) and its cousin HDFS. " +
      'Your lease goes to a client, as in HDFS. In GFS it goes to a chunk server, which orders the writes from ' +
      'all clients.',
  },
  {
    name: 'replicated-master',
    title: 'BarkFS, replicated',
    file: 'master.ts',
    hints: [
      'Hole 1: an answer must survive a change of leader, so a majority has to store the command first. ' +
        '`request` should add the command to the log, and `execute` should answer.',
      'Hole 2: a new leader has to know about every lease, so all masters must call `handle`. Pass `atMicros` so ' +
        'that they all agree on when a lease expires. Only the leader needs to answer.',
      'Hole 1: before adding a request, check `state.log` for a command with the same `client` and `request.id`. ' +
        'Reads go through the log too, because the leader may have been replaced.',
    ],
    afterwards:
      "You've used a replicated state machine (Lamport, 1978; Schneider, 1990) to build a file system that can " +
      "survive losing any one machine. The GFS master was a single process. HDFS writes its master's log to " +
      'several machines and waits for a majority, so that another master can take over.',
  },
  {
    name: 'leaderless-store',
    title: 'A store without a leader',
    file: 'server.ts',
    hints: [
      'A server has two jobs. It stores copies and answers queries about them, and it coordinates client ' +
        'requests, several at a time. For each client, track the request, the current round, the newest copy so ' +
        'far, and who has replied.',
      'Include the client and request id in every message between servers, and use a different reply type for ' +
        "each round, so that you can ignore stale replies. Use a timer to resend the current round's message.",
      "A version can be a counter, set to one more than the highest you've seen. Two writes may pick the same " +
        'count, even on the same server, so add the client and request id to break ties.',
      'A reply in round 2 confirms that the copy is on disk, so use `node.sendWhenDurable`. A duplicate `put` must ' +
        'not get a second version. Remember each client\'s last id, as in "Calls that survive a crash".',
    ],
    afterwards:
      "You've designed a node from scratch, using the protocol by Attiya, Bar-Noy and Dolev (1995) as extended to " +
      'multiple writers by Lynch and Shvartsman (1997). Cassandra also reads and writes with majorities, and its ' +
      'read repair corresponds to your second round.',
  },
];
