/*
 * The protocol between barksim and the supervisor. src/supervised/ is the other end.
 *
 *   supervisor [--max-busy MILLIS] [--trace FILE] [--streams CONNECTION] [--hide PATH]... [--show PATH]...
 *              DIRECTORY PROGRAM ARGUMENTS...
 *
 * DIRECTORY/data is the server's /data and its working directory. DIRECTORY/machine belongs to the supervisor. PROGRAM
 * is an absolute path. The server inherits the supervisor's environment, stdout and stderr.
 *
 *   --max-busy  CPU time after which a busy server causes RECORD_SPINS. Default: 20,000 ms.
 *   --trace     Appends a line to FILE for each system call.
 *   --streams   Turns the server's stdin and stdout into pipes, which barksim sees as CONNECTION.
 *   --hide      Hides a real file or folder.
 *   --show      Reveals a settings file such as `.env`, which is hidden by default.
 *
 * Variables such as LD_PRELOAD would affect the supervisor too, so their names are prefixed with SERVER_PREFIX.
 *
 * When the request pipe closes, the supervisor kills the server and removes DIRECTORY.
 */
#pragma once

#include <stdint.h>

#define SERVER_PREFIX "BARKSIM_SERVER_"

enum { REQUESTS_FD = 3, REPLIES_FD = 4 };

/* barksim's connection numbers are below this. The server's outbound connections count up from it on each boot. */
enum { FIRST_OUTBOUND_CONNECTION = 1 << 30 };

/* A request for a closed connection, or for a server that isn't running, only advances the clock. */
enum operation {
  /* Starts or restarts the server. `argument` is the seed. The payload is "ADDRESS NAME\n" plus /etc/hosts. */
  REQUEST_BOOT,
  /* Kills the server and forgets its unsynced changes, so that barksim can replace the files. */
  REQUEST_KILL,
  REQUEST_TICK,
  /* Opens a connection. The payload is "PEER_ADDRESS PEER_PORT PORT". Yields RECORD_CLOSED if nothing is listening. */
  REQUEST_OPEN,
  REQUEST_SEND,
  /* Ends the input, or breaks the connection with the errno in `argument`. Fails a pending connect in both cases. */
  REQUEST_CLOSE,
  /* Sends signal `argument` to the connection's last reader, or to the main process if `connection` is -1. */
  REQUEST_SIGNAL,
  /* Completes the connection announced by RECORD_CONNECTS. */
  REQUEST_CONNECTED,
  /* Kills the server. The reply has a RECORD_UNSYNCED for each change that is not durable, oldest first. */
  REQUEST_LIST_UNSYNCED,
  /*
   * Follows REQUEST_LIST_UNSYNCED. The payload has a word of `enum survival` letters for each change, separated by
   * spaces. A write has one letter per sector, or just SURVIVAL_ONLY_LENGTH.
   */
  REQUEST_LOSE_POWER,
  /* Delivers a datagram to UDP port `argument`. The payload is "PEER_ADDRESS PEER_PORT\n" plus the data. */
  REQUEST_DATAGRAM,
  /*
   * Releases a held server, which goes on with the previous request and its clock. After RECORD_FILE_CALL, the payload
   * is "ERRNO MAX_BYTES HOLDS_AFTER", with 0 for each that doesn't apply (see `struct decision`).
   */
  REQUEST_CONTINUE,
  /* Flips a bit in a file whose name starts with PREFIX. The payload is "LABEL\0PREFIX", and `argument` a seed. */
  REQUEST_FLIP_BIT,
  /* Undoes the flip whose label is the payload, unless that byte has changed since. */
  REQUEST_REPAIR,
  /* Says that the peer has all output up to the connection's last RECORD_FILLING. */
  REQUEST_ACKNOWLEDGE,
  /* Replaces /etc/hosts with the payload. */
  REQUEST_SET_HOSTS,
};

/* A directory entry change can only be kept if all earlier ones are kept too. */
enum survival {
  SURVIVAL_LOST = '0',
  SURVIVAL_KEPT = '1',
  /* The data is lost, but the file keeps the length that the write gave it. */
  SURVIVAL_ONLY_LENGTH = 'L',
};

enum file_reports {
  /* Send RECORD_FILE_CALL for each call that changes /data. */
  REPORT_CHANGES = 1,
  /* Add up the lengths of all files for each write. */
  REPORT_USAGE = 2,
  REPORT_READS = 4,
};

enum sync_rules {
  /* A sync reports success without making anything durable. */
  SYNC_LIES = 1,
  /* A sync that saves a directory entry change also saves all earlier ones. */
  SYNC_ORDERS_ENTRIES = 2,
};

