/** All built-in fault kinds, in no particular order. */
import { callFault } from './call-fault.ts';
import { CLOCK_KINDS } from './clocks.ts';
import { CONNECTION_KINDS } from './connections.ts';
import { CRASH_KINDS } from './crashes.ts';
import { deploy } from './deploy.ts';
import { DISK_CONTENT_KINDS } from './disk-contents.ts';
import { DISK_OPERATION_KINDS } from './disk-operations.ts';
import { LINK_KINDS } from './links.ts';
import { lostMember } from './lost-member.ts';
import { PARTITION_KINDS } from './partitions.ts';
import { STALL_KINDS } from './stalls.ts';

export const BUILT_IN_KINDS = [
  ...LINK_KINDS,
  ...CONNECTION_KINDS,
  ...PARTITION_KINDS,
  ...CRASH_KINDS,
  ...STALL_KINDS,
  ...CLOCK_KINDS,
  ...DISK_OPERATION_KINDS,
  ...DISK_CONTENT_KINDS,
  deploy,
  lostMember,
  callFault,
];
