import { openSync } from "node:fs";
import { fileURLToPath } from "node:url";
import { workerData } from "node:worker_threads";
import { loadEvaluator, serve } from "../threads.js";
import { collectGarbage } from "./heap-watch.js";
import type { ThreadData } from "./search-threads.js";

const { setup, opened }: ThreadData = workerData;
Atomics.store(opened, 0, openSync(fileURLToPath(import.meta.url), "r") + 1);
if (!("gc" in globalThis)) Object.assign(globalThis, { gc: collectGarbage });
// With a top-level `await`, the bundle would wait for itself.
void loadEvaluator(setup).then((evaluator) => serve(setup, evaluator));
