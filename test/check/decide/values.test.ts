import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, it } from "vitest";
import { decide } from "../../../src/check/decide/decide.js";
import { SIMULATIONS } from "../../../src/check/decide/simulations.js";
import { present } from "../../../src/core/base/present.js";
import type { Outline } from "../../../src/core/contracts/outline.js";
import { simulateWithHangs } from "../../../src/features/assembly/simulate-hangs.js";
import { compileTla, rewriteModule } from "../../../src/features/assembly/tla/index.js";
import { check, compile, formatReport, simulate } from "../../../src/index.js";
import { compileAnyFile } from "../../../src/node/compile-file.js";
import { checkFile } from "../../../src/node/index.js";
import { languageOf } from "../../../src/speed/language.js";
import { temporaryFolder } from "../../support/files.js";

const room = (more: string) => `spec Room
const N = 2
var inside: set of 1..N = {}
action Enter(i in 1..N) { inside += {i} }
${more}`;

function fileWith(text: string): string {
  const path = join(temporaryFolder(), "room.steps");
  writeFileSync(path, text);
  return path;
}

const OPTIONS = { engine: "reference" } as const;

async function verdictsOf(more: string, options = {}) {
  const { result, model, report } = await checkFile(fileWith(room(more)), { ...OPTIONS, ...options });
  const rows = result.combinations?.map(({ status, isShown }) => (isShown ? `[${status}]` : status));
  return { status: result.status, rows, report, source: model.source, result };
}

describe("`checkFile` with several values", () => {
  const FEW = "invariant Few: size(inside) != 3 or N != 3\nmodel m with N in 1..4 {}";

  it("has the result and the model of the first failure", async () => {
    const { status, rows, report, result } = await verdictsOf(`assume N > 1\n${FEW}`);
    expect([status, rows]).toEqual(["fails", ["skipped", "holds", "[fails]", "not checked"]]);
    expect(result.constants).toEqual([{ name: "N", value: 3 }]);
    expect(report).toContain("Fails: Few. That is with N = 3. No claim fails with N = 2.");
  });

  it("goes on after a failure with `continue`, and takes a given value alone", async () => {
    expect((await verdictsOf(FEW, { continue: true })).rows).toEqual(["holds", "holds", "[fails]", "holds"]);
    expect(await verdictsOf(FEW, { constants: { N: "4" } })).toMatchObject({ status: "holds", rows: undefined });
  });

  it("shows the bound that only one value meets", async () => {
    const { rows, report } = await verdictsOf(
      "constraint Small: N != 2 or size(inside) < 2\ninvariant Few: size(inside) < 4\nmodel m with N in 1..3 {}",
    );
    expect([rows, report]).toEqual([["holds", "[holds]", "holds"], expect.stringContaining("Holds within Small")]);
  });

  it("shows that bound also if another value has many findings", async () => {
    const body = "{ when size(inside) == 1 and size(inside) < N  inside := {} }";
    const idle = ["A", "B", "C", "D"].map((name) => `action ${name} ${body}`).join("\n");
    const { rows, report } = await verdictsOf(
      `${idle}\nconstraint Small: size(inside) < 2\ninvariant Few: size(inside) < 4\nmodel m with N in 1..2 {}`,
    );
    expect([rows, report]).toEqual([["holds", "[holds]"], expect.stringContaining("Holds within Small")]);
  });

  it("lets a claim hold only if it holds for all values", async () => {
    const spec = `invariant Small: size(inside) < 4\ninvariant Typed: size(inside) <= N\n${FEW}`;
    const claimsWith = async (options: object, more = "") =>
      (await verdictsOf(`${more}\n${spec}`, options)).result.claims.map(({ status, reason }) => reason ?? status);
    expect(await claimsWith({ continue: true })).toEqual(["holds", "it fails with N = 4", "holds", "fails"]);
    const unreached = await claimsWith({}, "reachable One: size(inside) == 1");
    expect(unreached).not.toContain("holds");
    expect(unreached).toContain("it is not known to hold with N = 4");
  });

  it("is undecided if a value is, or if it is stopped before one", async () => {
    const all = "invariant Few: size(inside) < 9\nmodel m with N in 1..3 {}";
    expect(await verdictsOf(all, { maxStates: 5 })).toMatchObject({ rows: ["holds", "holds", "[incomplete]"] });
    const stop = new AbortController();
    const stopped = await verdictsOf(all, { signal: stop.signal, onProfile: () => stop.abort() });
    expect([stopped.status, stopped.rows?.slice(1)]).toEqual(["incomplete", ["not checked", "not checked"]]);
    expect(stopped.result.claims.map(({ status }) => status)).toEqual(["undecided", "undecided"]);
    expect(await verdictsOf(all, { seconds: 0 })).toMatchObject({ status: "incomplete" });
  });

  it("throws the error of one value, and refuses a checkpoint, and values that are all excluded", async () => {
    await expect(verdictsOf("const Share = 6 div (3 - N)\nmodel m with N in 2..3 {}")).rejects.toThrow(/`3 - N` is 0/);
    await expect(verdictsOf("assume N > 5\nmodel m with N in 2..3 {}")).rejects.toThrow(/exclude every combination/);
    const checkpoint = join(temporaryFolder(), "saved");
    await expect(verdictsOf(FEW, { checkpoint, engine: undefined })).rejects.toThrow(/several values/);
  });
});

