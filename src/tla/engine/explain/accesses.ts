import type { Datum } from "../../../core/contracts/datum.js";
import type { Explanation } from "../../../core/contracts/result.js";
import type { Access } from "../../../core/contracts/step-code.js";
import type { Binder, Expr, ExprNode } from "../../core.js";
import {
  bindersOf,
  childrenOf,
  type Evaluator,
  Level,
  part,
  reachedFrom,
  setsOf,
  type Term,
} from "../../evaluate/index.js";
import { kindOf, type Value } from "../../values/index.js";
import { unfolded } from "../terms.js";
import { attempt, datumOf, truthOf } from "./parts.js";
import type { Evaluation } from "./walk.js";

/*
 * Finds the variables and elements that a branch of an action reads and writes. A condition is read from left to right
 * until it is decided. `f' = [f EXCEPT ![k] = e]` writes `f[k]` and reads only what `k` and `e` read.
 */

/** Beyond these limits, a term counts as reading the whole of each variable that it names. */
const MAX_VISITS = 400;
const MAX_CASES = 64;
const MAX_DEPTH = 24;

/** The evaluator must have the states of the branch. */
export function accessesOf(evaluator: Evaluator, evaluations: readonly Evaluation[]): readonly Access[] {
  const finder = new AccessFinder(evaluator);
  for (const { term, assigns, isChosen } of evaluations) {
    if (assigns !== undefined && !isChosen) finder.assign(assigns, term);
    else finder.read(term);
    if (assigns !== undefined && isChosen) finder.add("write", { slot: assigns, keys: [] });
  }
  return finder.found;
}

/** Returns what a formula can read in any state. A path ends before its first key that is not written out. */
export function readsOf(formula: Expr): Explanation["reads"] {
  const all = [...reachedFrom([formula])];
  const inner = new Set(all.flatMap((expr) => (expr.kind === "apply" && writtenPathOf(expr) ? expr.function : [])));
  const paths = all.flatMap((expr) => (inner.has(expr) ? [] : (writtenPathOf(expr) ?? [])));
  return [...new Map(paths.map((path) => [JSON.stringify(path), path])).values()];
}

function writtenPathOf(expr: Expr): { variable: string; keys: readonly Datum[] } | undefined {
  if (expr.kind === "call" && expr.target.kind === "variable") return { variable: expr.target.name, keys: [] };
  if (expr.kind !== "apply" || (expr.key.kind !== "string" && expr.key.kind !== "integer")) return undefined;
  const outer = writtenPathOf(expr.function);
  const key = expr.key.kind === "string" ? { string: expr.key.value } : expr.key.value;
  return outer && { ...outer, keys: [...outer.keys, key] };
}

/** A variable, or a part of it: `node[i].term`. */
interface Path {
  readonly slot: number;
  readonly keys: readonly Term[];
}

class AccessFinder {
  readonly found: Access[] = [];
  /** The variables that are read and are no functions, so that further reads add nothing. */
  readonly #known = new Set<number>();
  #visits = 0;
  #depth = 0;

  constructor(readonly evaluator: Evaluator) {}

  add(kind: Access["kind"], { slot, keys }: Path, isAssumed = false): void {
    const values: Datum[] = [];
    for (const term of keys) {
      this.read(term);
      const value = datumOf(this.evaluator, term);
      if (value === undefined) break;
      values.push(value);
    }
    const { heap, now } = this.evaluator;
    if (kind === "read" && kindOf(heap, now[slot] as Value) !== "function") this.#known.add(slot);
    this.found.push({ kind, slot, key: values[0], innerKeys: values.slice(1), ...(isAssumed && { isAssumed }) });
  }

