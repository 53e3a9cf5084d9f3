import { resultOrFault } from "../../core/contracts/transition-system.js";
import type { Expr } from "../core.js";
import { type Evaluator, part, type Term } from "../evaluate/index.js";
import { componentsOf } from "../evaluate/logic.js";
import { placeOf, resolve } from "../evaluate/unfold.js";
import { splitNext } from "./actions.js";
import { valueIn } from "./explain/parts.js";
import type { Machine } from "./machine.js";
import { constantCases, isConstant, MAX_DEPTH, unfolded } from "./terms.js";

/*
 * An action that draws a random value, or reads a register that it writes, need not be true of its own step if it is
 * evaluated again. So a disjunct of `Next` with such an effect is also true of all steps that it has made.
 */

/** Tests the step from `now` to `next`. `instances`: those of `Machine.instances` that have made this step. */
export type OriginTest = (instances: ReadonlySet<number>) => boolean;

/** True if what was evaluated since `Effects.volatileReads` had this value may have got other results than `Next`. */
export function mayDisagreeWithNext({ effects, evaluator, behaviour }: Machine, reads: number): boolean {
  return effects.volatileReads > reads && behaviour !== undefined && evaluator.hasEffect(behaviour.next.term);
}

const ofMachines = new WeakMap<Machine, Origins>();

export function originsOf(machine: Machine): Origins {
  return ofMachines.getOrInsertComputed(machine, () => new Origins(machine));
}

function joined(kind: "every" | "some", tests: readonly (OriginTest | undefined)[]): OriginTest | undefined {
  return tests.includes(undefined) ? undefined : (instances) => tests[kind]((test) => test?.(instances));
}

function negated(test: OriginTest | undefined): OriginTest | undefined {
  return test && ((instances) => !test(instances));
}

class Origins {
  readonly #machine: Machine;
  readonly #evaluator: Evaluator;
  readonly #numbers = new Map<Expr, number>();
  /** Indices into `Machine.instances`, by their meaning. */
  readonly #instances = new Map<string, number[]>();
  /** By instance. */
  #framed: readonly (readonly string[] | undefined)[] | undefined;
  readonly #truths = new Map<Term, OriginTest | null>();

  constructor(machine: Machine) {
    const { evaluator, instances } = machine;
    this.#machine = machine;
    this.#evaluator = evaluator;
    for (const [index, { term }] of instances.entries())
      this.#instances.getOrInsert(this.#meaningOf(term), []).push(index);
  }

  /** Compiles a predicate of steps. Undefined unless all its effects are in disjuncts of `Next`. */
  truthOf(term: Term): OriginTest | undefined {
    return this.#truths.getOrInsertComputed(term, () => this.#truthOf(term, 0) ?? null) ?? undefined;
  }

