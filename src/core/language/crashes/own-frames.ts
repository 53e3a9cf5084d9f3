import { present } from "../../base/present.js";
import { unlessThrown } from "../../base/unless-thrown.js";
import { catchFault, EvaluationFault } from "../../contracts/transition-system.js";
import { matches } from "../../interpreter/semantics/binders.js";
import { evaluate } from "../../interpreter/semantics/expressions.js";
import { Frame } from "../../interpreter/semantics/frame.js";
import { elementsIn, iterate } from "../../interpreter/semantics/sets.js";
import { crashIn } from "../../model/crashes.js";
import type { Binder, Block, Expr, Pattern, Statement } from "../../model/ir.js";
import { membersOf, type Program } from "../../model/program/program.js";
import { toDatum } from "../../model/values/datum.js";
import type { Value } from "../../model/values/value.js";
import { bindingsOf, blocksOf, childrenOf, hasPart, ownExpressions } from "../../model/visit.js";

/**
 * False only if constants show that each `on crash` reads the calls and loops of other members alone. Release 0.6.0
 * blanked only those of the crashing member too early, so it gave such a spec the same states.
 */
export function mayReadOwnFrames(program: Program): boolean {
  return program.model.processes.some(({ parameter, labels }, process) => {
    const crashes = labels.map(({ body }) => crashIn(body));
    const members = parameter === undefined ? [undefined] : membersOf(process, program);
    return members.some((member) => {
      const reads = new OwnReads(new Frame(program, []), process, member);
      if (parameter !== undefined) reads.bind({ kind: "binding", binding: parameter }, member);
      return crashes.some((block) => reads.mayBeInBlock(block));
    });
  });
}

/** The most elements of a binder that are tried. */
const MAX_CASES = 32;

class OwnReads {
  /** The names that have a constant value in the frame. */
  readonly #known = new Set<number>();

  constructor(
    readonly frame: Frame,
    readonly process: number,
    readonly member: Value | undefined,
  ) {}

  bind(pattern: Pattern, value: Value | undefined): void {
    const isKnown = value !== undefined && pattern.kind === "binding" && matches(pattern, value, this.frame);
    for (const { number } of bindingsOf(pattern)) this.#known[isKnown ? "add" : "delete"](number);
  }

