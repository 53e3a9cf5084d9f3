import { ORDERS } from "../../core/base/channel-order.js";
import { present } from "../../core/base/present.js";
import type { Span } from "../../core/base/source.js";
import { excerptOf } from "../../core/contracts/outline.js";
import { transposition } from "../../core/contracts/permutations.js";
import type { Block, Claim, Expr, Model, Refinement, Statement, Type } from "../../core/model/ir.js";
import { initialExprOf, membersOf, type Program } from "../../core/model/program/program.js";
import { fairnessExprsOf } from "../../core/model/steps.js";
import { sizeOf } from "../../core/model/values/domain.js";
import { permute, symmetricIn } from "../../core/model/values/permute.js";
import { same, setOfSorted, type Value } from "../../core/model/values/value.js";
import { childrenOf, eachChild, ownExpressions, statementsIn } from "../../core/model/visit.js";
import { type EvaluatedParts, eagerModel, mayHideError } from "./eager-evaluation.js";
import { isEquivariant } from "./expression-order.js";
import { type OrderDependence, whyOrderMatters } from "./loop-order.js";
import { needsLabelling, type StateSymmetry } from "./orbits.js";

/*
 * Finds places where the order of symmetric values matters, so that one state cannot stand for its orbit:
 *
 * - a constant or a set of processes that a permutation changes
 * - an expression that shows the order (expression-order.ts)
 * - a `for` whose iterations depend on each other (loop-order.ts)
 * - the messages of a channel that is not `fifo`, which are read in the canonical order of values
 * - a set that is too large for eager evaluation (eager-evaluation.ts)
 *
 * A spec with such a place is searched without reduction.
 */

/** Returns the reason why states cannot stand for their orbits, as a clause; undefined if they can. */
export function obstacleTo(symmetry: StateSymmetry, evaluated: EvaluatedParts): string | undefined {
  return (
    findFixedValue(symmetry, evaluated.program) ?? new ObstacleFinder(evaluated).find() ?? tooManyMembers(symmetry)
  );
}

/** The same for the abstract spec of a refinement. Its errors only leave out steps, so no search would find them. */
export function obstacleInAbstract(
  symmetry: StateSymmetry,
  { kind, name }: Claim,
  program: Program,
  { hasSymmetricValues }: EvaluatedParts,
): string | undefined {
  const model = { ...program.model, constraints: [], done: undefined };
  const evaluated = { program: { ...program, model }, claims: [], hasFairness: kind === "refines", hasSymmetricValues };
  const obstacle = findFixedValue(symmetry, program) ?? new ObstacleFinder(evaluated).find();
  if (obstacle !== undefined) return `in ${name}, ${obstacle}`;
  return eagerModel(evaluated) && `an error in ${name} may depend on the order of its values`;
}

/** Each step takes time for every member, and the depth of the labelling search is at most their number. */
const MAX_MEMBERS = 1000;

function tooManyMembers(symmetry: StateSymmetry): string | undefined {
  const members = symmetry.types.reduce((sum, { size }) => sum + size, 0);
  return needsLabelling(symmetry) && members > MAX_MEMBERS ? `${members} values are too many to order` : undefined;
}

/** Finds a constant or a set of processes that some permutation changes. */
function findFixedValue(symmetry: StateSymmetry, program: Program): string | undefined {
  const { model, constants } = program;
  const isFixed = (value: Value, type: Type): boolean =>
    symmetry.types.every((symmetric) =>
      Array.from({ length: symmetric.size - 1 }, (_, member) => transposition(symmetric, 0, member + 1)).every((by) =>
        same(permute(value, type, by), value),
      ),
    );
  const constant = model.constants.find(({ type }, index) => !isFixed(present(constants[index]), type));
  if (constant !== undefined) return `the constant ${constant.name} distinguishes its values`;
  const process = model.processes.find(
    ({ set }, index) => set !== undefined && !isFixed(setOfSorted(membersOf(index, program)), set.type),
  );
  return process && `the members of ${process.name} distinguish its values`;
}

const MAX_EVALUATIONS = 10_000;

/** A permutation may reorder the branches of these statements, but it keeps the set of branches. */
const UNORDERED_STATEMENTS = new Set<Statement["kind"]>([
  ...(["assign", "when", "assert", "let", "if", "match", "goto"] as const),
  ...(["either", "pick", "send", "receive"] as const),
]);

class ObstacleFinder {
  readonly #evaluated: EvaluatedParts;
  readonly #program: Program;
  readonly #hasSymmetricValues: (type: Type) => boolean;
  readonly #definitions = new Set<number>();
  readonly #choiceCounts = new Map<Expr, number>();
  #found: string | undefined;

  constructor(evaluated: EvaluatedParts) {
    this.#evaluated = evaluated;
    this.#program = evaluated.program;
    this.#hasSymmetricValues = evaluated.hasSymmetricValues;
  }

