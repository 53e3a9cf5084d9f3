import { useEffect, useState } from "preact/hooks";
import type { SpecInput } from "../../types.js";
import type { Session } from "../session/session.js";

/** A reply of a worker, and the spec that it is about. */
export interface Latest<Value> {
  readonly spec: SpecInput;
  readonly value: Value;
}

const TYPING_PAUSE_MS = 250;

/** Asks about the spec again after each edit, or if `key` changes. The last reply stays until the next one arrives. */
export function useLatest<Value>(
  session: Session,
  key: unknown,
  ask: (spec: SpecInput) => Promise<Value> | undefined,
): Latest<Value> | undefined {
  const spec = session.spec.value;
  const [latest, setLatest] = useState<Latest<Value>>();
  useEffect(() => {
    let isWanted = true;
    const update = () => ask(spec)?.then((value) => isWanted && setLatest({ spec, value }), session.reportError);
    const timer = setTimeout(update, session.isStale.peek() ? TYPING_PAUSE_MS : 0);
    return () => {
      isWanted = false;
      clearTimeout(timer);
    };
  }, [spec, key]);
  return latest;
}
