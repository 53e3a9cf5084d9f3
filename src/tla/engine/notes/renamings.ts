import type { Diagnostic } from "../../../base/diagnostic.js";
import type { Spec } from "../../core.js";
import { reachedFrom } from "../../evaluate/index.js";

const RENAMING = /^W0221$/;
const TRANSLATION = /BEGIN TRANSLATION.*?END TRANSLATION/s;

/** Removes the warning that PlusCal renames `x` to `x_`, if there are claims, and neither they nor a string name `x`. */
export function withoutHarmlessRenamings(warnings: readonly Diagnostic[], spec: Spec): readonly Diagnostic[] {
  const others = warnings.filter(({ code }) => !RENAMING.test(code));
  const claims = [...spec.invariants, ...spec.properties];
  if (others.length === warnings.length || claims.length === 0) return warnings;
  const reached = reachedFrom([...claims, ...spec.constraints, ...spec.actionConstraints].map(({ expr }) => expr));
  const called = [...reached].flatMap((expr) =>
    expr.kind === "call" && expr.target.kind !== "parameter" ? expr.target.name : [],
  );
  const strings = [spec.input, ...spec.input.modules].flatMap(
    ({ text }) => text.replace(TRANSLATION, "").match(/(?<=")\w+(?=")/g) ?? [],
  );
  const used = new Set([...called, ...strings]);
  // The suffix is the start of the name of a process or procedure.
  const mayBeRenamed = (name: string) => [...name.matchAll(/_/g)].some(({ index }) => used.has(name.slice(0, index)));
  return spec.order.some(mayBeRenamed) ? warnings : others;
}
