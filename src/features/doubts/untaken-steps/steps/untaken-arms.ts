import { present } from "../../../../core/base/present.js";
import type { Span } from "../../../../core/base/source.js";
import { hasArm, quoteStart, type Taken, type UntakenArm } from "../../../../core/contracts/arms.js";
import { catchFault } from "../../../../core/contracts/transition-system.js";
import { matches } from "../../../../core/interpreter/semantics/binders.js";
import { evaluate } from "../../../../core/interpreter/semantics/expressions.js";
import { Frame } from "../../../../core/interpreter/semantics/frame.js";
import { elementsIn, iterate } from "../../../../core/interpreter/semantics/sets.js";
import { transitionSources } from "../../../../core/interpreter/semantics/successors.js";
import { routineAt, withTree } from "../../../../core/language/model.js";
import { isInSync } from "../../../../core/language/modules/sync.js";
import type { Block, Expr, Pattern, Statement, WrittenArm } from "../../../../core/model/ir.js";
import type { Program } from "../../../../core/model/program/program.js";
import { memberBinders } from "../../../../core/model/steps.js";
import { isLoop } from "../../../../core/model/values/evaluation-rules.js";
import type { Value } from "../../../../core/model/values/value.js";
import { bindingsOf, blocksOf, childrenOf, hasPart } from "../../../../core/model/visit.js";
import { SwitchedOff } from "./switched-off.js";

const PHRASES: Readonly<Record<WrittenArm["kind"], (text: string) => string>> = {
  if: (text) => `the branch ${quoteStart(`if ${text}`)}`,
  else: (text) => `the branch ${quoteStart(`else ${text}`)}`,
  while: (text) => `the body of ${quoteStart(`while ${text}`)}`,
  either: (text) => `the branch ${quoteStart(text)} of an \`either\``,
  label: (text) => `the step at ${quoteStart(text)}`,
  crash: () => "`on crash`",
  match: (text) => `the arm ${quoteStart(text)} of a \`match\``,
};

/** See `withUntakenBranches`. */
export function findUntakenArms(program: Program, taken: Taken): readonly UntakenArm[] {
  const { model } = program;
  const { arms = [], actions, processes } = withTree(model);
  if (arms.every((_, arm) => hasArm(taken.arms, arm))) return [];
  const frame = new Frame(program, []);
  const constants = new ConstantFlow(frame);
  const found = new Map<number, UntakenArm>();
  /** A process without crashes has no arm for a label, which it may share with one that has them. */
  const takenLabels = new Set<number>();
  const routineName = (span: Span) => routineAt(span, withTree(model))?.name.text;
  let switchedOff: SwitchedOff | undefined;
  const isOff = (block: Block): boolean => {
    switchedOff ??= new SwitchedOff(program);
    return switchedOff.causeOf(block) !== undefined;
  };
  /** Code after a call or a return runs in the steps of other bodies, so it has the name of its own body. */
  const visit = (block: Block, outer: string, crash: string): void => {
    let owner = outer;
    for (const statement of block) {
      if (statement.kind === "let" && statement.event !== undefined) {
        const { kind, call } = statement.event;
        owner = routineName(kind === "call" ? call.declaration : call.span) ?? owner;
      }
      for (const [at, inner] of constants.openBlocksOf(statement)) {
        const arm = "marks" in statement ? statement.marks?.[at]?.[0] : undefined;
        const isCrash = statement.kind === "either" && statement.hasCrash && at > 0;
        if (arm === undefined || hasArm(taken.arms, arm) || arms[arm]?.gap)
          visit(inner, isCrash ? crash : owner, crash);
        else if (!found.has(arm) && !arms[arm]?.reports && !constants.isBlocked(inner) && !isOff(inner)) {
          const { kind, span } = present(arms[arm]);
          const name = kind === "label" || kind === "crash" ? (routineName(span) ?? owner) : owner;
          found.set(arm, { name, phrase: PHRASES[kind](frame.text(span)), span });
        }
      }
      if (constants.isBlocked([statement])) return;
    }
  };
  for (const [index, { stepper, body, transition }] of transitionSources(model).entries()) {
    if (taken.transitions[index] === 0 || stepper.kind === "lose") continue;
    const process = stepper.kind === "process" ? present(processes[stepper.process]) : undefined;
    const parameters =
      stepper.kind === "action" ? present(actions[stepper.action]).parameters : memberBinders(present(process));
    const names = parameters.flatMap(({ patterns, set }) => patterns.map((pattern) => ({ pattern, set })));
    const crash = process ? `${process.name}.crash` : "";
    constants.forEachCase(names, () => visit(body, transition.copyOf ?? transition.name, crash));
    if (process && !process.mayCrash) takenLabels.add(transition.span.start);
  }
  return [...found.values()].filter(({ span }) => !takenLabels.has(span.start) && !isInSync(span, model.source));
}

