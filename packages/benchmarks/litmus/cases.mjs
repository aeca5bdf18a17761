// The litmus cases. `buggy` and `twin` describe a program with and without the mistake. A case without `buggy` only
// checks for false alarms.
import { MAX_DRIFT_PPM, MAX_SKEW_MILLIS } from './peers/protocols.mjs';

/** The promise that the final check tests in every TCP case. */
export const FEED_RESUMES = 'the feed resumes after the faults end';

const STORE_KINDS = ['state-machine', 'node-sync', 'node-async', 'linux'];
/** A state machine has no directories or open flags, and can't retry a sync. */
const PROCESSES = ['node-sync', 'node-async', 'linux'];
/** `node:sqlite` has no asynchronous API. */
const WITH_SQLITE = ['node-sync', 'linux'];
const PEER_KINDS = ['state-machine', 'node', 'linux'];
/** These protocols have no C version. */
const WITHOUT_C = ['state-machine', 'node'];
/** A state machine has no connections. */
const WITH_TCP = ['node', 'linux'];

/**
 * The mistakes that barksim can't find yet, as lines such as `'disk/enospc/linux': 'its writes never fail'`. Once it
 * finds one, delete the line and run `npm run rewrite -- litmus`.
 */
export const OPEN_CELLS = {};

const ALICE = 'Pillai et al., All File Systems Are Not Created Equal, OSDI 2014';
const SAFE_APPEND = 'append log; fsync log';
const SAFE_REPLACE = 'overwrite next; fsync next; rename next current; fsync .';
const SAFE_SQLITE = 'PRAGMA journal_mode = DELETE; PRAGMA synchronous = EXTRA';

/**
 * Each of these is a store that keeps a counter on disk, and saves the next version on every request. `buggy` and
 * `twin` extend `both`. Their fields are explained in stores/file-steps.mjs, except for SQLite's `pragmas`.
 */
