import type { Binder, Declaration, Definition, Expr, ExprNode, Parameter } from "../core.js";
import { bindersOf, childrenOf, setsOf } from "../expressions.js";
import { nativeOf } from "../library/index.js";

/* What an expression depends on, before its free names have a meaning. Definitions are followed to a fixed point. */

export const Level = { constant: 0, state: 1, action: 2, temporal: 3 } as const;
export type Level = (typeof Level)[keyof typeof Level];

/**
 * Bits. `once`: prints or draws a random value. `registers`: any other effect. `primes`: has a prime or an `ENABLED`.
 * `enabled`: has an `ENABLED` or a fairness condition. `anew`: like `once`, but not only in constant definitions.
 * `data`: uses a file or the environment. `ownData`: the same, but not only in constant definitions.
 */
export const Trait = { once: 1, registers: 2, primes: 4, enabled: 8, anew: 16, data: 32, ownData: 64 } as const;

/** True if there are no traits but those of reading data, which never changes. */
export function isPlain(traits: number): boolean {
  return (traits & ~(Trait.data | Trait.ownData)) === 0;
}

export type FreeName = Parameter | Declaration;

export interface Summary {
  /** The level if all free names are constant. */
  readonly level: Level;
  readonly traits: number;
  /** The number of its nodes, with those of the definitions that it calls, up to `MAX_SIZE`. */
  readonly size: number;
  /** Each free name, with the highest level that it can give the expression. */
  readonly free: ReadonlyMap<FreeName, Level>;
}

const MAX_SIZE = 1000;

/** From this size on, the value of a name or of the body of a loop is worth keeping: see sites.ts. */
export const COSTLY = 16;

const NOTHING: Summary = { level: Level.constant, traits: 0, size: 0, free: new Map() };
const PRIME: Summary = { ...NOTHING, level: Level.action, traits: Trait.primes };
const TEMPORAL: Summary = { ...NOTHING, level: Level.temporal };
/** The nodes that bind names. Each counts as `LOOP_SIZE` nodes. */
export const LOOPS: ReadonlySet<Expr["kind"]> = new Set(["forall", "exists", "choose", "filter", "image", "function"]);
const LOOP_SIZE = 16;
/** The traits that a constant definition does not pass on. */
const OWN = Trait.anew | Trait.ownData;
const ONCE = /^(Print|Random)/;

export class Summaries {
  readonly #known = new WeakMap<Expr | Definition, Summary>();
  readonly #open = new Map<Definition, { summary: Summary; readonly depth: number }>();
  /** The least depth of an open definition whose preliminary summary was read. */
  #lowest = Number.POSITIVE_INFINITY;
  /** Summaries that rest on preliminary ones. They are valid until one of those changes. */
  readonly #tentative = new Map<Definition, { readonly summary: Summary; readonly depth: number }>();
  readonly #recursive = new Set<Definition>();
  readonly #inCycle = new Set<Definition>();
  readonly #partsOfCycles = new WeakSet<Expr>();

  /** @param isWriting true if the spec writes files, so that reading one again can yield something else */
  constructor(private readonly isWriting = false) {}

  /** True for at least one definition of each cycle of calls. */
  isRecursive(definition: Definition): boolean {
    this.#ofDefinition(definition);
    return this.#recursive.has(definition);
  }

  isInCycle(definition: Definition): boolean {
    this.#ofDefinition(definition);
    return this.#inCycle.has(definition);
  }

  /** False if no chain of calls leads from an expression back to it. */
  mayReachItself(expr: Expr): boolean {
    this.of(expr);
    return this.#partsOfCycles.has(expr);
  }

  hasFree(expr: Expr, kind: FreeName["kind"]): boolean {
    return [...this.of(expr).free.keys()].some((name) => name.kind === kind);
  }

