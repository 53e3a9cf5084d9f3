import { type Diagnostic, withAdvice } from "../../base/diagnostic.js";
import type { Source } from "../../base/source.js";
import type * as ast from "../syntax/ast.js";
import { crashAdvice, restartHint } from "../syntax/restart-advice.js";
import { rootOf, statementsIn } from "../syntax/visit.js";
import type { NameResolver } from "./scope.js";
import type { ProcessSymbol } from "./symbols.js";

/** Returns the diagnostics, with only one for each action or macro that restarts a process or assigns its locals. */
export function joinRestartErrors(r: NameResolver, source: Source): readonly Diagnostic[] {
  let found = r.diagnostics;
  for (const d of found.length === 0 ? [] : r.spec.declarations) {
    if (d.kind !== "action" && d.kind !== "macro") continue;
    const statements = statementsIn(d.body);
    // A macro with labels is meant as a procedure.
    if (d.kind === "macro" && statements.some(({ kind }) => kind === "label")) continue;
    const process = [...r.processes.values()].find((each) => statements.some((s) => isAimedAt(r, s, each)));
    if (process === undefined) continue;
    const aimed = statements.filter((s) => isAimedAt(r, s, process));
    const [first, ...others] = found.filter(({ span }) => aimed.some((s) => span?.start === s.span.start));
    const body = source.slice(d.body.span).slice(1, -1).trim() || "…";
    const start = process.labels[0]?.text;
    const macroHint = aimed.some(({ kind }) => kind === "goto")
      ? "take the `goto` out, and write it after each use of the macro"
      : "pass the local to a `var` parameter of the macro";
    const hint =
      d.kind === "action"
        ? restartHint(body, process.name, start)
        : `${macroHint}. For a crash, remove the macro and its uses, and ${crashAdvice(body, process.name, start)}`;
    found = found
      .filter((each) => !others.includes(each))
      .map((each) => (each === first ? withAdvice(each, { hint }) : each));
  }
  return found;
}

function isAimedAt(r: NameResolver, s: ast.Statement, process: ProcessSymbol): boolean {
  if (s.kind === "goto") return process.labelIndices.has(s.label.text);
  const root = s.kind === "assign" ? rootOf(s.target) : undefined;
  if (root === undefined) return false;
  return root.text === process.name || (!r.symbolOf.has(root) && process.locals.some(({ name }) => name === root.text));
}
