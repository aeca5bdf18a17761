/**
 * `node:domain`, scoped to one process. Node's own module would catch errors from all processes.
 *
 * A callback, promise or emitter belongs to the domain that was active when it was created. That domain is reactivated
 * whenever its code runs, and receives its errors.
 */
import asyncHooks from 'node:async_hooks';
import { EventEmitter } from 'node:events';
import { codedError } from '../errors/argument-errors.ts';
import type { Guest } from '../guest/guest.ts';

/** Sets a non-enumerable `domain` property on an object. */
function assignDomain(object: object, value: unknown): void {
  Reflect.defineProperty(object, 'domain', { value, writable: true, configurable: true, enumerable: false });
}

/** Annotates an error so that the domain's listeners can tell where it came from. */
function markError(error: unknown, domain: unknown, details: object): void {
  if (Object(error) !== error) return;
  assignDomain(error as object, domain);
  for (const [name, value] of Object.entries(details)) Reflect.set(error as object, name, value);
}

/** Creates the module. `hooks` is the process's own `node:async_hooks`. */
export function createDomainModule(guest: Guest, hooks: typeof asyncHooks): object {
  /** The domains that the running code has entered. The last one is active. */
  const stack: Domain[] = [];
  let isTracking = false;

  function activate(domain: Domain | null | undefined): void {
    module.active = domain;
    Object.assign(guest.process, { domain });
  }

  function setStack(domains: readonly Domain[]): void {
    stack.splice(0, stack.length, ...domains);
    activate(stack.at(-1) ?? null);
  }

  class Domain extends EventEmitter {
    readonly members: any[] = [];

    constructor() {
      if (!isTracking) startTracking();
      super();
    }

    enter(): void {
      stack.push(this);
      activate(this);
    }

    /** Exits this domain and any that were entered after it. */
    exit(): void {
      if (!stack.includes(this)) return;
      stack.length = stack.lastIndexOf(this);
      activate(stack.at(-1));
    }

    add(emitter: any): void {
      if (emitter.domain === this) return;
      emitter.domain?.remove(emitter);
      if (isAround(emitter, this)) return;
      assignDomain(emitter, this);
      this.members.push(emitter);
    }

    remove(emitter: any): void {
      emitter.domain = null;
      if (this.members.includes(emitter)) this.members.splice(this.members.indexOf(emitter), 1);
    }

    run(callback: Function, ...args: unknown[]): unknown {
      return callIn(this, callback, this, args);
    }

    bind(callback: Function): Function {
      const call = (self: unknown, args: unknown[]): unknown => callIn(this, callback, self, args);
      function bound(this: unknown, ...args: unknown[]): unknown {
        return call(this, args);
      }
      assignDomain(bound, this);
      return bound;
    }

    intercept(callback: Function): Function {
      const bound = this.bind(callback);
      const report = (error: Error): void => {
        markError(error, this, { domainBound: callback, domainThrown: false });
        this.emit('error', error);
      };
      return function intercepted(this: unknown, error: unknown, ...args: unknown[]): unknown {
        return error instanceof Error ? report(error) : bound.apply(this, args);
      };
    }
  }

  /** Calls `callback` inside a domain. If it throws, the domain stays active until the error is handled. */
  function callIn(domain: Domain, callback: Function, self: unknown, args: readonly unknown[]): unknown {
    domain.enter();
    const result: unknown = Reflect.apply(callback, self, args);
    domain.exit();
    return result;
  }

  /** Makes callbacks and emitters inherit the active domain. Done lazily, as many importers never create a domain. */
  function startTracking(): void {
    isTracking = true;
    const ownerOfRunning = (): Domain | undefined => (asyncHooks.executionAsyncResource() as any).domain;
    const hook = hooks.createHook({
      init: (_id, _type, _trigger, resource) => void (module.active && assignDomain(resource, module.active)),
      before: () => ownerOfRunning()?.enter(),
      after: () => ownerOfRunning()?.exit(),
    });
    hook.enable();
    trackEmitters();
    guest.catchInDomain = catchError;
  }

  /** Patches `EventEmitter`. Simulated processes share that class, but each one only sees its own patches. */
  function trackEmitters(): void {
    const { init, prototype } = EventEmitter as typeof EventEmitter & { init: Function };
    const { emit } = prototype;
    Object.defineProperty(EventEmitter, 'init', {
      value(this: EventEmitter, ...args: unknown[]): unknown {
        assignDomain(this, this instanceof Domain ? null : (module.active ?? null));
        return Reflect.apply(init, this, args);
      },
    });
    Object.defineProperty(prototype, 'emit', {
      value(this: EventEmitter & { domain?: Domain | null }, ...args: unknown[]): unknown {
        const domain = this === guest.process ? null : this.domain;
        const isError = args[0] === 'error';
        if (!domain || (isError && this.listenerCount('error') > 0)) return Reflect.apply(emit, this, args);
        if (!isError) return callIn(domain, emit, this, args);
        const error = args[1] || codedError('ERR_UNHANDLED_ERROR', 'Unhandled error.');
        markError(error, domain, { domainEmitter: this, domainThrown: false });
        const entered = [...stack];
        // Run the listener outside the active domain, which would otherwise catch the listener's own errors.
        setStack(entered.slice(0, entered.findLastIndex((each) => each !== module.active) + 1));
        domain.emit('error', error);
        setStack(entered);
        return false;
      },
    });
  }

  /** Returns whether a domain handled the error. A listener's own error goes to the enclosing domain, or is thrown. */
  function catchError(error: unknown, rejected?: object): boolean {
    if (rejected !== undefined) return (rejected as { domain?: Domain }).domain?.emit('error', error) ?? false;
    try {
      if (!stack.some((domain) => domain.listenerCount('error') > 0)) return false;
      for (let pending = error; ;) {
        const domain = stack.at(-1)!;
        markError(pending, domain, { domainThrown: true });
        while (module.active === domain) domain.exit();
        const isOutermost = stack.length === 0;
        try {
          return domain.emit('error', pending);
        } catch (errorOfListener) {
          if (isOutermost || guest.isDead) throw errorOfListener;
          pending = errorOfListener;
        }
      }
    } finally {
      setStack([]);
    }
  }

  const create = (): Domain => new Domain();
  const module = { Domain, create, createDomain: create, active: null as Domain | null | undefined, _stack: stack };
  activate(null);
  return module;
}

/** Whether `inner` is a member of `outer`, directly or through other domains. */
function isAround(outer: unknown, inner: object): boolean {
  const { domain } = inner as { domain?: object | null };
  return Boolean(domain) && (domain === outer || isAround(outer, domain!));
}
