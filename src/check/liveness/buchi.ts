import type { Formula, Formulas, Literal } from "../../core/contracts/ltl.js";

/*
 * Translates a formula into an automaton that accepts the behaviours that satisfy it: the tableau of Gerth, Peled,
 * Vardi and Wolper ("Simple on-the-fly automatic verification of linear temporal logic", PSTV 1995), with the promises
 * of Couvreur ("On-the-fly verification of linear temporal logic", FM 1999) for acceptance.
 *
 * A node is one alternative to make a set of formulas true: the literals that must be true here, and the formulas that
 * must be true from the next position on. An `until` whose right side is postponed is a promise of the node. For each
 * `until`, an accepted run visits infinitely many nodes that do not postpone it.
 *
 * A predicate may have an error in the states that an earlier part of the formula rules out. So a node lists its
 * literals in the order of the text, and the right side of an `or` is an alternative only if the left side is false.
 */

export interface Automaton {
  readonly initial: readonly number[];
  readonly nodes: readonly AutomatonNode[];
  /** For each `until`, which nodes are in its acceptance set. A run must visit each set infinitely often. */
  readonly acceptance: readonly (readonly boolean[])[];
}

export interface AutomatonNode {
  readonly states: readonly Literal[];
  /** Literals that must be true of the next step, or of stuttering forever. */
  readonly steps: readonly Literal[];
  readonly next: readonly number[];
  /** True if the automaton accepts every behaviour that reaches the node, however it continues. */
  readonly isFinal: boolean;
}

/** One alternative to make formulas true. Sets of formulas other than the literals are in ascending order. */
interface Alternative {
  readonly literals: readonly Formula[];
  readonly next: readonly Formula[];
  readonly promises: readonly Formula[];
}

export class AutomatonTooLarge extends Error {
  constructor() {
    super("its automaton is too large, because it has too many temporal operators");
    this.name = "AutomatonTooLarge";
  }
}

/** @throws AutomatonTooLarge after about `maxEffort` expansions of formulas */
export function automatonOf(formula: Formula, formulas: Formulas, maxEffort = Number.POSITIVE_INFINITY): Automaton {
  let effort = 0;
  const spend = (more: number): void => {
    effort += more;
    if (effort > maxEffort) throw new AutomatonTooLarge();
  };
  const alternatives: Alternative[] = [];
  const known = new Map<string, number>();
  const numbersOf = (obligations: readonly Formula[]): number[] =>
    coverOf(obligations, formulas, spend).map((branch) =>
      known.getOrInsertComputed(keyOf(branch), () => alternatives.push(branch) - 1),
    );
  const covers = new Map<string, readonly number[]>();
  const initial = numbersOf([formula]);
  const nodes: AutomatonNode[] = [];
  for (const branch of alternatives) {
    const next = covers.getOrInsertComputed(branch.next.join(), () => numbersOf(branch.next));
    const literals = branch.literals.map((each) => literalOf(each, formulas));
    nodes.push({
      states: literals.filter(({ about }) => about === "state"),
      steps: literals.filter(({ about }) => about === "step"),
      next,
      isFinal: branch.next.length === 0 && literals.every(({ about }) => about === "state"),
    });
  }
  const promised = new Set(alternatives.flatMap(({ promises }) => promises));
  const acceptance = [...promised].map((until) => alternatives.map(({ promises }) => !promises.includes(until)));
  return { initial, nodes, acceptance };
}

/** Returns the alternatives to make all these formulas true, without those that demand more than another one. */
function coverOf(obligations: readonly Formula[], formulas: Formulas, spend: (effort: number) => void): Alternative[] {
  const found = new Map<string, Alternative>();
  const open: Partial[] = [new Partial(obligations)];
  for (let partial = open.pop(); partial !== undefined; partial = open.pop()) {
    spend(1);
    const formula = partial.todo.pop();
    if (formula === undefined) {
      const branch = partial.alternative();
      found.set(keyOf(branch), branch);
    } else open.push(...expand(partial, formula, formulas));
  }
  const branches = [...found.values()];
  spend(branches.length ** 2 / 16);
  return branches.filter((branch) => !branches.some((other) => other !== branch && demandsLess(other, branch)));
}

function expand(partial: Partial, formula: Formula, formulas: Formulas): Partial[] {
  if (partial.done.has(formula)) return [partial];
  partial.done.add(formula);
  const node = formulas.node(formula);
  switch (node.kind) {
    case "true":
      return [partial];
    case "false":
      return [];
    case "literal":
      if (partial.literals.has(formulas.not(formula))) return [];
      partial.literals.add(formula);
      return [partial];
    case "and":
      partial.todo.push(node.right, node.left);
      return [partial];
    case "or":
      return [partial.copy().and(node.right).unless(node.left, formulas), partial.and(node.left)];
    case "until": {
      const postponed = partial.copy().postponing(formula).and(node.left);
      return [
        node.left === formulas.true ? postponed : postponed.unless(node.right, formulas),
        partial.and(node.right),
      ];
    }
    case "release":
      if (node.left === formulas.false) return [partial.later(formula).and(node.right)];
      return [partial.copy().later(formula).and(node.right), partial.and(node.left).and(node.right)];
  }
}

class Partial {
  readonly todo: Formula[];
  readonly done: Set<Formula>;
  readonly literals: Set<Formula>;
  readonly #next: Set<Formula>;
  readonly #promises: Set<Formula>;

  constructor(todo: readonly Formula[], from?: Partial) {
    this.todo = [...todo];
    this.done = new Set(from?.done);
    this.literals = new Set(from?.literals);
    this.#next = new Set(from === undefined ? [] : from.#next);
    this.#promises = new Set(from === undefined ? [] : from.#promises);
  }

  copy(): Partial {
    return new Partial(this.todo, this);
  }

  and(formula: Formula): this {
    this.todo.push(formula);
    return this;
  }

  /** Demands first that a formula is false, if it is a predicate of states. */
  unless(formula: Formula, formulas: Formulas): this {
    const node = formulas.node(formula);
    return node.kind === "literal" && node.about === "state" ? this.and(formulas.not(formula)) : this;
  }

  later(formula: Formula): this {
    this.#next.add(formula);
    return this;
  }

  postponing(until: Formula): this {
    this.#promises.add(until);
    return this.later(until);
  }

  alternative(): Alternative {
    return { literals: [...this.literals], next: sorted(this.#next), promises: sorted(this.#promises) };
  }
}

function demandsLess(less: Alternative, more: Alternative): boolean {
  return (
    isSubset(less.literals, more.literals) && isSubset(less.next, more.next) && isSubset(less.promises, more.promises)
  );
}

function isSubset(small: readonly Formula[], large: readonly Formula[]): boolean {
  return small.every((each) => large.includes(each));
}

function sorted(formulas: Iterable<Formula>): readonly Formula[] {
  return [...formulas].sort((left, right) => left - right);
}

function keyOf({ literals, next, promises }: Alternative): string {
  return `${sorted(literals).join()} ${next.join()} ${promises.join()}`;
}

function literalOf(formula: Formula, formulas: Formulas): Literal {
  const node = formulas.node(formula);
  if (node.kind !== "literal") throw new Error("internal error: a literal that is none");
  return node;
}