  mayBeInBlock(block: Block): boolean {
    for (const statement of block) {
      if (ownExpressions(statement).some((expr) => this.#mayBeIn(expr)) || this.#mayBeInside(statement)) return true;
      if (statement.kind === "let") this.bind(statement.pattern, this.#valueOf(statement.value));
      if (statement.kind === "when" && this.#isFalse(statement.condition)) return false;
    }
    return false;
  }

  #mayBeInside(statement: Statement): boolean {
    if (statement.kind === "for" || statement.kind === "pick")
      return this.#mayBeInCases(statement.binders, () => this.mayBeInBlock(statement.body));
    const blocks =
      statement.kind === "if" && this.#isFalse(statement.condition) ? [statement.else] : blocksOf(statement);
    return blocks.some((block) => this.mayBeInBlock(block));
  }

  #mayBeInCases([binder, ...later]: readonly Binder[], mayBeInBody: () => boolean): boolean {
    if (binder === undefined) return mayBeInBody();
    if (this.#mayBeIn(binder.set)) return true;
    const values = this.#candidatesIn(binder.set);
    const mayRead = ([pattern, ...rest]: readonly Pattern[]): boolean =>
      pattern === undefined
        ? this.#mayBeInCases(later, mayBeInBody)
        : values.some((value) => this.#with(pattern, value, () => mayRead(rest)));
    return mayRead(binder.patterns);
  }

  #with(pattern: Pattern, value: Value | undefined, test: () => boolean): boolean {
    this.bind(pattern, value);
    const result = test();
    this.bind(pattern, undefined);
    return result;
  }

  /** Returns at least the elements of a set. Undefined stands for any value. */
  #candidatesIn(set: Expr): readonly (Value | undefined)[] {
    if (set.kind === "filter" && set.binder.patterns.length === 1) {
      const pattern = present(set.binder.patterns[0]);
      const mayPass = (): boolean => !this.#isFalse(set.predicate);
      return this.#candidatesIn(set.binder.set).filter((value) => this.#with(pattern, value, mayPass));
    }
    if (set.type.kind !== "set" || !this.#isConstant(set)) return [undefined];
    const list = (): readonly (Value | undefined)[] => {
      const values: Value[] = [];
      for (const value of iterate(elementsIn(set, this.frame))) if (values.push(value) > MAX_CASES) return [undefined];
      return values;
    };
    return catchFault(list, () => [undefined]);
  }

  #mayBeIn(expr: Expr): boolean {
    const { definitions } = this.frame.program.model;
    const isRead = (part: Expr): boolean => this.#isCell(part) || part.kind === "enabled";
    if (!hasPart(expr, definitions, isRead)) return false;
    if (isRead(expr) || expr.kind === "recursiveCall") return true;
    if (expr.kind === "apply" && this.#isCell(expr.target)) return this.#mayBeMember(expr.key);
    if (expr.kind === "let") return this.#mayBeInScope([expr.pattern], [expr.value], expr.body);
    if (expr.kind === "call") {
      const { parameters, body, result } = present(definitions[expr.definition]);
      const patterns = parameters.map((binding): Pattern => ({ kind: "binding", binding }));
      return result !== undefined || this.#mayBeInScope(patterns, expr.arguments, body);
    }
    return this.#mayBeInParts(expr);
  }

  /** Skips the parts that constants keep from being evaluated. */
  #mayBeInParts(expr: Expr): boolean {
    const inCases = (binders: readonly Binder[], body: Expr) => this.#mayBeInCases(binders, () => this.#mayBeIn(body));
    switch (expr.kind) {
      case "quantifier":
      case "function":
        return inCases(expr.binders, expr.body);
      case "map":
        return inCases(expr.binders, expr.element);
      case "filter":
        return inCases([expr.binder], expr.predicate);
      case "the":
        return inCases([expr.binder], expr.body);
      case "fold":
        return this.#mayBeIn(expr.initial) || inCases([expr.binder], expr.body);
      case "and":
      case "implies":
        return this.#mayBeIn(expr.left) || (!this.#isFalse(expr.left) && this.#mayBeIn(expr.right));
      case "or":
        return this.#mayBeIn(expr.left) || (!this.#isTrue(expr.left) && this.#mayBeIn(expr.right));
      case "if":
        return (
          this.#mayBeIn(expr.condition) ||
          (!this.#isFalse(expr.condition) && this.#mayBeIn(expr.then)) ||
          (!this.#isTrue(expr.condition) && this.#mayBeIn(expr.else))
        );
    }
    return childrenOf(expr).some((child) => this.#mayBeIn(child));
  }

  #mayBeInScope(patterns: readonly Pattern[], bound: readonly Expr[], body: Expr): boolean {
    if (bound.some((expr) => this.#mayBeIn(expr))) return true;
    const values = bound.map((expr) => this.#valueOf(expr));
    for (const [at, pattern] of patterns.entries()) this.bind(pattern, values[at]);
    return this.#mayBeIn(body);
  }

  #mayBeMember(key: Expr): boolean {
    const value = this.#valueOf(key);
    if (value === undefined || this.member === undefined) return true;
    return JSON.stringify(toDatum(value)) === JSON.stringify(toDatum(this.member));
  }

  #isCell(expr: Expr): boolean {
    if (expr.kind !== "variable") return false;
    const { role, scope } = present(this.frame.program.model.variables[expr.slot]);
    const isOfOther = role.kind === "local" && role.process !== this.process;
    return scope !== undefined && scope.kind !== "temporary" && !isOfOther;
  }

  #isFalse(expr: Expr): boolean {
    return expr.kind === "and" ? this.#isFalse(expr.left) || this.#isFalse(expr.right) : this.#valueOf(expr) === false;
  }

  #isTrue(expr: Expr): boolean {
    return expr.kind === "or" ? this.#isTrue(expr.left) || this.#isTrue(expr.right) : this.#valueOf(expr) === true;
  }

  #isConstant(expr: Expr): boolean {
    const { free } = this.frame.summaryOf(expr);
    return free?.isSubsetOf(this.#known) ?? false;
  }

  #valueOf(expr: Expr): Value | undefined {
    if (!this.#isConstant(expr)) return undefined;
    return unlessThrown([EvaluationFault], () => evaluate(expr, this.frame));
  }
}