/* A request header, followed by `length` bytes of payload. */
struct request {
  uint8_t operation;
  /* Flags from `enum file_reports`. */
  uint8_t file_reports;
  /* Flags from `enum sync_rules`, for the syncs that start in this request. */
  uint8_t sync_rules;
  /* Whether to queue the input without running any threads. The server sees it along with the next request's input. */
  uint8_t is_deferred;
  int32_t connection;
  uint32_t argument;
  uint32_t length;
  int64_t monotonic_micros;
  /* Microseconds since the Unix epoch. */
  int64_t wall_micros;
  /* The duration of a sync started in this request, counted from `monotonic_micros`. 0 means instant. */
  int64_t sync_micros;
  /* The probability that a thread stalls before a call, in parts per million, and the maximum stall duration. */
  uint32_t stall_ppm, stall_micros;
};

/* A reply is a list of records. It ends with RECORD_DONE, or with a fatal record, after which the supervisor exits. */
enum record_kind {
  /* The server sent the payload on connection `value`. */
  RECORD_DATA,
  /* The server won't send anything more on connection `value`. The payload is "reset" if it has aborted it. */
  RECORD_CLOSED,
  /* The main process exited, and all others were killed. `value` is its waitpid status. */
  RECORD_EXITED,
  /* A sync has started. */
  RECORD_SYNCED,
  /* The request is still running. This is sent four times per wall-clock second, so barksim can be interrupted. */
  RECORD_BUSY,
  /* Fatal: the real disk is full. */
  RECORD_DISK_FULL,
  /* `value` is the monotonic time at which the server needs a tick, or -1. */
  RECORD_DONE,
  /* The server is opening connection `value` to "ADDRESS PORT". Connections to itself aren't reported. */
  RECORD_CONNECTS,
  /* The server is listening on TCP port `value`. Sent once for each socket that other nodes can reach. */
  RECORD_LISTENS,
  /* `value` is a 48-bit hash of all system calls since boot. Sent before each RECORD_DONE. */
  RECORD_HISTORY,
  /* The payload describes a call that failed because it is unsupported. Sent once per call and boot. */
  RECORD_REFUSED,
  /* Fatal: the server used `value` milliseconds of CPU time without blocking. The payload gives its location. */
  RECORD_SPINS,
  /* Fatal: the machine forbids the feature in the payload, such as "ptrace (Operation not permitted)". */
  RECORD_FORBIDDEN,
  /* Fatal: the payload gives the reason, such as "a server process was killed from outside". */
  RECORD_FAILED,
  /* A process crashed. `value` is the signal, such as SIGSEGV or SIGABRT. */
  RECORD_CRASHED,
  /*
   * The payload is "write\0NAME\0OFFSET", "resize\0NAME\0" or "entry\0OLD_NAME\0NEW_NAME". `value` is the number of
   * bytes written, or the file's new length. OLD_NAME is empty for a creation, and NEW_NAME for a removal.
   */
  RECORD_UNSYNCED,
  /* Like RECORD_LISTENS, for a socket that is bound to a UDP port. */
  RECORD_RECEIVES,
  /* Like RECORD_LISTENS and RECORD_RECEIVES, for a socket that only the node itself can reach. */
  RECORD_LISTENS_LOCALLY,
  /* The server sent a datagram from port `value`. The payload has the same format as in REQUEST_DATAGRAM. */
  RECORD_DATAGRAM,
  /* A thread is stalling for `value` microseconds. The payload is the name of its call. */
  RECORD_STALLS,
  /* The server accessed the host path in the payload. `value` is 1 for a directory listing. */
  RECORD_READS,
  /* The server has written to its standard output or error, or to a file in /tmp. */
  RECORD_PRINTS,
  /* A reset follows the RECORD_CLOSED of connection `value`, usually because the server will never read its input. */
  RECORD_RESETS,
  /*
   * Thread `value` is about to change or read /data, and the server is held until REQUEST_CONTINUE. The payload is
   * "CALL\0NAME\0NEW_NAME\0", followed by "BYTES OFFSET FILE_LENGTH USED_BYTES" for a write, or "LENGTH" for a
   * truncation.
   */
  RECORD_FILE_CALL,
  /* Thread `value` has finished a call with HOLDS_AFTER. Input is queued, but nothing runs until REQUEST_CONTINUE. */
  RECORD_CALL_ENDED,
  /* REQUEST_FLIP_BIT has corrupted the byte at offset `value`. The payload is the file's name. */
  RECORD_FLIPPED,
  /* The send buffer of connection `value` is filling up. Not sent again until REQUEST_ACKNOWLEDGE. */
  RECORD_FILLING,
  /*
   * The timeouts of connection `value` have changed. The payload has the values of SO_KEEPALIVE, TCP_KEEPIDLE,
   * TCP_KEEPINTVL, TCP_KEEPCNT and TCP_USER_TIMEOUT, separated by spaces.
   */
  RECORD_TIMEOUTS,
};

/* A record header, followed by `length` bytes of payload. */
struct record {
  int32_t kind;
  uint32_t length;
  int64_t value;
};
