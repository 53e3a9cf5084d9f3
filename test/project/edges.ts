/*
 * What each folder may import. docs/internals/README.md draws the upper level. Paths are below src/, except those of
 * explorer/ and editors/. A folder that has no row belongs to the one around it.
 */

import {
  check,
  compiled,
  compiler,
  contract,
  frontEnd,
  interpreter,
  model,
  outline,
  preact,
  tla,
} from "./folder-groups.js";
import { proveRows } from "./prove-edges.js";

export interface Row {
  /** Further folders and files of this row. A file has no ending, and `*` is any second part. */
  readonly also?: readonly string[];
  readonly folders: readonly string[];
  /** Single files of other rows that it may import, from the root of the repository. */
  readonly files?: readonly string[];
  readonly packages?: readonly string[];
}

/** Folders that know no language, not even through the typed model. */
const shared = [
  "base",
  "wasm",
  "engine",
  "search",
  "liveness",
  "check",
  "agenda",
  "report",
  "explore",
  "pictures",
  "conformance",
];

/** The folders that a top folder never imports, whatever a row says. */
export const borders: Readonly<Record<string, readonly string[]>> = {
  ...Object.fromEntries(shared.map((folder) => [folder, ["typed", "steps", "tla"]])),
  check: ["typed", "steps", "tla", "agenda"],
  typed: ["steps", "tla", "doubts", "languages"],
  steps: ["tla", "doubts", "languages"],
  tla: ["steps", "doubts", "languages"],
  doubts: ["languages", "prove"],
};

