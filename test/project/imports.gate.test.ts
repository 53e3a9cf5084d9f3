import { readFileSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { describe, expect, it } from "vitest";
import { root, run } from "../support/command.js";
import { projectFiles, temporaryFolder } from "../support/files.js";
import { chainsTo, forbidden, importedFiles, importsOf, withoutComments, withoutTypeImports } from "./import-rules.js";

const files = projectFiles().filter((path) => path.endsWith(".ts"));
const source = files.filter((path) => path.startsWith("src/"));
const hosts = projectFiles().filter((path) => /^(explorer|editors)\/.*\.tsx?$/.test(path) && !path.includes("/test/"));
const read = (path: string): string => readFileSync(join(root, path), "utf8");

describe("imports", () => {
  it("go in one direction only", () => {
    const edges = [...source, ...hosts].flatMap((from) => importsOf(read(from)).map((to) => ({ from, to })));
    expect(edges.length).toBeGreaterThan(200);
    expect(edges.flatMap((edge) => forbidden(edge) ?? [])).toEqual([]);
  });

  it("form no circle in check/ or in agenda/, even of types", () => {
    const inside = source.filter((path) => /^src\/(check|agenda)\//.test(path));
    const imports = new Map(inside.map((path) => [path, importedFiles(path, read(path))]));
    const isOnCircle = (start: string): boolean => {
      const reached = new Set(imports.get(start));
      for (const path of reached) for (const next of imports.get(path) ?? []) reached.add(next);
      return reached.has(start);
    };
    expect(imports.get("src/check/options.ts")).toContain("src/check/options/role.ts");
    expect(inside.filter(isOnCircle)).toEqual([]);
  });

  it("lead into the folder of a doubt only from that folder and from the lists, so that each can be deleted", () => {
    const doubtOf = (path: string) => /^src\/doubts\/([\w-]+)\//.exec(path)?.[1];
    const edges = [...source, ...hosts]
      .filter((from) => !/^src\/doubts\/[\w-]+\.ts$/.test(from))
      .flatMap((from) => importedFiles(from, read(from)).map((to) => ({ from, to })))
      .filter(({ to }) => doubtOf(to) !== undefined);
    expect(edges.length).toBeGreaterThan(50);
    expect(edges.filter(({ from, to }) => !doubtOf(from) || ![doubtOf(from), "shared"].includes(doubtOf(to)))).toEqual(
      [],
    );
  });

  it.each([
    ["src/core/base/source.ts", "../steps/syntax/ast.js"],
    ["src/core/language/syntax/parse.ts", "node:fs"],
    ["src/core/contracts/transition-system.ts", "../steps/engine.js"],
    ["src/core/search/path.ts", "../typed/values/value.js"],
    ["src/core/search/path.ts", "../typed/ir/ir.js"],
    ["src/speed/search/packed/batch.ts", "../../typed/compiler/steps/successors.js"],
    ["src/core/interpreter/calls.ts", "../compiler/layout/state-layout.js"],
    ["src/core/interpreter/semantics/deep/value.ts", "../../../compiler/compile.js"],
    ["src/speed/compiler/steps/enabled.ts", "../../interpreter/calls.js"],
    ["src/core/contracts/result.ts", "../report/text.js"],
    ["src/tools/stepping/stepper.ts", "../pictures/figures.js"],
    ["src/check/report/text.ts", "../cli/main.js"],
    ["src/check/report/text.ts", "node:process"],
    ["src/check/report/text.ts", "everystep"],
    ["src/features/assembly/steps/compile.ts", "../cli/main.js"],
    ["src/cli/main.ts", "../support/graph.js"],
    ["src/elsewhere/new.ts", "../base/source.js"],
    ["src/new.ts", "./base/source.js"],
    ["explorer/page/app.tsx", "../../src/features/assembly/check.js"],
    ["explorer/table/grid.tsx", "../../src/features/assembly/languages.js"],
    ["explorer/worker/check.ts", "../../src/features/assembly/tla/index.js"],
    ["explorer/worker/check.ts", "node:fs"],
    ["src/tools/lab/grade.ts", "../check/decide/recall.js"],
    ["src/features/assembly/check.ts", "../steps/language.js"],
    ["src/check/caveats.ts", "../agenda/work.js"],
    ["src/tools/pictures/text.ts", "../typed/values/value.js"],
    ["src/node/conformance/run.ts", "../tla/core.js"],
    ["src/core/model/ir.ts", "../../steps/syntax/ast.js"],
    ["src/features/assembly/steps/language.ts", "../tla/core.js"],
    ["src/tla/core.ts", "../steps/syntax/ast.js"],
    ["src/features/assembly/steps/language.ts", "../doubts/of-steps.js"],
    ["src/tla/hosted.ts", "../doubts/of-tla.js"],
    ["src/tla/compile.ts", "../languages/tla/language.js"],
    ["src/features/doubts/crashes/proof.ts", "../../prove/problem.js"],
  ])("%s may not import %s", (from, to) => {
    expect(forbidden({ from, to })).toContain(from);
  });

  it.each([
    ["src/core/base/diagnostic.ts", "./source.js"],
    ["src/core/language/names/scope.ts", "../syntax/ast.js"],
    ["src/core/search/visited-set.ts", "../engine/transition-system.js"],
    ["src/core/interpreter/semantics/sets.ts", "immutable"],
    ["src/speed/compiler/layout/state-layout.ts", "../../values/value.js"],
    ["src/cli/main.ts", "node:fs/promises"],
    ["src/cli/main.ts", "../index.js"],
    ["explorer/worker/check.ts", "everystep"],
  ])("%s may import %s", (from, to) => {
    expect(forbidden({ from, to })).toBeUndefined();
  });

  it("are found however they are written", () => {
    const text = [
      'import a from "./a.js";',
      'import { b,\n  type c } from "./b.js";',
      'import type * as d from "./d.js";',
      'export { e } from "./e.js";',
      'export * from "./f.js";',
      'import "./g.js";',
      'const h = await import("./h.js");',
      'type I = import("./i.js").I;',
      'export const text = "j"; // from "./no.js"',
      '/* import k from "./no.js"; */',
      '// import l from "./no.js"',
      'export function from(m = "./no.js") {}',
    ].join("\n");
    expect(importsOf(text)).toEqual(["a", "b", "d", "e", "f", "g", "h", "i"].map((name) => `./${name}.js`));
  });
});

describe("by any chain of imports", () => {
  /** The compiler, and all searches that run its code. `speed/search/storage/` also serves the reference search. */
  const compiler = /^src\/(wasm|typed\/compiler|tla\/(lower|packed)|search\/(?!storage\/)[\w-]+)\//;
  const reference = [
    "src/core/language/compile.ts",
    "src/core/interpreter/engine.ts",
    ...source.filter((path) => path.startsWith("src/core/interpreter/")),
    "src/core/search/breadth-first.ts",
    "src/check/reference-search.ts",
  ];

  function importsIn(textOf: (file: string) => string): (file: string) => readonly string[] {
    const known = new Map<string, readonly string[]>();
    // The generated parser imports only Ohm.
    return (file) =>
      known.getOrInsertComputed(file, () => (file.includes("/generated/") ? [] : importedFiles(file, textOf(file))));
  }
  const named = importsIn(read);
  const loaded = importsIn((file) => withoutTypeImports(read(file)));

  it("the reference interpreter and its search load nothing of the compiler", () => {
    expect(reference).toContain("src/core/interpreter/semantics/statements.ts");
    for (const file of reference) expect(chainsTo(compiler, file, loaded), file).toEqual([]);
  });

  // A model has a `Language`, whose method `compile` returns a type of speed/abi/.
  it("they name none of its types, except that speed/abi/ names those of wasm/", () => {
    const isOfAbi = (chain: string) => /src\/engine\/abi\/\S+ → src\/wasm\/\S+$/.test(chain);
    const chains = reference.flatMap((file) => chainsTo(compiler, file, named));
    expect(chains.filter((chain) => !isOfAbi(chain))).toEqual([]);
  });

  it("what a proof trusts reaches no heuristic of the prover", () => {
    const trusted = source.filter((path) =>
      /^src\/prove\/(check|encode|guard|order|solver|terms|progress\/rule)\b/.test(path),
    );
    const heuristics = /^src\/prove\/(find|samples|vocabulary|refute|sizes|progress(?!\/rule\b))\//;
    expect(trusted.length).toBeGreaterThan(20);
    expect(trusted.flatMap((file) => chainsTo(heuristics, file, named))).toEqual([]);
    expect(chainsTo(heuristics, "src/tools/prove/prove.ts", named)).not.toEqual([]);
  });

  it("the oracles of the sweeps reach nothing of src/", () => {
    const oracles = files.filter((path) => /^test\/soundness\/sweeps\/.*oracle/.test(path));
    expect(oracles.length).toBeGreaterThan(3);
    expect(oracles.flatMap((file) => chainsTo(/^(src|dist|\.modules)\//, file, named))).toEqual([]);
  });

  it("the doubts of one language load nothing of the other, and their words no engine", () => {
    expect(chainsTo(/^src\/(tla|prove)\//, "src/features/assembly/steps/doubts.ts", loaded)).toEqual([]);
    expect(chainsTo(/^src\/(steps|prove)\//, "src/features/assembly/tla/doubts.ts", loaded)).toEqual([]);
    expect(chainsTo(/^src\/(?!base\/|doubts\/[\w-]+\/words)/, "src/check/report/doubt-words/index.ts", loaded)).toEqual(
      [],
    );
  });

  it("only the command `conform` can start a tested program", () => {
    const sources = files.filter((path) => /^(src|explorer|editors)\//.test(path));
    const importersOf = (target: string) => sources.filter((file) => loaded(file).includes(target));
    expect(importersOf("src/node/conformance/child.ts")).toEqual(["src/node/conformance/program-driver.ts"]);
    expect(importersOf("src/node/conformance/program-driver.ts")).toEqual(["src/node/conformance/check-program.ts"]);
    expect(importersOf("src/node/conformance/check-program.ts")).toEqual(["src/cli/conformance.ts"]);
    expect(importersOf("src/cli/conformance.ts")).toEqual(["src/cli/conformance-commands.ts"]);
  });

  it("a whole check does load the compiler", () => {
    const chain =
      "src/features/assembly/steps/compile.ts → src/features/assembly/languages.ts → src/features/assembly/steps/language.ts → src/speed/compiler/compile.ts";
    expect(chainsTo(compiler, "src/features/assembly/steps/compile.ts", loaded)).toContain(chain);
  });

  it("a file is loaded unless the whole statement is about types", () => {
    const text = [
      'import type {\n  A,\n} from "./a.js";',
      'export type { B } from "./b.js";',
      "export type C = A;",
      'import { type D } from "./d.js";',
      'export { e } from "../e.js";',
      'import { check } from "everystep";',
      'import { List } from "immutable";',
    ].join("\n");
    expect(importedFiles("x/y/z.ts", withoutTypeImports(text))).toEqual(["x/y/d.ts", "x/e.ts", "src/index.ts"]);
  });
});

describe("the source outside src/cli", () => {
  const browser = (...more: string[]) => run(process.execPath, [tsc, "--noEmit", "-p", ...more]);
  const tsc = join(root, "node_modules/typescript/bin/tsc");

  // `npm run types` checks the source with this configuration.
  it("could not name files, processes or Node's globals in a browser", () => {
    const folder = temporaryFolder();
    writeFileSync(
      join(folder, "a.ts"),
      'import "node:fs";\nprocess.exit();\nBuffer.from("");\nsetTimeout(close, 1);\n',
    );
    const config = { extends: join(root, "tsconfig.browser.json"), include: ["a.ts"], exclude: [] };
    writeFileSync(join(folder, "tsconfig.json"), JSON.stringify(config));
    const errors = browser(join(folder, "tsconfig.json")).stdout;
    expect([...errors.matchAll(/a\.ts\((\d),/g)].map(([, line]) => line)).toEqual(["1", "2", "3"]);
  });

  it("writes nothing to a console, except warnings for which the caller has no function", () => {
    const fallback = /on\w+ = \(text\) => console\.warn\(/;
    const quiet = source.filter((path) => !path.startsWith("src/cli/"));
    expect(quiet.filter((path) => /\bconsole\b/.test(withoutComments(read(path)).replace(fallback, "")))).toEqual([]);
  });
});

describe("every folder", () => {
  const folders = (paths: readonly string[]) => paths.map((path) => dirname(path));

  it("of source has at most 40 files", () => {
    const all = folders(projectFiles().filter((path) => /^(src|explorer|editors)\//.test(path)));
    expect([...new Set(all)].filter((folder) => all.filter((each) => each === folder).length > 40)).toEqual([]);
  });
});

describe("every file", () => {
  /** Files that hold one table or one tree, and would be harder to read in two parts. */
  const mayBeLonger: readonly string[] = [];

  it("has at most 600 lines", () => {
    expect(source.filter((path) => read(path).split("\n").length - 1 > 600)).toEqual(mayBeLonger);
  });

  it("silences neither compiler nor linter", () => {
    const silencers = new RegExp(
      ["@ts-", "biome-", "eslint-"].map((word) => `${word}(ignore|expect|nocheck|disable)`).join("|"),
    );
    expect("// @ts-".concat("ignore")).toMatch(silencers);
    expect(files.filter((path) => silencers.test(read(path)))).toEqual([]);
  });
});