  assign(slot: number, value: Term, depth = 0): void {
    const term = unfolded(this.evaluator, value);
    const { expr } = term;
    const base = this.#pathOf(expr.kind === "except" ? part(term, expr.function) : term);
    if (expr.kind === "if" && depth < MAX_DEPTH) {
      this.assign(slot, part(term, this.#test(part(term, expr.condition)) ? expr.then : expr.else), depth + 1);
    } else if (base?.slot !== slot || base.keys.length > 0) {
      this.read(term);
      this.add("write", { slot, keys: [] });
    } else if (expr.kind === "except") {
      this.#readUpdates(term, expr);
      for (const { path } of expr.updates) this.add("write", { slot, keys: path.map((key) => part(term, key)) });
    }
  }

  read(term: Term): void {
    const { evaluator } = this;
    if (evaluator.level(term) === Level.constant) return;
    const used = evaluator.uses(term);
    const slots = evaluator.spec.variables.flatMap((each, slot) => (used.has(each) ? slot : []));
    if (slots.every((slot) => this.#known.has(slot))) return;
    this.#depth += 1;
    const isDivided = ++this.#visits <= MAX_VISITS && this.#depth <= MAX_DEPTH && this.#readParts(term);
    if (!isDivided || this.#visits > MAX_VISITS) for (const slot of slots) this.add("read", { slot, keys: [] }, true);
    this.#depth -= 1;
  }

  #test(term: Term): boolean | undefined {
    this.read(term);
    return truthOf(this.evaluator, term);
  }

  /** Returns false if the term cannot be taken apart. */
  #readParts(term: Term): boolean {
    const { expr } = term;
    const test = (inner: Expr) => this.#test(part(term, inner));
    const read = (...parts: readonly (Expr | undefined)[]): true => {
      for (const each of parts) if (each !== undefined) this.read(part(term, each));
      return true;
    };
    if ("binders" in expr || "binder" in expr) return this.#readCases(term, bindersOf(expr), expr.body);
    switch (expr.kind) {
      case "and":
      case "or":
        expr.items.every((item) => test(item) === (expr.kind === "and"));
        return true;
      case "if":
        return read(test(expr.condition) ? expr.then : expr.else);
      case "case":
        return read(expr.arms.find(({ guard }) => test(guard))?.value ?? expr.other);
      case "binary":
        return expr.operator === "implies" ? !test(expr.left) || read(expr.right) : read(expr.left, expr.right);
      case "unary":
        return expr.operator === "unchanged" || (expr.operator !== "enabled" && read(expr.operand));
      case "box":
      case "angle":
        return true;
      case "lambda":
        return false;
      case "except":
        this.#readUpdates(term, expr);
        return read(expr.function, ...expr.updates.flatMap(({ path }) => path));
      default: {
        const [path, inner] = [this.#pathOf(term), this.evaluator.unfold(term)];
        if (path !== undefined) this.add("read", path);
        else if (inner !== undefined) this.read(inner);
        else read(...childrenOf(expr));
        return true;
      }
    }
  }

  #readCases(term: Term, binders: readonly Binder[], body: Expr): boolean {
    const { kind, span } = term.expr;
    const all = part(term, { kind: "forall", binders, body, span });
    const cases = attempt(() => this.evaluator.cases(all, MAX_CASES + 1));
    if (cases === undefined || cases.length > MAX_CASES) return false;
    for (const set of setsOf(binders)) this.read(part(term, set));
    for (const each of cases) {
      if (++this.#visits > MAX_VISITS) break;
      if (kind !== "forall" && kind !== "exists") this.read(each.term);
      else if (this.#test(each.term) !== (kind === "forall")) break;
    }
    return true;
  }

  /** Reads the new values, in which `@` stands for the old one. */
  #readUpdates(term: Term, { function: whole, updates, span }: ExprNode<"except">): void {
    for (const { path, old, value } of updates) {
      const entry = path.reduce((outer, key): Expr => ({ kind: "apply", function: outer, key, span }), whole);
      this.read({ expr: value, scope: term.scope.with([[old, { kind: "term", term: part(term, entry) }]]) });
    }
  }

  /** After an assignment to `f[i]`, PlusCal reads `f[j]` as `f'[j]`, so a prime does not count. */
  #pathOf(given: Term, depth = 0): Path | undefined {
    const term = unfolded(this.evaluator, given);
    const { expr } = term;
    const within = (inner: Expr) => (depth < MAX_DEPTH ? this.#pathOf(part(term, inner), depth + 1) : undefined);
    if (expr.kind === "unary" && expr.operator === "prime") return within(expr.operand);
    if (expr.kind === "call" && expr.target.kind === "variable")
      return { slot: this.evaluator.spec.variables.indexOf(expr.target), keys: [] };
    if (expr.kind !== "apply") return undefined;
    const outer = within(expr.function);
    return outer && { ...outer, keys: [...outer.keys, part(term, expr.key)] };
  }
}
