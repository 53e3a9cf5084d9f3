import type { Diagnostic } from "../../../../core/base/diagnostic.js";
import { present } from "../../../../core/base/present.js";
import type { Span } from "../../../../core/base/source.js";
import type { Model } from "../../../../core/language/model.js";
import { quoteOnOneLine } from "../../../../core/language/quote.js";
import type { Binder, Expr, Progress, ProgressLine } from "../../../../core/model/ir.js";
import { NoArgument } from "./errors.js";
import { declaredFairness, describeFairness } from "./fairness.js";
import {
  all,
  and,
  BOOL,
  compare,
  equal,
  implies,
  join,
  next,
  not,
  or,
  quantified,
  read,
  type Scope,
  some,
  truth,
  within,
} from "./formulas.js";
import { helpersOf, readsStep } from "./helpful.js";
import { excludeUnusedLabels } from "./labels.js";
import { Names } from "./names.js";
import { type Shape, shapeOf } from "./shape.js";
import { isNoDeadlock, isRigid, mayBeInitial } from "./states.js";

/*
 * The rule for liveness: it turns a property and its `progress` block into premises. Suppose that a fair behaviour
 * waits for ever. Its *tail* is what all its states and steps satisfy from some point on. The premise of a line assumes
 * the tail so far, and then the line adds to the tail. The last premise says that no state fits the tail.
 *
 * This folder is trusted. docs/internals/progress.md shows why the rule is sound.
 */

export const DEADLOCK = "deadlock";

/** If there is no refusal, and all premises hold, then the claim holds. */
export interface Argument {
  readonly claim: string;
  /** Empty if there is a refusal, or if a property has no block. */
  readonly premises: readonly Premise[];
  /** What the `helpful` lines assume. */
  readonly fairness: readonly string[];
  readonly refusal?: Diagnostic;
}

/** An invariant if it is the `start` or the `end`, and otherwise a step invariant. */
export interface Premise {
  /** No claim of a spec can have it. */
  readonly name: string;
  readonly kind: "start" | "wait" | "decreases" | "helpful" | "fairness" | "end";
  readonly text: string;
  readonly span: Span;
  readonly scopes: readonly Scope[];
  readonly demands: readonly Demand[];
}

/** A conjunct of a premise. Its `kind` and its `subject` only serve the explanation. */
export interface Demand {
  readonly kind:
    | "begins"
    | "waits"
    | "set"
    | "argument"
    | "measure"
    | "idle"
    | "chosen"
    | "enabled"
    | "defined"
    | "ends"
    | "lasts"
    | "moves";
  readonly scopes: readonly Scope[];
  readonly condition: Expr;
  readonly subject?: Expr | undefined;
}

/** A spec may have a claim of that name. */
export function meansDeadlock(claim: string, { claims }: Model): boolean {
  return claim === DEADLOCK && !claims.some(({ name }) => name === claim);
}

export function blockOf(claim: string, { proof }: Model): Progress | undefined {
  return proof?.progress?.find((each) => each.claim === claim);
}

/** `claim` is the name of a property, or `DEADLOCK`. */
export function argumentOf(model: Model, claim: string, names = new Names(model.bindings)): Argument {
  const block = blockOf(claim, model);
  if (meansDeadlock(claim, model)) return { claim, premises: [premiseOfDeadlock(block, model, names)], fairness: [] };
  try {
    const shape = shapeOf(present(model.claims.find(({ name }) => name === claim)?.predicate), model);
    return block ? new Rule(block, shape, model, names).apply() : { claim, premises: [], fairness: [] };
  } catch (error) {
    if (!(error instanceof NoArgument)) throw error;
    return { claim, premises: [], fairness: [], refusal: error.diagnostic };
  }
}

/** Adds the premises of some claims to the model, as its claims from `position` on. */
export function withPremises(model: Model, claims: readonly string[], position = model.claims.length): Model {
  const names = new Names(model.bindings);
  const added = claims.flatMap((claim) =>
    argumentOf(model, claim, names).premises.map(({ name, kind, span, scopes, demands }): Model["claims"][number] => {
      const conjuncts = demands.map((each) => within(each.scopes, each.condition));
      const known = assuming(excludeUnusedLabels(model, span));
      const predicate = names.unique(within([...known, ...scopes], all(conjuncts, span)));
      const isOfState = kind === "start" || kind === "end";
      return {
        kind: isOfState ? "invariant" : "step invariant",
        name,
        doc: undefined,
        predicate,
        premiseOf: claim,
        span,
      };
    }),
  );
  const sites = model.sites.map((site) =>
    site.claim < position ? site : { ...site, claim: site.claim + added.length },
  );
  return { ...model, claims: model.claims.toSpliced(position, 0, ...added), sites, bindings: names.count };
}

