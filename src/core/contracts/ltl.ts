import { present } from "../base/present.js";
/*
 * Temporal formulas in negation normal form, built from literals by `and`, `or`, `until` and its dual `release`. Equal
 * formulas have the same number. `always p` is `false release p`; `eventually p` is `true until p`.
 *
 * Behaviours have no stuttering steps, but a behaviour that stops repeats its last state forever. There no step is
 * taken, and a literal about a step has the value `isTrueOnStutter`. As in TLA+, where `[]` applies to `[A]_v` and `<>`
 * to `<A>_v`, this value depends on the operator directly above: `always` and the left side of `until` allow that no
 * step is taken; `eventually` and the right side of `until` require a step. In an operand with `taken`, a literal
 * is evaluated on the stuttering step instead, and no operator changes that.
 */

/** The number of a formula in its `Formulas`. */
export type Formula = number;

export type FormulaNode =
  | { readonly kind: "true" | "false" }
  | Literal
  | { readonly kind: "and" | "or" | "until" | "release"; readonly left: Formula; readonly right: Formula };

/** An atomic predicate of a state or a step, or its negation. */
export interface Literal {
  readonly kind: "literal";
  readonly about: "state" | "step";
  readonly atom: number;
  readonly isNegated: boolean;
  /** Value of a step predicate where no step is taken. The operator directly above the literal sets it. */
  readonly isTrueOnStutter: boolean | undefined;
  /** If true, `isTrueOnStutter` stays undefined, and the predicate is evaluated on the step from a state to itself. */
  readonly isEvaluatedOnStutter?: true;
}

export class Formulas {
  readonly #nodes: FormulaNode[] = [];
  readonly #numbers = new Map<string, Formula>();
  readonly #negations = new Map<Formula, Formula>();
  /** The atoms of the literals that are evaluated on the stuttering step. */
  readonly stutterAtoms = new Set<number>();
  readonly true = this.#intern({ kind: "true" });
  readonly false = this.#intern({ kind: "false" });

  node(formula: Formula): FormulaNode {
    return present(this.#nodes[formula]);
  }

  literal(about: Literal["about"], atom: number): Formula {
    return this.#intern({ kind: "literal", about, atom, isNegated: false, isTrueOnStutter: undefined });
  }

  evaluatedOnStutter(atom: number): Formula {
    this.stutterAtoms.add(atom);
    const literal = { kind: "literal", about: "step", atom, isNegated: false, isTrueOnStutter: undefined } as const;
    return this.#intern({ ...literal, isEvaluatedOnStutter: true });
  }

  constant(isTrue: boolean): Formula {
    return isTrue ? this.true : this.false;
  }

  not(formula: Formula): Formula {
    const existing = this.#negations.get(formula);
    if (existing !== undefined) return existing;
    const negation = this.#negate(this.node(formula));
    this.#negations.set(formula, negation);
    this.#negations.set(negation, formula);
    return negation;
  }

  #negate(node: FormulaNode): Formula {
    switch (node.kind) {
      case "true":
        return this.false;
      case "false":
        return this.true;
      case "literal": {
        const isTrueOnStutter = node.isTrueOnStutter === undefined ? undefined : !node.isTrueOnStutter;
        return this.#intern({ ...node, isNegated: !node.isNegated, isTrueOnStutter });
      }
      case "and":
        return this.or(this.not(node.left), this.not(node.right));
      case "or":
        return this.and(this.not(node.left), this.not(node.right));
      case "until":
        return this.#release(this.not(node.left), this.not(node.right));
      case "release":
        return this.#until(this.not(node.left), this.not(node.right));
    }
  }

  and(left: Formula, right: Formula): Formula {
    if (left === this.false || right === this.false || left === this.not(right)) return this.false;
    if (left === this.true || left === right) return right;
    return right === this.true ? left : this.#intern({ kind: "and", left, right });
  }

  or(left: Formula, right: Formula): Formula {
    if (left === this.true || right === this.true || left === this.not(right)) return this.true;
    if (left === this.false || left === right) return right;
    return right === this.false ? left : this.#intern({ kind: "or", left, right });
  }

  implies(left: Formula, right: Formula): Formula {
    return this.or(this.not(left), right);
  }

  iff(left: Formula, right: Formula): Formula {
    return this.and(this.implies(left, right), this.implies(right, left));
  }

  always(operand: Formula): Formula {
    return this.#release(this.false, this.withStutterValue(operand, true));
  }

  eventually(operand: Formula): Formula {
    return this.#until(this.true, this.withStutterValue(operand, false));
  }

  until(left: Formula, right: Formula): Formula {
    return this.#until(this.withStutterValue(left, true), this.withStutterValue(right, false));
  }

  leadsTo(left: Formula, right: Formula): Formula {
    return this.always(this.implies(left, this.eventually(right)));
  }

  /** Sets the stutter value of the literals about steps that have no temporal operator above them. */
  withStutterValue(formula: Formula, isTrueOnStutter: boolean): Formula {
    const node = this.node(formula);
    if (node.kind === "literal" && node.about === "step" && node.isTrueOnStutter === undefined) {
      return node.isEvaluatedOnStutter ? formula : this.#intern({ ...node, isTrueOnStutter });
    }
    if (node.kind !== "and" && node.kind !== "or") return formula;
    const left = this.withStutterValue(node.left, isTrueOnStutter);
    return this[node.kind](left, this.withStutterValue(node.right, isTrueOnStutter));
  }

  #until(left: Formula, right: Formula): Formula {
    if (right === this.true || right === this.false || left === this.false) return right;
    const inner = this.node(right);
    if (inner.kind === "until" && inner.left === left) return right;
    return this.#intern({ kind: "until", left, right });
  }

  #release(left: Formula, right: Formula): Formula {
    if (right === this.true || right === this.false || left === this.true) return right;
    const inner = this.node(right);
    if (inner.kind === "release" && inner.left === left) return right;
    return this.#intern({ kind: "release", left, right });
  }

  #intern(node: FormulaNode): Formula {
    return this.#numbers.getOrInsertComputed(JSON.stringify(node), () => this.#nodes.push(node) - 1);
  }
}