  of(expr: Expr): Summary {
    const known = this.#known.get(expr);
    if (known !== undefined) return known;
    const { level, traits, size: inner, free } = this.#compute(expr);
    const size = Math.min(MAX_SIZE, inner + (LOOPS.has(expr.kind) ? LOOP_SIZE : 1));
    const summary = { level, traits, size, free };
    if (this.#lowest === Number.POSITIVE_INFINITY) this.#known.set(expr, summary);
    else this.#partsOfCycles.add(expr);
    return summary;
  }

  /** Its parameters are free in the result. */
  #ofDefinition(definition: Definition): Summary {
    const known = this.#known.get(definition);
    if (known !== undefined) return known;
    const open = this.#open.get(definition) ?? this.#tentative.get(definition);
    if (open !== undefined) {
      if (this.#open.has(definition)) this.#recursive.add(definition);
      this.#lowest = Math.min(this.#lowest, open.depth);
      return open.summary;
    }
    const entry = { summary: NOTHING, depth: this.#open.size };
    let outer = this.#lowest;
    this.#lowest = Number.POSITIVE_INFINITY;
    this.#open.set(definition, entry);
    try {
      for (let isStable = false; !isStable;) {
        const summary = join([entry.summary, this.of(definition.body)]);
        isStable = !this.#recursive.has(definition) || weight(summary) === weight(entry.summary);
        entry.summary = summary;
        if (this.#recursive.has(definition)) this.#tentative.clear();
      }
      if (this.#lowest <= entry.depth) this.#inCycle.add(definition);
      if (this.#lowest >= entry.depth) this.#known.set(definition, entry.summary);
      else {
        outer = Math.min(outer, this.#lowest);
        this.#tentative.set(definition, { summary: entry.summary, depth: this.#lowest });
      }
      return entry.summary;
    } finally {
      this.#open.delete(definition);
      this.#lowest = entry.depth === 0 ? Number.POSITIVE_INFINITY : outer;
    }
  }

  #all(exprs: readonly Expr[], ...more: Summary[]): Summary {
    return join([...exprs.map((expr) => this.of(expr)), ...more]);
  }

  #bound(binders: readonly Binder[], body: Expr): Summary {
    const names = binders.flatMap((binder) => binder.names);
    return this.#all(setsOf(binders), without(this.of(body), names));
  }

  #substituted(inner: Summary, pairs: readonly (readonly [FreeName, Expr | undefined])[]): Summary {
    const used = pairs.flatMap(([name, expr]) => {
      const cap = inner.free.get(name);
      if (cap === undefined || expr === undefined) return [];
      // ENABLED solves for the variable of an instance, whatever replaces it.
      const own = name.kind === "variable" ? [{ ...NOTHING, level: Level.state }] : [];
      return [capped(this.of(expr), cap), ...own];
    });
    const names = pairs.map(([name]) => name);
    return join([without(inner, names), ...used]);
  }

  #call({ target, args }: ExprNode<"call">): Summary {
    // The configuration can close a cycle through a constant.
    if (target.kind === "constant" && target.definition !== undefined) this.#ofDefinition(target.definition);
    if (target.kind !== "definition") return this.#all(args, { ...NOTHING, free: new Map([[target, Level.temporal]]) });
    // Its definition does not use the key, on which its value depends.
    if (isTlcCache(target)) return this.#all(args);
    const inner = this.#ofDefinition(target);
    const isDrawnOnce = (inner.traits & OWN) !== 0 && isConstantDefinition(target, inner);
    return this.#substituted(
      isDrawnOnce ? { ...inner, traits: inner.traits & ~OWN } : inner,
      target.parameters.map((parameter, at) => [parameter, args[at]]),
    );
  }

  #unary({ operator, operand }: ExprNode<"unary">): Summary {
    const inner = this.of(operand);
    if (operator === "prime" || operator === "unchanged") return join([inner, PRIME]);
    if (operator === "always" || operator === "eventually") return join([inner, TEMPORAL]);
    if (operator !== "enabled") return inner;
    return { ...capped(inner, Level.state), level: Level.state, traits: inner.traits | Trait.primes | Trait.enabled };
  }