describe("a model by itself", () => {
  const text = "---- MODULE M ----\nCONSTANT N\nVARIABLE on\nSpec == on = N /\\ [][on' = on]_on\n====";
  const ofTla = (entry: string, options = {}) => {
    const config = { name: "M.cfg", text: `SPECIFICATION Spec ${entry}\n\\* @everystep with N in {2, 3}` };
    return compileTla(text, { name: "M.tla", config, ...options });
  };

  it.each([
    ["of .steps", () => compile(room("model m with N in 2..3 {}"))],
    ["with a value in its configuration", () => ofTla("CONSTANT N = 7")],
    ["without one", () => ofTla("")],
  ])("%s lists its values, and gets no verdict", async (_, compileIt) => {
    const { model, combinations } = compileIt();
    expect(combinations).toEqual([{ N: "2" }, { N: "3" }]);
    for (const run of [check, simulate])
      await expect(run(present(model))).rejects.toMatchObject({ diagnostic: { code: "E0769" } });
  });

  it("has the least value if a proof varies it, so that its range includes all", async () => {
    const path = join(temporaryFolder(), "M.tla");
    writeFileSync(path, text);
    writeFileSync(path.replace(/tla$/, "cfg"), "SPECIFICATION Spec CONSTANT N = 2\n\\* @everystep with N in {2, 0}");
    const model = present((await compileAnyFile(path, { varying: ["N"] })).model);
    expect(languageOf(model).instance(model).given).toEqual({ N: "0" });
  });

  it("of a stored search with one of the values opens, and is undecided", async () => {
    const { model } = ofTla("CONSTANT N = 2", { isStored: true });
    expect(await check(present(model))).toMatchObject({ status: "incomplete", gaps: [{ code: "values not checked" }] });
  });

  it("is undecided if its algorithm differs, until a version is chosen", async () => {
    const algorithm = "(* --algorithm A { variable x = 0; { set: x := 1 } } *)";
    const module = `---- MODULE A ----\n${algorithm}\n\\* BEGIN TRANSLATION\n\\* END TRANSLATION\nSmall == x # 2\n====`;
    const edited = present(rewriteModule(module).rewritten)
      .module.replace(/ \(chksum.*/, "")
      .replace("x := 1", "x := 2");
    const config = { name: "A.cfg", text: "SPECIFICATION Spec INVARIANT Small" };
    const statusWith = async (pluscal?: "file" | "algorithm") =>
      (await check(present(compileTla(edited, { name: "A.tla", config, ...(pluscal && { pluscal }) }).model))).status;
    expect([await statusWith(), await statusWith("file"), await statusWith("algorithm")]).toEqual([
      "incomplete",
      "holds",
      "fails",
    ]);
  });
});

it.each([
  ["x := 3", "and its translation differ, and both pass these runs."],
  ["x := 2", "fails; its translation differs, and passes these runs."],
])("a simulation says of no version that it holds, with `%s` in the algorithm", async (edit, words) => {
  const algorithm = "(* --algorithm A { variable x = 0; { set: x := 1 } } *)";
  const module = `---- MODULE A ----\n${algorithm}\n\\* BEGIN TRANSLATION\n\\* END TRANSLATION\nSmall == x # 2\n====`;
  const edited = present(rewriteModule(module).rewritten)
    .module.replace(/ \(chksum.*/, "")
    .replace("x := 1", edit);
  const config = { name: "A.cfg", text: "SPECIFICATION Spec INVARIANT Small" };
  const run = (model: Outline) => simulateWithHangs(model, { runs: 1, seed: 1 });
  const { result, compilation } = await decide(compileTla(edited, { name: "A.tla", config }), SIMULATIONS, { run });
  expect(formatReport(result, { source: compilation.source })).toContain(words);
});