function premiseOfDeadlock(block: Progress | undefined, model: Model, names: Names): Premise {
  const { span } = block ?? model.tree.spec.name;
  const facts = block?.lines.flatMap((line) => (line.kind === "least" ? hasLeast(line, names) : [])) ?? [];
  const demands: Demand[] = [{ kind: "moves", scopes: [], condition: isNoDeadlock(model, names, span) }];
  const text = "some step is enabled, or the spec is done";
  return { name: `${DEADLOCK}.end`, kind: "end", text, span, scopes: assuming(facts), demands };
}

class Rule {
  readonly #premises: Premise[] = [];
  readonly #fairness = new Set<string>();
  /** The tail. */
  readonly #ofStates: Expr[] = [];
  readonly #ofSteps: Expr[] = [];

  constructor(
    private readonly block: Progress,
    private readonly shape: Shape,
    private readonly model: Model,
    private readonly names: Names,
  ) {}

  apply(): Argument {
    const { claim, lines } = this.block;
    this.#wait();
    for (const fact of this.shape.assumed) this.#gain(fact);
    for (const [index, line] of lines.entries()) {
      if (line.kind === "least") {
        const fact = hasLeast(line, this.names);
        this.#ofStates.push(fact);
        this.#ofSteps.push(fact);
        continue;
      }
      const tail = [...this.shape.scopes, ...assuming(this.#ofSteps)];
      const demands = line.kind === "decreases" ? this.#decreases(line) : this.#helpful(line);
      this.#require(index + 1, line, [...this.#sameSets(line.binders), ...demands], tail);
    }
    const outcomes = this.#conditionsOfFairness("taken");
    const head = { kind: "fairness", text: "no condition of fairness is an error", span: this.block.span } as const;
    if (outcomes.length > 0) this.#require("fairness", head, outcomes, []);
    this.#end();
    return { claim, premises: this.#premises, fairness: [...this.#fairness] };
  }

  #wait(): void {
    const { from, isFromStart, isLasting } = this.shape;
    const written = this.block.wait;
    const goal = isLasting ? undefined : this.shape.goal;
    const wait = written?.condition ?? from;
    // The goal may be an error outside the wait.
    if (wait !== undefined) this.#gain(wait);
    if (goal !== undefined) this.#gain(not(goal));
    if (wait === undefined) return;
    const { span } = written ?? wait;
    const text = `while ${quoteOnOneLine(wait.span, this.model)}`;
    const goesOn = goal ? or(goal, wait) : wait;
    if (written !== undefined) {
      const scopes = assuming([
        ...(isFromStart ? [mayBeInitial(this.model, this.names, span)] : []),
        ...(from ? [from] : []),
      ]);
      const head = { kind: "start", text: "the wait begins", span } as const;
      this.#require("start", head, [{ kind: "begins", scopes, condition: goesOn, subject: wait }]);
    }
    const demand: Demand = { kind: "waits", scopes: assuming(this.#ofStates), condition: next(goesOn), subject: wait };
    this.#require("wait", { kind: "wait", text, span }, [demand]);
  }

  #decreases({ binders, measure }: ProgressLine<"decreases">): readonly Demand[] {
    this.#ofSteps.push(quantified("forall", binders, isUnchanged(measure)));
    return [{ kind: "measure", scopes: [{ binders }], condition: neverRises(measure), subject: measure }];
  }

  #helpful(line: ProgressLine<"helpful">): readonly Demand[] {
    return helpersOf(line, this.model).flatMap((helpers): Demand[] => {
      const { source, isChosen, canMove, isTaken } = helpers;
      const binders = [...line.binders, ...helpers.binders];
      const isDue = and(isChosen, canMove);
      const isWeak = source.strength === "weak";
      const scopes = [{ binders }, { given: isWeak ? isDue : isChosen }];
      this.#gain(quantified("forall", binders, not(isDue)));
      this.#fairness.add(describeFairness(source));
      return [
        { kind: "idle", scopes, condition: not(isTaken) },
        { kind: "chosen", scopes, condition: next(isChosen), subject: line.condition },
        ...helpers.arguments.flatMap((value) => this.#same("argument", value, scopes)),
        ...(isWeak ? [{ kind: "enabled", scopes, condition: next(canMove) } as const] : []),
      ];
    });
  }

  #end(): void {
    const { from, goal, assumed, isLasting } = this.shape;
    const { span } = this.block;
    // A check may evaluate these in any state, and the groups of all `fairness` declarations.
    const evaluated = [...(from ? [from] : []), ...(isLasting ? [goal] : []), ...assumed];
    const parts = evaluated.map((part) => isDefined(part, this.shape.scopes));
    const groups = declaredFairness(this.model).map(({ binders, group }) => {
      const values = group.flatMap((step) => step.arguments.flatMap((value) => (value ? equal(value, value) : [])));
      return isDefined(all(values, span), [{ binders }]);
    });
    const scopes = [...this.shape.scopes, ...assuming(this.#ofStates)];
    const last: Demand = isLasting
      ? { kind: "lasts", scopes, condition: goal, subject: goal }
      : { kind: "ends", scopes, condition: truth(false, span), subject: goal };
    const text = isLasting ? "the goal holds, or a helpful step is enabled" : "some helpful step is enabled";
    this.#require(
      "end",
      { kind: "end", text, span },
      [...parts, ...groups, ...this.#conditionsOfFairness("enabled"), last],
      [],
    );
  }

  /** A check evaluates a condition about a state if its group is enabled, and one about a step if it is taken. */
  #conditionsOfFairness(kind: "enabled" | "taken"): readonly Demand[] {
    return declaredFairness(this.model).flatMap(({ binders, group, condition, writtenCondition, span }) => {
      if (!writtenCondition || readsStep(present(condition), this.model) !== (kind === "taken")) return [];
      const steps = group.map((step): Expr => ({ kind, type: BOOL, span, step }));
      return isDefined(writtenCondition, [{ binders }, { given: some(steps, span) }]);
    });
  }

  #sameSets(binders: readonly Binder[]): readonly Demand[] {
    return binders.flatMap(({ set }, at) => this.#same("set", set, [{ binders: binders.slice(0, at) }]));
  }

  #same(kind: Demand["kind"], subject: Expr, scopes: readonly Scope[]): Demand[] {
    return isRigid(subject, this.model) ? [] : [{ kind, scopes, condition: isUnchanged(subject), subject }];
  }

  #gain(fact: Expr): void {
    this.#ofStates.push(fact);
    this.#ofSteps.push(fact, next(fact));
  }

  #require(
    suffix: string | number,
    { kind, text, span }: Pick<Premise, "kind" | "text" | "span">,
    demands: readonly Demand[],
    scopes = this.shape.scopes,
  ): void {
    const name = `${this.block.claim}.${suffix}`;
    this.#premises.push({ name, kind, text, span, scopes, demands });
  }
}

