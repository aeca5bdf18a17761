/** Thrown to interrupt a handler at a crash point (`crash-points.ts`). Programs must not catch it. */
export class CrashSignal extends Error {
  constructor() {
    super('the node crashed at this point');
    this.name = 'CrashSignal';
  }
}
