import type { Expr, Name } from "../../core.js";
import { type Evaluator, Level, part, reachedBy, reachedFrom, searchedIn, type Term } from "../../evaluate/index.js";
import { unfolded } from "../terms.js";
import { truthOf } from "./parts.js";
import type { Trail } from "./walk.js";

const INFINITE_SETS = ["Naturals!Nat", "Integers!Int", "Sequences!Seq"];

/** Finds the conditions that may block a step only because the configuration replaces an infinite set. */
export class ReplacedSets {
  /** Maps each replaced set, and each name that ranges over a set made of it, to the name of that set. */
  readonly #sources = new Map<Name, string>();

  constructor(private readonly evaluator: Evaluator) {
    const reached = reachedBy(searchedIn(evaluator.spec));
    for (const expr of reached)
      if (expr.kind === "call" && isReplaced(expr.target)) this.#sources.set(expr.target, expr.target.name);
    if (this.#sources.size === 0) return;
    for (const { names, set } of reached.flatMap((expr) => (expr.kind === "exists" ? expr.binders : []))) {
      const [source] = [...reachedFrom(set ? [set] : [])].flatMap((expr) => this.#sourceOf(expr) ?? []);
      if (source !== undefined) for (const name of names) this.#sources.set(name, source);
    }
  }

  /** Returns the replaced set on which a false guard, or an empty set to choose from, depends. */
  behind(obstacle: Term, { evaluations }: Trail): string | undefined {
    if (this.#sources.size === 0) return undefined;
    const { evaluator } = this;
    const readsNext = evaluator.level(obstacle) === Level.action;
    const assigned = evaluations.flatMap(({ term, assigns }) => (readsNext && assigns !== undefined ? term : []));
    let found: string | undefined;
    for (const term of [this.#falseConjunctOf(obstacle), ...assigned]) {
      evaluator.traverse(term, ({ expr }) => {
        found ??= this.#sourceOf(expr);
        return found === undefined;
      });
    }
    return found;
  }

  #falseConjunctOf(guard: Term): Term {
    const term = unfolded(this.evaluator, guard);
    const conjuncts = term.expr.kind === "and" ? term.expr.items.map((item) => part(term, item)) : [];
    return conjuncts.find((each) => truthOf(this.evaluator, each) === false) ?? guard;
  }

  #sourceOf(expr: Expr): string | undefined {
    return expr.kind === "call" ? this.#sources.get(expr.target) : undefined;
  }
}

function isReplaced(target: Name): boolean {
  if (target.kind !== "definition" || target.body.kind === "native" || target.body.kind === "instance") return false;
  return INFINITE_SETS.includes(`${target.module}!${target.name}`);
}