  #traitsOf({ module, name }: ExprNode<"native">): number {
    const { access, hasEffect } = nativeOf(module, name) ?? {};
    const once = Trait.once | Trait.anew;
    if (access === undefined || access === "refused") return hasEffect ? (ONCE.test(name) ? once : Trait.registers) : 0;
    return Trait.data | Trait.ownData | (hasEffect || (access === "read" && this.isWriting) ? once : 0);
  }

  #compute(expr: Expr): Summary {
    switch (expr.kind) {
      case "unsupported":
        return expr.isTemporal ? TEMPORAL : NOTHING;
      case "call":
        return this.#call(expr);
      case "lambda":
        return without(this.of(expr.body), expr.parameters);
      case "native":
        return this.#all(expr.args, { ...NOTHING, size: -1 - expr.args.length, traits: this.#traitsOf(expr) });
      case "let":
        return this.of(expr.body);
      case "instance":
        return this.#substituted(
          this.of(expr.body),
          expr.instance.substitutions.map((each) => [each.declaration, each.expr]),
        );
      case "unary":
        return this.#unary(expr);
      case "binary": {
        const own = expr.operator === "leadsTo" ? TEMPORAL : expr.operator === "compose" ? PRIME : NOTHING;
        return this.#all([expr.left, expr.right], own);
      }
      case "forall":
      case "exists":
      case "image":
      case "function":
      case "choose":
      case "filter":
        return this.#bound(bindersOf(expr), expr.body);
      case "except":
        return join([
          this.of(expr.function),
          ...expr.updates.map(({ path, old, value }) => this.#all(path, without(this.of(value), [old]))),
        ]);
      case "box":
      case "angle":
        return this.#all([expr.action, expr.subscript], PRIME);
      case "fairness":
        return this.#all([expr.action, expr.subscript], PRIME, { ...TEMPORAL, traits: Trait.enabled });
      default:
        return this.#all(childrenOf(expr));
    }
  }
}

function isConstantDefinition({ parameters, isInLet }: Definition, { level, traits, free }: Summary): boolean {
  const isClosed = parameters.length === 0 && !isInLet && [...free.keys()].every(({ kind }) => kind === "constant");
  return isClosed && level === Level.constant && (traits & Trait.registers) === 0;
}

/** True for `TLCCache` of the module TLCExt, unless the configuration has replaced it. */
export function isTlcCache({ module, name, body, parameters }: Definition): boolean {
  return module === "TLCExt" && /(^|!)TLCCache$/.test(name) && body.kind === "call" && body.target === parameters[0];
}

export function higher(one: Level, other: Level): Level {
  return one > other ? one : other;
}

export function lower(one: Level, other: Level): Level {
  return one < other ? one : other;
}

function join(summaries: readonly Summary[]): Summary {
  let { level, traits, size, free } = NOTHING;
  let own: Map<FreeName, Level> | undefined;
  for (const summary of summaries) {
    level = higher(level, summary.level);
    traits |= summary.traits;
    size += summary.size;
    if (free.size === 0) free = summary.free;
    if (free === summary.free) continue;
    for (const [name, cap] of summary.free) {
      if ((free.get(name) ?? -1) >= cap) continue;
      own ??= new Map(free);
      free = own.set(name, cap);
    }
  }
  return { level, traits, size, free };
}

function without(summary: Summary, names: readonly FreeName[]): Summary {
  if (!names.some((name) => summary.free.has(name))) return summary;
  const free = new Map(summary.free);
  for (const name of names) free.delete(name);
  return { ...summary, free };
}

function capped(summary: Summary, cap: Level): Summary {
  if (cap === Level.temporal) return summary;
  const free = new Map([...summary.free].map(([name, own]) => [name, lower(own, cap)]));
  return { ...summary, level: lower(summary.level, cap), free };
}

/** Grows whenever a join adds something. */
function weight({ level, traits, free }: Summary): number {
  return [...free.values()].reduce<number>((sum, cap) => sum + 1 + cap, level + traits);
}
