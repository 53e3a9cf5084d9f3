import { readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, it } from "vitest";
import { present } from "../../../src/core/base/present.js";
import type { Outline } from "../../../src/core/contracts/outline.js";
import { isInternal } from "../../../src/core/contracts/scopes.js";
import { check as checkModel } from "../../../src/index.js";
import { formatDriverTypes } from "../../../src/node/conformance/driver-types.js";
import { writePaths } from "../../../src/node/conformance/itf-paths.js";
import { toJson, toPlain } from "../../../src/node/conformance/plain-values.js";
import { CallError } from "../../../src/node/errors.js";
import { languageOf } from "../../../src/speed/language.js";
import { needs, root, run } from "../../support/command.js";
import { temporaryFolder } from "../../support/files.js";
import { compileSpec, specsIn } from "../../support/models.js";
import { initialOf, modelOf } from "../../support/spec.js";
import { drawing, verdict } from "./support.js";

needs("library");

const specs = [...specsIn("specs"), ...specsIn("examples")].flatMap((file) => {
  const { model, models } = compileSpec(file);
  const first = models[0] === undefined ? model : compileSpec(file, models[0]).model;
  // A test of a program refuses a timed spec.
  return first === undefined || first.time ? [] : [{ file, model: first }];
});

/** Returns a random walk as complete lines. It uses the descriptions of traces, and not `Calls`. */
function walk(model: Outline): object[] {
  const engine = languageOf(model).engine(model, []);
  const draw = drawing(1);
  const lines: object[] = [];
  for (let state = initialOf(engine)[0]; lines.length < 20;) {
    const branches = engine.branches(state).filter(({ next }) => next !== undefined);
    const { step, next } = branches[draw(branches.length)] ?? {};
    if (step === undefined) break;
    const action = {
      action: step.name,
      label: `${step.name}.${step.isCrash ? "crash" : (step.written ?? step).from}`,
      lose: `lose ${step.name}`,
    }[step.kind];
    const values = engine.values(next).flatMap((value, slot) => {
      const variable = present(engine.variables[slot]);
      return isInternal(variable) ? [] : [[variable.name, toJson(toPlain(value))]];
    });
    lines.push({ action, state: Object.fromEntries(values) });
    state = next;
  }
  return lines;
}

it.each(specs)("$file accepts its own walks and paths", async ({ file, model }) => {
  const lines = walk(model);
  if (lines.length > 0) expect(await verdict(model, lines)).toBe("matches");
  const folder = temporaryFolder();
  try {
    writePaths(model, file, folder, { maxStates: 30, maxSteps: 60 });
  } catch (error) {
    expect(error instanceof CallError && error.diagnostic.code).toBe("E0794");
    expect((await checkModel(model, { continue: true, maxStates: 5000, symmetry: false })).faults).not.toEqual([]);
    return;
  }
  for (const name of readdirSync(folder).slice(0, 3))
    expect(await verdict(model, readFileSync(join(folder, name), "utf8"))).toBe("matches");
});

it.each(["specs/bakery.steps", "specs/conformance/twophase.steps", "examples/05-post.steps"])(
  "the paths of %s have as many distinct steps as a check",
  async (file) => {
    const { model } = specs.find((each) => each.file === file) as (typeof specs)[number];
    const { counts } = await checkModel(model, { continue: true, symmetry: false });
    const { steps, covered } = writePaths(model, file, temporaryFolder(), { pairs: false });
    expect([steps, covered]).toEqual([counts.steps, counts.steps]);
  },
);

it("the types of all specs compile, and reject wrong drivers", () => {
  const folder = temporaryFolder();
  const model = modelOf(`spec S  type Msg = Ask(at: int) | Ok  var box: set of Msg = {}  def empty = box == {}
    action Put(m in {Ask(1), Ok}) { let old = size(box)  box := {m} }
    process P(i in 1..2) { a: skip  b: either { pick n in 1..2 { skip } } or { skip } }`);
  for (const [at, each] of [model, ...specs.map((spec) => spec.model)].entries())
    writeFileSync(join(folder, `types${at}.ts`), formatDriverTypes(each));
  const use = `import type { Actions, Driver } from "./types0.js";
    import { testProgram } from ${JSON.stringify(join(root, "dist/node/conformance/index.js"))};
    const Put: Actions<number[]>["Put"] = (system, { m }, { old }) => system.push(m === "Ok" ? old : m.value.at);
    const driver: Driver<number[]> = {
      start: ({ box }) => [box.size],
      actions: { Put, "P.a": (system, { i }) => system.push(i), "P.b": (system, _, { n }) => system.push(n ?? 0) },
      observe: async () => ({ box: ["Ok"], empty: true, "P(1).at": "a" }),
    };
    export const covered: number = (await testProgram("s.steps", driver)).covered;
    export const whole: Actions<number[]> = { Put, P: (system, { i }) => system.push(i) };
    export const lacksLabel: Actions<number[]> = { Put, "P.a"() {} };
    export const lacksAction: Actions<number[]> = { P() {} };
    export const wrongValue: Driver<number[]> = { ...driver, observe: () => ({ box: ["Ask"] }) };`;
  writeFileSync(join(folder, "use.mts"), use);
  const types = { types: ["node"], typeRoots: [join(root, "node_modules/@types")] };
  const compilerOptions = { strict: true, noEmit: true, module: "NodeNext", target: "ES2023", ...types };
  writeFileSync(join(folder, "tsconfig.json"), JSON.stringify({ compilerOptions }));
  const compiler = join(root, "node_modules/typescript/bin/tsc");
  const { stdout } = run(process.execPath, [compiler, "-p", "."], { cwd: folder });
  expect(stdout.match(/^\S+\(\d+/gm)).toEqual([11, 12, 13].map((line) => `use.mts(${line}`));
});
