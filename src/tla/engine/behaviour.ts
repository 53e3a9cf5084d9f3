import type { Span } from "../../core/base/source.js";
import type { Named } from "../core.js";
import { type Evaluator, Level, part, type Term } from "../evaluate/index.js";
import * as errors from "./errors.js";
import { alwaysOperand, type Conjunct, conjunctsOf, Refusal, unfolded } from "./terms.js";

/** `SPECIFICATION` taken apart, or `INIT` and `NEXT`. */
export interface Behaviour {
  /** The conjuncts of the initial predicate. */
  readonly initial: readonly Term[];
  /** The next-state action, with the name of a disjunct that calls no definition. */
  readonly next: { readonly term: Term; readonly name: string; readonly span: Span };
  /** The `v` of `[][Next]_v`. */
  readonly subscript?: Term | undefined;
  /** All other conjuncts, usually fairness. */
  readonly temporal: readonly Conjunct[];
}

export function behaviourOf(evaluator: Evaluator): Behaviour | undefined {
  const { specification, init, next } = evaluator.spec;
  if (specification !== undefined) return splitSpecification(evaluator, specification);
  if (init === undefined || next === undefined) return undefined;
  return {
    initial: [termAtMost(evaluator, init, Level.state, "INIT")],
    next: { term: termAtMost(evaluator, next, Level.action, "NEXT"), name: next.name, span: next.span },
    temporal: [],
  };
}

/** Returns the term of a name in a section. Refuses it if its level is too high once all names are substituted. */
export function termAtMost(evaluator: Evaluator, named: Named, level: number, section: string): Term {
  const term = evaluator.term(named.expr);
  const found = evaluator.level(term);
  if (found > level) throw new Refusal(errors.wrongLevel(named, section, found, level));
  return term;
}

function splitSpecification(evaluator: Evaluator, specification: Named): Behaviour | undefined {
  const initial: Term[] = [];
  const actions: Term[] = [];
  const temporal: Conjunct[] = [];
  let subscript: Term | undefined;
  for (const conjunct of conjunctsOf(evaluator, { term: evaluator.term(specification.expr), bindings: [] })) {
    const { term } = conjunct;
    const level = evaluator.level(term);
    const operand = alwaysOperand(term);
    const box = operand && unfolded(evaluator, operand);
    if (box?.expr.kind === "box") subscript = part(box, box.expr.subscript);
    if (level <= Level.state) initial.push(term);
    else if (level === Level.action) throw new Refusal(errors.actionAsConjunct(term.expr.span, specification.name));
    else if (term.expr.kind === "unsupported") throw new Refusal(errors.unsupported(term.expr.span, term.expr.what));
    else if (box?.expr.kind === "box") actions.push(part(box, box.expr.action));
    else if (box !== undefined && evaluator.level(box) <= Level.state)
      throw new Refusal(errors.invariantInSpecification(term.expr.span));
    else temporal.push(conjunct);
  }
  const [term, second] = actions;
  if (term === undefined) throw new Refusal(errors.missingInSpecification(specification, "next-state action"));
  if (second !== undefined) throw new Refusal(errors.secondNext(second.expr.span, term.expr.span));
  const { variables, invariants, properties } = evaluator.spec;
  if (initial.length + variables.length + invariants.length + properties.length === 0) return undefined;
  if (initial.length === 0) throw new Refusal(errors.missingInSpecification(specification, "initial predicate"));
  return { initial, next: { term, name: specification.name, span: term.expr.span }, subscript, temporal };
}
