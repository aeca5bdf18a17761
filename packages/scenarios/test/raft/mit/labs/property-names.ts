/** The properties that lab tests check on top of Raft's own. */

/** At a given time, one leader is followed by a given number of servers. */
export const LEADER = 'mit/leader';
/** No server leads a majority while no majority is connected. */
export const NO_LEADER = 'mit/no-leader';
/** A given number of servers apply a command in time, and the client receives a reply. */
export const AGREEMENT = 'mit/agreement';
/** No server applies a command that did not reach a majority. */
export const NO_AGREEMENT = 'mit/no-agreement';
/** Each command is stored in one log entry. */
export const ONE_PLACE_EACH = 'mit/one-place-each';
/** The number of messages in a time window stays within a budget. */
export const MESSAGE_BUDGET = 'mit/message-budget';
/** Logs and snapshots stay within their size limits. */
export const STORAGE_BUDGET = 'mit/storage-budget';
