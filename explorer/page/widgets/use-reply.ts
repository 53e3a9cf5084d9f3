import { useEffect, useMemo, useState } from "preact/hooks";
import { messageOf } from "../session/session.js";

interface Reply<Value> {
  readonly value?: Value;
  readonly error?: string;
}

/** Calls a worker whenever the inputs change, and aborts the previous call. Returns undefined until it replies. */
export function useReply<Value>(
  call: (signal: AbortSignal) => Promise<Value>,
  inputs: readonly unknown[],
): Reply<Value> | undefined {
  const controller = useMemo(() => new AbortController(), inputs);
  const [latest, setLatest] = useState<Reply<Value> & { readonly controller: AbortController }>();
  useEffect(() => {
    const settle = (reply: Reply<Value>): void => {
      if (!controller.signal.aborted) setLatest({ ...reply, controller });
    };
    call(controller.signal).then(
      (value) => settle({ value }),
      (error) => settle({ error: messageOf(error) }),
    );
    return () => controller.abort();
  }, [controller]);
  return latest?.controller === controller ? latest : undefined;
}
