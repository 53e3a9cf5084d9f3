import { join } from "node:path";
import { expect, it } from "vitest";
import { compareConfig, expectsOneFailure } from "../../src/check/config-test.js";
import type { CallError } from "../../src/core/base/call-error.js";
import { hasExpectations, parseExpectations } from "../../src/core/base/config-expectations.js";
import { present } from "../../src/core/base/present.js";
import { Source } from "../../src/core/base/source.js";
import { check } from "../../src/features/assembly/check.js";
import { readSpec } from "../../src/node/files.js";
import { compileTest } from "../../src/node/tested-configs.js";
import { folderWith } from "../cli/specs.js";

const module = String.raw`---- MODULE M ----
EXTENDS Naturals, TLC
VARIABLE x
Spec == x = 0 /\ [][x' = (x + 1) % 4]_x /\ WF_x(x' = (x + 1) % 4)
Stops == x = 0 /\ [][x < 2 /\ x' = x + 1]_x
Grows == x = 0 /\ [][x' = x + 1]_x
Empty == x \in {} /\ [][x' = x]_x
Typed == x \in Nat
Small == x < 2
Zero == x = 0
Broken == 1 \div (1 - x) > 0
Both == []Typed /\ [][x' > x]_x
Live == <>(x = 3)
Deep == TLCGet("stats").diameter = 4
Flat == TLCGet("stats").diameter = 1
Asserts == Assert(Flat, "deep")
Rises == x' > x
====`;

const mark = (words: string) => `\\* @everystep ${words}`;
const compile = (config: string) =>
  compileTest(join(folderWith({ "M.tla": module, "M.cfg": config }), "M.cfg"), {}, readSpec);

it.each([
  ["holds Typed, Live; fails Small in 2 steps states 4 steps 4 depth 4", "Spec", []],
  ["fails Small, Zero", "Spec CHECK_DEADLOCK FALSE", []],
  ["deadlock", "Stops", []],
  ["fails Small", "Grows INVARIANT Typed", []],
  ["fails Both in 4 steps; states 4", "Spec", []],
  ["holds Typed within Small", "Spec CONSTRAINT Small PROPERTY Live", []],
  ["holds Live within Small", "Spec CONSTRAINT Small", ["undecided"]],
  ["holds Typed", "Spec CONSTRAINT Small", ["within Small only"]],
  ["holds Both", "Spec", ["fails in 4 steps"]],
  ["holds Typed", "Stops", ["`no deadlock`"]],
  ["deadlock", "Stops CHECK_DEADLOCK FALSE", ["not checked"]],
  ["states 4", "Spec INVARIANT Small", ["`holds Small`"]],
  ["module M", "Spec INVARIANT Small", ["`holds Small`"]],
  ["states 5", "Spec", ["there are 4"]],
  ["fails Small in 1 step", "Spec", ["fails in 2 steps"]],
  ["fails Small", "Spec INVARIANT Zero", ["undecided", "`holds Zero`"]],
  ["fails Broken", "Spec", ["undecided", "divides by zero"]],
  ["fails Typed", "Grows CHECK_DEADLOCK FALSE", ["undecided"]],
  ["module M", "Grows CHECK_DEADLOCK FALSE", ["cut off"]],
  ["module M", "Empty CHECK_DEADLOCK FALSE", ["no initial state"]],
  ["holds Deep; fails Flat", "Spec POSTCONDITION Deep Flat", []],
  ["fails Flat", "Spec POSTCONDITION Flat INVARIANT Typed", []],
  ["fails Deep", "Spec POSTCONDITION Deep", ["it holds"]],
  ["holds Flat", "Spec POSTCONDITION Flat", ["it is false"]],
  ["fails Deep", "Spec POSTCONDITION Deep Flat", ["it holds", "`Flat` is false"]],
  ["fails Asserts", "Spec POSTCONDITION Asserts", ["undecided", "every assertion holds"]],
  ["fails Flat", "Stops POSTCONDITION Flat", ["undecided", "`no deadlock`"]],
  ["fails Flat", "Grows POSTCONDITION Flat CHECK_DEADLOCK FALSE", ["undecided"]],
  ["holds Deep; fails Small", "Spec POSTCONDITION Deep", ["undecided"]],
  ["fails Small", "Spec INVARIANT Small _POSSIBLE Small", []],
])("compares `%s` with %s", async (words, config, unmet) => {
  const { compilation, chosen } = await compile(`${mark(words)}\r\nSPECIFICATION ${config}`);
  const options = { engine: "reference", maxStates: 20, continue: !expectsOneFailure(chosen) } as const;
  const { failures } = compareConfig(await check(present(compilation.model), options), chosen);
  expect(failures).toEqual(unmet.map((text) => expect.stringContaining(text)));
});

