import type { Datum } from "../../../../core/contracts/datum.js";
import type { Expr } from "../../../../tla/core.js";
import { attempt, datumOf } from "../../../../tla/engine/explain/parts.js";
import { ConstantFlow, emptinessOf } from "../../../../tla/engine/vacuity/constant-flow.js";
import {
  armsOf,
  bodyOf,
  childrenOf,
  type Evaluator,
  guardsOf,
  is,
  Level,
  part,
  setsOf,
  type Term,
} from "../../../../tla/evaluate/index.js";
import {
  ALWAYS,
  type Atom,
  allOf,
  anyOf,
  atomsOf,
  COPIED,
  type Condition,
  changed,
  lazily,
  opened,
  type Switches,
} from "../switches.js";
import { isBoolean } from "./booleans.js";

const ORDER = /^[<>]=?$/;
const COMPOSITE = new Set(["union", "unionAll", "intersection", "difference", "set", "tuple", "record", "if", "case"]);
const NEVER = anyOf([]);

/**
 * Reduces formulas to the conditions of features/shared/doubts/switches.ts. A formula that it cannot follow counts as
 * true.
 */
export class Guards {
  readonly flow: ConstantFlow;
  readonly #booleans = new Map<Expr, boolean>();

  constructor(
    readonly evaluator: Evaluator,
    readonly switches: Switches,
    readonly starts: readonly Int32Array[],
  ) {
    this.flow = new ConstantFlow(evaluator);
  }

