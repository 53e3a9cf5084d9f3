import type { Diagnostic } from "../../base/diagnostic.js";
import { isInside } from "../../base/source.js";
import { nameOfCaller } from "../errors/calls.js";
import { declarationStatements, expressionsIn, rootOf } from "../syntax/visit.js";
import { proceduresBelow } from "./label-paths.js";
import type { NameResolver } from "./scope.js";
import { varArgumentsOf } from "./symbols.js";

/** Returns the diagnostics, with only one for each local or parameter of a process that a procedure uses. */
export function joinCallersNames(r: NameResolver, diagnostics: readonly Diagnostic[]): readonly Diagnostic[] {
  let found = diagnostics;
  for (const [d, procedure] of found.length === 0 ? [] : r.procedures) {
    const unknown = expressionsIn(d)
      .filter((e) => e.kind === "name")
      .filter((e) => !r.symbolOf.has(e));
    const targets = declarationStatements(d).flatMap((s) => [
      ...(s.kind === "assign" ? [s.target] : []),
      ...(s.kind === "macro" ? varArgumentsOf(s, r.symbolOf.get(s.name)) : []),
    ]);
    const own = [...r.boundBefore.keys()].filter((each) => each.kind === "binding" && isInside(each.node.span, d.span));
    const processes = [...r.processes.values()];
    const callersFirst = [...processes.filter((each) => proceduresBelow(each).includes(procedure)), ...processes];
    for (const name of new Set(unknown.map(({ text }) => text))) {
      const process = callersFirst.find((each) => [each.parameter, ...each.locals].some((s) => s?.name === name));
      const uses = unknown.filter(({ text }) => text === name);
      const errors = found.filter(({ span }) => uses.some((use) => use.span.start === span?.start));
      const span = errors[0]?.span;
      if (process === undefined || span === undefined || own.some((each) => each.name === name)) continue;
      const isAssigned = targets.some((target) => rootOf(target)?.text === name);
      const others = found.filter((each) => !errors.includes(each));
      found = [...others, nameOfCaller({ text: name, span }, process, procedure, isAssigned)];
    }
  }
  return found;
}
