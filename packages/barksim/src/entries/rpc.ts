/** Calls between nodes: deadlines, retries, cancellation, and execution at most once. */
export * from '@barksim/authoring/rpc';
