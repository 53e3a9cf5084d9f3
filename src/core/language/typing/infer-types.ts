import { type Diagnostic, isError } from "../../base/diagnostic.js";
import type { ResolvedSpec } from "../names/symbols.js";
import type { Declaration } from "../syntax/ast.js";
import { excuseUnusedImports } from "./argument-types.js";
import { type GivenNumbers, Inference, type LatePart } from "./context.js";
import { declareState, inferDeclaration } from "./declarations.js";
import { displayedIn, typesWithoutDisplay } from "./display.js";
import { orderFields } from "./field-order.js";
import { inferLinearizable } from "./linearizable.js";
import { lostNameErrors } from "./lost-names.js";
import { type LateMaps, nextLateMaps } from "./maps.js";
import { settleOrdered } from "./order.js";
import { misspeltVariants, namesLikeVariants } from "./pattern-variants.js";
import { excuseAbstractProgress, inferProgress } from "./progress.js";
import { keyUses } from "./shared-keys.js";
import { inferTemplate } from "./statements.js";
import type { Type, TypedSpec } from "./typed-spec.js";
import { BOOL, partsOf } from "./unify.js";

/**
 * Infers the type of every expression of a spec, or returns the type errors.
 *
 * @param numbers for an abstract spec, the constants that are given a number. Such a spec keeps the type variables that
 *   nothing determines. In other specs they become `bool`
 */
export function inferTypes(
  resolved: ResolvedSpec,
  numbers?: GivenNumbers,
): {
  readonly typed: TypedSpec;
  readonly diagnostics: readonly Diagnostic[];
} {
  const t = inferAll(resolved, numbers, true);
  const typed = toTypedSpec(t);
  const diagnostics = [...lostNameErrors(t), ...t.diagnostics, ...misspeltVariants(t), ...namesLikeVariants(t)];
  if (diagnostics.some(isError) || !mayDependOnDisplay(t)) return { typed, diagnostics };
  const bare = inferAll(resolved, numbers, false);
  // An error has ended the passes early.
  if (bare.lateOptionals.length > 0) return { typed, diagnostics };
  const withoutDisplay = typesWithoutDisplay(typed, toTypedSpec(bare), bare.diagnostics);
  return { typed: { ...typed, withoutDisplay }, diagnostics };
}

/** A use decides a type elsewhere only in a further pass, or through a constant such as `const E = {}`. */
function mayDependOnDisplay({ resolved, open, lateMaps, knownOptionals, declaredType }: Inference): boolean {
  const isRepeated = open.size + lateMaps.size + knownOptionals.length > 0;
  const hasOpenConstant = [...declaredType].some(([d, type]) => d.type === undefined && hasVariable(type));
  return (isRepeated || hasOpenConstant) && resolved.spec.declarations.some((d) => displayedIn(d).length > 0);
}

/** True for a type with a type variable, bound or not. */
function hasVariable(type: Type): boolean {
  return type.kind === "unknown" || partsOf(type).some(hasVariable);
}

function inferAll(resolved: ResolvedSpec, numbers: GivenNumbers | undefined, hasDisplay: boolean): Inference {
  const pass = (optionals: readonly LatePart[], open?: Inference["open"], maps?: LateMaps): Inference =>
    inferPass(new Inference(resolved, optionals, numbers, open, maps, hasDisplay));
  let t = pass([]);
  // Each pass opens a further definition, gives a literal its keys, or makes a part optional. There are finitely many.
  for (;;) {
    const { knownOptionals, lateOptionals, open, lateMaps } = t;
    const maps = nextLateMaps(t);
    if (!t.foundOpen.isSubsetOf(open)) t = pass([], open.union(t.foundOpen), lateMaps);
    else if (maps !== undefined) t = pass(knownOptionals, open, maps);
    else if (lateOptionals.length === 0 || t.diagnostics.some(isError)) break;
    else t = pass([...knownOptionals, ...lateOptionals], open, lateMaps);
  }
  return t;
}

function inferPass(t: Inference): Inference {
  const { order, spec } = t.resolved;
  const open = new Set<Declaration>([...t.open].map(({ declaration }) => declaration));
  orderFields(t);
  declareState(t);
  for (const declaration of [...order, ...spec.declarations])
    if (!open.has(declaration)) inferDeclaration(t, declaration);
  for (const sentence of t.labelTemplates) inferTemplate(t, sentence);
  if (t.hasDisplay) for (const d of spec.declarations) if (d.kind === "progress") inferProgress(t, d);
  if (t.hasDisplay) for (const d of spec.declarations) if (d.kind === "linearizable") inferLinearizable(t, d);
  // Open definitions that nothing has used so far. A caller comes before those that it uses.
  for (const declaration of [...order.toReversed(), ...open]) inferDeclaration(t, declaration);
  t.runDeferred();
  settleOrdered(t, t.ordered);
  for (const check of t.finalChecks) check();
  excuseUnusedImports(t);
  excuseAbstractProgress(t);
  return t;
}

/** Substitutes all type variables, except the type parameters of definitions. */
function toTypedSpec(t: Inference): TypedSpec {
  const substitute = (type: Type): Type =>
    t.types.substitute(type, (unknown) => (t.numbers !== undefined || t.generic.has(unknown.id) ? unknown : BOOL));
  const substituteAll = <K>(map: ReadonlyMap<K, Type>): ReadonlyMap<K, Type> => mapValues(map, substitute);
  return {
    resolved: t.resolved,
    hasOtherOrderInDisplay: t.hasOtherOrderInDisplay,
    typeOf: substituteAll(t.typeOf),
    expectedType: mapValues(t.expectedType, (type) => t.types.substitute(type, (unknown) => unknown)),
    unorderedLoops: t.unorderedLoops,
    patternType: mapValues(substituteAll(t.patternType), (type, pattern) =>
      type.kind === "option" && pattern.kind !== "equal" ? type.of : type,
    ),
    bindingType: substituteAll(t.bindingType),
    declaredType: substituteAll(t.declaredType),
    channelType: mapValues(t.channelType, ({ key, message }) => ({
      key: key && substitute(key),
      message: substitute(message),
    })),
    signature: mapValues(t.signature, ({ parametric, parameters, result }) => ({
      parametric,
      parameters: parameters.map(substitute),
      result: substitute(result),
    })),
    instantiation: mapValues(t.instantiation, substituteAll),
    variantFields: mapValues(t.variantFields, (fields) => fields.map(substitute)),
    writtenType: substituteAll(t.writtenType),
    keyUses: keyUses(t).map(({ subject, use, own, given }) => ({
      subject,
      use,
      own: substitute(own),
      given: substitute(given),
    })),
  };
}

function mapValues<K, V, W>(map: ReadonlyMap<K, V>, change: (value: V, key: K) => W): ReadonlyMap<K, W> {
  return new Map([...map].map(([key, value]) => [key, change(value, key)]));
}
