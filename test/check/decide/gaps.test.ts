import { describe, expect, it } from "vitest";
import { checkClaims } from "../../../src/check/check-claims.js";
import { CHECKS } from "../../../src/check/decide/checks.js";
import { type Compiled, decide } from "../../../src/check/decide/decide.js";
import { checkPlainly } from "../../../src/check/decide/plain-check.js";
import { recall } from "../../../src/check/decide/recall.js";
import { takeTurns } from "../../../src/check/decide/turns.js";
import { present } from "../../../src/core/base/present.js";
import type { Outline } from "../../../src/core/contracts/outline.js";
import { compileTla, rewriteModule } from "../../../src/features/assembly/tla/index.js";
import { compile, simulate } from "../../../src/index.js";

const OPTIONS = { engine: "reference", continue: true } as const;

/** The search does not know what is misread, so only `decide` can withhold a verdict. */
async function verdictsOf<C extends Compiled<C>>(compiled: C) {
  const run = (model: Outline) => checkClaims({ ...model, misreadings: [] }, OPTIONS);
  const { status, result } = await decide(compiled, CHECKS, { run });
  return { status, ...Object.fromEntries(result.claims.map((claim) => [claim.name, claim.status])) };
}

describe("a prime without an effect", () => {
  const specWith = (rest: string) =>
    compile(`spec S  var n: 0..2 = 0  action Up { n := (n + 1) mod 3 }
      step invariant Grows: let c = n: c' >= c  ${rest}`);

  it("leaves its claim undecided, also within a constraint", async () => {
    expect(await verdictsOf(specWith("constraint Low: n < 2"))).toMatchObject({ Grows: "undecided" });
  });

  it("leaves the failure of another claim, in a check and in a simulation", async () => {
    const compiled = specWith("invariant Low: n < 2");
    expect(await verdictsOf(compiled)).toMatchObject({ status: "fails", Grows: "undecided", Low: "fails" });
    const simulated = await simulate(present(compiled.model), { engine: "reference", seed: 1, runs: 1 });
    expect(simulated.status).toBe("fails");
  });
});

describe("an algorithm that differs from its translation", () => {
  const config = { name: "A.cfg", text: "SPECIFICATION Own INVARIANT Small CHECK_DEADLOCK FALSE" };
  const translated = (algorithm: string) => {
    const head = `---- MODULE A ----\nEXTENDS Naturals\n(* --algorithm A { ${algorithm} } *)`;
    const rest = "Small == x # 2\nOwn == Init /\\ [][Next]_<<x, pc>>\n====";
    return present(rewriteModule(`${head}\n${rest}`).rewritten).module;
  };

  it.each([
    [1, "holds"],
    [2, "fails"],
  ])("is excused for an error that the edit avoids, but not for a failure: `x := %i` %s", async (value, status) => {
    const edited = translated(`variable x = 0; { set: either { x := ${value} } or { x := 3 + "a" } }`)
      .replace(`x' = ${value}`, "x' = 1")
      .replace(`x' = 3 + "a"`, "x' = 3");
    expect(await verdictsOf(compileTla(edited, { name: "A.tla", config }))).toMatchObject({ status });
  });

  it("is undecided if a subscript omits a variable that only it has", async () => {
    const edited = translated("variable x = 0; { set: x := 1 }")
      .replace(/ \(chksum.*/, "")
      .replace("x = 0; { set: x := 1 }", "x = 0, y = 0; { set: while (y = 0) { y := 1 }; x := 1 }");
    const compiled = compileTla(edited, { name: "A.tla", config });
    expect(compiled.model?.misreadings).toEqual([]);
    expect(await verdictsOf(compiled)).toMatchObject({ status: "incomplete" });
  });
});

it("a plain check searches between ticks", async () => {
  const compiled = compile(`spec S  var t: time = now  var n: 0..1 = 0  done when true
    action Between { when now > t and now < t + 1  n := 1 }  invariant I: n == 0`);
  expect((await checkPlainly(compiled, OPTIONS)).status).toBe("incomplete");
});

it("values do not hold if one of them has an error", async () => {
  const { status } = await takeTurns([{ N: "1" }, { N: "2" }], {}, async ({ values }) =>
    values.N === "1" ? recall({ status: "holds" } as const) : ({ status: "error" } as const),
  );
  expect(status).toBe("incomplete");
});
