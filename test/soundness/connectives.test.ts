import { expect, test } from "vitest";
import { present } from "../../src/core/base/present.js";
import { compileTla } from "../../src/features/assembly/tla/index.js";
import { type CheckResult, check, compile } from "../../src/index.js";
import { modelOf } from "../support/spec.js";

/* x counts 0, 1, 2, 0 for ever. So each temporal formula is true or false, and the connectives have truth tables. */

interface Formula {
  readonly steps: string;
  readonly tla: string;
  readonly isTrue: boolean;
}

const OPERANDS: readonly Formula[] = [
  { steps: "(always eventually x == 1)", tla: "([]<>(x = 1))", isTrue: true },
  { steps: "(eventually always x == 2)", tla: "(<>[](x = 2))", isTrue: false },
];

const CONNECTIVES: readonly [steps: string, tla: string, (a: boolean, b: boolean) => boolean][] = [
  ["$a and $b", "$a /\\ $b", (a, b) => a && b],
  ["$a or $b", "$a \\/ $b", (a, b) => a || b],
  ["$a => $b", "$a => $b", (a, b) => !a || b],
  ["$a <=> $b", "$a <=> $b", (a, b) => a === b],
  ["$a ~> $b", "$a ~> $b", (a, b) => !a || b],
  ["not ($a or $b)", "~($a \\/ $b)", (a, b) => !a && !b],
  ["forall k in 0..1: k == x and $a or k != x and $b", "\\A k \\in 0..1 : IF k = x THEN $a ELSE $b", (a, b) => a && b],
  ["exists k in 0..2: k == x and $a or k == 2 and $b", "\\E k \\in 0..2 : IF k < 2 THEN $a ELSE $b", (a, b) => a || b],
];

const FORMULAS = CONNECTIVES.flatMap(([steps, tla, truthOf]) =>
  OPERANDS.flatMap((a) =>
    OPERANDS.map((b) => ({
      steps: steps.replace("$a", a.steps).replace("$b", b.steps),
      tla: tla.replace("$a", a.tla).replace("$b", b.tla),
      isTrue: truthOf(a.isTrue, b.isTrue),
    })),
  ),
);

function expectTruths({ claims }: CheckResult): void {
  const statusOf = (at: number) => claims.find(({ name }) => name === `P${at}`)?.status;
  for (const [at, { tla, isTrue }] of FORMULAS.entries())
    expect.soft(statusOf(at), tla).toBe(isTrue ? "holds" : "fails");
}

const CLOCK = "var x: 0..2 = 0  fair action Tick { x := (x + 1) mod 3 }";

test("the temporal connectives of .steps have their truth tables", async () => {
  const properties = FORMULAS.map(({ steps }, at) => `property P${at}: ${steps}`);
  expectTruths(await check(modelOf(`spec Clock  ${CLOCK}\n${properties.join("\n")}`), { continue: true }));
});

test("the temporal connectives of TLA+ have their truth tables", async () => {
  const text = `---- MODULE M ----
EXTENDS Naturals
VARIABLE x
Tick == x' = (x + 1) % 3
Spec == x = 0 /\\ [][Tick]_x /\\ WF_x(Tick)
${FORMULAS.map(({ tla }, at) => `P${at} == ${tla}`).join("\n")}
====`;
  const config = {
    name: "M.cfg",
    text: `SPECIFICATION Spec PROPERTIES ${FORMULAS.map((_, at) => `P${at}`).join(" ")}`,
  };
  expectTruths(await check(present(compileTla(text, { name: "M.tla", config }).model), { continue: true }));
});

test.each([
  ["fair", "holds"],
  ["strongly fair", "fails"],
])("a refinement that never takes a %s action, which is enabled infinitely often, %s", async (fairness, status) => {
  const read = () => `spec A  ${CLOCK}  ${fairness} action Back { when x == 1  x := 0 }`;
  const { model } = compile(`spec Clock  ${CLOCK}  refines A from "a.steps"`, { read });
  expect((await check(present(model))).status).toBe(status);
});
