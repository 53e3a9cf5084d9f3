import timers from "node:timers";
import { createContext, Script } from "node:vm";

/* A test may replace the timers and the clock later. These stay real. */
const { setTimeout, clearTimeout, setImmediate } = timers;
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

/** Calls a function, and waits for its result. Rejects with `Timeout`, or with what the function throws. */
export async function within<T>(milliseconds: number, call: () => T): Promise<Awaited<T>> {
  if (milliseconds === Infinity) return await call();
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
  let timer: NodeJS.Timeout | undefined;
  const late = new Promise<never>((_, reject) => {
    // If the whole process was paused, a result may be due, too.
    timer = setTimeout(() => setImmediate(() => reject(new Timeout(false))), milliseconds);
  });
  try {
    return await Promise.race([result as T, late]);
  } finally {
    clearTimeout(timer);
  }
}
