/** Kinds of entries in the event queue. Fingerprints contain these numbers, so they must not change. */

/** A message arrives at its receiver. */
export const MESSAGE = 1;
export const TIMER = 2;
/** A sync ends. Messages and notifications that awaited it are released. */
export const SYNC = 3;
/** A fault starts. */
export const FAULT = 4;
/** A fault ends, or a part of it. */
export const HEAL = 5;
/** A `Deadline` is checked. */
export const DEADLINE = 6;
/** The program learns that a sync has ended, after a pause or a wait for a worker. */
export const RELEASE = 7;
/** A bandwidth-limited link has transmitted a message. Not an event: not counted, and not part of the fingerprint. */
export const DEPARTURE = 8;
/** A worker has finished. Becomes the event of the message or timer that it served. */
export const WORK = 9;
/** A program restarts after a disk error stopped it. */
export const RESTART = 10;
/** An active fault takes a step, such as the next crash of a boot loop. */
export const STEP = 11;
/** The liveness phase starts, or its property is checked. */
export const LIVENESS = 12;
/** The random streams start again from another seed. Not an event. */
export const RESEED = 13;