  /** Returns what is needed for a formula to have this truth. */
  conditionOf(written: Term, wanted = true, depth = 0): Condition {
    if (!this.flow.spend(depth)) return ALWAYS;
    const term = this.evaluator.resolve(written);
    const { expr } = term;
    const of = (inner: Expr, truth = wanted): Condition => this.conditionOf(part(term, inner), truth, depth + 1);
    if (expr.kind === "and" || expr.kind === "or")
      return ((expr.kind === "and") === wanted ? allOf : anyOf)(expr.items.map((item) => of(item)));
    if (expr.kind === "if" || expr.kind === "case")
      return anyOf(armsOf(expr).map((arm, index) => allOf([this.entryOf(term, index, depth + 1), of(arm)])));
    if (is(term, "exists") || is(term, "forall")) {
      if ((expr.kind === "exists") !== wanted) return ALWAYS;
      const sets = setsOf(term.expr.binders).map((set) => this.#hasElement(part(term, set)));
      const cases = this.flow.bodiesOf(term).map((body) => this.conditionOf(body, wanted, depth + 1));
      return allOf(cases.length === 0 ? sets : [...sets, anyOf(cases)]);
    }
    if (expr.kind === "unary" && expr.operator === "not") return of(expr.operand, !wanted);
    if (expr.kind === "binary" && expr.operator === "implies")
      return (wanted ? anyOf : allOf)([of(expr.left, !wanted), of(expr.right)]);
    if (expr.kind === "native" && expr.name === "Assert" && expr.args[0]) return of(expr.args[0]);
    return this.#testOf(term, wanted);
  }

  /** Returns what is needed for a fork to select an arm. */
  entryOf(fork: Term, index: number, depth = 0): Condition {
    const guards = guardsOf(fork.expr).slice(0, index + 1);
    return allOf(guards.map((guard, at) => this.conditionOf(part(fork, guard), at === index, depth)));
  }

  constantOf(term: Term): Datum | undefined {
    const { expr } = this.evaluator.resolve(term);
    if (expr.kind === "string") return { string: expr.value };
    if (expr.kind === "integer" || expr.kind === "boolean") return expr.value;
    return this.flow.isCheap(term) && !this.#mayBeHuge(term) ? datumOf(this.evaluator, term) : undefined;
  }

  /** True for a set whose elements are not written out, and for a value that is made of one. */
  #mayBeHuge(written: Term): boolean {
    const term = this.evaluator.resolve(written);
    const { expr } = term;
    if (expr.kind === "native") return expr.name === ".." || expr.name === "Permutations";
    if (expr.kind === "recordSet" || expr.kind === "product") return true;
    if (!COMPOSITE.has("operator" in expr ? expr.operator : expr.kind)) return false;
    return !this.flow.spend(0) || childrenOf(expr).some((each) => this.#mayBeHuge(part(term, each)));
  }

  /** Returns the atoms that a value can bring into a variable. */
  atomsIn(value: Term, variable: string): readonly Atom[] {
    const atoms: Atom[] = [];
    const keys = new Set<Expr>();
    this.evaluator.traverse(value, (term) => {
      const { expr } = term;
      if (keys.has(expr) || !this.flow.spend(0)) return false;
      if (expr.kind === "apply") keys.add(expr.key);
      if (expr.kind === "if" || expr.kind === "case") for (const guard of guardsOf(expr)) keys.add(guard);
      if (expr.kind === "except") for (const key of expr.updates.flatMap(({ path }) => path)) keys.add(key);
      if (this.evaluator.unfold(term) !== undefined) return true;
      const constant = childrenOf(expr).length === 0 ? this.constantOf(term) : undefined;
      if (constant !== undefined) for (const atom of atomsOf(constant)) atoms.push(atom);
      else if (expr.kind === "call" && ![variable, "@"].includes(expr.target.name)) atoms.push(COPIED);
      else if (this.#booleans.getOrInsertComputed(expr, () => isBoolean(expr, []))) atoms.push("true", "false");
      return true;
    });
    return atoms;
  }

  #testOf(term: Term, wanted: boolean): Condition {
    const { expr } = term;
    const isMember = expr.kind === "binary" && expr.operator === (wanted ? "in" : "notIn");
    const inSet = isMember ? this.#hasElement(part(term, expr.right)) : ALWAYS;
    if (this.evaluator.level(term) > Level.state) return inSet;
    const isOrder = expr.kind === "native" && ORDER.test(expr.name);
    if (this.evaluator.isFixed(term)) {
      if (this.constantOf(term) !== !wanted) return ALWAYS;
      if (expr.kind !== "boolean" && (!this.#namesConstant(term) || this.#isMisspelt(term))) return NEVER;
      const isComputed = childrenOf(expr).some((side) => is(this.evaluator.resolve(part(term, side)), "native"));
      return opened(isOrder || isComputed ? "size" : "flag");
    }
    const isZero = (side: Term): boolean => this.constantOf(side) === 0 && this.#namesConstant(side);
    const hasNoRoom = isOrder && expr.args.some((side) => isZero(part(term, side)));
    const reached = anyOf([hasNoRoom ? opened("size") : NEVER, this.#differsFromStart(term, wanted)]);
    return allOf([inSet, this.#valuesFor(term, wanted), reached]);
  }

  /** True for `Mode = "Safe"` if the mode is "safe". */
  #isMisspelt(test: Term): boolean {
    const atoms = childrenOf(test.expr).flatMap((side) => atomsOf(this.constantOf(part(test, side))));
    const texts = [...new Set(atoms)].filter((atom) => typeof atom === "string");
    return new Set(texts.map((text) => text.toLowerCase().replaceAll(/["\s_-]/g, ""))).size < texts.length;
  }

  /** Returns the atoms that a test like `phase[p] = "up"` needs. */
  #valuesFor(term: Term, wanted: boolean): Condition {
    const { expr } = term;
    const containing = (place: Expr, atoms: readonly Atom[]): readonly Condition[] => {
      const variable = this.#variableOf(part(term, place));
      return variable === undefined ? [] : atoms.map((atom) => this.switches.contains(variable, atom));
    };
    if (expr.kind !== "binary") return allOf(containing(expr, [String(wanted)]));
    const isEqual = expr.operator === (wanted ? "equal" : "unequal");
    if (!isEqual && expr.operator !== (wanted ? "in" : "notIn")) return ALWAYS;
    const inRight = containing(expr.right, this.#fixedAtomsOf(part(term, expr.left)));
    const right = part(term, expr.right);
    const inLeft = containing(expr.left, isEqual ? this.#fixedAtomsOf(right) : atomsOf(this.constantOf(right)));
    return allOf([...inRight, isEqual || inLeft.length === 0 ? allOf(inLeft) : anyOf(inLeft)]);
  }

  #fixedAtomsOf(written: Term): readonly Atom[] {
    const term = this.evaluator.resolve(written);
    const parts = is(term, "record") || is(term, "tuple") ? childrenOf(term.expr) : [term.expr];
    return parts.flatMap((each) => atomsOf(this.constantOf(part(term, each))));
  }

  /** Returns `v` for `v[i].f` and `Head(v)`, and "" for a part of a bound name. */
  #variableOf(written: Term): string | undefined {
    const term = this.evaluator.resolve(written);
    const { expr } = term;
    const isPart = expr.kind === "apply" || (expr.kind === "native" && expr.name === "Head");
    const [whole] = childrenOf(expr);
    if (isPart && whole !== undefined) return this.#variableOf(part(term, whole));
    if (expr.kind !== "call" || expr.target.kind === "definition" || this.evaluator.isFixed(term)) return undefined;
    return expr.target.kind === "variable" ? expr.target.name : "";
  }

  #hasElement(set: Term): Condition {
    if (this.evaluator.level(set) > Level.state) return ALWAYS;
    const term = this.evaluator.resolve(set);
    if (is(term, "filter")) {
      const { binder, body, span } = term.expr;
      return this.conditionOf(part(term, { kind: "exists", binders: [binder], body, span }));
    }
    if (!this.evaluator.isFixed(set)) return this.#differsFromStart(emptinessOf(set), false);
    const isHugeUnion = is(term, "binary") && term.expr.operator === "union" && this.#mayBeHuge(term);
    if (isHugeUnion || this.constantOf(emptinessOf(set)) !== true) return ALWAYS;
    if (!this.#namesConstant(set)) return NEVER;
    return opened(is(term, "set") || is(term, "if") ? "flag" : "size");
  }

  /** A test that fails in all initial states needs a change of one of its variables. */
  #differsFromStart(test: Term, wanted: boolean): Condition {
    const { evaluator, starts } = this;
    if (evaluator.hasBoundNames(test) || evaluator.hasEffect(test) || evaluator.hasEnabled(test)) return ALWAYS;
    const mayHoldAtStart = (): boolean => {
      if (!this.flow.hasNoLoop(test)) return true;
      const truth = evaluator.truth(test);
      return starts.some((values) => {
        evaluator.now.set(values);
        return attempt(truth) !== !wanted;
      });
    };
    const atStart = lazily(() => (mayHoldAtStart() ? ALWAYS : NEVER));
    return anyOf([...[...evaluator.uses(test)].map(({ name }) => changed(name)), atStart]);
  }

  /** False for a test like `p # q` or `kind = "typo"`, which no setting of the model makes true. */
  #namesConstant(root: Term): boolean {
    let isFound = false;
    this.evaluator.traverse(root, ({ expr }) => {
      isFound ||= expr.kind === "call" && bodyOf(expr) !== undefined && expr.args.length === 0;
      return !isFound;
    });
    return isFound;
  }
}
