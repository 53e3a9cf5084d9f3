import type { Diagnostic } from "../../base/diagnostic.js";
import { isInside } from "../../base/source.js";
import { type CallersName, nameOfCaller } from "../errors/calls.js";
import { typeText } from "../print/types.js";
import type * as ast from "../syntax/ast.js";
import { narratedSteps } from "../syntax/narration.js";
import {
  allExpressions,
  declarationStatements,
  expressionsIn,
  namesIn,
  patternsBoundBy,
  rootOf,
  templateExpressions,
} from "../syntax/visit.js";
import { proceduresBelow } from "./label-paths.js";
import type { NameResolver } from "./scope.js";
import { type Routine, varArgumentsOf } from "./symbols.js";

/** Returns the diagnostics, with only one for each name of a caller that a procedure or its narration uses. */
export function joinCallersNames(r: NameResolver, diagnostics: readonly Diagnostic[]): readonly Diagnostic[] {
  let found = diagnostics;
  for (const [d, procedure] of found.length === 0 ? [] : r.procedures) {
    const sentences = narratedSteps(r.spec)
      .filter(({ owner }) => r.symbolOf.get(owner) === procedure)
      .flatMap(({ clauses }) => clauses.flatMap(({ template }) => templateExpressions(template)));
    const unknown = [...expressionsIn(d), ...allExpressions(sentences)]
      .filter((e) => e.kind === "name")
      .filter((e) => !r.symbolOf.has(e));
    if (unknown.length === 0) continue;
    const targets = declarationStatements(d).flatMap((s) => [
      ...(s.kind === "assign" ? [s.target] : []),
      ...(s.kind === "macro" ? varArgumentsOf(s, r.symbolOf.get(s.name)) : []),
    ]);
    const own = [...r.boundBefore.keys()].filter((each) => each.kind === "binding" && isInside(each.node.span, d.span));
    const processes = [...r.processes.values()];
    const callers = [...processes, ...r.procedures.values()].filter((each) =>
      proceduresBelow(each).includes(procedure),
    );
    const foreign = [
      ...callers.flatMap((each) => [...processNames(each), ...boundNames(r, each)]),
      ...processes.flatMap(processNames),
    ];
    for (const name of new Set(unknown.map(({ text }) => text))) {
      const meant = foreign.find(({ symbol }) => symbol.name === name);
      const uses = unknown.filter(({ text }) => text === name);
      const errors = found.filter(({ span }) => uses.some((use) => use.span.start === span?.start));
      const span = errors[0]?.span;
      if (meant === undefined || span === undefined || own.some((each) => each.name === name)) continue;
      const isAssigned = targets.some((target) => rootOf(target)?.text === name);
      const others = found.filter((each) => !errors.includes(each));
      found = [...others, nameOfCaller({ text: name, span }, meant, procedure, isAssigned)];
    }
  }
  return found;
}

function processNames(owner: Routine): readonly CallersName[] {
  if (owner.kind !== "process") return [];
  const locals = owner.locals.map((symbol) => ({ owner, symbol, type: typeText(symbol.declaration.type) }));
  return owner.parameter === undefined ? locals : [{ owner, symbol: owner.parameter, type: undefined }, ...locals];
}

/** Returns the parameters of a procedure, and the names that statements bind. */
function boundNames(r: NameResolver, owner: Routine): readonly CallersName[] {
  const { declaration: d } = owner;
  const named = (node: ast.Node, type: string | undefined): readonly CallersName[] => {
    const symbol = r.symbolOf.get(node);
    return symbol?.kind === "binding" ? [{ owner, symbol, type }] : [];
  };
  const parameters = d.kind === "procedure" ? d.parameters : [];
  const ofStatements = declarationStatements(d).flatMap((s) => {
    if (s.kind === "var") return named(s.name, s.type ? typeText(s.type) : "…");
    const bound = s.kind === "for" ? s.binders.flatMap(({ patterns }) => patterns) : patternsBoundBy(s);
    return bound.flatMap(namesIn).flatMap((name) => named(name, elementTypeText(r, s, name)));
  });
  return [...parameters.flatMap((each) => named(each, each.type && typeText(each.type))), ...ofStatements];
}

/** Types are not inferred yet, but `for k in 1..n` and `pick n in Node` show them. */
function elementTypeText(r: NameResolver, s: ast.Statement, name: ast.Pattern): string {
  const set = "binders" in s ? s.binders.find(({ patterns }) => patterns.includes(name))?.set : undefined;
  if (set?.kind === "binary" && set.operator === "..") return "int";
  return set?.kind === "name" && r.symbolOf.get(set)?.kind === "type" ? set.text : "…";
}
