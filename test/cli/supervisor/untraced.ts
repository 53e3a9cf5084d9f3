import { everystep, preloading } from "../../support/command.js";
import { together } from "../../support/command-clock.js";
import { folderWith } from "../specs.js";

const counter = (rest: string, step = "") => `spec S
var n: 0..3 = 0
action Tick { when n < 3  n += 1  ${step} }
${rest}`;

/** Only a random run gets as far as `Double` fails. */
const doubling = (times: number) => String.raw`---- MODULE M ----
EXTENDS Naturals
VARIABLES tree, noise, n
Init == tree = <<>> /\ noise = [i \in 1..8 |-> 0] /\ n = 0
Double == n < ${times} /\ n' = n + 1 /\ tree' = <<tree, tree>> /\ UNCHANGED noise
Stir(i) == noise' = [noise EXCEPT ![i] = (@ + 1) % 10] /\ UNCHANGED <<tree, n>>
Next == Double \/ \E i \in 1..8 : Stir(i)
Young == n < ${times}
====`;

const files = {
  "invariant.steps": counter("done when true\ninvariant I: n < 3\nmodel m { holds I }"),
  "deadlock.steps": counter(""),
  "assert.steps": counter("done when true", "assert n < 3"),
  "property.steps": counter("done when true\nproperty P: eventually n == 3"),
  "possible.steps": counter("done when true\nalways possible P: n == 0"),
  "double.steps": `spec S
var log: seq of 0..1 = [0]
var noise: 1..8 -> 0..9 = [i in 1..8: 0]
var n: 0..20 = 0
action Double { when n < 20  n += 1  log := log ++ log }
action Stir(i in 1..8) { noise[i] := (noise[i] + 1) mod 10 }
invariant Young: n < 20`,
  "M.tla": doubling(20),
  "M.cfg": "INIT Init NEXT Next INVARIANT Young",
  "Only.cfg": "INIT Init NEXT Double INVARIANT Young",
};

/** The command is stuck as soon as it has announced a failure, as it is in the description of a huge trace. */
const STUCK = preloading(
  "command",
  `const { parentPort } = require("node:worker_threads");
  const post = parentPort.postMessage.bind(parentPort);
  parentPort.postMessage = (message) => {
    post(message);
    if (message.kind === "failed") Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0);
  };`,
);

/** No timer of the supervisor fires before a failure is announced. Then the limit or the signal comes at once. */
export function endedBy(end: "time" | "signal") {
  const script = `let hasFailed = false;
    const start = setTimeout;
    globalThis.setTimeout = (act) => start(act, hasFailed ? 20 : 2 ** 31 - 1).unref();
    process.on("worker", (worker) => {
      worker.prependListener("message", ({ kind }) => {
        if (kind !== "failed" || hasFailed) return;
        hasFailed = true;
        if (${end === "signal"}) process.emit("SIGINT", "SIGINT");
      });
    });`;
  return together(STUCK, preloading("supervisor", script));
}

export const run = (line: string, env = {}) => everystep(line.split(" "), { cwd: folderWith(files), env });

export const STOPPED = "the check was stopped before it had described the trace";