  /** Like `truthOf`, for an action that implies `Next`. It is enabled exactly if one of the steps found passes. */
  stepsOf(action: Term, depth = 0): OriginTest | undefined {
    const term = unfolded(this.#evaluator, action);
    const { expr } = term;
    if (expr.kind === "angle")
      return joined("every", [negated(this.#unchanged(term, expr.subscript)), this.stepsOf(part(term, expr.action))]);
    const tests = this.#disjunctsOf(action).map((each) => this.#ofDisjunct(each, depth));
    return joined("some", tests);
  }

  /** Returns those of `Machine.instances` whose disjunction is an action; undefined if there are no such ones. */
  instancesOf(action: Term): readonly number[] | undefined {
    const disjuncts = this.#disjunctsOf(action);
    const found: number[] = [];
    const missing: string[] = [];
    for (const term of disjuncts) {
      const own = this.#numbers.has(term.expr) ? this.#instances.get(this.#meaningOf(term)) : undefined;
      const framed = own === undefined ? this.#framedMeanings(term) : [];
      if (framed === undefined) return undefined;
      found.push(...(own ?? []));
      missing.push(...framed);
    }
    const others = missing.length === 0 ? [] : this.#framedInstances(new Set(missing));
    return others && [...found, ...others];
  }

  #disjunctsOf(action: Term): readonly Term[] {
    const { instances } = splitNext(this.#evaluator, { term: action, name: "", span: action.expr.span });
    return instances.map(({ term }) => term);
  }

  /** Returns the instances that together have exactly these of `#framedMeanings`, if there are such ones. */
  #framedInstances(wanted: ReadonlySet<string>): readonly number[] | undefined {
    this.#framed ??= this.#machine.instances.map(({ term }) => this.#framedMeanings(term));
    const inside = [...this.#framed.entries()].filter(([, meanings]) => meanings?.every((each) => wanted.has(each)));
    const covered = new Set(inside.flatMap(([, meanings]) => meanings));
    return covered.size === wanted.size ? inside.map(([index]) => index) : undefined;
  }

  /** For `A /\ UNCHANGED v`, returns the meaning of each disjunct of `A`, with the variables of `v`. */
  #framedMeanings(term: Term): readonly string[] | undefined {
    const [action, frame, other] = term.expr.kind === "and" ? term.expr.items : [];
    if (!action || other || frame?.kind !== "unary" || frame.operator !== "unchanged") return undefined;
    const context = this.#evaluator.plainContext();
    const components = componentsOf(part(term, frame.operand), context);
    const variables = components.map((each) => placeOf(resolve(each, context), context)?.index);
    if (variables.includes(undefined)) return undefined;
    return this.#disjunctsOf(part(term, action)).map((each) => `${this.#meaningOf(each)} ${variables}`);
  }

  #ofDisjunct(given: Term, depth: number): OriginTest | undefined {
    const own = this.#instances.get(this.#meaningOf(given));
    if (own !== undefined) {
      const code = this.#machine.predicate([given]);
      return (instances) => own.some((index) => instances.has(index)) || resultOrFault(code) === true;
    }
    const evaluator = this.#evaluator;
    const term = unfolded(evaluator, given);
    if (term.expr.kind !== "and" || !evaluator.hasEffect(term) || depth > MAX_DEPTH) return undefined;
    const items = term.expr.items.map((item) => part(term, item));
    const tests = items.map((item) =>
      evaluator.hasEffect(item) ? this.stepsOf(item, depth + 1) : evaluator.truth(item),
    );
    return joined("every", tests);
  }

  #truthOf(given: Term, depth: number): OriginTest | undefined {
    const evaluator = this.#evaluator;
    if (!evaluator.hasEffect(given)) return evaluator.truth(given);
    const own = this.#instances.has(this.#meaningOf(given)) ? this.#ofDisjunct(given, depth) : undefined;
    if (own !== undefined || depth > MAX_DEPTH) return own;
    const of = (term: Term | undefined) => term && this.#truthOf(term, depth + 1);
    const at = (expr: Expr) => of(part(given, expr));
    const { expr } = given;
    switch (expr.kind) {
      case "and":
      case "or":
        return joined(expr.kind === "and" ? "every" : "some", expr.items.map(at));
      case "forall":
      case "exists": {
        const cases = constantCases(evaluator, given)?.map(({ term }) => of(term));
        return cases && joined(expr.kind === "forall" ? "every" : "some", cases);
      }
      case "box":
        return joined("some", [this.#unchanged(given, expr.subscript), at(expr.action)]);
      case "angle":
        return joined("every", [negated(this.#unchanged(given, expr.subscript)), at(expr.action)]);
      case "unary":
        return expr.operator === "not" ? negated(at(expr.operand)) : undefined;
      case "binary":
        return expr.operator === "implies" ? joined("some", [negated(at(expr.left)), at(expr.right)]) : undefined;
      default:
        return of(evaluator.unfold(given));
    }
  }

  #unchanged(term: Term, operand: Expr): OriginTest {
    return this.#evaluator.truth(part(term, { kind: "unary", operator: "unchanged", operand, span: operand.span }));
  }

  /** Returns a text that is the same for terms with the same expression, whose names have the same meanings. */
  #meaningOf(term: Term, open: readonly Term[] = []): string {
    const evaluator = this.#evaluator;
    const names = evaluator.freeNames(term).map(({ use, meaning }) => {
      const isValue = meaning?.expr.kind !== "lambda" && isConstant(evaluator, use);
      const value = isValue ? valueIn(evaluator, use) : undefined;
      if (value !== undefined || meaning === undefined) return value;
      return open.includes(meaning) ? "itself" : this.#meaningOf(meaning, [...open, meaning]);
    });
    return `#${this.#numbers.getOrInsert(term.expr, this.#numbers.size)}(${names.join()})`;
  }
}