  find(): string | undefined {
    const { model } = this.#program;
    for (const each of model.initialisations) this.#visitExpr(initialExprOf(each));
    this.#visitBlock(model.init);
    for (const { parameters, body } of model.actions.filter(({ isTick }) => !isTick)) {
      for (const { set } of parameters) this.#visitExpr(set);
      this.#visitBlock(body);
    }
    for (const { labels } of model.processes) for (const { body } of labels) this.#visitBlock(body);
    for (const claim of this.#evaluated.claims) {
      const { predicate, refinement } = present(model.claims[claim]);
      if (refinement !== undefined) this.#visitMapping(refinement);
      this.#visitExpr(predicate);
    }
    for (const expr of this.#evaluated.hasFairness ? fairnessExprsOf(model) : []) this.#visitExpr(expr);
    for (const { predicate } of model.constraints) this.#visitExpr(predicate);
    this.#visitExpr(model.done);
    return this.#found;
  }

  /** The messages of an unordered abstract channel are in canonical order. Only another such channel keeps that. */
  #visitMapping({ abstract, parts }: Refinement): void {
    for (const [slot, { value }] of parts.entries()) {
      if (!this.#isUnorderedSlot(slot, abstract)) this.#visitExpr(value);
      else if (!this.#isUnordered(value.kind === "check" ? value.operand : value))
        this.#add(value.span, (text) => `${text} gives the messages of an unordered channel an order`);
    }
  }

  #visitBlock(block: Block): void {
    for (const statement of statementsIn(block)) {
      for (const expr of ownExpressions(statement)) this.#visitExpr(expr);
      if (statement.kind !== "for") {
        if (!UNORDERED_STATEMENTS.has(statement.kind)) this.#addOrdered(statement.span);
        continue;
      }
      if (!statement.binders.some(({ set }) => this.#hasSymmetricValues(set.type))) continue;
      const dependence = whyOrderMatters(statement, this.#program);
      if (dependence !== undefined) this.#add(statement.span, (text) => this.#orderText(text, dependence));
    }
  }

  #visitExpr(expr: Expr | undefined): void {
    if (expr === undefined || this.#found !== undefined) return;
    const mailboxes = this.#unorderedMailboxesIn(expr);
    if (mailboxes !== undefined) {
      for (const each of mailboxes) this.#visitKey(each);
      return;
    }
    this.#checkNode(expr);
    eachChild(expr, (child) => this.#visitExpr(child));
  }

  #checkNode(expr: Expr): void {
    if (!isEquivariant(expr, this.#hasSymmetricValues)) this.#addOrdered(expr.span);
    switch (expr.kind) {
      case "quantifier":
        if (this.#countChoices(expr) <= MAX_EVALUATIONS) return;
        this.#add(expr.span, (text) => `${text} may stop before an error, and has too many elements to try all`);
        return;
      case "variable":
        if (!this.#isUnordered(expr)) return;
        this.#add(
          expr.span,
          (text) => `the messages of ${text} are read in their order (\`range\` gives them without one)`,
        );
        return;
      case "call":
      case "recursiveCall":
        if (this.#definitions.has(expr.definition)) return;
        this.#definitions.add(expr.definition);
        this.#visitExpr(present(this.#program.model.definitions[expr.definition]).body);
        return;
      default:
    }
  }

  /** Returns an upper bound for the choices that eager evaluation makes, as far as the text shows. */
  #countChoices(expr: Expr): number {
    const count = this.#choiceCounts.get(expr);
    if (count !== undefined) return count;
    const { definitions } = this.#program.model;
    let maximum = expr.kind === "call" ? this.#countChoices(present(definitions[expr.definition]).body) : 1;
    for (const child of childrenOf(expr)) maximum = Math.max(maximum, this.#countChoices(child));
    if (expr.kind === "quantifier" && mayHideError(expr, this.#evaluated)) {
      for (const { set, patterns } of expr.binders) maximum *= this.#countElements(set) ** patterns.length;
    }
    this.#choiceCounts.set(expr, maximum);
    return maximum;
  }

  /** Returns the number of elements of a set that does not depend on the state; 1 for other sets, which are small. */
  #countElements(set: Expr): number {
    switch (set.kind) {
      case "domain":
        return sizeOf(set.of);
      case "filter":
        return this.#countElements(set.binder.set);
      case "call":
        return this.#countElements(present(this.#program.model.definitions[set.definition]).body);
      case "builtin": {
        const [of] = set.arguments;
        return set.name === "powerset" && of?.kind === "domain" ? 2 ** sizeOf(of.of) : 1;
      }
      default:
        return 1;
    }
  }

  /** Returns mailboxes whose order does not matter: only their length, messages or equality is used. */
  #unorderedMailboxesIn(expr: Expr): readonly Expr[] | undefined {
    const only = (...operands: readonly Expr[]): readonly Expr[] | undefined => {
      const unordered = operands.filter((operand) => !(operand.kind === "seq" && operand.elements.length === 0));
      return unordered.length > 0 && unordered.every((operand) => this.#isMailbox(operand)) ? unordered : undefined;
    };
    if (expr.kind === "equal") return only(expr.left, expr.right);
    if (expr.kind === "builtin" && ["len", "range", "domain"].includes(expr.name)) return only(...expr.arguments);
    return undefined;
  }

  #isMailbox(expr: Expr): boolean {
    if (expr.kind === "prime") return this.#isMailbox(expr.operand);
    return expr.kind === "apply" ? this.#isUnordered(expr.target) : expr.type.kind === "seq" && this.#isUnordered(expr);
  }

  /** True for a channel whose messages are in canonical order and contain symmetric values. */
  #isUnordered(expr: Expr): boolean {
    if (expr.kind === "prime") return this.#isUnordered(expr.operand);
    return expr.kind === "variable" && this.#isUnorderedSlot(expr.slot, this.#program.model);
  }

  #isUnorderedSlot(slot: number, { variables, channels }: Model): boolean {
    const { role } = present(variables[slot]);
    if (role.kind !== "channel") return false;
    const { order, message } = present(channels[role.channel]);
    // `receive` is among the `UNORDERED_STATEMENTS`. That would be false with an order that compares messages.
    order satisfies "unordered" | "fifo";
    return ORDERS[order].isSorted && this.#hasSymmetricValues(message);
  }

  #visitKey(mailbox: Expr): void {
    if (mailbox.kind === "prime") this.#visitKey(mailbox.operand);
    if (mailbox.kind === "apply") this.#visitExpr(mailbox.key);
  }

  /** Says what makes the order of the iterations matter, and how to avoid it. */
  #orderText(text: string, dependence: OrderDependence): string {
    switch (dependence.kind) {
      case "pattern":
        return `${text} has no name for the whole value of each iteration`;
      case "exit":
        return `an iteration of ${text} may end it early at ${this.#text(dependence.at)}`;
      case "shared":
        return [
          `the iterations of ${text} share ${this.#text(dependence.at)}, so their order matters`,
          "(keep its old value with `let` before it)",
        ].join(" ");
    }
  }

  #addOrdered(span: Span): void {
    this.#add(span, (text) => `${text} may depend on the order of its values`);
  }

  #add(span: Span, clause: (text: string) => string): void {
    this.#found ??= clause(this.#text(span));
  }

  #text(span: Span): string {
    return `\`${excerptOf(span, this.#program.model)}\``;
  }
}

