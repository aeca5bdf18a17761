/** Kinds of entries in the event queue. Renumbering them changes fingerprints. */

/** A message arrives at its receiver. */
export const MESSAGE = 1;
export const TIMER = 2;
/** A sync ends. Messages and notifications that were waiting for it are released. */
export const SYNC = 3;
/** A fault starts. */
export const FAULT = 4;
/** A fault ends or partially heals. */
export const HEAL = 5;
/** A `Deadline` is checked. */
export const DEADLINE = 6;
/** A node that was paused or busy is notified that a sync ended. */
export const RELEASE = 7;
/** A bandwidth-limited link finishes transmitting a message. Not counted as an event or fingerprinted. */
export const DEPARTURE = 8;
/** On a node with limited `capacity`, a message or timer has used up its processing time, so its handler can run. */
export const WORK = 9;
/** A program restarts after it exited or was stopped by a disk error. */
export const RESTART = 10;
/** An active fault takes a step, such as replacing the next node in a deploy. */
export const STEP = 11;
/** The liveness phase starts, or its property is checked. */
export const LIVENESS = 12;
/** The random streams restart from a new seed. Not counted as an event. */
export const RESEED = 13;
/** A `Kernel` timer fires. No program runs, so it is not counted as an event. */
export const KERNEL = 14;
