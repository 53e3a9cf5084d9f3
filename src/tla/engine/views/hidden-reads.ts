import { closureOf } from "../../../core/base/closure.js";
import { present } from "../../../core/base/present.js";
import type { Span } from "../../../core/base/source.js";
import type { Declaration, Expr, ExprNode } from "../../core.js";
import { childTermsOf } from "../../evaluate/children.js";
import {
  armsOf,
  childrenOf,
  type Evaluator,
  guardsOf,
  is,
  isSameTree,
  Level,
  part,
  subactionsOf,
  type Term,
  type TermOf,
  variableOf,
} from "../../evaluate/index.js";
import { isListed, mayTestFail } from "../../evaluate/membership/hidden-errors.js";
import { operatorOf } from "../../evaluate/membership/origins.js";
import { isRecursiveCall } from "../../evaluate/unfold.js";
import type { Machine } from "../machine.js";
import type { HiddenParts, HiddenUse } from "./hidden-parts.js";
import { hasDomain, includes, type Part } from "./parts.js";
import { entryOf, type Path, pathOf } from "./paths.js";
import { oldEntriesOf, visitedEntriesOf } from "./present-entries.js";
import { type Shapes, shapesOf } from "./shapes.js";

/*
 * Finds a place where the value of a hidden variable can matter. Every use is such a place, except in the first
 * `h' = e`, `h' \in S` or `UNCHANGED h` of a branch. Hidden variables may occur in `e` if they cannot make it fail.
 *
 * If the view keeps a part of `h`, a use of only that part is none. That part of `e` must depend on nothing hidden.
 */

export interface Read extends HiddenUse {
  readonly span: Span;
  /** A predicate for the variable, as in "is read here". */
  readonly use: string;
}

/** The hidden variables that may have their new value already. */
type Assigned = Set<Declaration>;

const READ = "is read here";
const MAY_FAIL = "may cause an error here";

/** Each call of an operator has its own copy of the body. Terms beyond this number count as reads. */
const MAX_TERMS = 100_000;

/** The forms that have a value for all operands of the right type. */
const TOTAL: ReadonlySet<string> = new Set([
  ...["boolean", "integer", "string", "modelValue", "tuple", "record", "set"],
  ...["not", "and", "or", "implies", "equal", "unequal", "in", "notIn", "subsetEq", "prime"],
  ...["union", "intersection", "difference", "domain", "Cardinality"],
  ...["+", "-", "-.", "<", ">", "<=", ">=", "Append", "\\o", "Len", ":>", "@@"],
  ...["..", "\\oplus"],
]);
const COMPARISONS: readonly string[] = ["<", ">", "<=", ">=", "equal", "unequal"];
/** The forms that test single elements against their last operand, without building it. */
const SET_TESTS: readonly string[] = ["in", "notIn", "subsetEq", "difference"];
const SHORT_CIRCUITS: readonly string[] = ["and", "or", "implies"];

export class HiddenReads {
  first: Read | undefined;
  readonly #evaluator: Evaluator;
  readonly #hidden: HiddenParts;
  readonly #shapes: Shapes;
  /** Each `f[k]` that is evaluated only if it exists: see present-entries.ts. */
  readonly #presentEntries = new Set<Expr>();
  /** Each `ENABLED` that is being visited. A recursion through one would have no end. */
  readonly #enabled = new Set<Expr>();
  /** `Init` and `Next`, until their filters are visited. */
  readonly #formulas: Term[];
  #terms = 0;
  #writes = 0;

  constructor(machine: Machine, hidden: HiddenParts) {
    this.#evaluator = machine.evaluator;
    this.#hidden = hidden;
    this.#shapes = shapesOf(machine);
    this.#formulas = machine.behaviour ? [...machine.behaviour.initial, machine.behaviour.next.term] : [];
  }

