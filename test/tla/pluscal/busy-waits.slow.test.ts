import { expect, it, onTestFinished, vi } from "vitest";
import { checkClaims } from "../../../src/check/check-claims.js";
import type { CheckOptions, InternalOptions } from "../../../src/check/options.js";
import { present } from "../../../src/core/base/present.js";
import { check } from "../../../src/features/assembly/check.js";
import { type CompileTlaOptions, compileTla } from "../../../src/features/assembly/tla/index.js";
import { busyWaitVariant } from "../../../src/features/doubts/busy-waits/tla/doubt.js";
import type { TlaModel } from "../../../src/tla/engine/model.js";
import { byGroup } from "../../support/remarks.js";
import { useSmallBatches } from "../../support/small-batches.js";

useSmallBatches();

const flags = (wait: string, procedure = ""): string => `${procedure}
process (P \\in 1..2) variable t = FALSE; { ask: up[self] := TRUE; ${wait}; cs: up[self] := FALSE; goto ask }`;
const swap = (release: string, members = "1..3"): string =>
  `process (P \\in ${members}) variable t = TRUE; { a: t := go; go := TRUE; b: if (t) { goto a }; cs: ${release} }`;
const SPIN = "w: while (up[3 - self]) { skip }";
const WAITER = "process (W = 0) { w: while (~go) { skip } }";
const PAUSE = "procedure pause() { p: return }";
const BOTH = "P(1) and P(2) loop at `w`";

function compile(text: string, size: number, more?: Partial<CompileTlaOptions>) {
  const module = `---- MODULE M ----
EXTENDS Naturals, Sequences, TLC
CONSTANT S
(* --algorithm M {
variables up = [i \\in 1..2 |-> FALSE], go = FALSE, turn = 1, seat \\in 1..${size};
${text}
} *)
Swaps == Permutations(S)
Deep == TLCGet("stats").diameter > 1
====`;
  const symmetry = text.includes("\\in S") ? "SYMMETRY Swaps" : "";
  const config = { name: "M.cfg", text: `SPECIFICATION Spec CONSTANT S = {s1, s2} ${symmetry}` };
  const { model, diagnostics } = compileTla(module, { name: "M.tla", config, ...more });
  expect(diagnostics).toEqual([]);
  return present(model);
}

async function remarksOn(text: string, size: number, options?: CheckOptions, more?: Partial<CompileTlaOptions>) {
  const { status, general } = byGroup(await check(compile(text, size, more), options));
  expect(status).not.toBe("fails");
  return general;
}

it.each([
  ["two flags", flags(SPIN), BOTH],
  ["two labels", flags("a: t := up[3 - self]; b: if (t) { goto a }"), "P(1) and P(2) loop at `a` and `b`"],
  ["a local that flips", flags("w: while (up[3 - self]) { t := ~t }"), BOTH],
  ["a write of an equal value", swap("skip"), "loop at `a` and `b`"],
  ["symmetry", swap("skip", "S"), "loops at `a` and `b`"],
  ["a procedure", flags("c: call pass()", `procedure pass() { ${SPIN}; return }`), BOTH],
  ["a call in the loop", flags("w: while (up[3 - self]) { call pause() }", PAUSE), "loop at `p` and `w`"],
  ["a call of a single process", `${PAUSE} process (W = 0) { w: while (~go) { call pause() } }`, "W loops"],
  ["a single process", "process (W = 0) variable t = FALSE; { w: while (~go) { x: t := ~t } }", "W loops"],
  ["a process that is done", `${WAITER} process (Q = 1) { q: either { go := TRUE } or { skip } }`, "W loops at `w`"],
  ["a blocked process", `${WAITER} process (Q = 1) { q: await go }`, "W loops at `w`"],
  ["a wait for a label", 'process (P \\in 1..2) { a: skip; w: while (pc[3 - self] = "w") { skip } }', BOTH],
])("a deadlock of busy waits is found with %s", async (_, text, loops) => {
  const expected = [{ code: "busy wait", message: expect.stringContaining(loops) }];
  expect(await remarksOn(text, 1, { engine: "reference" })).toMatchObject(expected);
  expect(await remarksOn(text, 201, { reduce: true })).toMatchObject(expected);
});