it.each([
  [mark("hold Typed"), "hold"],
  [mark("holds Typed Small"), "Small"],
  [mark("holds Typd"), "Typd"],
  [mark("holds Live within Nothing"), "Live"],
  [mark("fails Small in 2"), "2"],
  [mark("states 1,000"), ","],
  [mark("module Missing"), "Missing"],
  [mark("deadlock; module M"), "module"],
  [`${mark("holds Typed")} ${mark("holds Small")}`, "\\*"],
  [mark(""), "@everystep"],
  ["\\* @everystpe holds Small", "@everystpe"],
  ["(* @everystep holds Small *) (* why *)", "@everystep"],
  ["(*\n * @everystep holds Small\n *)", "@everystep"],
  ["\\*\u00a0@everystep\u00a0fails Typed", "@everystep"],
  ["\\* expected: @everystep fails Typed", "@everystep"],
  ...[
    "(* Expected: @everystep holds Small *)",
    "(* a (* nested *) one: @everystep holds Small *)",
    "(*\n - see @everystep\n holds Small *)",
    '(* a 5" disk\n "@everystep holds Small" *)',
    `(* ${mark("holds Small")} *)`,
    "(* \\* a \\* b *) (* so @everystep holds Small *)",
    "\\* by me@example.org: @everystep holds Small",
    "\\* expected: @everystep Small holds",
    "\\* (@everystep: holds Small)",
    "// @everystep holds Small",
    `${mark("holds Live")} \\* and @everystep holds Small`,
    'CONSTANT S = "\\\\* \\\\*" (* so @everystep holds Small *)',
  ].map((comment) => [comment, "@everystep"]),
  ["(* so @EveryStep holds Small *)", "@EveryStep"],
  ["\\* @everystep_holds Small", "@everystep_holds"],
  ["\\* everystep: holds Small", "everystep:"],
  ["\\* @expect holds Small", "@expect"],
  [`INVARIANT Zero (* why *) ${mark("fail Zero")}`, "fail"],
  [`_POSSIBLE Zero ${mark("fails Zero")}`, "Zero"],
  [`_POSSIBLE Rises ${mark("holds Rises")}`, "Rises"],
  [`POSTCONDITION Flat ${mark("fails Flat in 0 steps")}`, "Flat"],
  [`POSTCONDITION Deep ${mark("proved Deep")}`, "Deep"],
])("refuses `%s` at its place", async (comment, word) => {
  const config = `SPECIFICATION Spec ${mark("holds Typed")}\n${comment}`;
  const error = await compile(config).then(
    () => undefined,
    ({ diagnostic }: CallError) => diagnostic,
  );
  expect([error?.code, config.slice(error?.span?.start, error?.span?.end)]).toEqual(["E0772", word]);
});

it.each([
  "\\* holds trivially",
  "\\* expect: deadlock",
  "\\* Everystep fails here",
  "\\* everystep check M.tla",
  "\\* ask @everystep",
  "\\* the @everystep comments are for tests",
  `\\* ${mark("deadlock")}`,
  `CONSTANT S = "(* @everystep deadlock"`,
])("takes `%s` for prose", (text) => expect(hasExpectations(text)).toBe(false));

it.each([
  `\\* ${mark("deadlock")}`,
  `\\* INVARIANT Small ${mark("fails Small")}`,
  "\\* write to team@everystep.example",
  'CONSTANT S = "\\" @everystep deadlock"',
])("reads nothing in `%s`", (line) => {
  const source = new Source("M.cfg", `${mark("holds Typed")}\r${line}`);
  expect(parseExpectations(source, "M").expectations).toMatchObject([{ claim: "Typed" }]);
});

it("does not skip a configuration whose only mark is misplaced", () => {
  expect(hasExpectations("(* Expected: @everystep hold Small *)")).toBe(true);
});

it("reads expected proofs", async () => {
  const { chosen } = await compile(`${mark("proved Typed for every N, K \\* why")}\nSPECIFICATION Spec`);
  expect(chosen.proofs).toMatchObject([{ claim: "Typed", every: ["N", "K"] }]);
});

it.each([
  [3, []],
  [2, ["the search was cut off"]],
])("tests a spec that stops the search after record %i of 3", async (last, unmet) => {
  const folder = folderWith({
    "log.ndjson": "1\n2\n3\n",
    "M.cfg": "SPECIFICATION Spec POSTCONDITION Post CHECK_DEADLOCK FALSE",
    "M.tla": String.raw`---- MODULE M ----
EXTENDS Naturals, TLC, Json
VARIABLE l
Log == ndJsonDeserialize("log.ndjson")
Spec == l = 1 /\ [][Log[l] = l /\ l' = l + 1 /\ (l = ${last} => TLCSet("exit", TRUE))]_l
Post == TLCGet("diameter") > 1
====`,
  });
  const { compilation, chosen } = await compileTest(join(folder, "M.cfg"), {}, readSpec);
  expect(compareConfig(await check(present(compilation.model)), chosen).failures).toEqual(unmet);
});