function assuming([first, ...others]: readonly Expr[]): readonly Scope[] {
  return first ? [{ given: and(first, ...others) }] : [];
}

function isDefined(condition: Expr, scopes: readonly Scope[]): Demand {
  return { kind: "defined", scopes, condition: or(condition, truth(true, condition.span)) };
}

function isUnchanged(value: Expr): Expr {
  return equal(next(value), value);
}

/** Each of these orders is well-founded, because every set is finite. */
function neverRises(measure: Expr): Expr {
  const { type, span } = measure;
  if (type.kind === "bool") return implies(next(measure), measure);
  if (type.kind === "set") return join("subset", next(measure), measure);
  const zero: Expr = { kind: "literal", type: { kind: "int" }, span, value: 0 };
  return or(isUnchanged(measure), and(compare(zero, "<=", next(measure)), compare(next(measure), "<", measure)));
}

/** This is true in every state, because every set is finite. The solver cannot derive it. */
function hasLeast({ binders, key, span }: ProgressLine<"least">, names: Names): Expr {
  const binding = names.fresh("least", key.type);
  const scopes: Scope[] = [{ pattern: { kind: "binding", binding }, value: key }, { binders }];
  const isLeast = within(scopes, compare(read(binding, span), "<=", key));
  return or(quantified("forall", binders, truth(false, span)), quantified("exists", binders, isLeast));
}
