/** For scenarios that draw their own faults, networks, disks and clocks. */
export * from '@barksim/authoring/faults';