/** Parameters that would give a step more cases count as unknown. */
const MAX_CASES = 32;

/** Follows statements as far as constants decide them. */
class ConstantFlow {
  /** The names that have a constant value in the frame. */
  readonly #known = new Set<number>();
  readonly #blocked = new Map<Statement, boolean>();

  constructor(readonly frame: Frame) {}

  /** Calls `visit` for each value of those parameters that range over a few constants. */
  forEachCase(parameters: readonly { pattern: Pattern; set: Expr }[], visit: () => void, room = MAX_CASES): void {
    const [first, ...others] = parameters;
    if (first === undefined) {
      this.#blocked.clear();
      visit();
      return;
    }
    const values = this.#elementsOf(first.set, room) ?? [undefined];
    for (const value of values) {
      this.#bind(first.pattern, value);
      this.forEachCase(others, visit, room / values.length);
    }
  }

  /** Returns the blocks that the statement may enter, with their indices. */
  openBlocksOf(statement: Statement): readonly (readonly [number, Block])[] {
    const all = [...blocksOf(statement).entries()];
    switch (statement.kind) {
      case "if":
        return all.filter(([at]) => this.#mayBe(at === 0, statement.condition));
      case "match": {
        if (!this.#isConstant(statement.subject)) return all;
        const value = this.#valueOf(statement.subject);
        const first = statement.arms.findIndex(
          ({ pattern }) => value !== undefined && matches(pattern, value, this.frame),
        );
        return all.filter(([at]) => at === first);
      }
      case "for":
      case "pick":
        return statement.binders.some(({ set }) => this.#isEmpty(set)) ? [] : all;
      default:
        return all;
    }
  }

  /** True if no branch gets through the block, whatever the state is. */
  isBlocked(block: Block): boolean {
    return block.some((statement) => this.#blocked.getOrInsertComputed(statement, () => this.#blocks(statement)));
  }

  #blocks(statement: Statement): boolean {
    if (statement.kind === "when" || statement.kind === "assert") return !this.#mayBe(true, statement.condition);
    if (statement.kind === "let") this.#bind(statement.pattern, this.#valueOf(statement.value));
    if (statement.kind === "for" || blocksOf(statement).length === 0) return false;
    return this.openBlocksOf(statement).every(([, inner]) => this.isBlocked(inner));
  }

  #bind(pattern: Pattern, value: Value | undefined): void {
    const isKnown = value !== undefined && matches(pattern, value, this.frame);
    for (const { number } of bindingsOf(pattern)) this.#known[isKnown ? "add" : "delete"](number);
  }

  #mayBe(wanted: boolean, expr: Expr): boolean {
    if (this.#isConstant(expr)) return this.#valueOf(expr) === wanted;
    if (expr.kind === "not") return this.#mayBe(!wanted, expr.operand);
    if (expr.kind === "member" && expr.negated !== wanted) return !this.#isEmpty(expr.set);
    if (expr.kind !== "and" && expr.kind !== "or" && expr.kind !== "implies") return true;
    const parts = childrenOf(expr).map((part, at) =>
      this.#mayBe(wanted !== (expr.kind === "implies" && at === 0), part),
    );
    return wanted === (expr.kind === "and") ? !parts.includes(false) : parts.includes(true);
  }

  #isEmpty(set: Expr): boolean {
    return this.#elementsOf(set, 0) !== undefined;
  }

  #elementsOf(set: Expr, most: number): readonly Value[] | undefined {
    const isSmall = set.kind !== "domain" || ["bool", "range", "variants"].includes(set.of.kind);
    if (set.type.kind !== "set" || !isSmall) return undefined;
    return this.#ifCheap(set, () => {
      const elements: Value[] = [];
      for (const element of iterate(elementsIn(set, this.frame))) if (elements.push(element) > most) return undefined;
      return elements;
    });
  }

  #isConstant(expr: Expr): boolean {
    const { free } = this.frame.summaryOf(expr);
    return free?.isSubsetOf(this.#known) ?? false;
  }

  #valueOf(expr: Expr): Value | undefined {
    return this.#ifCheap(expr, () => evaluate(expr, this.frame));
  }

  /** The search may never have evaluated the expression, so one that could take long has no value here. */
  #ifCheap<T>(expr: Expr, compute: () => T): T | undefined {
    const isCostly = (part: Expr): boolean => isLoop(part) || part.kind === "recursiveCall";
    if (!this.#isConstant(expr) || hasPart(expr, this.frame.program.model.definitions, isCostly)) return undefined;
    return catchFault(compute, () => undefined);
  }
}
