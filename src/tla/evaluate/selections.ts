import { isSwitchedOff } from "../../core/base/shortcuts.js";
import type { Binder, Expr, Parameter } from "../core.js";
import { childrenOf } from "../expressions.js";
import { type Probe, Selection, ValueSite } from "../memo/index.js";
import { explicitDomain, fromBoolean, TRUE, type Value } from "../values/index.js";
import { patternOf } from "./binders.js";
import { type Compile, truth, value } from "./compile.js";
import { type Cell, type Code, type Context, Frame, guarded } from "./context.js";
import { all } from "./logic.js";
import { is, part, type Term } from "./scope.js";
import { isPlain, Level } from "./summary.js";
import { bindingOf, placeOf, resolve } from "./unfold.js";

/*
 * Narrows the set of a binder that ranges over a variable, by the first conjuncts of its body that read no state. The
 * other elements would only fail these tests. The loop then depends on a small part of the variable.
 *
 * For `m \in DOMAIN f`, these guards may also read `f[m]`, such as the count of a message in a bag.
 */

/** The nodes that bind no name and change no state. */
const OPERATORS: ReadonlySet<Expr["kind"]> = new Set(["and", "or", "if", "unary", "binary", "native", "apply"]);
const MAX_DEPTH = 8;

function variableOf(term: Term, context: Context): Probe | undefined {
  const place = placeOf(resolve(term, context), context);
  return place?.state.probes?.[place.index];
}

/** The conditions on the element in one cell. */
class Guards {
  readonly terms: Term[] = [];
  /** A part of the state that the first guard compares the element with. The guard finds it in the cell. */
  operand: { readonly term: Term; readonly cell: Cell } | undefined;

  /** @param keyed the variable of which the element is a key, if any */
  constructor(
    readonly element: Cell,
    readonly keyed: Probe | undefined,
    readonly context: Context,
    readonly outer: Context,
  ) {}

  /** Adds the conjuncts with which a term starts, up to the first that is no guard. Returns true if all are. */
  add(given: Term): boolean {
    if (this.#isLocal(given, 0)) return this.terms.push(given) > 0;
    const term = resolve(given, this.context);
    if (is(term, "and")) return term.expr.items.every((item) => this.add(part(term, item)));
    return this.terms.length === 0 && this.#addComparison(term);
  }

  /** Returns the variable whose elements a set has, and adds the conditions of the filters around it. */
  addFilters(set: Term): Probe | undefined {
    const term = resolve(set, this.context);
    if (!is(term, "filter")) return variableOf(term, this.context);
    const { binder, body } = term.expr;
    if (binder.isTuple || binder.set === undefined) return undefined;
    const variable = this.addFilters(part(term, binder.set));
    const scope = term.scope.with(binder.names.map((name) => [name, { kind: "cell", cell: this.element }]));
    return this.add({ expr: body, scope }) ? variable : undefined;
  }

  /** True if a term has no effect, and reads no more of the state than the value for the key. */
  #isLocal(given: Term, depth: number): boolean {
    const { level, traits } = this.context.run.analysis.facts(given);
    if (!isPlain(traits)) return false;
    if (level === Level.constant) return true;
    if (this.keyed === undefined || level > Level.state || depth === MAX_DEPTH) return false;
    const term = resolve(given, this.context);
    if (is(term, "apply") && variableOf(part(term, term.expr.function), this.context) === this.keyed) {
      const key = resolve(part(term, term.expr.key), this.context);
      const binding = is(key, "call") ? bindingOf(key) : undefined;
      return binding?.kind === "cell" && binding.cell === this.element;
    }
    if (!OPERATORS.has(term.expr.kind)) return false;
    return childrenOf(term.expr).every((child) => this.#isLocal(part(term, child), depth + 1));
  }

  /** Adds a guard like `m.term = terms[i]`. */
  #addComparison(term: Term): boolean {
    if (!is(term, "binary") || term.expr.operator !== "equal") return false;
    const { expr } = term;
    const [own, other] = this.#isLocal(part(term, expr.left), 0) ? [expr.left, expr.right] : [expr.right, expr.left];
    const operand = part(term, other);
    const { run, frame } = this.context;
    const usesElement = [...run.analysis.cellsOf([operand])].some((cell) => frame.cells.includes(cell));
    if (usesElement || !this.#isLocal(part(term, own), 0) || !this.#isPartOfState(operand)) return false;
    const { span } = other;
    const target: Parameter = { kind: "parameter", name: "operand", arity: 0, span };
    const cell = this.outer.frame.add();
    this.operand = { term: operand, cell };
    this.terms.push({
      expr: { ...expr, left: own, right: { kind: "call", target, args: [], span } },
      scope: term.scope.with([[target, { kind: "cell", cell }]]),
    });
    return true;
  }

  /** True for `x[k].f`. */
  #isPartOfState(given: Term): boolean {
    const term = resolve(given, this.context);
    if (!is(term, "apply")) return variableOf(term, this.context) !== undefined;
    const key = resolve(part(term, term.expr.key), this.context);
    const isAtom = childrenOf(key.expr).length === 0 && this.#isLocal(key, 0);
    return isAtom && this.#isPartOfState(part(term, term.expr.function));
  }
}

