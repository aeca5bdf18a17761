// The litmus cases. Each is a store that keeps a counter on disk, and saves the next version on every request.
//
// `buggy` and `twin` describe the store with and without the mistake, and extend `both`. The fields are explained in
// stores/file-steps.mjs, except for SQLite's `pragmas`. A case without `buggy` only checks for false alarms.

export const KINDS = ['state-machine', 'node-sync', 'node-async', 'linux'];
/** A state machine has no directories or open flags, and can't retry a sync. */
const PROCESSES = ['node-sync', 'node-async', 'linux'];
/** `node:sqlite` has no asynchronous API. */
const WITH_SQLITE = ['node-sync', 'linux'];

/**
 * The mistakes that barksim can't find yet, as lines such as `'disk/enospc/linux': 'its writes never fail'`. Once it
 * finds one, delete the line and run `npm run rewrite -- litmus`.
 */
export const OPEN_CELLS = {};

const ALICE = 'Pillai et al., All File Systems Are Not Created Equal, OSDI 2014';
const SAFE_APPEND = 'append log; fsync log';
const SAFE_REPLACE = 'overwrite next; fsync next; rename next current; fsync .';
const SAFE_SQLITE = 'PRAGMA journal_mode = DELETE; PRAGMA synchronous = EXTRA';

export const CASES = [
  {
    name: 'disk/no-fsync',
    mistake: 'confirms an append without a sync',
    source: 'write(2), "Notes"',
    kinds: KINDS,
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
    kinds: KINDS,
    buggy: { recover: 'only-record current', save: 'truncate current; overwrite current; fsync current' },
    twin: { recover: 'intact-records log', save: SAFE_APPEND },
  },
  {
    name: 'disk/torn-overwrite',
    mistake: 'overwrites its only copy, which is three pages long',
    source: ALICE,
    kinds: KINDS,
    both: { recover: 'newer-record first second', save: 'overwrite first; fsync first', recordBytes: 3 * 4096 },
    buggy: {},
    twin: { saveEven: 'overwrite second; fsync second' },
  },
  {
    name: 'disk/append-order',
    mistake: 'assumes that appends to two files reach the disk in order',
    source: ALICE,
    kinds: KINDS,
    both: { recover: 'indexed-records data index' },
    buggy: { save: 'append data; append index; fsync data; fsync index' },
    twin: { save: 'append data; fsync data; append index; fsync index' },
  },
  {
    name: 'disk/size-before-data',
    mistake: "trusts every record that the file's length covers",
    source: 'Bornholt et al., Specifying and Checking File System Crash-Consistency Models, ASPLOS 2016',
    kinds: KINDS,
    both: { save: SAFE_APPEND },
    buggy: { recover: 'all-records log' },
    twin: { recover: 'intact-records log' },
  },
  {
    name: 'disk/crash-in-recovery',
    mistake: 'empties its log at boot, and then writes the records back',
    source: 'for background, Chen et al., Using Crash Hoare Logic for Certifying the FSCQ File System, SOSP 2015',
    kinds: KINDS,
    both: { recover: 'intact-records log', save: SAFE_APPEND },
    buggy: { repair: 'truncate log; fsync log; rewrite log' },
    twin: {},
  },
  {
    name: 'disk/enospc',
    mistake: 'ignores a failed write',
    source: 'Ganesan et al., Redundancy Does Not Imply Fault Tolerance, FAST 2017',
    kinds: KINDS,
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
    kinds: KINDS,
    // Broken hardware is opt-in. No other case configures faults.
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
    kinds: KINDS,
    // The first version extends the file, which isn't atomic. So a marker says when the file can be trusted.
    twin: {
      recover: 'marked-record current marker',
      saveFirst: 'overwrite current; fsync current; overwrite marker; fsync marker; fsync .',
      save: 'overwrite current; fsync current',
    },
  },
];