  /** Visits a term whose value matters. */
  visit(root: Term, use = READ): void {
    this.#evaluator.traverse(root, (term, mayEnter) => {
      if (this.first !== undefined || !this.#hiddenIn(term)) return false;
      if (is(term, "unary") && term.expr.operator === "enabled") {
        if (this.#enabled.has(term.expr)) this.#report(term, "may be read here");
        this.#enabled.add(term.expr);
        this.visitAction(part(term, term.expr.operand));
        this.#enabled.delete(term.expr);
        return false;
      }
      const path = is(term, "apply") ? pathOf(term, this.#evaluator) : undefined;
      const isPart = path === undefined ? this.#hidden.isOpaque(term) : this.#hidden.isPartlyKept(path.variable);
      if (!mayEnter || isPart || (variableOf(term.expr) && !this.#evaluator.unfold(term))) this.#report(term, use);
      if ("subscript" in term.expr) this.visitSubscript(part(term, term.expr.subscript));
      return true;
    });
  }

  /** @param isLikeView true for a subscript that a step of `Next` changes exactly if it changes the view */
  visitProperty(root: Term, isLikeView: (subscript: Term) => boolean): void {
    this.#evaluator.traverse(root, (term, mayEnter) => {
      if (this.first !== undefined || !this.#hiddenIn(term)) return false;
      const hasParts = this.#evaluator.level(term) > Level.action && !is(term, "fairness");
      if (mayEnter && !this.#hidden.isOpaque(term) && (hasParts || this.#evaluator.unfold(term))) return true;
      const isStep = is(term, "box") || is(term, "angle");
      this.visit(isStep && isLikeView(part(term, term.expr.subscript)) ? part(term, term.expr.action) : term);
      return false;
    });
  }

  /** True if the action may give a hidden variable another value. */
  writes(action: Term): boolean {
    const before = this.#writes;
    this.visitAction(action);
    return this.#writes > before;
  }

  visitSubscript(subscript: Term): void {
    this.#report(subscript, "is part of this subscript");
  }

  /** Visits a term that gives the variables their new values. */
  visitAction(given: Term, assigned: Assigned = new Set()): void {
    if (!this.#hiddenIn(given) || !this.#mayGoOn(given)) return;
    const term = this.#evaluator.resolve(given);
    const { expr } = term;
    if (is(term, "unary") && term.expr.operator === "unchanged") this.#keep(part(term, term.expr.operand), assigned);
    else if (is(term, "binary") && ["equal", "in"].includes(term.expr.operator)) this.#assign(term, assigned);
    else if (is(term, "binary") && term.expr.operator === "compose") this.visit(term);
    else if (subactionsOf(expr).length === 0) this.visit(term);
    else this.#visitParts(term, assigned);
  }

  #visitParts(term: Term, assigned: Assigned): void {
    const { expr } = term;
    const actions = subactionsOf(expr);
    const isFork = expr.kind === "box" || armsOf(expr).length > 0;
    const before = new Set(assigned);
    for (const child of childTermsOf(term)) {
      const own = isFork ? new Set(before) : assigned;
      if (actions.includes(child.expr)) this.visitAction(child, own);
      else if (expr.kind === "box") this.#keep(child, own);
      else if (expr.kind === "angle") this.visitSubscript(child);
      else this.visit(child);
      for (const variable of own) assigned.add(variable);
      // The second case tests what the first has assigned.
      if (expr.kind === "forall" && child.expr === expr.body && own.size > before.size) this.visitAction(child, own);
    }
  }

  #keep(given: Term, assigned: Assigned): void {
    const term = this.#evaluator.resolve(given);
    const variable = this.#hiddenVariableOf(term);
    if (is(term, "tuple")) for (const item of childTermsOf(term)) this.#keep(item, assigned);
    else if (variable === undefined) this.visit(term);
    else this.#write(variable, term, assigned);
  }

  #assign(term: TermOf<"binary">, assigned: Assigned): void {
    const left = this.#evaluator.resolve(part(term, term.expr.left));
    const right = this.#evaluator.resolve(part(term, term.expr.right));
    const isPrimed = is(left, "unary") && left.expr.operator === "prime";
    const variable = isPrimed ? this.#hiddenVariableOf(part(left, left.expr.operand)) : undefined;
    if (variable === undefined) {
      this.visit(term);
      return;
    }
    this.#write(variable, term, assigned);
    if (this.#hiddenVariableOf(right) !== variable || term.expr.operator === "in") this.#writes += 1;
    const place = part(left, (left.expr as ExprNode<"unary">).operand);
    if (term.expr.operator === "equal") this.#visitStored(right, place);
    // Any other set may be empty for some hidden values.
    else if (!is(right, "set")) this.visit(right);
    else if (!this.#hidden.isPartlyKept(variable)) this.#visitNewValue(right, undefined);
    else for (const item of childTermsOf(right)) this.#visitStored(item, place);
  }

  /** Visits the new value of a variable or a part of it. `place` is a term for the old one. */
  #visitStored(given: Term, place: Term): void {
    const evaluator = this.#evaluator;
    const needed = this.#hidden.mostAt(present(pathOf(place, evaluator)));
    if (needed === "none") this.#visitNewValue(given, undefined);
    else if (needed === "all") this.visit(given);
    else if (this.#hiddenIn(given) && this.#mayGoOn(given)) this.#visitEntries(evaluator.resolve(given), place, needed);
  }

  #visitEntries(term: Term, place: Term, needed: Part): void {
    const path = pathOf(term, this.#evaluator);
    // The variable stands for a key that is not constant.
    const anyEntry = entryOf(place, place);
    if (path !== undefined && includes(this.#hidden.leastAt(path), needed))
      for (const key of path.keys) this.visit(key);
    else if (is(term, "except")) this.#visitStoredUpdates(term, place);
    else if (is(term, "record")) {
      for (const { name, value } of term.expr.fields) {
        const key = part(term, { kind: "string", value: name, span: value.span });
        this.#visitStored(part(term, value), entryOf(place, key));
      }
    } else if (operatorOf(term.expr) === "Append" && hasDomain(needed)) {
      const [items, item] = childTermsOf(term) as [Term, Term];
      this.#visitStored(items, place);
      this.#visitStored(item, anyEntry);
    } else if (is(term, "if") || is(term, "case")) {
      for (const guard of guardsOf(term.expr)) this.visit(part(term, guard));
      for (const arm of armsOf(term.expr)) this.#visitStored(part(term, arm), place);
    } else if (is(term, "function")) {
      const parts = childTermsOf(term);
      const body = present(parts.find(({ expr }) => expr === term.expr.body));
      for (const set of parts) if (set !== body) this.visit(set);
      this.#visitStored(body, anyEntry);
    } else this.visit(term);
  }

  #visitStoredUpdates(term: TermOf<"except">, place: Term): void {
    const whole = part(term, term.expr.function);
    const from = pathOf(whole, this.#evaluator);
    let depth = from === undefined ? 0 : (this.#shapes.tables.get(from.variable)?.depth ?? 0) - from.keys.length;
    this.#visitStored(whole, place);
    for (const { path, old, value } of term.expr.updates) {
      let entry = place;
      const doubtful: Expr[] = [];
      for (const [at, key] of path.entries()) {
        this.visit(part(term, key));
        if (doubtful.length > 0) this.#visitPartial(part(term, key), place);
        entry = entryOf(entry, part(term, key));
        this.#presentEntries.add(entry.expr);
        if (at >= depth && this.#mayLack(present(pathOf(entry, this.#evaluator)))) doubtful.push(key);
      }
      const stored = { expr: value, scope: term.scope.with([[old, { kind: "term", term: entry }]]) };
      this.#visitStored(stored, entry);
      // The new entry is evaluated only if its key exists.
      if (!doubtful.every(isField)) this.#visitNewValue(stored, place);
      else if (doubtful.length > 0) this.#visitPartial(stored, place);
      depth = Math.min(depth, path.length);
    }
  }

  /** True if hidden values may decide whether the last key of a path exists. */
  #mayLack(path: Path): boolean {
    const { variable, keys } = path;
    const ofWhole = this.#hidden.leastAt({ variable, keys: keys.slice(0, -1) });
    return !hasDomain(ofWhole) && this.#hidden.leastAt(path) === "none";
  }

  /** Reports what may fail in a term that is evaluated for only some values of `cause`. A field counts as present. */
  #visitPartial(root: Term, cause: Term): void {
    if (!this.#hiddenIn(cause)) return;
    this.#evaluator.traverse(root, (term, mayEnter) => {
      if (!mayEnter || !this.#isSafe(term, cause)) this.#report(cause, MAY_FAIL, term.expr.span);
      return this.first === undefined;
    });
  }

  /** True if a term fails only with one of those that a traversal visits in it. That enters a recursion only once. */
  #isSafe(term: Term, cause: Term): boolean {
    const { expr } = term;
    if (expr.kind === "apply") return isField(expr.key) || this.#presentEntries.has(expr) || this.#isEntryOfTable(term);
    if (expr.kind === "call") return !isRecursiveCall(term, this.#evaluator.plainContext().run);
    if (expr.kind === "forall" || expr.kind === "exists") {
      for (const entry of visitedEntriesOf(expr)) this.#presentEntries.add(entry);
      return expr.binders.every(({ set }) => set !== undefined);
    }
    // A product can only overflow.
    return ["except", "*"].includes(operatorOf(expr)) || !!this.#evaluator.unfold(term) || this.#isTotal(term, cause);
  }

  /** Returns the keys of a path like `node[n].at`, if the view keeps a part of `node[n]`. */
  #keysToHiddenPart(term: Term): readonly Term[] | undefined {
    if (!is(term, "apply")) return undefined;
    const [whole, key] = [part(term, term.expr.function), part(term, term.expr.key)];
    const path = pathOf(whole, this.#evaluator);
    const kept = path && this.#hidden.leastAt(path);
    if (path === undefined || typeof kept !== "object") return undefined;
    return is(this.#evaluator.resolve(key), "string") || hasDomain(kept) ? [...path.keys, key] : undefined;
  }

  #write(variable: Declaration, { expr }: Term, assigned: Assigned): void {
    if (assigned.has(variable))
      this.first ??= { variable, name: variable.name, span: expr.span, use: "already has its new value here" };
    assigned.add(variable);
  }

  /** @param condition a term with a hidden variable that decides whether this one is evaluated */
  #visitNewValue(given: Term, condition: Term | undefined): void {
    const cause = condition ?? given;
    if (!this.#hiddenIn(cause) || !this.#mayGoOn(cause)) return;
    const term = this.#evaluator.resolve(given);
    const variable = this.#hiddenVariableOf(term);
    if (variable !== undefined && this.#shapes.mixed.has(variable)) this.#report(term, MAY_FAIL);
    if (condition !== undefined && this.#isOperandOf(condition, term)) return;
    const keys = condition === undefined ? this.#keysToHiddenPart(term) : undefined;
    if (keys !== undefined) for (const key of keys) this.visit(key, MAY_FAIL);
    else if (is(term, "except")) this.#visitUpdates(term, condition);
    else if (this.#isEntryOfTable(term)) this.#visitNewValue(present(childTermsOf(term)[0]), condition);
    else if (this.#presentEntries.has(term.expr)) this.#visitNewValue(present(childTermsOf(term)[0]), condition);
    else if (!isNameOfValue(term.expr)) this.#visitOperation(term, condition);
  }

  /** In `IF a > b THEN a ELSE b`, the condition has evaluated both. */
  #isOperandOf(given: Term, term: Term): boolean {
    const condition = this.#evaluator.resolve(given);
    if (!COMPARISONS.includes(operatorOf(condition.expr))) return false;
    const operands = childTermsOf(condition).map((each) => this.#evaluator.resolve(each));
    return operands.some(({ expr, scope }) => scope === term.scope && isSameTree(expr, term.expr));
  }

  /** True for `t.a` or `t[p]`, if `t` keeps its keys. A missing one is no matter of hidden values. */
  #isEntryOfTable(term: Term): boolean {
    if (!is(term, "apply")) return false;
    const key = this.#evaluator.resolve(part(term, term.expr.key));
    return this.#fixedDepthOf(part(term, term.expr.function)) > 0 && (isField(key.expr) || isParameter(key.expr));
  }

  /** Any other name may lead to `@`, which stands for an entry. That need not keep its keys. */
  #fixedDepthOf(term: Term): number {
    const variable = variableOf(term.expr) && variableOf(this.#evaluator.resolve(term).expr);
    return (variable && this.#shapes.tables.get(variable)?.depth) ?? 0;
  }

  #visitOperation(term: Term, condition: Term | undefined): void {
    const guards = SHORT_CIRCUITS.includes(operatorOf(term.expr)) ? childrenOf(term.expr) : guardsOf(term.expr);
    const inner = condition ?? guards.map((each) => part(term, each)).find((each) => this.#hiddenIn(each));
    if (!this.#isTotal(term, inner)) this.#report(condition ?? term, MAY_FAIL, term.expr.span);
    const isUnguarded = ({ expr }: Term): boolean => expr === guards[0] || expr === inner?.expr;
    for (const child of childTermsOf(term)) this.#visitNewValue(child, isUnguarded(child) ? condition : inner);
    for (const set of testedSetsOf(term)) this.#visitFilters(set, condition ?? term);
  }

  /** In `h \in {k \in Nat : P(k)}`, the value of `h` decides for which `k` the condition is evaluated. */
  #visitFilters(set: Term, test: Term): void {
    const evaluator = this.#evaluator;
    const context = evaluator.plainContext();
    // A variable or a bound name may hold any filter of the spec.
    const others = evaluator.isFixed(set) || isListed(set, context) ? [] : this.#formulas.splice(0);
    // A later call of a recursion has other arguments, so each of its filters counts.
    const visitAll = (root: Term, isInRecursion: boolean): void =>
      evaluator.traverse(root, (term, mayEnter) => {
        if (!mayEnter) this.#report(test, MAY_FAIL);
        if (!isInRecursion && isRecursiveCall(term, context.run)) visitAll(term, true);
        if (is(term, "filter") && (isInRecursion || mayTestFail(term, context)))
          this.#visitPartial(present(childTermsOf(term).at(-1)), test);
        return this.first === undefined;
      });
    for (const root of [set, ...others]) visitAll(root, false);
  }

  /** True if hidden variables cannot decide whether the node itself fails. */
  #isTotal(term: Term, condition: Term | undefined): boolean {
    const { expr } = term;
    if (expr.kind === "if") return true;
    if (expr.kind === "function" || expr.kind === "image")
      return expr.binders.every(({ set }) => set !== undefined && !this.#hiddenIn(part(term, set)));
    // `x'` fails before `x` has its new value.
    if (condition !== undefined && operatorOf(expr) === "prime")
      return [...closureOf([condition.expr], childrenOf)].some((each) => isSameTree(each, expr));
    if (expr.kind === "case") return expr.other !== undefined || !condition;
    if (expr.kind !== "native" || !["%", "\\div"].includes(expr.name)) return TOTAL.has(operatorOf(expr));
    const given = present(expr.args[1]);
    const divisor = this.#evaluator.resolve(part(term, given));
    if (is(divisor, "integer") && isSameInEachCall(given)) return divisor.expr.value > 0;
    return !condition && !this.#hiddenIn(divisor);
  }

  #visitUpdates(term: TermOf<"except">, condition: Term | undefined): void {
    const whole = part(term, term.expr.function);
    this.#visitNewValue(whole, condition);
    // `@` is as hidden as the function or an earlier entry. The tuple keeps `@[k]` from counting as an entry of either.
    let old = tupleOf(whole);
    let depth = this.#fixedDepthOf(whole);
    for (const update of term.expr.updates) {
      // Each further key, and the new entry, are evaluated only if the keys before them exist.
      for (const [at, key] of update.path.entries()) {
        this.visit(part(term, key), MAY_FAIL);
        this.#visitNewValue(part(term, key), condition);
        if (at > depth) this.#visitPartial(part(term, key), old);
      }
      for (const entry of oldEntriesOf(update, term.expr)) this.#presentEntries.add(entry);
      const stored = { expr: update.value, scope: term.scope.with([[update.old, { kind: "term", term: old }]]) };
      const doubtful = update.path.slice(depth);
      this.#visitNewValue(stored, condition ?? (depth > 0 && doubtful.every(isField) ? undefined : term));
      if (doubtful.length > 0) this.#visitPartial(stored, old);
      if (!this.#hiddenIn(old) && this.#hiddenIn(stored)) old = tupleOf(stored);
      depth = Math.min(depth, update.path.length);
    }
  }

  #mayGoOn(term: Term): boolean {
    if (++this.#terms > MAX_TERMS) this.#report(term, "may be read here");
    return this.first === undefined;
  }

  #hiddenIn(term: Term): HiddenUse | undefined {
    return this.#hidden.useIn(term);
  }

  #hiddenVariableOf(term: Term): Declaration | undefined {
    const variable = variableOf(this.#evaluator.resolve(term).expr);
    return this.#hidden.variables.find((each) => each === variable);
  }

  #report(term: Term, use: string, span = term.expr.span): void {
    const hidden = this.#hiddenIn(term);
    if (hidden !== undefined) this.first ??= { ...hidden, span, use };
  }
}

function tupleOf(item: Term): Term {
  return part(item, { kind: "tuple", items: [item.expr], span: item.expr.span });
}

function testedSetsOf(term: Term): readonly Term[] {
  const form = operatorOf(term.expr);
  if (form === "intersection") return childTermsOf(term);
  return SET_TESTS.includes(form) ? childTermsOf(term).slice(-1) : [];
}

/** For a resolved term: true for a variable or a bound name. */
function isNameOfValue(expr: Expr): boolean {
  return expr.kind === "call" && (expr.target.kind === "variable" || expr.target.kind === "parameter");
}

function isField({ kind }: Expr): boolean {
  return kind === "string";
}

function isParameter(expr: Expr): boolean {
  return expr.kind === "call" && expr.target.kind === "parameter";
}

/** A parameter has the argument of the first call of a recursion, and a name in a `LET` may stand for one. */
function isSameInEachCall(expr: Expr): boolean {
  if (expr.kind !== "call") return expr.kind === "integer";
  const { target, args } = expr;
  return args.length === 0 && (target.kind === "definition" ? !target.isInLet : target.kind !== "parameter");
}
