import { closureOf } from "../../base/closure.js";
import type { Diagnostic } from "../../base/diagnostic.js";
import { isInside, isOverlapping, type Span } from "../../base/source.js";
import { UNKNOWN_NAME } from "../errors/names.js";
import { isLackOfLabel, isStepInSingleStep } from "../errors/steps.js";
import type * as ast from "../syntax/ast.js";
import { stepGroupsIn } from "../syntax/progress.js";
import { declarationStatements, expressionsIn } from "../syntax/visit.js";
import { fieldPathOf } from "./members.js";
import { type AnySymbol, processNamedBy, type ResolvedSpec } from "./symbols.js";

/*
 * A misplaced or misspelt call is missing from the graph of calls. So the bodies above it may seem to lack a label, and
 * the paths through it seem to lead nowhere. Only the call itself is reported.
 */

const UNKNOWN_PATHS: readonly string[] = ["E0205", "E0206"];

/** `repaired`: the pieces with syntax errors, in which a call may have been lost. */
export function withoutEffectsOfBrokenCalls(
  found: readonly Diagnostic[],
  resolved: ResolvedSpec,
  repaired: readonly Span[] = [],
): readonly Diagnostic[] {
  if (!found.some((each) => isLackOfLabel(each) || UNKNOWN_PATHS.includes(each.code))) return found;
  const hasProcedures = resolved.spec.declarations.some(({ kind }) => kind === "procedure");
  const causes = [
    ...[...resolved.nestedCalls.keys(), ...found.filter(isStepInSingleStep)].flatMap(({ span }) => span ?? []),
    ...(hasProcedures ? [...repaired, ...unknownCallees(found, resolved.spec)] : []),
  ];
  const broken = declarationsAbove(causes, resolved);
  const paths = pathsThroughCalls(resolved).filter(
    ({ owner }) => owner?.kind === "process" && broken.includes(owner.declaration),
  );
  return found.filter((each) => {
    const isAround = ({ span }: ast.Node): boolean => each.span !== undefined && isInside(each.span, span);
    if (UNKNOWN_PATHS.includes(each.code)) return !paths.some(isAround);
    return !(isLackOfLabel(each) && broken.some(isAround));
  });
}

function unknownCallees(found: readonly Diagnostic[], { declarations }: ast.Spec): readonly Span[] {
  const unknown = new Set(found.filter(({ code }) => code === UNKNOWN_NAME).map(({ span }) => span?.start));
  return declarations
    .flatMap((d) => [...expressionsIn(d), ...declarationStatements(d)])
    .filter(({ kind, span }) => (kind === "call" || kind === "macro") && unknown.has(span.start))
    .map(({ span }) => span);
}

/** Returns the declarations with these places, and all that call them, directly or not. */
function declarationsAbove(places: readonly Span[], { spec, symbolOf }: ResolvedSpec): readonly ast.Declaration[] {
  const around = (place: Span) => spec.declarations.filter(({ span }) => isOverlapping(place, span));
  const all = closureOf(places.flatMap(around), (callee) => {
    if (!["procedure", "macro", "def"].includes(callee.kind)) return [];
    const uses = [...symbolOf].filter(([, symbol]) => "declaration" in symbol && symbol.declaration === callee);
    return uses.flatMap(([use]) => around(use.span));
  });
  return [...all];
}

interface Path extends ast.Name {
  readonly owner: AnySymbol | undefined;
}

/** Returns the texts after `P at` and `P.` that name a procedure or a macro. */
function pathsThroughCalls(resolved: ResolvedSpec): readonly Path[] {
  const { declarations } = resolved.spec;
  const inExpressions = declarations.flatMap(expressionsIn).flatMap((e): readonly Path[] => {
    if (e.kind === "at") return e.labels.map((label) => ({ ...label, owner: processNamedBy(e.process, resolved) }));
    if (e.kind !== "field") return [];
    const { root, fields } = fieldPathOf(e);
    const text = fields.map(({ name }) => name.text).join(".");
    return [{ text, span: e.span, owner: processNamedBy(root, resolved) }];
  });
  const inFairness = declarations
    .flatMap(stepGroupsIn)
    .flatMap(({ group }) => group)
    .flatMap(({ name, part }) => (part === undefined ? [] : { ...part, owner: resolved.symbolOf.get(name) }));
  const callees = declarations.filter((d) => d.kind === "procedure" || d.kind === "macro");
  const names = new Set(callees.map(({ name }) => name.text.replace(/.*\./, "")));
  return [...inExpressions, ...inFairness].filter(({ text }) => text.split(/[.[]/).some((word) => names.has(word)));
}
