import { createHook } from "node:async_hooks";
import timers from "node:timers";
import { createContext, Script } from "node:vm";

/* A test may replace the timers and the clock later. These stay real. */
const { setTimeout, setImmediate } = timers;
export const now: () => number = performance.now.bind(performance);

/** Thrown if a call does not return in time. `isBusy`: it computed all the time, and did not return a promise. */
export class Timeout {
  constructor(readonly isBusy: boolean) {}
}

/** Resolves after all promise callbacks that are due. */
export function settle(): Promise<void> {
  return new Promise((resolve) => setImmediate(resolve));
}

const scope: { call?: () => unknown } = createContext({});
/** Only a script can be interrupted in an endless loop. */
const script = new Script("call()");

/** Calls a function. Throws `Timeout`, or what the function throws. Each limit costs a thread, and about 0.15 ms. */
export function computeWithin<T>(milliseconds: number, call: () => T): T {
  if (milliseconds === Infinity) return call();
  let result: T | undefined;
  let thrown: { readonly error: unknown } | undefined;
  scope.call = () => {
    try {
      result = call();
    } catch (error) {
      thrown = { error };
    }
  };
  try {
    script.runInContext(scope, { timeout: milliseconds });
  } catch {
    throw new Timeout(true);
  }
  if (thrown !== undefined) throw thrown.error;
  return result as T;
}

/** Calls a function, and waits for its result. Rejects with `Timeout`, or with what the function throws. */
export async function within<T>(milliseconds: number, call: () => T): Promise<Awaited<T>> {
  return awaitWithin(milliseconds, computeWithin(milliseconds, call));
}

export async function awaitWithin<T>(milliseconds: number, result: T): Promise<Awaited<T>> {
  if (milliseconds === Infinity) return await result;
  const late = Promise.withResolvers<never>();
  // If the whole process was paused, a result may be due, too.
  using _timer = setTimeout(() => setImmediate(() => late.reject(new Timeout(false))), milliseconds);
  return await Promise.race([result, late.promise]);
}

/** `call` gets a function that returns true until a promise is made or resolved, or a callback is scheduled. */
export function watchingAsync<T>(call: (isIdle: () => boolean) => T): T {
  let events = 0;
  const count = (): void => void events++;
  const hook = createHook({ init: count, promiseResolve: count }).enable();
  try {
    // Other runtimes never call the hook.
    void Promise.resolve();
    const before = events;
    return call(() => before > 0 && events === before);
  } finally {
    hook.disable();
  }
}
