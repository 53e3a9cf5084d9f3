import { describe, expect, it } from "vitest";
import { present } from "../../../../src/core/base/present.js";
import { check, simulate } from "../../../../src/index.js";
import { graph, refusal, run } from "../../../support/meaning.js";
import { textOf } from "../../../support/models.js";
import { checkLocally, expectSameOnCluster } from "../../../support/same-on-cluster.js";
import { useSmallBatches } from "../../../support/small-batches.js";
import { modelOf } from "../../../support/spec.js";
import { sampleOf } from "./random/compare.js";

useSmallBatches();

describe("a spec has the states, steps and verdicts of its expansion by hand", () => {
  const summaryOf = async (file: string, model: string) => {
    const { counts, claims } = await check(
      modelOf(textOf(`test/core/language/procedures/pairs/${file}.steps`), model),
      {
        continue: true,
      },
    );
    return { counts, claims: claims.map(({ name, status, trace }) => [name, status, trace?.states.length]) };
  };

  it.each([
    ["account", "three", { states: 6021, steps: 17082 }],
    ["saga", "fixed", { states: 27802, steps: 69938 }],
    ["saga", "buggy", {}],
    ["treiber", "counted", { states: 1096, steps: 2094 }],
    ["treiber", "reused", {}],
  ])("%s, model %s", async (name, model, counts) => {
    const summary = await summaryOf(name, model);
    expect(summary).toEqual(await summaryOf(`${name}.expanded`, model));
    expect(summary.counts).toMatchObject(counts);
  });
});

it.each([1, 2, 3, 4])("a cluster and a simulation agree with the search of random spec %i", async (seed) => {
  const { text, distances } = sampleOf(seed);
  if (refusal(text).length > 0) return;
  const model = modelOf(text);
  await expectSameOnCluster(present(await checkLocally(() => model)), { partitions: 3 });
  const { claims } = await simulate(model, { runs: 20, steps: 30 });
  for (const { name, trace } of claims)
    if (trace && name in distances) expect(trace.states.length).toBeGreaterThan(distances[name] ?? Infinity);
});

it("the words of procedures can be names", async () => {
  const result = await run(`spec OldNames
var return: 0..3 = 0
def break { return := (return + 1) mod 4 }
def var { skip }
action procedure { when return == 3  return := 0 }
process P {
  start:    for k in 1..3 { break }
            var continue: return := return div 2
            goto start
}
step invariant Moves: (P at start)' == (P at start) and return' != return => taken procedure
model m { holds Moves }`);
  expect(result).toMatchObject({ status: "holds", counts: { states: 4 } });
});

describe("large expansions", () => {
  const lines = (length: number, line: (at: number) => string) =>
    Array.from({ length }, (_, at) => line(at)).join("\n");
  const specOf = (body: string, procedures = "") => `spec T
var g: 0..1 = 0
procedure f0(n: int) { a: g := n mod 2 }
${procedures}
process P { start: ${body} }
invariant I: P.f0.n >= 0`;
  const chainOf = (depth: number, body: string) =>
    specOf(
      `f${depth}(g)`,
      lines(depth, (at) => `procedure f${at + 1}(n: int) { ${body.replaceAll("next", `f${at}`)} }`),
    );

  it.each([
    ["a parameter of 1,500 copies in a claim", specOf(lines(1500, (at) => `f0(${at})`)), "1502 1501 1502"],
    ["100 nested calls", chainOf(100, "next(n)"), "3 2 3"],
    ["30 nested loops", specOf(`${lines(30, (at) => `for j${at} in 1..1 {`)} f0(1) ${"}".repeat(30)}`), "3 2 3"],
  ])("are checked: %s", async (_, text, counts) => expect(await graph(text)).toBe(counts));

  it.each([
    ["200 nested calls", chainOf(200, "next(n)")],
    ["doubling calls", chainOf(30, "next(n)  next(n)")],
    ["doubling arguments", chainOf(40, "next(n + n)")],
    ["doubling large arguments", chainOf(12, `next(n + n + size({${lines(100, (at) => `${at},`)} 100}))`)],
  ])("are refused: %s", (_, text) => expect(refusal(text)).toEqual([expect.stringContaining("E0523")]));
});
