/** The node contract, which is the fastest way to write a node. Disks, clocks and bytes. */
export * from '@barksim/authoring/nodes';
