import { createHash } from "node:crypto";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import type { Model } from "../../src/steps/model.js";
import { root } from "../support/command.js";
import { textOf } from "../support/models.js";
import { importedFiles, withoutTypeImports } from "./import-rules.js";

/*
 * Digests of the results on which both engines have agreed. A digest covers the results, the spec with its typed model,
 * and the code of the reference interpreter and its search. So the interpreter runs again if its input or its code has
 * changed, or if the compiled engine returns another result. Code that both engines share counts only by its effect on
 * that result. An outdated digest matches nothing, and only costs time.
 */

const FILE = "test/project/agreements.json";

const INTERPRETER = [
  "src/typed/interpreter/semantics/interpreter.ts",
  "src/typed/interpreter/semantics/canonicalize.ts",
  "src/typed/interpreter/temporal/semantics.ts",
  "src/search/orbit-system.ts",
  "src/check/reference-search.ts",
];

/** These connect the interpreter to a check. They count without their imports, which are most of src/. */
const CALLERS = ["src/steps/engine.ts", "src/check/choose-engine.ts"];

function withImports(files: readonly string[]): readonly string[] {
  const loaded = new Set(files);
  for (const file of loaded) for (const next of importedFiles(file, withoutTypeImports(textOf(file)))) loaded.add(next);
  return [...loaded];
}

export const interpreterFiles = [...withImports(INTERPRETER), ...CALLERS];

const digestOf = (text: string): string => createHash("sha1").update(text).digest("hex");

const inputs = [...interpreterFiles, "test/project/corpus.test.ts"];
const code = digestOf(JSON.stringify([inputs.map(textOf), JSON.parse(textOf("package.json")).dependencies]));

/** By the names of a file and a model. */
export const agreements: Readonly<Record<string, string>> = JSON.parse(textOf(FILE));

/** Keeps what JSON would lose. */
function toPlain(_: string, value: unknown): unknown {
  if (value instanceof Map || value instanceof Set) return [...value];
  return typeof value === "number" && !Number.isFinite(value) ? String(value) : value;
}

export function agreementOf(model: Model, results: readonly object[]): string {
  return digestOf(JSON.stringify([code, model, results], toPlain));
}

export function storeAgreements(digests: Readonly<Record<string, string | undefined>>): void {
  writeFileSync(join(root, FILE), `${JSON.stringify(digests, null, 2)}\n`);
}
