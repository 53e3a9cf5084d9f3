import { once } from "node:events";
import { parentPort, workerData } from "node:worker_threads";
import { useOptions } from "../core/base/advised-command.js";
import { isAccepted } from "../tools/prove/acceptance.js";
import { ProofRefused } from "../tools/prove/problem.js";
import { prove } from "../tools/prove/prove.js";
import type { ProofProgress } from "../tools/prove/result.js";
import { collectGarbage } from "./heap-watch.js";
import type { ProofAnswer, ProofJob, ProofMessage } from "./proof-messages.js";
import { loadZ3 } from "./z3.js";

/* The script of the thread of a proof. No other thread loads the prover or the solver. */

// `measureGrowth` finds it there.
Object.assign(globalThis, { gc: collectGarbage });

const send = (message: ProofMessage): void => parentPort?.postMessage(message);

async function answer({ input, options, startTime, isTrial, typed = [] }: ProofJob): Promise<ProofAnswer> {
  useOptions(() => typed);
  if (isTrial && !("config" in input))
    return isAccepted(input, options.claims ?? []) ? { kind: "accepted" } : { kind: "refused", diagnostics: [] };
  const solver = await loadZ3();
  if (solver === undefined) return { kind: "no solver" };
  const onProgress = (progress: ProofProgress): void => send({ kind: "progress", progress });
  const run =
    "config" in input
      ? (await import("../tools/prove/tla/prove-tla.js")).proveTla.bind(undefined, input)
      : prove.bind(undefined, input);
  const spentSeconds = (Date.now() - startTime) / 1000;
  try {
    return { kind: "result", result: await run(solver, { ...options, onProgress }, spentSeconds) };
  } catch (error) {
    if (error instanceof ProofRefused) return { kind: "refused", diagnostics: error.diagnostics };
    throw error;
  }
}

send(await answer(workerData));
while (parentPort !== null) {
  const [job] = await once(parentPort, "message");
  send(await answer(job));
}
