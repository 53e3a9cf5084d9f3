import { existsSync } from "node:fs";
import type { InternalOptions } from "../../../src/check/options.js";
import { present } from "../../../src/core/base/present.js";
import type { CheckResult } from "../../../src/core/contracts/result.js";
import type { ProofCompileOptions } from "../../../src/core/language/compilation.js";
import { check } from "../../../src/features/assembly/check.js";
import { compile } from "../../../src/features/assembly/steps/compile.js";
import { textOf } from "../../support/models.js";
import { modelOf } from "../../support/spec.js";

export const trap = (name: string): string => textOf(`test/features/time/traps/${name}.steps`);

/** Returns a design of the tests, or else the shipped spec of that name. */
export function design(name: string): string {
  const paths = ["test/features/time/designs", "specs/time", "specs/recipes"].map(
    (folder) => `${folder}/${name}.steps`,
  );
  return textOf(present(paths.find((path) => existsSync(path))));
}

/** Checks the first model of a spec. */
export function checked(text: string, options: InternalOptions = {}): Promise<CheckResult> {
  const [, first] = /^model (\w+)/m.exec(text) ?? [];
  return check(modelOf(text, first), { engine: "reference", workers: 1, ...options });
}

export function failing({ claims, faults }: CheckResult): string[] {
  return [...claims.filter(({ status }) => status === "fails").map(({ name }) => name), ...faults.map(() => "error")];
}

/** `E0541 a == b` */
export function errorsOf(text: string, options: ProofCompileOptions = {}): string[] {
  const { diagnostics, source } = compile(text, options);
  return diagnostics
    .filter(({ severity }) => severity === "error")
    .map(({ code, span }) => `${code} ${span && source.slice(span)}`);
}
