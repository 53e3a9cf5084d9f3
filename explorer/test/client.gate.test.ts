import { expect, it, onTestFinished, vi } from "vitest";
import { WorkerClient } from "../worker/client.js";

/** A worker that replies only when the test dispatches a message. */
class SilentWorker extends EventTarget {
  readonly postMessage = vi.fn();
  readonly terminate = vi.fn();
}

it("replaces a worker that ignores an abort, and repeats the other calls", async () => {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  const [stuck, fresh] = [new SilentWorker(), new SilentWorker()];
  const workers = [stuck, fresh];
  vi.stubGlobal("Worker", new Proxy(SilentWorker, { construct: () => workers.shift() ?? expect.unreachable() }));
  onTestFinished(() => void vi.unstubAllGlobals());
  const client = new WorkerClient();
  const spec = { file: "a.steps", text: "", model: undefined, constants: {} };
  const controller = new AbortController();
  const [check, tokens] = [client.call("checkSpec", { spec }, controller), client.call("tokens", spec)];
  controller.abort();
  vi.runAllTimers();
  await expect(check).rejects.toThrow("cancelled");
  expect(stuck.terminate).toHaveBeenCalledOnce();
  expect(fresh.postMessage.mock.calls).toEqual([[{ id: 2, name: "tokens", argument: spec }]]);
  fresh.dispatchEvent(new MessageEvent("message", { data: { id: 2, value: [] } }));
  expect(await tokens).toEqual([]);
});
