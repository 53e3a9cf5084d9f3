import { present } from "../../base/present.js";
import { callGraphOf } from "../analysis/call-graph.js";
import { componentsOf, type Expr, type ExprNode, mapComponents, type Type } from "../ir.js";
import { childrenOf, eachChild } from "../visit.js";
import { isEmptyType, isSameType, join, range, widen, withBounds } from "./bounded-types.js";
import type { Typing, TypingContext } from "./infer-bounds.js";

/*
 * Infers the bounds of the parameters and results in a cycle of definitions, for the arguments of one call into it.
 * The bounds grow until they contain the arguments of every call in the cycle and the value of every body. A bound that
 * keeps growing is widened (P. Cousot and R. Cousot, "Abstract Interpretation", POPL 1977, section 9). By induction on
 * the depth of calls, they then contain every value, whatever they were at first. Declared bounds are not trusted.
 */

export interface Signature {
  readonly parameters: readonly Type[];
  readonly result: Type;
}

/** The definitions that call one another. */
export interface Cycle {
  /** Indices into `Model.definitions`. */
  readonly members: ReadonlySet<number>;
  readonly signatures: ReadonlyMap<number, Signature>;
}

/** How often a signature grows exactly before it is widened. */
const EXACT_CHANGES = 4;

const cycles = new WeakMap<TypingContext, Map<string, Cycle>>();

/** Returns the cycle whose signatures apply to the call. Cycles with equal signatures are the same object. */
export function cycleOf(call: ExprNode<"recursiveCall">, typing: Typing): Cycle {
  if (typing.cycle?.members.has(call.definition)) return typing.cycle;
  const known = cycles.getOrInsertComputed(typing.context, () => new Map());
  const types = call.arguments.map((argument) => typing.of(argument));
  return known.getOrInsertComputed(`${call.definition} ${JSON.stringify(types)}`, () => {
    const cycle = new Inference(call.definition, typing.fork()).solve(types);
    return known.getOrInsert(JSON.stringify([...cycle.signatures].sort(([a], [b]) => a - b)), cycle);
  });
}

export function resultOf(call: ExprNode<"recursiveCall">, typing: Typing): Type {
  // A signature is missing only until the inference reaches this call.
  return cycleOf(call, typing).signatures.get(call.definition)?.result ?? smallest(call.type);
}

class Inference {
  readonly #entry: number;
  readonly #typing: Typing;
  readonly #cycle: Cycle;
  readonly #signatures = new Map<number, Signature>();
  readonly #changes = new Map<number, number>();
  #hasChanged = false;

  constructor(entry: number, typing: Typing) {
    this.#entry = entry;
    this.#typing = typing;
    const { members } = present(callGraphOf(typing.context.model).componentOf.get(entry));
    this.#cycle = { members: new Set(members), signatures: this.#signatures };
    typing.cycle = this.#cycle;
  }

  solve(types: readonly Type[]): Cycle {
    this.#addArguments(this.#entry, types);
    while (this.#hasChanged) {
      this.#hasChanged = false;
      for (const [definition, { parameters }] of this.#signatures) {
        const body = this.#enter(definition, parameters, this.#typing);
        this.#visit(body);
        this.#include(definition, { parameters, result: this.#typing.of(body) });
      }
    }
    return this.#cycle;
  }

