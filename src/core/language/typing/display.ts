import { type Diagnostic, isError } from "../../base/diagnostic.js";
import { isInside } from "../../base/source.js";
import type * as ast from "../syntax/ast.js";
import { sentencesOf } from "../syntax/narration.js";
import { declarationExpressions, declarationStatements, templateExpressions } from "../syntax/visit.js";
import { reachedFrom } from "./reached.js";
import type { Type, TypedSpec } from "./typed-spec.js";
import { BOOL, Unifier } from "./unify.js";

/*
 * Sentences, shows and the views of `compare` are only displayed, and must not change a verdict. But any use can give a
 * map its keys, or a parameter its type. So the rest of a spec has the types that are inferred without these uses.
 * `progress` and `linearizable` must not change the spec that they are about, so they count as displayed.
 */

/** Returns the outermost expressions of a declaration that are only displayed. */
export function displayedIn(d: ast.Declaration): readonly ast.Expr[] {
  switch (d.kind) {
    case "show":
    case "narration":
    case "progress":
    case "linearizable":
      return declarationExpressions(d);
    case "model":
      return declarationExpressions({ ...d, constants: [], memory: undefined });
    case "action":
      return [d.says, ...sentencesIn(d)].flatMap(templateExpressions);
    default:
      return sentencesIn(d).flatMap(templateExpressions);
  }
}

function sentencesIn(d: ast.Declaration): readonly ast.Template[] {
  return declarationStatements(d).flatMap((s) => (s.kind === "assert" ? (s.says ?? []) : sentencesOf(s)));
}

/** Returns `TypedSpec.withoutDisplay`. `bare` and its diagnostics are inferred without displayed expressions. */
export function typesWithoutDisplay(
  whole: TypedSpec,
  bare: TypedSpec,
  diagnostics: readonly Diagnostic[],
): TypedSpec | undefined {
  // The parameters of a definition that is only displayed may lack their types.
  const errors = diagnostics.filter(isError);
  const unused = errors.length === 0 ? [] : unusedWithoutDisplay(whole);
  const isUsed = ({ span }: Pick<Diagnostic, "span">): boolean => !unused.some((d) => isInside(span, d.span));
  if (errors.some(isUsed)) return undefined;
  const types = new Unifier();
  const close = (type: Type): Type => types.substitute(type, () => BOOL);
  const isSame = ([e, type]: readonly [ast.Expr, Type]) =>
    types.isSame(close(type), close(whole.typeOf.get(e) ?? type));
  if ([...bare.typeOf].filter(([e]) => isUsed(e)).every(isSame)) return undefined;
  const merge = <K, V>(of: (typed: TypedSpec) => ReadonlyMap<K, V>, nodeOf: (key: K) => ast.Node) =>
    new Map([...of(whole), ...[...of(bare)].filter(([key]) => isUsed(nodeOf(key)))]);
  const itself = (node: ast.Node) => node;
  return {
    ...bare,
    typeOf: merge((each) => each.typeOf, itself),
    patternType: merge((each) => each.patternType, itself),
    writtenType: merge((each) => each.writtenType, itself),
    instantiation: merge((each) => each.instantiation, itself),
    bindingType: merge(
      (each) => each.bindingType,
      ({ node }) => node,
    ),
    signature: new Map([...bare.signature].filter(([{ declaration }]) => isUsed(declaration))),
    keyUses: [...whole.keyUses, ...bare.keyUses],
  };
}

function unusedWithoutDisplay({ resolved }: TypedSpec): readonly ast.Declaration[] {
  const { declarations } = resolved.spec;
  const displayed = declarations.flatMap(displayedIn);
  const uses = [...resolved.symbolOf].filter(([node]) => !displayed.some(({ span }) => isInside(node.span, span)));
  const roots = declarations.filter(({ kind }) => kind !== "def");
  const reached = reachedFrom({ ...resolved, symbolOf: new Map(uses) }, roots);
  return declarations.filter((d) => !reached.has(d));
}
