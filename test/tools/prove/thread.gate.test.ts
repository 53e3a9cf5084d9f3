import { afterEach, beforeEach, describe, expect, it, vi } from "vitest";
import { present } from "../../../src/core/base/present.js";
import { compile } from "../../../src/features/assembly/steps/compile.js";
import { proveInThread, type SerialProofOptions } from "../../../src/node/prove-in-thread.js";
import { emptyResult } from "../../../src/tools/prove/report/partial-result.js";
import { AMPLE_SECONDS } from "./support.js";

const text = "spec S\nvar x: int = 0\naction Up { x := x + 1 }\ninvariant A: x >= 0\ninvariant B: x != -1\n";
const model = present(compile(text).model);
const empty = emptyResult(model, ["A", "B"]);
const partial = { ...empty, claims: [{ ...empty.claims[0], status: "proved" }, empty.claims[1]] };

/** Runs a thread that reports A as proved, and then does `rest`. */
function proveUntil(rest: string, options: SerialProofOptions = {}) {
  const script = `import { parentPort, workerData } from "node:worker_threads";
    parentPort.postMessage(${JSON.stringify({ kind: "progress", progress: { activity: "", result: partial } })});
    ${rest}`;
  return proveInThread(model, options, new URL(`data:text/javascript,${encodeURIComponent(script)}`));
}

const BLOCK = "Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0)";

it("reports the verdicts so far if a blocked thread is interrupted", async () => {
  const controller = new AbortController();
  expect(await proveUntil(BLOCK, { signal: controller.signal, onProgress: () => controller.abort() })).toMatchObject({
    status: "undecided",
    cut: { kind: "interrupted" },
    claims: [{ status: "proved" }, { status: "undecided", reason: "the proof was interrupted" }],
  });
});

it("ends a blocked thread after the time limit", async () => {
  expect(await proveUntil(BLOCK, { seconds: 0 })).toMatchObject({ status: "undecided", cut: { kind: "time" } });
});

it("proves nothing if memory runs out", async () => {
  const result = await proveUntil('throw new Error("Aborted(OOM)")', { claims: ["A", "B"] });
  expect(result.cut).toEqual({ kind: "memory" });
  expect([result, ...result.claims].map(({ status }) => status)).toEqual(["undecided", "undecided", "undecided"]);
});

it("has no result if the thread crashes or ends silently", async () => {
  await expect(proveUntil('throw new Error("broken")')).rejects.toThrow("broken");
  await expect(proveUntil("process.exit(0)")).rejects.toThrow("ended with status 0");
});

it("throws a refusal with its place", async () => {
  const refuse = `const source = { name: "s.steps", text: workerData.input.text, others: [] };
    const diagnostic = { code: "E1301", severity: "error", message: "no", notes: [], span: { start: 7, end: 10 } };
    parentPort.postMessage({ kind: "refused", diagnostics: [{ ...diagnostic, source }] });`;
  await expect(proveUntil(refuse)).rejects.toThrow("s.steps:2:1");
});

describe("a series of proofs", () => {
  const kept = { mayKeepThread: true, seconds: AMPLE_SECONDS };
  const started = vi.fn();

  beforeEach(() => {
    started.mockClear();
    process.on("worker", started);
    vi.useFakeTimers({ toFake: ["setTimeout", "clearTimeout"] });
    vi.spyOn(process.memoryUsage, "rss").mockReturnValue(0);
  });

  afterEach(() => {
    vi.runAllTimers();
    vi.useRealTimers();
    vi.restoreAllMocks();
    process.off("worker", started);
  });

  function answering(result: object): string {
    const message = JSON.stringify({ kind: "result", result });
    return `const answer = () => parentPort.postMessage(${message}); answer(); parentPort.on("message", answer);`;
  }

  it("has one thread, in which no proof affects the next", async () => {
    const first = await proveInThread(model, kept);
    expect(first.status).toBe("proved");
    expect(await proveInThread(model, kept)).toEqual({ ...first, seconds: expect.any(Number) });
    const wrong = present(compile(text.replace("x + 1", "x - 1")).model);
    expect((await proveInThread(wrong, kept)).claims).toMatchObject([{ status: "fails" }, { status: "fails" }]);
    expect(started).toHaveBeenCalledTimes(1);
  });

  it.each([
    [1, { status: "proved" }, kept],
    [2, { status: "proved" }, {}],
    [2, { status: "proved", cut: { kind: "time" } }, kept],
    [2, { status: "undecided" }, kept],
  ])("has %i threads for two results %j with %j", async (threads, result, options) => {
    await proveUntil(answering(result), options);
    await proveUntil(answering(result), options);
    expect(started).toHaveBeenCalledTimes(threads);
  });

  it("keeps no thread for long, or in a large process", async () => {
    const script = answering({ status: "proved" });
    await proveUntil(script, kept);
    vi.runAllTimers();
    vi.mocked(process.memoryUsage.rss).mockReturnValue(2 ** 31);
    await proveUntil(script, kept);
    await proveUntil(script, kept);
    expect(started).toHaveBeenCalledTimes(3);
  });
});

it("passes on the constants of a spec without models, and names no model", async () => {
  const sized = present(compile(`${text}const N = 3`, { constants: { N: "2" } }).model);
  const script = `import { workerData } from "node:worker_threads";
    throw new Error(JSON.stringify([workerData.input.model, workerData.input.constants]));`;
  const proof = proveInThread(sized, {}, new URL(`data:text/javascript,${encodeURIComponent(script)}`));
  await expect(proof).rejects.toThrow('[null,{"N":"2"}]');
  expect(emptyResult(sized, []).model).toBeUndefined();
});