/** Returns the condition that an element must satisfy to matter. */
function conditionOf(loop: Term, body: Term, context: Context): Term | undefined {
  if (is(loop, "exists") || is(loop, "filter")) return body;
  const term = is(loop, "forall") ? resolve(body, context) : undefined;
  if (term === undefined) return undefined;
  if (is(term, "binary") && term.expr.operator === "implies") return part(term, term.expr.left);
  return is(term, "unary") && term.expr.operator === "not" ? part(term, term.expr.operand) : undefined;
}

/** @param compileGuard has to meet each error that the loop would meet in a conjunct of its body */
export function selected(binder: Binder, loop: Term, outer: Context, compileGuard: Compile<boolean>): Code | undefined {
  const { expr } = loop;
  if (outer.memo === undefined || outer.procedures.length > 0 || binder.set === undefined) return undefined;
  if (!("body" in expr) || ("binders" in expr && expr.binders.length > 1)) return undefined;
  if (isSwitchedOff("selections")) return undefined;
  const frame = new Frame(outer.frame);
  const context = { ...outer, frame, site: frame };
  const { cell, split, scope } = patternOf(binder, loop, context);
  const set = resolve(part(loop, binder.set), context);
  const isDomain = is(set, "unary") && set.expr.operator === "domain";
  const keyed = isDomain ? variableOf(part(set, set.expr.operand), context) : undefined;
  const guards = new Guards(cell, keyed, context, outer);
  const variable = keyed ?? guards.addFilters(set);
  const inherited = guards.terms.length;
  const condition = variable && conditionOf(loop, { expr: expr.body, scope }, context);
  if (condition !== undefined) guards.add(condition);
  if (variable === undefined || guards.terms.length === inherited) return undefined;
  const { run } = context;
  const inputs = [...run.analysis.cellsOf(guards.terms)].filter((each) => !frame.cells.includes(each));
  const passes = all(guards.terms.map((guard, at) => (at < inherited ? truth : compileGuard)(guard, context)));
  const test = (element: Value): boolean => {
    // A guard that tests an infinite set can come here again, and that set does not save this frame.
    const saved = inputs.length === 0 ? [] : frame.save();
    try {
      cell.value = element;
      split?.();
      return passes();
    } finally {
      frame.restore(saved);
    }
  };
  const { memo } = outer.memo;
  const elements = isDomain ? memo.entriesOf(variable) : memo.elementsOf(variable);
  const selection = new Selection(run.heap, elements, inputs, test, run.watch);
  const directSite = (cells: readonly Cell[], of: (whole: Value) => Value): ValueSite => {
    const code = guarded(run, expr.span, () => of(variable.source[variable.index] as Value));
    return memo.register(new ValueSite(memo.sites.length + 1, cells, [variable], code, true));
  };
  const site = directSite(inputs, (whole) => selection.of(whole));
  const { operand } = guards;
  if (operand === undefined) return () => memo.valueOf(site);
  const { heap } = run;
  const read = value(operand.term, outer);
  const isEmpty = directSite([], (whole) =>
    fromBoolean((isDomain ? explicitDomain(heap, whole) : whole) === heap.emptySet),
  );
  return () => {
    // Without an element, the operand need not have a value.
    if (memo.valueOf(isEmpty) === TRUE) return heap.emptySet;
    operand.cell.value = read();
    return memo.valueOf(site);
  };
}
