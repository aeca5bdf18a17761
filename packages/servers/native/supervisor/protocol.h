/*
 * The protocol between barksim and the supervisor. src/supervised/ is the other end.
 *
 *   supervisor [--patience MILLIS] [--trace FILE] [--streams CONNECTION] [--hide PATH]... [--show PATH]...
 *              DIRECTORY PROGRAM ARGUMENTS...
 *
 * DIRECTORY/data is the server's /data and its working directory. DIRECTORY/machine belongs to the supervisor. The
 * server gets the environment, the standard output and the standard error of the supervisor. PROGRAM is an absolute
 * path. `--trace` appends a line for each call to FILE. `--patience` is for RECORD_SPINS, and 20,000 by default.
 * With `--streams`, the standard input and output of the server are pipes, which barksim sees as that connection.
 * `--hide` hides a real file or folder. `--show` reveals a settings file such as `.env`, which is hidden by default.
 *
 * A variable such as LD_PRELOAD would change the supervisor too. It is passed with SERVER_PREFIX before its name.
 *
 * When the pipe of the requests closes, the supervisor kills the server and removes DIRECTORY.
 */
#pragma once

#include <stdint.h>

#define SERVER_PREFIX "BARKSIM_SERVER_"

enum { REQUESTS_FD = 3, REPLIES_FD = 4 };

/* barksim numbers its connections below this. The server's own count up from it, in each boot. */
enum { FIRST_OUTBOUND_CONNECTION = 1 << 30 };

/* A request for a connection that has closed, or for a server that does not run, only moves the clock. */
enum operation {
  /* First kills a server that still runs. `argument` is the seed. The bytes are "ADDRESS NAME\n" and /etc/hosts. */
  REQUEST_BOOT,
  /* Also forgets the unsynced changes, so that barksim can replace the files. */
  REQUEST_KILL,
  REQUEST_TICK,
  /* The bytes are "PEER_ADDRESS PEER_PORT PORT". Without a listener, the reply has RECORD_CLOSED. */
  REQUEST_OPEN,
  REQUEST_SEND,
  /* Ends the input, or resets the connection if `argument` is 1. Refuses a connection that is still connecting. */
  REQUEST_CLOSE,
  /* `argument` goes to the process that has last read the connection, or to the main process if that is -1. */
  REQUEST_SIGNAL,
  /* Accepts the connection of a RECORD_CONNECTS. */
  REQUEST_CONNECTED,
  /* Kills the server. The reply has a RECORD_UNSYNCED for each change that is not durable, oldest first. */
  REQUEST_LIST_UNSYNCED,
  /* Follows REQUEST_LIST_UNSYNCED, with a byte of `enum survival` for each change. `argument` seeds torn writes. */
  REQUEST_LOSE_POWER,
  /* `argument` is a UDP port. The bytes are "PEER_ADDRESS PEER_PORT\n" and the payload. */
  REQUEST_DATAGRAM,
};

/* Only a write can be torn. A change of a name can only be kept if all earlier changes of names are. */
enum survival {
  SURVIVAL_LOST,
  SURVIVAL_KEPT,
  SURVIVAL_TORN,
};

/* `length` bytes follow it. */
struct request {
  int16_t operation;
  /* Whether a sync that starts in this request makes nothing durable. */
  uint8_t sync_lies;
  /* Whether no thread runs yet. The server then finds this input together with that of the next request. */
  uint8_t is_deferred;
  int32_t connection;
  uint32_t argument;
  uint32_t length;
  int64_t monotonic_micros;
  /* Since 1970. */
  int64_t wall_micros;
  /* A sync that starts in this request ends at `monotonic_micros` plus this. With 0, it ends at once. */
  int64_t sync_micros;
  /* The probability that a thread stalls before a call, in parts per million, and the longest such stall. */
  uint32_t stall_ppm, stall_micros;
};

/* A reply is a list of records. It ends with RECORD_DONE, or with a fatal record, after which the supervisor exits. */
enum record_kind {
  /* `value` is a connection. Its bytes follow. */
  RECORD_DATA,
  /* The server sends nothing more on the connection `value`. */
  RECORD_CLOSED,
  /* The main process has ended, and all others are killed. `value` is its status, as from waitpid. */
  RECORD_EXITED,
  /* A sync has started. */
  RECORD_SYNCED,
  /* The request takes long. It comes four times in a second of wall-clock time, so that barksim can be interrupted. */
  RECORD_BUSY,
  /* Fatal: the real disk is full. */
  RECORD_DISK_FULL,
  /* `value` is the monotonic time at which the server needs a tick, or -1. */
  RECORD_DONE,
  /* The server opens the connection `value` to "ADDRESS PORT". Its connections to itself have no records. */
  RECORD_CONNECTS,
  /* `value` is a TCP port. It comes once for each listening socket that other nodes can reach. */
  RECORD_LISTENS,
  /* `value` is a hash of all calls of this boot, with 48 bits. It comes before each RECORD_DONE. */
  RECORD_HISTORY,
  /* The bytes name a call that has failed with ENOSYS, because it is not supported. It comes once in a boot. */
  RECORD_REFUSED,
  /* Fatal: the server has used `value` milliseconds of processor time without waiting. The bytes say where it is. */
  RECORD_SPINS,
  /* Fatal: the machine forbids what the bytes name, such as "ptrace (Operation not permitted)". */
  RECORD_FORBIDDEN,
  /* Fatal: the bytes say why, such as "a process of the server was killed from outside". */
  RECORD_FAILED,
  /* A process has died of a fault of its own. `value` is the signal, such as SIGSEGV or SIGABRT. */
  RECORD_CRASHED,
  /*
   * The bytes are "write\0NAME\0", "resize\0NAME\0" or "entry\0OLD_NAME\0NEW_NAME". `value` is the length of the write,
   * or the new length of the file. A creation has an empty old name, and a removal an empty new one.
   */
  RECORD_UNSYNCED,
  /* Like RECORD_LISTENS, for a socket that is bound to a UDP port. */
  RECORD_RECEIVES,
  /* Like these two, for a socket that only the node itself can reach. */
  RECORD_LISTENS_LOCALLY,
  /* The server sends a datagram from the port `value`. The bytes are as for REQUEST_DATAGRAM. */
  RECORD_DATAGRAM,
  /* A thread stalls for `value` microseconds. The bytes name its call. */
  RECORD_STALLS,
  /* The server depends on this path of the real machine. `value` is 1 if it lists the folder. */
  RECORD_READS,
  /* The server has written to its standard output or error, or to a file in /tmp. */
  RECORD_PRINTS,
  /* Bytes have arrived on the connection `value`, whose socket the server has closed. */
  RECORD_RESETS,
};

/* `length` bytes follow it. */
struct record {
  int32_t kind;
  uint32_t length;
  int64_t value;
};