/** What the check and the reports may know of a spec, whatever its language. */
export const rows: Readonly<Record<string, Row>> = {
  /** Texts, their paths, spans in them, and diagnostics. */
  base: { folders: [] },
  wasm: { folders: ["base"] },
  /** Types and values as plain data, which saved traces have. */
  "engine/data": {
    also: [
      "engine/types",
      "engine/datum",
      "engine/datum-text",
      "engine/notation",
      "engine/lanes",
      "engine/finding",
      "engine/remarks/gap",
    ],
    folders: ["base"],
  },
  /** The interface between compiled code and the searches that run it. */
  "engine/abi": { folders: ["base", "engine/data", "wasm"] },
  /** The interface between engines, searches and the check. */
  engine: { folders: ["base", "engine/data", "engine/abi"] },

  "search/storage": { folders: [] },
  /** Instances of compiled code, and their threads. */
  "search/runtime": { folders: ["base", ...compiled, "search/storage"] },
  "search/visited": { folders: ["base", "wasm", "search/runtime", "search/storage"] },
  "search/archive": { folders: ["engine/abi", "search/storage"] },
  "search/caches": { folders: [...compiled, "search/visited"] },
  "search/packed/worker": {
    folders: [
      "base",
      ...compiled,
      "search/runtime",
      "search/storage",
      "search/visited",
      "search/archive",
      "search/caches",
    ],
  },
  "search/packed": {
    folders: [
      ...outline,
      ...compiled,
      "search/runtime",
      "search/storage",
      "search/visited",
      "search/archive",
      "search/packed/worker",
    ],
  },
  "search/graph": {
    folders: [
      ...outline,
      ...compiled,
      "search/storage",
      "search/archive",
      "search/visited",
      "search/caches",
      "search/runtime",
      "search/packed",
    ],
  },
  /** The jobs of a search on several machines, and their files. */
  "search/cluster": { folders: ["base", ...compiled, "search", "search/runtime", "search/storage", "search/visited"] },
  "search/covering": { folders: ["base", "engine", ...compiled, "search", "search/runtime", "search/packed"] },
  "search/induction": { folders: ["engine", ...compiled, "search/runtime"] },
  search: {
    folders: [
      "base",
      "search/induction",
      "engine",
      ...compiled,
      "search/runtime",
      "search/visited",
      "search/packed/worker",
      "search/graph",
    ],
  },
  liveness: { folders: ["base", "engine", "search", "search/storage"] },

  "typed/ir": { folders: ["base", "engine/data"] },
  "typed/values": { folders: [...model, "engine"], packages: ["immutable"] },
  /** What the interpreter and the compiler share. */
  "typed/program": { folders: [...model, "engine", "typed/values"] },
  "typed/symmetry": { folders: contract, packages: ["immutable"] },
  /** The interpreter and the compiler never import each other. */
  "typed/interpreter/semantics": { folders: [...contract, "typed/symmetry"], packages: ["immutable"] },
  "typed/interpreter/explain": { folders: [...contract, "typed/interpreter/semantics"] },
  "typed/interpreter/induction": { folders: [...contract, "typed/interpreter/semantics"], packages: ["immutable"] },
  "typed/interpreter/temporal": {
    folders: [...contract, "typed/interpreter/semantics", "typed/interpreter/explain", "typed/interpreter/induction"],
    packages: ["immutable"],
  },
  "typed/interpreter": { folders: [...contract, "typed/interpreter/semantics", "typed/interpreter/explain"] },
  "typed/compiler/layout": { folders: [...contract, "engine/abi"], packages: ["immutable"] },
  "typed/compiler/context": { folders: [...contract, "typed/symmetry", ...compiled, "typed/compiler/layout"] },
  "typed/compiler/values": { folders: compiler },
  "typed/compiler/expressions": { folders: [...compiler, "typed/compiler/values"] },
  "typed/compiler/symmetry": { folders: [...compiler, "typed/symmetry", "typed/compiler/values"] },
  "typed/compiler/steps": {
    folders: [...compiler, "typed/compiler/values", "typed/compiler/expressions", "typed/compiler/symmetry"],
  },
  "typed/compiler": {
    folders: [
      ...compiler,
      "typed/symmetry",
      "typed/compiler/values",
      "typed/compiler/expressions",
      "typed/compiler/symmetry",
      "typed/compiler/steps",
    ],
  },
  /** What needs both the interpreter and the compiler. */
  typed: {
    folders: [
      ...contract,
      "engine/abi",
      "typed/interpreter/semantics",
      "typed/compiler",
      "typed/compiler/layout",
      "search/runtime",
    ],
  },

  "steps/syntax": { folders: ["base"], packages: ["ohm-js"] },
  /** From the syntax tree to the typed model. It runs no engine. */
  "steps/model": {
    also: [
      "modules",
      "names",
      "processes",
      "typing",
      "lower",
      "errors",
      "reduce/live-locals",
      "choose-model",
      "check-repaired-spec",
      "compile-queries",
      "runs/heads",
      "runs/symmetric-values",
    ].map((name) => `steps/${name}`),
    folders: [...model, "steps/syntax"],
    files: ["src/engine/crash-caveat.js", "src/steps/memory/memory.js", "src/steps/memory/settings.js"],
  },
  "steps/compile": {
    folders: ["base", "engine/data", "steps/syntax", "steps/model", "typed/interpreter/semantics"],
    files: [
      "src/steps/findings/sequence-order.js",
      "src/steps/memory/memory.js",
      "src/steps/memory/non-atomic-steps.js",
    ],
  },
  /** The language service. */
  "steps/service": {
    folders: [...frontEnd, ...model, "typed/values", "typed/interpreter/semantics"],
    files: ["src/steps/runs/compile-run.js"],
  },
  /** The engine of `.steps`, and the rewritings of its models. */
  steps: {
    folders: [
      ...contract,
      ...interpreter,
      "typed/interpreter/temporal",
      "typed/symmetry",
      "typed/compiler",
      "typed",
      "steps/syntax",
      "steps/model",
      "steps/compile",
    ],
  },

  "tla/core": { also: ["tla/expressions", "tla/builders"], folders: ["base"] },
  "tla/syntax": { also: ["tla/pluscal"], folders: ["base"] },
  "tla/values": { folders: [...outline, "engine/abi"] },
  "tla/library": { folders: ["base", "tla/core", "engine", "tla/values"] },
  "tla/modules": { folders: ["base", "tla/core", "tla/syntax", "tla/library"] },
  "tla/memo": { folders: ["base", "engine", "tla/values", "tla/library"] },
  "tla/evaluate": { folders: ["base", "engine", "tla/core", "tla/values", "tla/library", "tla/memo"] },
  "tla/engine": { folders: [...tla, "tla/syntax", "tla/library", "tla/memo", "tla/evaluate"] },
  "tla/temporal": { folders: [...outline, "tla/core", "tla/values", "tla/evaluate", "tla/engine", "tla/memo"] },
  /** Resets the dead locals of PlusCal. */
  "tla/reduce": { folders: [...tla, "tla/evaluate", "tla/engine", "tla/syntax"] },
  "tla/packed": { folders: [...tla, ...compiled, "search/storage", "tla/engine", "tla/reduce", "tla/temporal"] },
  /** The language service. It evaluates nothing. */
  "tla/service": { folders: ["base", "tla/syntax", "tla/library", "tla/modules"] },
  /** Small changes of modules and algorithms. */
  "tla/mutate": { folders: [...tla, "tla/syntax", "tla/evaluate", "tla/engine"] },
  /** What `everystep tlc` needs to know of a model. */
  "tla/tlc": { folders: [...tla, "search", "tla/evaluate", "tla/engine", "tla/temporal", "tla/packed"] },
  /** Translates TLA+ to the typed IR, and compiles that. */
  "tla/lower": {
    folders: [
      ...compiler,
      "typed/compiler",
      "typed/compiler/steps",
      "typed/compiler/values",
      "tla/core",
      "tla/values",
      "tla/library",
      "tla/evaluate",
      "tla/engine",
      "tla/temporal",
    ],
    files: ["src/search/walk/policies.js", "src/search/walk/take-steps.js"],
  },
  /** TLA+ as a `Language`. */
  tla: {
    folders: [
      ...tla,
      "tla/lower",
      "engine/abi",
      "tla/syntax",
      "tla/engine",
      "tla/packed",
      "tla/reduce",
      "tla/tlc",
      "tla/temporal",
    ],
  },

  /** Others import only the four lists, and the interface of a second proof. A doubt reaches a search through its context. */
  "doubts/of-steps": {
    also: ["doubts"],
    folders: [
      ...frontEnd,
      ...contract,
      ...interpreter,
      "typed/interpreter/temporal",
      "steps",
      "search",
      "check/outcome",
      "check/temporal",
    ],
  },
  "doubts/of-tla": {
    also: ["doubts/*/tla"],
    folders: [...tla, "tla/syntax", "tla/library", "tla/evaluate", "tla/engine", "tla/reduce", "doubts/of-steps"],
    files: ["src/tla/hosted.js"],
  },
  "doubts/of-proofs": {
    also: ["doubts/second-proof", "doubts/*/proof"],
    folders: [...outline, "steps/model", "doubts/of-steps"],
  },
  /** The page loads these. */
  "doubts/words": { also: ["doubts/*/words"], folders: outline },
  /** `.steps` as a `Language`. */
  "steps/language": {
    folders: [...contract, ...interpreter, "typed/compiler", "typed", "steps/model", "steps"],
  },

  /** The entry point `everystep/tla`: TLA+ with its doubts. */
  "languages/tla": {
    folders: [
      ...tla,
      "tla/syntax",
      "tla/engine",
      "tla/mutate",
      "tla/service",
      "tla/tlc",
      "engine/abi",
      "tla",
      "doubts/of-tla",
    ],
  },
  /** The only way from the shared folders to a front end. It joins `.steps` and its doubts. */
  languages: { folders: ["engine", "steps/language", "steps/model", "doubts/of-steps", "languages/tla"] },
  "check/outcome": { folders: [...outline, "search", "liveness"] },
  "check/temporal": {
    folders: [
      ...outline,
      ...compiled,
      "search",
      "search/storage",
      "search/packed",
      "search/graph",
      "liveness",
      "check/outcome",
    ],
  },
  /** Moves a TLA+ search to lowered code, and guards it. */
  "check/lowered": { folders: [...outline, "engine/abi", "search", "search/packed", "check/outcome"] },
  check: {
    folders: [
      ...outline,
      "languages",
      "engine/abi",
      "search",
      "search/storage",
      "search/packed",
      "search/graph",
      "search/induction",
      "search/runtime",
      "search/cluster",
      "search/covering",
      "liveness",
      "check/outcome",
      "check/temporal",
      "check/lowered",
    ],
  },
  /** The searches beside the first one, and their scheduler. */
  agenda: { folders: [...check, "languages", "engine/abi", "search", "check/temporal"] },
  report: { folders: [...check, "languages", "doubts/words"], packages: ["get-east-asian-width"] },
  /** The stepper and the state graph. */
  explore: {
    folders: [
      ...check,
      "agenda",
      "languages",
      "engine/abi",
      "search",
      "search/runtime",
      "search/packed",
      "report",
      "check/temporal",
      "liveness",
    ],
  },
  pictures: { folders: [...outline, "report", "explore"] },

  /** Labs: their marks, handouts, grades and hints. */
  lab: {
    folders: [
      ...frontEnd,
      ...contract,
      ...check,
      "typed/interpreter/semantics",
      "steps",
      "steps/service",
      "search",
      "report",
      "explore",
      "prove/work",
      "prove/problem",
      "prove/solver",
      "prove/check",
      "prove/table",
      "prove",
    ],
  },
  /** Small changes of a spec, and whether its claims notice them. */
  mutate: { folders: [...frontEnd, ...check, "languages", "report", "lab"] },

  ...proveRows,

  /** What the package exports. */
  index: {
    also: ["library", "library-reports", "threads"],
    folders: [
      ...frontEnd,
      ...contract,
      ...check,
      "agenda",
      "typed",
      "steps/service",
      "languages",
      "engine/abi",
      "search",
      "search/runtime",
      "search/storage",
      "search/packed",
      "report",
      "explore",
      "pictures",
      "lab",
    ],
  },
  /** Files, threads and the disk, for the command and for `everystep/node`. */
  node: {
    folders: [
      ...outline,
      "engine/abi",
      "steps/model",
      "steps/compile",
      "tla/core",
      "languages",
      "search/runtime",
      "search/storage",
      "search/packed",
      "check",
      "check/outcome",
      "agenda",
      "report",
      "prove/problem",
      "prove/solver",
      "prove/report",
      "prove",
      "prove/tla",
      "prove/tla/translate",
      "index",
    ],
    // For a search thread, whose bundle has neither a parser of `.steps` nor a compiler.
    files: ["src/search/serve-thread.js", "src/languages/tla/evaluator.js"],
    packages: ["msgpackr", "z3-solver", "node:"],
  },
  /** `everystep/testing`: tests of programs, and their logs. */
  conformance: { folders: [...outline, "languages", "search", "report", "node"], packages: ["node:"] },
  /** The command. Only the folder cluster/ uses BullMQ, and it loads that when it connects. */
  cli: {
    folders: [
      ...frontEnd,
      ...check,
      "agenda",
      "engine/abi",
      "steps/service",
      "tla/core",
      "languages",
      "search/storage",
      "search/cluster",
      "search/packed",
      "report",
      "explore",
      "pictures",
      "lab",
      "mutate",
      "prove/problem",
      "prove/report",
      "prove",
      "index",
      "node",
      "conformance",
    ],
    packages: ["commander", "node:", "vscode-languageserver/node", "aws4fetch", "bullmq", "ioredis"],
  },

  /** The build of the page, the front page, and what the page and its workers share. */
  explorer: {
    folders: ["base", "engine", "steps/syntax", "report", "pictures", "index"],
    files: ["scripts/licences.mjs", "explorer/page/theme.js"],
    packages: ["vite", "node:"],
  },
  /** The checker runs here. */
  "explorer/worker": {
    folders: [
      ...check,
      "check/temporal",
      "agenda",
      "liveness",
      "typed/values",
      "steps/syntax",
      "steps/service",
      "languages",
      "search",
      "report",
      "explore",
      "pictures",
      "lab",
      "steps/compile",
      "prove/problem",
      "prove/solver",
      "prove/table",
      "prove",
      "prove/tla",
      "prove/tla/lemmas",
      "index",
      "explorer",
    ],
    packages: ["@dagrejs/dagre"],
  },
  /** The page shows data. It imports no engine and no search. */
  "explorer/page": {
    also: [
      "explorer/diagrams",
      "explorer/editor",
      "explorer/game",
      "explorer/induction",
      "explorer/table",
      "explorer/proof",
    ],
    folders: [
      ...outline,
      "steps/syntax",
      "report",
      "explore",
      "pictures",
      "lab",
      "prove/problem",
      "prove/report",
      "prove",
      "index",
      "explorer",
      "explorer/worker",
    ],
    packages: [...preact, "@codemirror/", "@dagrejs/dagre", "virtual:menu"],
  },
  /** An extension leaves all checking to the language server. */
  editors: {
    folders: ["base", "steps/syntax"],
    files: [
      "src/cli/lsp/protocol.js",
      "src/cli/lsp/tla-models.js",
      "src/engine/language.js",
      "src/node/attempt.js",
      "grammar/everystep.tmLanguage.json",
    ],
    packages: ["node:", "vscode", "vscode-languageclient/node", "shiki/"],
  },
};
