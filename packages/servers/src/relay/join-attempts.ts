/**
 * Decides whether a member has exited because its peers were still starting. An operator would start the members in order,
 * or have systemd or Kubernetes start them again. In a simulation, they all start at once.
 */
import { isSignalCode } from '../supervised/server-error.ts';

const MAX_RETRIES = 30;

export class JoinAttempts {
  #retries = 0;
  /** The newest connection that this boot has opened to another node. */
  #last: { readonly socket: number; state: 'connecting' | 'connected' | 'refused' } | undefined = undefined;
  #hasServed = false;

  /** Otherwise, only the time of the exit suggests its cause. */
  get wasRefused(): boolean {
    return this.#last?.state === 'refused';
  }

  noteBoot(): void {
    this.#last = undefined;
  }

  noteConnecting(socket: number): void {
    this.#last = { socket, state: 'connecting' };
  }

  noteResult(socket: number, state: 'connected' | 'refused'): void {
    if (this.#last?.socket === socket && this.#last.state === 'connecting') this.#last.state = state;
  }

  /** Call this when the server gets bytes at its main port. */
  noteClient(): void {
    this.#hasServed = true;
  }

  /**
   * Call this after an exit before any fault, or in the first boot. Returns whether the exit is a failed join rather
   * than a crash. Some programs open their main port before they join.
   */
  excuseExit(code: number, hasListened: boolean): boolean {
    if (code === 0 || isSignalCode(code)) return false;
    const isJoining = hasListened ? this.wasRefused && !this.#hasServed : this.#last !== undefined;
    if (!isJoining || this.#retries === MAX_RETRIES) return false;
    this.#retries += 1;
    return true;
  }
}
