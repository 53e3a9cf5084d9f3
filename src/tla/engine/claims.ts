import type { Span } from "../../core/base/source.js";
import type { Named } from "../core.js";
import { type Evaluator, Level } from "../evaluate/index.js";
import { termAtMost } from "./behaviour.js";
import * as errors from "./errors.js";
import { alwaysOperand, type Conjunct, conjunctsOf, Refusal, unfolded } from "./terms.js";

/** The parts of a `PROPERTY`: predicates of initial states, `P` of `[]P`, `[A]_v` of `[][A]_v`, and the rest. */
const PARTS = ["initial", "always", "step", "liveness"] as const;
export type ClaimPart = (typeof PARTS)[number];

const KINDS = { initial: "invariant", always: "invariant", step: "step invariant", liveness: "property" } as const;

/** An `INVARIANT`, or all conjuncts of a `PROPERTY` that belong to one part. */
export interface TlaClaim {
  /** How the searches treat it. */
  readonly kind: (typeof KINDS)[ClaimPart] | "always possible";
  readonly section: "INVARIANT" | "PROPERTY";
  readonly part: ClaimPart;
  readonly name: string;
  readonly doc: string | undefined;
  readonly span: Span;
  readonly conjuncts: readonly Conjunct[];
}

/** Returns the invariants, then the parts of each property, in the order of the configuration. */
export function claimsOf(evaluator: Evaluator): readonly TlaClaim[] {
  const { invariants, properties, constraints, actionConstraints, goal } = evaluator.spec;
  if (goal !== undefined) {
    const claim = claimOf(goal, "PROPERTY", "liveness", [{ term: evaluator.term(goal.expr), bindings: [] }]);
    return [{ ...claim, kind: "always possible" }];
  }
  for (const each of constraints) termAtMost(evaluator, each, Level.state, "CONSTRAINT");
  for (const each of actionConstraints) termAtMost(evaluator, each, Level.action, "ACTION_CONSTRAINT");
  if (evaluator.spec.view !== undefined) termAtMost(evaluator, evaluator.spec.view, Level.state, "VIEW");
  const ofStates = invariants.map((each) => {
    const term = termAtMost(evaluator, each, Level.state, "INVARIANT");
    return claimOf(each, "INVARIANT", "always", [{ term, bindings: [] }]);
  });
  return [...ofStates, ...properties.flatMap((each) => splitProperty(evaluator, each))];
}

function splitProperty(evaluator: Evaluator, property: Named): readonly TlaClaim[] {
  const parts: Record<ClaimPart, Conjunct[]> = { initial: [], always: [], step: [], liveness: [] };
  for (const conjunct of conjunctsOf(evaluator, { term: evaluator.term(property.expr), bindings: [] })) {
    const { term, bindings } = conjunct;
    const level = evaluator.level(term);
    const operand = alwaysOperand(term);
    if (level <= Level.state) parts.initial.push(conjunct);
    else if (level === Level.action) throw new Refusal(errors.actionAsConjunct(term.expr.span, property.name));
    else if (term.expr.kind === "unsupported") throw new Refusal(errors.unsupported(term.expr.span, term.expr.what));
    else if (operand === undefined) parts.liveness.push(conjunct);
    else if (evaluator.level(operand) <= Level.state) parts.always.push({ term: operand, bindings });
    else if (unfolded(evaluator, operand).expr.kind === "box") parts.step.push({ term: operand, bindings });
    else parts.liveness.push(conjunct);
  }
  const found = PARTS.filter((part) => parts[part].length > 0);
  // A property without conjuncts, like `\A i \in {} : F`, is true. It is still reported.
  return (found.length > 0 ? found : ["always" as const]).map((part) =>
    claimOf(property, "PROPERTY", part, parts[part]),
  );
}

function claimOf(
  { name, doc, span }: Named,
  section: TlaClaim["section"],
  part: ClaimPart,
  conjuncts: readonly Conjunct[],
): TlaClaim {
  return { kind: KINDS[part], section, part, name, doc, span, conjuncts };
}