const STORE_CASES = [
  {
    name: 'disk/no-fsync',
    mistake: 'confirms an append without a sync',
    source: 'write(2), "Notes"',
    kinds: STORE_KINDS,
    both: { recover: 'intact-records log' },
    buggy: { save: 'append log' },
    twin: { save: SAFE_APPEND },
  },
  {
    name: 'disk/o-dsync',
    mistake: 'relies on `O_DSYNC`, but opens the file without it',
    source: 'fcntl(2), "Bugs": `F_SETFL` ignores this flag',
    kinds: PROCESSES,
    both: { recover: 'intact-records log' },
    buggy: { save: 'append log late-dsync' },
    twin: { save: 'append log dsync' },
  },
  {
    name: 'disk/no-msync',
    mistake: 'writes through `mmap` without `msync`',
    source: 'msync(2)',
    kinds: ['linux'],
    both: { recover: 'intact-records log', mappedBytes: 16_384 },
    buggy: { save: 'append log mapped' },
    twin: { save: 'append log mapped; msync log' },
  },
  {
    name: 'disk/no-directory-sync',
    mistake: 'syncs and renames a new file, but never syncs the directory',
    source: 'fsync(2)',
    kinds: PROCESSES,
    both: { recover: 'only-record current' },
    buggy: { save: 'overwrite next; fsync next; rename next current' },
    twin: { save: SAFE_REPLACE },
  },
  {
    name: 'disk/other-file-sync',
    mistake: 'relies on the sync of another new file to save its rename, as ext4 happens to do',
    source: 'fsync(2)',
    kinds: PROCESSES,
    both: { recover: 'only-record current' },
    buggy: { save: 'overwrite next; fsync next; rename next current; overwrite mark; fsync mark; rename mark done' },
    twin: { save: SAFE_REPLACE },
  },
  {
    name: 'disk/only-directory-sync',
    mistake: 'syncs the directory, but never the file',
    source: 'fsync(2)',
    kinds: PROCESSES,
    both: { recover: 'only-record current' },
    buggy: { save: 'overwrite next; rename next current; fsync .' },
    twin: { save: SAFE_REPLACE },
  },
  {
    name: 'disk/rename-before-fsync',
    mistake: 'renames before it syncs, so the name can reach the disk without the data',
    source: ALICE,
    kinds: PROCESSES,
    both: { recover: 'only-record current' },
    buggy: { save: 'overwrite next; rename next current; fsync current; fsync .' },
    twin: { save: SAFE_REPLACE },
  },
  {
    name: 'disk/truncate-then-write',
    mistake: 'empties its only copy with `O_TRUNC` before it writes the new one',
    source: 'Ubuntu bug 317781, "Ext4 data loss"',
    kinds: STORE_KINDS,
    buggy: { recover: 'only-record current', save: 'truncate current; overwrite current; fsync current' },
    twin: { recover: 'intact-records log', save: SAFE_APPEND },
  },
  {
    name: 'disk/torn-overwrite',
    mistake: 'overwrites its only copy, which is three pages long',
    source: ALICE,
    kinds: STORE_KINDS,
    both: { recover: 'newer-record first second', save: 'overwrite first; fsync first', recordBytes: 3 * 4096 },
    buggy: {},
    twin: { saveEven: 'overwrite second; fsync second' },
  },
  {
    name: 'disk/append-order',
    mistake: 'assumes that appends to two files reach the disk in order',
    source: ALICE,
    kinds: STORE_KINDS,
    both: { recover: 'indexed-records data index' },
    buggy: { save: 'append data; append index; fsync data; fsync index' },
    twin: { save: 'append data; fsync data; append index; fsync index' },
  },
  {
    name: 'disk/size-before-data',
    mistake: "trusts every record that the file's length covers",
    source: 'Bornholt et al., Specifying and Checking File System Crash-Consistency Models, ASPLOS 2016',
    kinds: STORE_KINDS,
    both: { save: SAFE_APPEND },
    buggy: { recover: 'all-records log' },
    twin: { recover: 'intact-records log' },
  },
  {
    name: 'disk/crash-in-first-boot',
    mistake: 'writes its first file in place, and can never start if that write is torn',
    source: ALICE,
    kinds: PROCESSES,
    both: { recover: 'only-record current', save: SAFE_REPLACE, recordBytes: 8_192 },
    buggy: { create: 'overwrite current' },
    twin: { create: SAFE_REPLACE },
  },
  {
    name: 'disk/crash-in-recovery',
    mistake: 'empties its log at boot, and then writes the records back',
    source: 'for background, Chen et al., Using Crash Hoare Logic for Certifying the FSCQ File System, SOSP 2015',
    kinds: STORE_KINDS,
    both: { recover: 'intact-records log', save: SAFE_APPEND },
    buggy: { repair: 'truncate log; fsync log; rewrite log' },
    twin: {},
  },
  {
    name: 'disk/enospc',
    mistake: 'ignores a failed write',
    source: 'Ganesan et al., Redundancy Does Not Imply Fault Tolerance, FAST 2017',
    kinds: STORE_KINDS,
    both: { recover: 'intact-records log', recordBytes: 5_000 },
    buggy: { save: 'append log unchecked; fsync log' },
    twin: { save: SAFE_APPEND },
  },
  {
    name: 'disk/retry-fsync',
    mistake: 'retries a failed `fsync`, although Linux has marked the pages clean',
    source: 'Rebello et al., Can Applications Recover from fsync Failures?, ATC 2020',
    kinds: PROCESSES,
    // The twin exits on the error. Its last record may then be only in the page cache, so it writes that one again.
    both: { recover: 'intact-records log', repair: 'append log', recordBytes: 4096 },
    buggy: { save: 'append log keep-open; fsync log retry' },
    twin: { save: 'append log keep-open; fsync log' },
  },
  {
    name: 'disk/rot-as-torn-tail',
    mistake: 'takes a corrupt record in the middle of its log for a torn tail, and drops all later ones',
    source: 'Alagappan et al., Protocol-Aware Recovery for Consensus-Based Storage, FAST 2018',
    kinds: STORE_KINDS,
    // Broken hardware is opt-in. No other mistake needs configured faults.
    faults: { kinds: ['bit-rot', 'crash'], atMost: { damaged: 1 } },
    both: { save: SAFE_APPEND },
    buggy: { recover: 'intact-records log' },
    twin: { recover: 'file-length log' },
  },
  {
    name: 'sqlite/last-commit',
    mistake: "keeps SQLite's defaults, with which a power loss can undo the last commit",
    source: 'sqlite.org/pragma.html#pragma_synchronous',
    kinds: WITH_SQLITE,
    buggy: { pragmas: 'PRAGMA journal_mode = DELETE; PRAGMA synchronous = FULL' },
    twin: { pragmas: SAFE_SQLITE },
  },
  {
    name: 'sqlite/no-journal',
    mistake: 'keeps its journal in memory, so a crash can leave half a transaction',
    source: 'sqlite.org/pragma.html#pragma_journal_mode',
    kinds: WITH_SQLITE,
    buggy: { pragmas: 'PRAGMA journal_mode = MEMORY; PRAGMA synchronous = FULL' },
    twin: { pragmas: SAFE_SQLITE },
  },
  {
    name: 'sqlite/wal-normal',
    mistake: "uses WAL with `synchronous = NORMAL`, which doesn't sync a commit",
    source: 'sqlite.org/pragma.html#pragma_synchronous',
    kinds: WITH_SQLITE,
    buggy: { pragmas: 'PRAGMA journal_mode = WAL; PRAGMA synchronous = NORMAL' },
    twin: { pragmas: 'PRAGMA journal_mode = WAL; PRAGMA synchronous = FULL' },
  },
  {
    name: 'correct/one-sector',
    mistake: 'none: it overwrites 64 bytes in place, and a sector is written atomically',
    source: "PostgreSQL's `pg_control` file",
    kinds: STORE_KINDS,
    // The first version extends the file, which isn't atomic. So a marker says when the file can be trusted.
    twin: {
      recover: 'marked-record current marker',
      saveFirst: 'overwrite current; fsync current; overwrite marker; fsync marker; fsync .',
      save: 'overwrite current; fsync current',
    },
  },
];

