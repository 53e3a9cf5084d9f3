/*
 * Rewrites the actions of an algorithm so that a dead local has its initial value. A later statement of the step may
 * still read the assigned value, so `v' = e /\ A` becomes `\E new \in {e} : A /\ v' = …`, with `new'` for each `v'` in
 * `A`. The branches, their order and their errors stay the same. The prime keeps the level of `A`, which decides
 * whether its disjunctions are branches.
 */

import { present } from "../../core/base/present.js";
import type { Span } from "../../core/base/source.js";
import { buildersAt } from "../builders.js";
import type { Declaration, Expr, Name, Parameter, Spec, SpecInput } from "../core.js";
import type { MachineOptions } from "../engine/machine.js";
import { specOf, withChanges } from "../modules/index.js";
import { type BranchTree, type Conjunct, type Fork, variablesSetBy } from "./branch-tree.js";
import { controlFlowOf, type LabelledAction, newEntryOf } from "./control-flow.js";
import { type DeadLocal, type Edge, findDeadLocals } from "./dead-locals.js";
import { splitDepthBounds } from "./depth-bounds.js";
import { splitTimeBounds } from "./time-bounds.js";
import { dropUnreadWrites } from "./unread-registers.js";

/** Resolves a spec, and resets the named locals. The tree is new, so it is changed in place. */
export function specWithResets(
  input: SpecInput,
  { resets: names = [], hasNewResets, isUntimed, ignoresLevel, ignoresView }: MachineOptions,
): Spec {
  const loaded = ignoresView ? withChanges(specOf(input), { view: undefined, postconditions: [] }) : specOf(input);
  dropUnreadWrites(loaded);
  const untimed = isUntimed ? splitTimeBounds(loaded).spec : loaded;
  const spec = ignoresLevel ? splitDepthBounds(untimed).spec : untimed;
  if (names.length === 0) return spec;
  const flow = present(controlFlowOf(spec));
  const { edges, locals: dead } = findDeadLocals(flow, spec, !hasNewResets);
  const locals = dead.filter(({ variable }) => names.includes(variable.name));
  for (const action of flow.actions) {
    const isOwn = (edge: Edge): boolean => edge.action === action;
    const reset = locals.filter(({ resets }) => resets.some(isOwn));
    if (reset.length > 0) new ActionRewriter(action, edges.filter(isOwn), reset).rewrite();
  }
  return spec;
}

class ActionRewriter {
  readonly #span: Span;
  readonly #make: ReturnType<typeof buildersAt>;
  readonly #self: Expr | undefined;
  /** The name `new` of each local. */
  readonly #names: ReadonlyMap<Declaration, Parameter>;
  readonly #primed: ReadonlyMap<Expr, Declaration>;

  constructor(
    readonly action: LabelledAction,
    readonly edges: readonly Edge[],
    readonly locals: readonly DeadLocal[],
  ) {
    this.#span = action.definition.body.span;
    this.#make = buildersAt(this.#span);
    this.#self = action.members && action.key;
    this.#names = new Map(locals.map(({ variable }) => [variable, this.#make.parameter(variable.name)]));
    this.#primed = new Map(edges.flatMap(({ uses }) => [...uses.primed]));
  }

  rewrite(): void {
    this.action.definition.body = this.#formula(this.action.tree);
    for (const [expr, variable] of this.#primed) {
      const name = this.#names.get(variable);
      if (name !== undefined) Object.assign(expr, { ...this.#prime(name), span: expr.span });
    }
  }

  #formula(tree: BranchTree): Expr {
    const arms = tree.arms.map((arm) => this.#formula(arm));
    const last = tree.fork ? [withArms(tree.fork, arms)] : this.locals.map((local) => this.#finalValue(local, tree));
    return this.#make.and(tree.conjuncts.reduceRight((rest, conjunct) => this.#prepend(conjunct, rest), last));
  }

  #prepend(conjunct: Conjunct, rest: Expr[]): Expr[] {
    const deferred = variablesSetBy(conjunct).filter((variable) => this.#names.has(variable));
    if (conjunct.kind === "keep") {
      const kept = conjunct.variables.filter((variable) => !deferred.includes(variable));
      const bound = deferred
        .filter((variable) => [...this.#primed.values()].includes(variable))
        .reduce((inner, variable) => [this.#bind(variable, this.#ownPart(this.#make.use(variable)), inner)], rest);
      return kept.length === 0 ? bound : [this.#unchanged(kept), ...bound];
    }
    if (conjunct.kind === "test" || deferred.length === 0) return [conjunct.expr, ...rest];
    const { variable, value, expr } = conjunct;
    const entry = this.#self && newEntryOf(value, variable, this.#self);
    return [this.#bind(variable, entry ?? this.#ownPart(value), rest, expr.span)];
  }

  #finalValue({ variable, initial, resets }: DeadLocal, end: BranchTree): Expr {
    const edge = present(this.edges.find((each) => each.end === end));
    if (resets.includes(edge)) return this.#assign(variable, this.#ownPart(initial));
    if (!edge.uses.assigned.has(variable)) return this.#unchanged([variable]);
    return this.#assign(variable, this.#make.use(present(this.#names.get(variable))));
  }

  #bind(variable: Declaration, value: Expr, rest: readonly Expr[], assignment?: Span): Expr {
    const set: Expr = { kind: "set", items: [value], assignment, span: value.span };
    const binders = [{ names: [present(this.#names.get(variable))], isTuple: false, set }];
    return { kind: "exists", binders, body: this.#make.and(rest), span: this.#span };
  }

  #assign(variable: Declaration, value: Expr): Expr {
    const span = this.#span;
    const updates = this.#self && [{ path: [this.#self], old: this.#make.parameter("@"), value }];
    const right: Expr = updates ? { kind: "except", function: this.#make.use(variable), updates, span } : value;
    return this.#make.binary(this.#prime(variable), "equal", right);
  }

  #ownPart(whole: Expr): Expr {
    return this.#self ? { kind: "apply", function: whole, key: this.#self, span: whole.span } : whole;
  }

  #unchanged(variables: readonly Declaration[]): Expr {
    const { unary, tuple, use } = this.#make;
    return unary("unchanged", tuple(variables.map((each) => use(each))));
  }

  #prime(name: Name): Expr {
    return this.#make.unary("prime", this.#make.use(name));
  }
}

function withArms(fork: Fork, arms: readonly Expr[]): Expr {
  if (fork.kind === "or") return { ...fork, items: arms };
  const first = present(arms[0]);
  return fork.kind === "if" ? { ...fork, then: first, else: present(arms[1]) } : { ...fork, body: first };
}
