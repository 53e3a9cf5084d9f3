import { readFileSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { describe, expect, it } from "vitest";
import { root, run } from "../support/command.js";
import { projectFiles, temporaryFolder } from "../support/files.js";
import { BORDERS, LAYERS } from "./borders.js";
import { chainsTo, forbidden, importedFiles, importsOf, withoutComments, withoutTypeImports } from "./import-rules.js";

const files = projectFiles().filter((path) => path.endsWith(".ts"));
const source = files.filter((path) => path.startsWith("src/"));
const hosts = projectFiles().filter((path) => /^(explorer|editors)\/.*\.tsx?$/.test(path) && !path.includes("/test/"));
const read = (path: string): string => readFileSync(join(root, path), "utf8");

/** Returns the names of folders and files in a pattern. One of them can go stale while the others still match. */
const namesIn = (pattern: RegExp): string[] => pattern.source.replaceAll("\\b", "").match(/[a-z][a-z-]+/g) ?? [];

describe("imports", () => {
  it("go in one direction only", () => {
    const edges = [...source, ...hosts].flatMap((from) => importsOf(read(from)).map((to) => ({ from, to })));
    expect(edges.length).toBeGreaterThan(200);
    expect(edges.flatMap((edge) => forbidden(edge) ?? [])).toEqual([]);
  });

  it("are judged by patterns that all match something", () => {
    const paths = [...source, ...hosts].map((path) => path.replace(/^src\//, ""));
    const targets = [...paths, "everystep"];
    const unused = [
      ...LAYERS.flat().filter((part) => !paths.some((path) => path.startsWith(part))),
      ...BORDERS.flatMap(({ from }) => namesIn(from).filter((name) => !paths.some((path) => path.includes(name)))),
      ...BORDERS.flatMap(({ to }) => namesIn(to).filter((name) => !targets.some((path) => path.includes(name)))),
      ...BORDERS.filter(
        ({ from, to }) => !paths.some((path) => from.test(path)) || !targets.some((path) => to.test(path)),
      ),
    ];
    expect(unused).toEqual([]);
    expect(namesIn(/^(core\/(model|search)|node)\/.*\btla\b/)).toEqual(["core", "model", "search", "node", "tla"]);
  });

  it("divide src/ into at most eight folders", () => {
    const folders = new Set(source.flatMap((path) => /^src\/([^/]+)\//.exec(path)?.[1] ?? []));
    expect(folders.size).toBeLessThanOrEqual(8);
  });

  it("form no circle in check/, outside its report and liveness, even of types", () => {
    const inside = source.filter((path) => /^src\/check\/(?!report\/|liveness\/)/.test(path));
    const imports = new Map(inside.map((path) => [path, importedFiles(path, read(path))]));
    const isOnCircle = (start: string): boolean => {
      const reached = new Set(imports.get(start));
      for (const path of reached) for (const next of imports.get(path) ?? []) reached.add(next);
      return reached.has(start);
    };
    expect(imports.get("src/check/options.ts")).toContain("src/check/options/role.ts");
    expect(inside.filter(isOnCircle)).toEqual([]);
  });

  it("lead into the folder of a doubt only from that folder and from the assembly, so that each can be deleted", () => {
    const doubtOf = (path: string) => /^src\/features\/doubts\/([\w-]+)\//.exec(path)?.[1];
    const edges = [...source, ...hosts]
      .filter((from) => !from.startsWith("src/features/assembly/"))
      .flatMap((from) => importedFiles(from, read(from)).map((to) => ({ from, to })))
      .filter(({ to }) => doubtOf(to) !== undefined);
    expect(edges.length).toBeGreaterThan(30);
    expect(edges.filter(({ from, to }) => doubtOf(from) !== doubtOf(to))).toEqual([]);
  });

  it.each([
    ["src/core/language/compile.ts", "../../features/time/time.js"],
    ["src/core/language/syntax/parse.ts", "node:fs"],
    ["src/core/contracts/transition-system.ts", "../interpreter/engine.js"],
    ["src/core/search/path.ts", "../model/values/value.js"],
    ["src/core/interpreter/calls.ts", "../../speed/compiler/layout/state-layout.js"],
    ["src/core/contracts/result.ts", "../../check/report/text.js"],
    ["src/speed/search/packed/batch.ts", "../../compiler/steps/successors.js"],
    ["src/speed/compiler/steps/enabled.ts", "../../../core/interpreter/calls.js"],
    ["src/check/caveats.ts", "./agenda/work.js"],
    ["src/check/caveats.ts", "../tla/core.js"],
    ["src/check/agenda/agenda.ts", "../../core/language/model.js"],
    ["src/check/report/text.ts", "../../cli/main.js"],
    ["src/check/report/text.ts", "node:process"],
    ["src/check/report/text.ts", "everystep"],
    ["src/tla/core.ts", "../core/language/syntax/ast.js"],
    ["src/tla/core.ts", "../check/search.js"],
    ["src/tla/compile.ts", "../features/assembly/tla/language.js"],
    ["src/features/time/time.ts", "../memory/memory.js"],
    ["src/features/time/time.ts", "../assembly/check.js"],
    ["src/features/time/time.ts", "../../tla/core.js"],
    ["src/features/shared/stops.ts", "../time/time.js"],
    ["src/features/new/new.ts", "../../core/base/source.js"],
    ["src/features/doubts/crashes/proof.ts", "../../../tools/prove/problem.js"],
    ["src/tools/stepping/stepper.ts", "../pictures/figures.js"],
    ["src/tools/pictures/text.ts", "../../core/model/values/value.js"],
    ["src/tools/lab/grade.ts", "../../check/decide/recall.js"],
    ["src/node/conformance/run.ts", "../../tla/core.js"],
    ["src/cli/main.ts", "../../test/support/graph.js"],
    ["src/elsewhere/new.ts", "../core/base/source.js"],
    ["src/new.ts", "./core/base/source.js"],
    ["explorer/page/app.tsx", "../../src/features/assembly/check.js"],
    ["explorer/worker/check.ts", "../../src/features/assembly/tla/index.js"],
    ["explorer/worker/check.ts", "node:fs"],
  ])("%s may not import %s", (from, to) => {
    expect(forbidden({ from, to })).toContain(from);
  });

  it.each([
    ["src/core/base/diagnostic.ts", "./source.js"],
    ["src/core/search/visited-set.ts", "../contracts/transition-system.js"],
    ["src/core/interpreter/semantics/sets.ts", "immutable"],
    ["src/speed/compiler/layout/state-layout.ts", "../../../core/model/values/value.js"],
    ["src/features/time/time.ts", "../shared/stops.js"],
    ["src/features/assembly/check.ts", "../time/time.js"],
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
  const compiler = /^src\/(speed\/(wasm|compiler|search\/(?!storage\/)[\w-]+)|tla\/(lower|packed))\//;

  function importsIn(textOf: (file: string) => string): (file: string) => readonly string[] {
    const known = new Map<string, readonly string[]>();
    // The generated parser imports only Ohm.
    return (file) =>
      known.getOrInsertComputed(file, () => (file.includes("/generated/") ? [] : importedFiles(file, textOf(file))));
  }
  const named = importsIn(read);
  const loaded = importsIn((file) => withoutTypeImports(read(file)));

  it("the core's entry reaches nothing outside the core", () => {
    expect(chainsTo(/^src\/core\/search\/breadth-first/, "src/core/check.ts", loaded)).not.toEqual([]);
    expect(chainsTo(/^(?!src\/core\/)/, "src/core/check.ts", named)).toEqual([]);
  });

  it("the reference search loads nothing of the compiler", () => {
    expect(chainsTo(compiler, "src/check/reference-search.ts", loaded)).toEqual([]);
  });

  it.each(["src/index.ts", "src/node/index.ts", "src/cli/command.ts", "src/cli/check.ts", "explorer/worker/check.ts"])(
    "%s loads TLA+ and the prover only on demand",
    (entry) => {
      const atOnce = importsIn((file) => withoutTypeImports(read(file)).replaceAll(/\bimport\(/g, "("));
      expect(chainsTo(/^src\/(tla|tools\/prove)\//, entry, atOnce)).toEqual([]);
    },
  );

  it("what a proof trusts reaches no heuristic of the prover", () => {
    const trusted = source.filter((path) =>
      /^src\/tools\/prove\/(check|encode|guard|order|solver|terms|progress\/rule)\b/.test(path),
    );
    const heuristics = /^src\/tools\/prove\/(find|samples|vocabulary|refute|sizes|progress(?!\/rule\b))\//;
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
    expect(chainsTo(/^src\/(tla|tools\/prove)\//, "src/features/assembly/steps/doubts.ts", loaded)).toEqual([]);
    expect(chainsTo(/^src\/(core\/language|tools\/prove)\//, "src/features/assembly/tla/doubts.ts", loaded)).toEqual(
      [],
    );
    expect(
      chainsTo(/^src\/(?!core\/base\/|check\/report\/doubt-words\/)/, "src/check/report/doubt-words/index.ts", loaded),
    ).toEqual([]);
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
