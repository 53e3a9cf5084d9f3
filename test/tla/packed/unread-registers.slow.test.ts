import { afterEach, expect, test, vi } from "vitest";
import { present } from "../../../src/core/base/present.js";
import { compileTla } from "../../../src/features/assembly/tla/index.js";
import { type CheckOptions, check } from "../../../src/index.js";
import { byGroup } from "../../support/remarks.js";

afterEach(() => void vi.unstubAllEnvs());

interface Parts {
  readonly before?: string;
  readonly init?: string;
  readonly step?: string;
  readonly claim?: string;
  readonly config?: string;
}

const START = "ASSUME TLCSet(1, 0)";
const COUNT = "TLCSet(1, TLCGet(1) + 1)";

async function run(parts: Parts, options: CheckOptions, { off = "", force = "" } = {}) {
  vi.stubEnv("EVERYSTEP_OFF", off).stubEnv("EVERYSTEP_FORCE", force);
  const { before = START, init = "TRUE", step = "TRUE", claim = "x < 9", config = "INVARIANT C" } = parts;
  const text = String.raw`---- MODULE M ----
EXTENDS Integers, TLC, TLCExt
VARIABLES x, y
${before}
Init == (${init}) /\ x = 0 /\ y = 0
Next == (x' = (x + 1) % 6 /\ y' = y /\ (${step})) \/ (y' = (y + 1) % 6 /\ x' = x)
Spec == Init /\ [][Next]_<<x, y>> /\ WF_<<x, y>>(Next)
C == ${claim}
====`;
  const lines: string[] = [];
  const onPrint = (line: string) => void lines.push(line);
  const compiled = compileTla(text, {
    name: "M.tla",
    config: { name: "M.cfg", text: `SPECIFICATION Spec ${config}` },
    onPrint,
  });
  const result = await check(present(compiled.model), options);
  const { status, counts, claims, faults, findings, postconditions, engine } = byGroup(result);
  return { engine, seen: { status, counts, claims, faults, findings, postconditions, lines } };
}

async function engineFor(parts: Parts, force = "") {
  const found = await run(parts, {}, { force });
  expect(found.seen).toEqual((await run(parts, { engine: "reference" }, { off: "unread-registers" })).seen);
  return found.engine;
}

test.each<[string, Parts]>([
  ["a constraint", { claim: "TLCSet(1, TLCGet(1) + IF x = y THEN 1 ELSE 0)", config: "CONSTRAINT C" }],
  ["an action constraint", { claim: `x' > x => ${COUNT}`, config: "ACTION_CONSTRAINT C" }],
  ["an invariant", { claim: `IF x = 2 THEN ${COUNT} ELSE TRUE` }],
  ["a false invariant", { claim: `${COUNT} /\\ x + y < 7` }],
  ["a step", { step: "TLCSet(1, IF x = 3 THEN 1 + TLCGet(1) ELSE TLCGet(1))" }],
  ["a step, with liveness", { step: COUNT, claim: "[]<>(x = 1)", config: "PROPERTY C" }],
  ["a step, from Init on", { before: "", init: "TLCSet(1, 0)", step: COUNT }],
  ["a step with an error", { step: "TLCSet(1, TLCGet(1) + IF 1 \\div (x - 4) = 0 THEN 1 ELSE 0)" }],
  ["a value that is only stored", { before: "", step: "TLCSet(2, <<x, y>>)" }],
  ["a stored value with an error", { before: "", step: "TLCSet(2, <<1, 2, 3>>[x + 1])" }],
  [
    "an operator",
    {
      before: "Hits == 2\nASSUME \\A r \\in 1..2 : TLCSet(r, 0)\nInc(r) == TLCSet(r, TLCGet(r) + 1)",
      step: "Inc(1) /\\ Inc(Hits)",
    },
  ],
])("a register that nothing reads keeps the compiled engine in %s", async (_, parts) => {
  expect(await engineFor(parts)).toEqual({ name: "generated" });
  expect((await engineFor(parts, "lowering")).name).toBe("generated");
});

test("a count is lowered", async () => {
  expect(await engineFor({ step: COUNT }, "lowering")).toEqual({ name: "generated", isLowered: true });
});

const POST = "POSTCONDITION C";

test.each<[string, Parts]>([
  ["an invariant reads it", { step: COUNT, claim: "TLCGet(1) < 9" }],
  ["a constraint reads it", { claim: `${COUNT} /\\ TLCGet(1) < 9`, config: "CONSTRAINT C" }],
  ["a step reads it", { step: `${COUNT} /\\ TLCGet(1) < 9` }],
  ["a view reads it", { step: COUNT, claim: "<<x, TLCGet(1) > 2>>", config: "VIEW C" }],
  ["an alias reads it", { step: COUNT, claim: "[n |-> TLCGet(1)]", config: "ALIAS C" }],
  ["a postcondition reads it", { step: COUNT, claim: "PrintT(TLCGet(1))", config: POST }],
  ["it is read among all", { step: COUNT, claim: 'PrintT(TLCGet("all"))', config: POST }],
  ["it is read with a default", { step: COUNT, claim: "PrintT(TLCGetOrDefault(1, 0))", config: POST }],
  ["it is read by a computed key", { step: COUNT, claim: "PrintT(TLCGet(2 - 1))", config: POST }],
  [
    "it is read by a subexpression name",
    { before: `${START}\nK == ${COUNT}`, step: "K", claim: "PrintT(K!2)", config: POST },
  ],
  [
    "another register copies it",
    { step: `${COUNT} /\\ TLCSet(2, TLCGet(1))`, claim: "PrintT(TLCGet(2))", config: POST },
  ],
  [
    "its operator also counts one that is read",
    {
      before: `${START} /\\ TLCSet(2, 0)\nInc(r) == TLCSet(r, TLCGet(r) + 1)`,
      step: "Inc(1) /\\ Inc(2)",
      claim: "PrintT(TLCGet(2))",
      config: POST,
    },
  ],
  ["its condition reads it", { step: "TLCSet(1, IF 1 \\div (TLCGet(1) - 5) = 7 THEN 0 ELSE TLCGet(1) + 1)" }],
  ["it has no value", { before: "", step: COUNT }],
  ["it may have no value", { before: "ASSUME TRUE \\/ TLCSet(1, 0)", step: COUNT }],
  ["it gets its value too late", { before: "", init: `${COUNT} /\\ TLCSet(1, 0)` }],
  ["it is no number", { step: `${COUNT} /\\ TLCSet(1, {})` }],
  ["it starts near the limit", { before: "ASSUME TLCSet(1, 2147483640)", step: COUNT }],
  ["it doubles", { before: "ASSUME TLCSet(1, 1)", step: "TLCSet(1, TLCGet(1) + TLCGet(1))" }],
  ["it grows fast", { step: "TLCSet(1, TLCGet(1) + 1000000000)" }],
])("a register keeps its value if %s", async (_, parts) => {
  expect((await engineFor(parts)).name).toBe("reference");
});
