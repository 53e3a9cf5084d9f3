import { isSwitchedOff } from "../../../core/base/shortcuts.js";
import type { Expr } from "../../../core/model/ir.js";
import type { ExprNode } from "../../core.js";
import { unfolded } from "../../engine/terms.js";
import { is, Level, part, type Term } from "../../evaluate/index.js";
import { actionGroupsOf } from "../../temporal/action-groups.js";
import type { TlaAtom } from "../../temporal/atoms.js";
import { livenessOf } from "../../temporal/liveness.js";
import type { LoweredCode } from "../code.js";

/** It is true of a step if all its parts are, and one of its instances has a branch to the same successor. */
export interface LoweredStepAtom {
  /** That the subscript changes. Atoms with the same subscript have the same expression. */
  readonly change: Expr | undefined;
  /** A predicate of the source state. */
  readonly guard: Expr | undefined;
  /** It is evaluated only if the others are true. */
  readonly rest: Expr | undefined;
  /** Indices into `Machine.instances`. Undefined for all. */
  readonly instances: readonly number[] | undefined;
}

/** The atoms of the temporal formulas of a lowered model. */
export class LoweredAtoms {
  /** By `TlaAtom.index`. */
  readonly ofStates: readonly (Expr | undefined)[];
  readonly ofSteps: readonly LoweredStepAtom[];
  /** By the `TlaAtom.index` of an `ENABLED`: an atom of steps that is true of some branch just if it is. */
  readonly enablings = new Map<number, number>();
  readonly all: readonly TlaAtom[];
  readonly #lowered: LoweredCode;
  readonly #subscripts: (Term & { readonly change: Expr })[] = [];
  /** The first expression of each text of an atom or a guard, and how many have that text. */
  readonly #texts = new Map<string, { readonly expr: Term["expr"]; count: number }>();

  static of(lowered: LoweredCode): LoweredAtoms {
    return known.getOrInsertComputed(lowered, () => new LoweredAtoms(lowered));
  }

  /** @throws Unsupported */
  private constructor(lowered: LoweredCode) {
    const { all } = livenessOf(lowered.machine).atoms;
    const ofSteps = all.filter(({ isStep }) => isStep);
    const groups = actionGroupsOf(lowered.machine, ofSteps);
    const guards = ofSteps.map(({ term }, at) => (groups[at] ? groups[at].guard : guardOf(term, lowered)));
    this.#lowered = lowered;
    this.all = all;
    for (const term of [...all.map(({ term }) => term), ...guards]) if (term) this.#textOf(term).count += 1;
    this.ofStates = all.map(({ term, isStep }) => (isStep ? undefined : this.#predicate(term)));
    this.ofSteps = ofSteps.map(({ term }, at) => {
      const [instances, guard] = [groups[at]?.instances, guards[at]];
      return {
        change: instances || guard ? this.#changeOf(part(term, (term.expr as ExprNode<"angle">).subscript)) : undefined,
        guard: guard && this.#predicate(guard),
        rest: instances ? undefined : this.#predicate(term),
        instances,
      };
    });
    const positions = new Map(ofSteps.map(({ term }, at) => [term.expr, at]));
    for (const { term, index } of all) {
      const at = is(term, "unary") && term.expr.operator === "enabled" ? positions.get(term.expr.operand) : undefined;
      const isDerived = at !== undefined && groups[at] !== undefined && ofSteps[at]?.term.scope === term.scope;
      if (isDerived && !isSwitchedOff("derived-enabling")) this.enablings.set(index, at);
    }
  }

  /** Each instance of a `WF` has expressions of its own, with the same parts. */
  #textOf({ expr }: Term) {
    const inner = expr.kind === "unary" ? expr.operand : expr;
    const parts =
      inner.kind === "angle" ? [inner.action, inner.subscript] : inner.kind === "and" ? inner.items : [inner];
    const numbers = parts.map((each) => this.#numbers.getOrInsert(each, this.#numbers.size));
    const key = `${expr.kind === "unary" && expr.operator} ${inner.kind} ${numbers}`;
    return this.#texts.getOrInsert(key, { expr, count: 0 });
  }

  readonly #numbers = new Map<Term["expr"], number>();

  #predicate(term: Term): Expr {
    const { expr, count } = this.#textOf(term);
    const shared = count > 1 && !isSwitchedOff("shared-atoms") && this.#lowered.sharedPredicate?.(part(term, expr));
    return shared || this.#lowered.predicate([term]);
  }

  #changeOf(given: Term): Expr {
    const { expr, scope } = unfolded(this.#lowered.machine.evaluator, given);
    const same = this.#subscripts.find((each) => each.expr === expr && each.scope === scope);
    if (same !== undefined) return same.change;
    const { span } = expr;
    const action = { kind: "boolean", value: true, span } as const;
    const change = this.#lowered.predicate([part(given, { kind: "angle", action, subscript: given.expr, span })]);
    this.#subscripts.push({ expr, scope, change });
    return change;
  }
}

const known = new WeakMap<LoweredCode, LoweredAtoms>();

/** Returns the first conjuncts of the `A` of `<<A>>_v`, as far as they have no prime. */
function guardOf(atom: Term, { machine: { evaluator } }: LoweredCode): Term | undefined {
  if (!is(atom, "angle") || isSwitchedOff("atom-guards")) return undefined;
  const prefixOf = (given: Term): Term | undefined => {
    const term = unfolded(evaluator, given);
    if (!is(term, "and")) return undefined;
    const { items } = term.expr;
    const length = items.findIndex((item) => evaluator.level(part(term, item)) > Level.state);
    if (length > 0) return part(term, { ...term.expr, items: items.slice(0, length) });
    return length === 0 && items[0] ? prefixOf(part(term, items[0])) : undefined;
  };
  return prefixOf(part(atom, atom.expr.action));
}