it.each([
  ["a free exit", "n: either { skip } or { goto Done }; a: await ~go; go := TRUE; b: go := FALSE; goto n", false],
  ["a semaphore", "l: while (~go) { a: await turn > 0; turn := turn - 1; b: turn := turn + 1 }", false],
  ["a guarded exit", "n: either { skip } or { await go; goto Done }; a: go := FALSE; goto n", true],
  [
    "an exit with a choice",
    "n: either { skip } or { with (k \\in 2..turn) { goto Done } }; a: go := FALSE; goto n",
    true,
  ],
  ["a spin after a free exit", "n: either { skip } or { goto Done }; a: while (go) { skip }; goto n", true],
])("the text shows whether a process with %s can spin", (_, code, maySpin) => {
  const model = compile(`process (P \\in 1..2) { ${code} }`, 1);
  expect(busyWaitVariant(model as TlaModel) !== undefined).toBe(maySpin);
});

it.each([
  ["Peterson", flags("y: turn := self; w: while (up[3 - self] /\\ turn = self) { skip }")],
  ["swap", swap("go := FALSE")],
  ["a wait that may give up", flags("w: while (up[3 - self]) { either { skip } or { goto cs } }")],
  ["an exit that a constant closes", "process (R = 0) { a: go := TRUE; b: if (S # {}) { goto a } }"],
  ["a process that only idles", "process (I = 0) { a: while (TRUE) { skip } } process (Q = 1) { q: skip }"],
  ["a process that may stay", `${WAITER} process (Q = 1) { q: either { goto q } or { go := TRUE } }`],
  [
    "a procedure that a main loop calls too",
    `${PAUSE} process (R = 0) { w: while (~go) { call pause() }; r: turn := 2; call pause(); s: goto r }
     process (Q = 1) { q: go := TRUE }`,
  ],
  [
    "a local that another process reads",
    "process (A = 0) variable t = FALSE; { a: while (~go) { t := ~t } } process (B = 1) { b: await t; goto b }",
  ],
])("none is reported for %s", async (_, text) => {
  expect(await remarksOn(text, 1, { engine: "reference" })).toEqual([]);
});

it.each([
  ["skip", "fails"],
  ["go := FALSE", "holds"],
])("lowered code decides it: %s", async (release, status) => {
  vi.stubEnv("EVERYSTEP_FORCE", "lowering");
  onTestFinished(() => void vi.unstubAllEnvs());
  const model = compile(swap(release), 1);
  const variant = present(busyWaitVariant(model as TlaModel));
  const options: InternalOptions = { isVariant: true, continue: true };
  expect(await checkClaims(variant.model, options)).toMatchObject({ status, engine: { isLowered: true } });
});

it.each([
  ["if (go) { c: go := FALSE }", "caveat"],
  ["b: either { await go; c: go := FALSE } or { skip }", "caveat"],
  ["b: if (~go) { goto a }; c: go := FALSE", "doubt"],
  ["b: if (~go) { goto b }; c: go := FALSE", "doubt"],
  ["if (go) { c: if (turn = 2) { goto c }; d: go := FALSE }", "caveat"],
  ["if (go) { goto Done }", "doubt"],
])("a main loop with `%s` is a %s", async (body, level) => {
  const text = `process (R = 0) { a: while (TRUE) { ${body} } }
    process (Q = 1) { q: either { go := TRUE } or { skip } }`;
  expect(await remarksOn(text, 1, { engine: "reference" })).toMatchObject([{ level }]);
});

it("a postcondition hides none", async () => {
  const config = { name: "M.cfg", text: "SPECIFICATION Spec CONSTANT S = {} POSTCONDITION Deep" };
  expect(await remarksOn(flags(SPIN), 1, {}, { config })).toMatchObject([{ code: "busy wait" }]);
});

it.each([false, true])("a provisional result is given unless another version waits: %s", async (hasOtherVersion) => {
  const onProvisional = vi.fn();
  const options: InternalOptions = { engine: "reference", hasOtherVersion, onProvisional };
  await remarksOn(flags(SPIN), 1, options);
  expect(onProvisional.mock.calls.length > 0).toBe(!hasOtherVersion);
});

it("walks find one after a cut-off", async () => {
  expect(await remarksOn(flags(SPIN), 1, { maxStates: 5 })).toMatchObject([{ code: "busy wait" }]);
});

it.each([{ checksDeadlock: false }, { staysInConstraints: true }])("none is sought with %o", async (options) => {
  expect(await remarksOn(flags(SPIN), 1, {}, options)).toEqual([]);
});