  /** Binds the parameters, and returns the body. */
  #enter(definition: number, types: readonly Type[], typing: Typing): Expr {
    const { parameters, body } = present(typing.context.model.definitions[definition]);
    for (const [at, { number }] of parameters.entries()) typing.types.set(number, present(types[at]));
    return body;
  }

  #addArguments(definition: number, parameters: readonly Type[]): void {
    const known = this.#signatures.get(definition);
    if (known !== undefined) {
      this.#include(definition, { ...known, parameters });
      return;
    }
    const typing = this.#typing.fork();
    typing.cycle = this.#cycle;
    const body = this.#enter(definition, parameters, typing);
    this.#signatures.set(definition, { parameters, result: firstResult(body, typing) });
    this.#hasChanged = true;
  }

  #include(definition: number, { parameters, result }: Signature): void {
    const known = present(this.#signatures.get(definition));
    const changes = this.#changes.get(definition) ?? 0;
    const grow = (from: Type, by: Type): Type => {
      const both = join(from, by);
      const to = changes < EXACT_CHANGES ? both : join(from, widen(from, both));
      if (isSameType(from, to)) return from;
      this.#hasChanged = true;
      this.#changes.set(definition, changes + 1);
      return to;
    };
    this.#signatures.set(definition, {
      parameters: known.parameters.map((type, at) => grow(type, present(parameters[at]))),
      result: grow(known.result, result),
    });
  }

  /** Adds the arguments of all recursive calls. Names get the types that they have in compiled code. */
  #visit(expr: Expr): void {
    const typing = this.#typing;
    if (!hasRecursiveCall(expr)) return;
    if (expr.kind === "let" || expr.kind === "match") {
      const [subject, arms] = expr.kind === "let" ? [expr.value, [expr]] : [expr.subject, expr.arms];
      this.#visit(subject);
      for (const { pattern, body } of arms) {
        typing.bind(pattern, typing.of(subject));
        this.#visit(body);
      }
      return;
    }
    const binders = "binders" in expr ? expr.binders : "binder" in expr ? [expr.binder] : [];
    if (expr.kind === "fold") typing.types.set(expr.accumulator.number, typing.of(expr));
    for (const binder of binders) {
      this.#visit(binder.set);
      typing.bindAll([binder]);
    }
    eachChild(expr, (child) => {
      if (!binders.some(({ set }) => set === child)) this.#visit(child);
    });
    if (expr.kind !== "recursiveCall") return;
    const types = expr.arguments.map((argument) => typing.of(argument));
    this.#addArguments(expr.definition, types);
  }
}

const recursiveParts = new WeakMap<Expr, boolean>();

function hasRecursiveCall(expr: Expr): boolean {
  return recursiveParts.getOrInsertComputed(
    expr,
    () => expr.kind === "recursiveCall" || childrenOf(expr).some(hasRecursiveCall),
  );
}

/** Returns the type from which a result grows. It has no empty part, because names of such parts get wide bounds. */
function firstResult(body: Expr, typing: Typing): Type {
  const [base, least] = [baseCase(body, typing), smallest(body.type)];
  if (base === undefined) return least;
  return hasEmptyPart(base) ? join(base, least) : base;
}

/** Returns the type of the first alternative that has no recursive call. */
function baseCase(expr: Expr, typing: Typing): Type | undefined {
  if (!hasRecursiveCall(expr)) return typing.of(expr);
  if (expr.kind === "if") return baseCase(expr.then, typing) ?? baseCase(expr.else, typing);
  if (expr.kind !== "let" && expr.kind !== "match") return undefined;
  const [subject, arms] = expr.kind === "let" ? [expr.value, [expr]] : [expr.subject, expr.arms];
  for (const { pattern, body } of arms) {
    typing.bind(pattern, typing.of(subject));
    const type = baseCase(body, typing);
    if (type !== undefined) return type;
  }
  return undefined;
}

function hasEmptyPart(type: Type): boolean {
  return isEmptyType(type) || (type.kind !== "variants" && componentsOf(type).some(hasEmptyPart));
}

/** Returns a static type with one number in each range. */
function smallest(type: Type): Type {
  switch (type.kind) {
    case "int":
      return range(0, 0);
    case "range": {
      const nearest = Math.max(type.low, Math.min(0, type.high));
      return range(nearest, nearest);
    }
    case "variants":
      return withBounds(type);
    case "seq":
      return { kind: "seq", of: smallest(type.of), max: 0 };
    case "function":
      return { ...type, key: withBounds(type.key), value: smallest(type.value) };
    default:
      return mapComponents(type, smallest);
  }
}