/**
 * Returns the sites of claims inside a quantifier over symmetric values that may stop early. Whether these have a
 * witness may depend on the order of the values. A `forall` that is true visits all elements.
 */
export function orderDependentSites({ claims, definitions }: Model): ReadonlySet<number> {
  const found = new Set<number>();
  const entered = new Set<number>();
  const visit = (expr: Expr, isTrue: boolean, mayStop: boolean): void => {
    if ("site" in expr && expr.site !== undefined && mayStop) found.add(expr.site);
    switch (expr.kind) {
      case "and":
        visit(expr.left, isTrue, mayStop);
        visit(expr.right, isTrue, mayStop);
        return;
      case "implies":
        visit(expr.left, false, mayStop);
        visit(expr.right, isTrue, mayStop);
        return;
      case "quantifier": {
        for (const { set } of expr.binders) visit(set, false, mayStop);
        const isExhaustive = isTrue && expr.quantifier === "forall";
        const isOrdered = expr.binders.some(({ set }) => symmetricIn(set.type).size > 0);
        visit(expr.body, isExhaustive, mayStop || (isOrdered && !isExhaustive));
        return;
      }
      case "let":
        visit(expr.value, false, mayStop);
        visit(expr.body, isTrue, mayStop);
        return;
      case "call":
        for (const argument of expr.arguments) visit(argument, false, mayStop);
        visit(present(definitions[expr.definition]).body, isTrue, mayStop);
        return;
      case "recursiveCall":
        for (const argument of expr.arguments) visit(argument, false, mayStop);
        if (entered.has(expr.definition)) return;
        // One visit with the worst context stands for all calls.
        entered.add(expr.definition);
        visit(present(definitions[expr.definition]).body, false, true);
        return;
      default:
        eachChild(expr, (child) => visit(child, false, mayStop));
    }
  };
  for (const { kind, predicate } of claims) {
    if (predicate !== undefined) visit(predicate, kind === "invariant" || kind === "step invariant", false);
  }
  return found;
}

/*
 * Checkpoints of everystep 0.1.0 may not say whether their states stand for orbits. That release considered all claims
 * and definitions, and visited every state if an error could depend on the order of symmetric values.
 */

/** True if everystep 0.1.0 searched orbits of the program. */
export function isReducedInFirstRelease(
  symmetry: StateSymmetry,
  { program, hasSymmetricValues }: EvaluatedParts,
): boolean {
  const { model } = program;
  const bodies = model.definitions.map(
    ({ name, body, span }): Claim => ({ kind: "invariant", name, doc: undefined, predicate: body, span }),
  );
  const claims = [...model.claims, ...bodies];
  const evaluated = claims.flatMap(({ kind }, index) => (EVALUATED.has(kind) ? [index] : []));
  const all = { program: { ...program, model: { ...model, claims } }, claims: evaluated, hasSymmetricValues };
  return !needsLabelling(symmetry) && eagerModel(all) === undefined && obstacleTo(symmetry, all) === undefined;
}

const EVALUATED: ReadonlySet<string> = new Set(["invariant", "inductive invariant", "reachable"]);
