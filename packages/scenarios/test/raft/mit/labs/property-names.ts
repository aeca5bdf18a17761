/** Properties of the lab tests, in addition to those of Raft. `docs/internals/mit-tests.md` explains them. */

export const LEADER = 'mit/leader';
export const NO_LEADER = 'mit/no-leader';
export const AGREEMENT = 'mit/agreement';
export const NO_AGREEMENT = 'mit/no-agreement';
export const ONE_PLACE_EACH = 'mit/one-place-each';
export const MESSAGE_BUDGET = 'mit/message-budget';
export const STORAGE_BUDGET = 'mit/storage-budget';
