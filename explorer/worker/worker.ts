import "../polyfills.js";
import { type Context, calls } from "./calls.js";
import type { Reply, Request } from "./messages.js";

/* The entry point of a worker. Calls interleave, because searches run in time slices. */

type Call = (argument: never, context: Context<unknown>) => unknown;

const table: ReadonlyMap<string, Call> = new Map(Object.entries<Call>(calls));
const running = new Map<number, AbortController>();
const reply = (message: Reply): void => postMessage(message);

addEventListener("message", async ({ data }: MessageEvent<Request>) => {
  const { id } = data;
  if ("cancel" in data) return running.get(id)?.abort();
  const controller = new AbortController();
  running.set(id, controller);
  using cleanUp = new DisposableStack();
  cleanUp.defer(() => running.delete(id));
  try {
    const context: Context<unknown> = { signal: controller.signal, progress: (progress) => reply({ id, progress }) };
    reply({ id, value: await table.get(data.name)?.(data.argument as never, context) });
  } catch (error) {
    reply({ id, error: error instanceof Error ? error.message : String(error) });
  }
});
