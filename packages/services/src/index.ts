/** Tests Node.js services: workloads, stubs, built-in rules and aimed faults. */
export {};