/**
 * The programs for these cases are in peers/, under the same names. Only a broken `promise` counts as finding the
 * mistake. A twin declares its assumptions in `faults`.
 */
const PEER_CASES = [
  {
    name: 'net/duplicate',
    mistake: 'books every payment that arrives, because the sender never retries',
    source: 'RFC 8085, UDP Usage Guidelines, section 3.3',
    kinds: PEER_KINDS,
    promise: 'each payment is booked once',
    buggy: {},
    twin: {},
  },
  {
    name: 'net/reordered',
    mistake: 'applies updates in the order in which they arrive',
    source: 'RFC 8085, UDP Usage Guidelines, section 3.3',
    kinds: WITHOUT_C,
    promise: 'a replica never goes back to an older value',
    buggy: {},
    twin: {},
  },
  {
    name: 'net/earlier-incarnation',
    mistake: 'numbers its requests from 1 after every boot, so a late reply can match a new request',
    source: 'Birrell and Nelson, Implementing Remote Procedure Calls, TOCS 1984',
    kinds: PEER_KINDS,
    promise: 'a reply belongs to its request',
    buggy: {},
    twin: {},
  },
  {
    name: 'net/one-way',
    mistake: "keeps leading while it can send but not receive, so it's never replaced",
    source: 'Ongaro, Consensus: Bridging Theory and Practice, 2014, section 6.2',
    kinds: PEER_KINDS,
    promise: 'nobody follows a deaf leader for a second',
    buggy: {},
    twin: {},
  },
  {
    name: 'net/bridge',
    mistake: "takes over from a primary that it can't hear, while both still reach the store",
    source: 'Alfatafta et al., Toward a Generic Fault Tolerance Technique for Partial Network Partitioning, OSDI 2020',
    kinds: PEER_KINDS,
    promise: 'the store never has two writers for a second',
    buggy: {},
    twin: {},
  },
  {
    name: 'clock/pause-past-lease',
    mistake: "accepts a write without checking that the writer's lease still holds",
    source: 'Kleppmann, How to do distributed locking, 2016',
    kinds: PEER_KINDS,
    promise: 'no write uses an expired lease',
    buggy: {},
    twin: {},
  },
  {
    name: 'clock/backward',
    mistake: 'uses the time of day as an increasing id',
    source: 'Cloudflare, How and why the leap second affected Cloudflare DNS, 2017',
    kinds: PEER_KINDS,
    promise: 'ids never decrease',
    buggy: {},
    twin: {},
  },
  {
    name: 'clock/wall-clock-lease',
    mistake: 'ends a lease by the time of day',
    source: 'Kleppmann, How to do distributed locking, 2016',
    kinds: PEER_KINDS,
    promise: 'no lease ends while its holder relies on it',
    buggy: {},
    twin: {},
  },
  {
    name: 'clock/drifting-lease',
    mistake: 'relies on all of a lease, with no margin for clock drift',
    source: 'Gray and Cheriton, Leases, SOSP 1989',
    kinds: WITHOUT_C,
    promise: 'no lease ends while its holder relies on it',
    buggy: {},
    twin: { faults: { atMost: { clockDriftPpm: MAX_DRIFT_PPM } } },
  },
  {
    name: 'clock/last-write-wins',
    mistake: 'orders writes from two nodes by their wall clocks',
    source: 'Kingsbury, The trouble with timestamps, 2013',
    kinds: WITHOUT_C,
    promise: 'an edit replaces the write that it has seen',
    buggy: {},
    twin: { faults: { atMost: { clockSkew: `${MAX_SKEW_MILLIS}ms` } } },
  },
  {
    name: 'clock/saved-monotonic',
    mistake: 'saves a monotonic timestamp on disk, and compares it with the clock after a reboot',
    source: 'clock_gettime(2): on Linux, `CLOCK_MONOTONIC` counts from the boot',
    kinds: PEER_KINDS,
    promise: 'a job that is due every second runs within two',
    buggy: {},
    twin: {},
  },
  {
    name: 'tcp/short-read',
    mistake: 'assumes that a read never ends in the middle of a 1,000-byte message',
    source: 'tcp(7): TCP does not preserve record boundaries',
    kinds: WITH_TCP,
    promise: 'the subscriber handles whole messages',
    messageBytes: 1_000,
    buggy: {},
    twin: {},
  },
  {
    name: 'tcp/half-open',
    mistake: 'only reads from a connection, and has no timeout',
    source: 'RFC 9293, section 3.5.1, on half-open connections',
    kinds: WITH_TCP,
    promise: FEED_RESUMES,
    messageBytes: 100,
    buggy: {},
    twin: {},
  },
  {
    name: 'tcp/full-socket',
    mistake: 'assumes that a nonblocking `send` takes the whole message',
    source: 'send(2)',
    kinds: ['linux'],
    promise: 'the publisher sends whole messages',
    // Both socket buffers hold 16 KB. Node.js queues whatever a socket doesn't take.
    messageBytes: 16_000,
    buggy: {},
    twin: {},
  },
  {
    name: 'correct/send-then-exit',
    mistake: 'none: it sends a megabyte, closes the connection and exits',
    source: 'socket(7), `SO_LINGER`',
    kinds: ['linux'],
    promise: 'the client gets every byte',
    messageBytes: 1 << 20,
    twin: { faults: [] },
  },
];

/** The tables in docs/reference/what-it-finds.md. */
export const GROUPS = [
  { title: 'Networks and clocks', kinds: PEER_KINDS, cases: PEER_CASES },
  { title: 'Disks', kinds: STORE_KINDS, cases: STORE_CASES },
];

export const CASES = GROUPS.flatMap(({ cases }) => cases);
