import type { TcpTimer } from '../tcp/tcp-stack.ts';
import type { DurabilityTimer } from './guest-syncs.ts';
import type { Guest } from './guest.ts';
import type { SystemCallTimer } from './thread-pool.ts';

export type ProcessTimer =
  | { readonly type: 'setTimeout' }
  | { readonly type: 'setImmediate' }
  | SystemCallTimer
  | DurabilityTimer
  | TcpTimer;

export function fireTimer(guest: Guest, timer: ProcessTimer): void {
  if (timer.type !== 'setImmediate') guest.busyLoops.reset();
  if (timer.type === 'system-call' || timer.type === 'durable') guest.timers.beginPoll();
  switch (timer.type) {
    case 'setTimeout':
      return guest.timers.fireTimers();
    case 'setImmediate':
      return guest.timers.fireImmediates();
    case 'system-call':
      return guest.threadPool.onSystemCall(timer.call);
    case 'durable':
      return guest.syncs.onDurable(timer.wait);
    case 'tcp':
      return guest.tcp.onTimer(timer);
  }
}
