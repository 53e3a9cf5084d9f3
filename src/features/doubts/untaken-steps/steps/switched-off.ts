import { present } from "../../../../core/base/present.js";
import { unlessThrown } from "../../../../core/base/unless-thrown.js";
import type { Datum } from "../../../../core/contracts/datum.js";
import { isFairTo } from "../../../../core/contracts/finding.js";
import { noteOn } from "../../../../core/contracts/note.js";
import { listRemarks, type Remark, replaceRemarks, subjectOf } from "../../../../core/contracts/remark.js";
import type { CheckResult } from "../../../../core/contracts/result.js";
import { EvaluationFault } from "../../../../core/contracts/transition-system.js";
import { evaluate } from "../../../../core/interpreter/semantics/expressions.js";
import { Frame, type State } from "../../../../core/interpreter/semantics/frame.js";
import { Interpreter } from "../../../../core/interpreter/semantics/interpreter.js";
import { transitionSources } from "../../../../core/interpreter/semantics/successors.js";
import { crashBlockOf } from "../../../../core/model/crashes.js";
import type { Binder, Block, Expr, Pattern, Statement, StatementNode, Type } from "../../../../core/model/ir.js";
import type { Program } from "../../../../core/model/program/program.js";
import { toDatum } from "../../../../core/model/values/datum.js";
import { isLoop } from "../../../../core/model/values/evaluation-rules.js";
import { allParts, blocksOf, childrenOf, hasPart } from "../../../../core/model/visit.js";
import {
  ALWAYS,
  type Atom,
  allOf,
  anyOf,
  atomsOf,
  COPIED,
  type Condition,
  changed,
  isEmptySet,
  MAX_STARTS,
  opened,
  Switches,
  type SwitchKind,
} from "../../../shared/doubts/switches.js";

/** Removes the findings about steps that constants switch off. If no step at all was taken, they stay. */
export function withoutSwitchedOff(result: CheckResult, program: Program): CheckResult {
  const idle = listRemarks("finding", result).flatMap((each) =>
    each.code === "step never taken" || each.code === "label never reached" ? [each] : [],
  );
  if (idle.length === 0 || result.counts.steps === 0 || program.model.constants.length === 0) return result;
  const steps = new SwitchedOff(program);
  const off = idle.filter((each) => steps.causeOf(subjectOf(each)) !== undefined);
  const isShown = (finding: Remark): boolean =>
    !off.some((each) => each === finding || isFairTo(finding, subjectOf(each)));
  const notes = off.flatMap((finding) => {
    const name = subjectOf(finding);
    const message = `${name} is never taken with these constants`;
    return steps.causeOf(name) === "size" ? noteOn("branch never taken", { name, message, span: finding.span }) : [];
  });
  return replaceRemarks("finding", result, [...listRemarks("finding", result).filter(isShown), ...notes]);
}

/** The most expressions that are followed. Further guards count as true. */
const MAX_EXPRESSIONS = 50_000;
/** Deeper blocks are not followed, because they could fill the stack. */
const MAX_DEPTH = 400;
const UNEVALUATED: readonly Expr["kind"][] = ["binding", "recursiveCall", "enabled", "domain", "interval"];

/** Reduces the steps to the conditions of features/shared/doubts/switches.ts. A variable is named by its slot. */
export class SwitchedOff {
  readonly #switches = new Switches();
  readonly #starts: State[] = [];
  /** What enables each copy of a step or block. */
  readonly #entries = new Map<string | Block, Condition[]>();
  readonly #passages = new Map<Block, Condition>();
  readonly #continuations = new Map<Statement, Condition>();
  #expressions = 0;

  constructor(readonly program: Program) {
    const { model } = program;
    this.#addStarts();
    for (const { stepper, label, transition } of transitionSources(model)) {
      const entries = this.#entries.getOrInsert(transition.copyOf ?? transition.name, []);
      if (stepper.kind === "lose") entries.push(changed(`${present(model.channels[stepper.channel]).slot}`));
      else if (stepper.kind === "action") {
        const { body, parameters } = present(model.actions[stepper.action]);
        entries.push(this.#visit(body, this.#haveElements(parameters), -1));
      } else {
        const { labels, set } = present(model.processes[stepper.process]);
        const start = set === undefined ? ALWAYS : this.#haveElements([{ set }]);
        const entry = label === 0 ? start : changed(`${stepper.process} at ${label}`);
        const condition = this.#visit(present(labels[label]).body, entry, stepper.process);
        // A claim about a label that is never reached holds for no good reason.
        entries.push(this.#isInClaim(stepper.process, label) ? ALWAYS : condition);
      }
    }
  }

  causeOf(stepOrBlock: string | Block): SwitchKind | undefined {
    return this.#switches.causeOf(anyOf(this.#entries.get(stepOrBlock) ?? []));
  }

  needsFlag(step: string): boolean {
    const crashing = this.program.model.processes.find(({ name }) => step === `${name}.crash`);
    return this.#switches.needsFlag(anyOf(this.#entries.get((crashing && crashBlockOf(crashing)) ?? step) ?? []));
  }

  #addStarts(): void {
    const system = new Interpreter(this.program, { invariants: [], reachables: [], stepInvariants: [] });
    system.initial({ state: (state) => this.#starts.push(state) <= MAX_STARTS, fault: () => true });
    this.#switches.isComplete = this.#starts.length <= MAX_STARTS;
    for (const slot of this.program.model.variables.keys())
      for (const value of new Set(this.#starts.map((state) => state.values[slot])))
        if (value !== undefined) this.#switches.addValues(`${slot}`, atomsOf(toDatum(value)), ALWAYS);
  }

  #isInClaim(process: number, label: number): boolean {
    const isLabel = (expr: Expr) => expr.kind === "at" && expr.process === process && expr.labels.includes(label);
    return this.program.model.claims.some(({ predicate }) => predicate && this.#has(predicate, isLabel));
  }

  /** Records the assignments of a block, and returns what enables it. */
  #visit(block: Block, outer: Condition, process: number, depth = 0): Condition {
    if (depth > MAX_DEPTH) {
      this.#switches.isComplete = false;
      return outer;
    }
    const condition = allOf([outer, this.#passageOf(block, depth)]);
    this.#entries.getOrInsert(block, []).push(condition);
    const passed = [condition];
    let reached = condition;
    const assign = (slot: number, value: Expr): void =>
      this.#switches.addAssignment(`${slot}`, this.#atomsIn(value, slot), reached);
    for (const statement of block) {
      if (statement.kind === "assign") assign(statement.slot, statement.value);
      if (statement.kind === "send")
        assign(present(this.program.model.channels[statement.channel]).slot, statement.message);
      if (statement.kind === "goto") this.#switches.addAssignment(`${process} at ${statement.label}`, [], reached);
      for (const [at, inner] of blocksOf(statement).entries())
        this.#visit(inner, allOf([reached, this.#entryOf(statement, at)]), process, depth + 1);
      const continuation = this.#continuationOf(statement, depth);
      if (continuation !== ALWAYS && passed.push(continuation) <= MAX_DEPTH) reached = allOf([...passed]);
    }
    return condition;
  }

  /** Returns what is needed to get past a statement without jumping away: `ALWAYS` if it has no jump. */
  #continuationOf(statement: Statement, depth: number): Condition {
    if (statement.kind === "goto") return anyOf([]);
    if (statement.kind === "for" || depth > MAX_DEPTH) return ALWAYS;
    return this.#continuations.getOrInsertComputed(statement, () => {
      const blocks = blocksOf(statement);
      const inside = (block: Block) => block.map((inner) => this.#continuationOf(inner, depth + 1));
      if (blocks.flatMap(inside).every((each) => each === ALWAYS)) return ALWAYS;
      const branches = blocks.map((block, at) =>
        allOf([this.#entryOf(statement, at), this.#passageOf(block, depth + 1), ...inside(block)]),
      );
      return anyOf(branches);
    });
  }

  #atomsIn(value: Expr, slot: number): readonly Atom[] {
    const constant = this.#valueOf(value);
    if (constant !== undefined) return atomsOf(constant);
    if (value.kind === "variable" && value.slot === slot) return [];
    const { type } = value;
    if (type.kind === "bool") return ["true", "false"];
    const parts = childrenOf(value).flatMap((part) => this.#atomsIn(part, slot));
    const names = type.kind === "variants" ? type.variants.map(({ name }) => name) : [];
    if (value.kind === "variant") return [...names.slice(value.variant, value.variant + 1), ...parts];
    return ["variable", "binding", "call"].includes(value.kind) ? [COPIED, ...names, ...parts] : parts;
  }

  /** Returns what is needed to get through a block. */
  #passageOf(block: Block, depth: number): Condition {
    if (depth > MAX_DEPTH) return ALWAYS;
    const passageOf = (statement: Statement): Condition => {
      if (statement.kind === "when") return this.#conditionOf(statement.condition, true);
      if (statement.kind === "receive") {
        const { slot, message } = present(this.program.model.channels[statement.channel]);
        return this.#matches(`${slot}`, statement.pattern, message);
      }
      const blocks = statement.kind === "for" ? [] : blocksOf(statement);
      const ways = blocks.map((inner, at) => allOf([this.#entryOf(statement, at), this.#passageOf(inner, depth + 1)]));
      return ways.length === 0 ? ALWAYS : anyOf(ways);
    };
    return this.#passages.getOrInsertComputed(block, () => allOf(block.map(passageOf)));
  }

  #matches(channel: string, pattern: Pattern, type: Type): Condition {
    const variant = pattern.kind === "variant" && type.kind === "variants" ? type.variants[pattern.variant] : undefined;
    return variant === undefined ? changed(channel) : this.#switches.contains(channel, variant.name);
  }

  #entryOf(statement: Statement, block: number): Condition {
    if (statement.kind === "if") return this.#conditionOf(statement.condition, block === 0);
    if (statement.kind === "match") return this.#entryOfArm(statement, block);
    return "binders" in statement ? this.#haveElements(statement.binders) : ALWAYS;
  }

  /** A constant subject switches off the arms of other variants, and those after its own. */
  #entryOfArm({ subject, arms }: StatementNode<"match">, arm: number): Condition {
    if (subject.kind !== "constant" || subject.type.kind !== "variants") return ALWAYS;
    const [name] = atomsOf(this.#valueOf(subject));
    const variant = subject.type.variants.findIndex((each) => each.name === name);
    const own = arms.findIndex(
      ({ pattern }) => pattern.kind === "variant" && pattern.variant === variant && pattern.arguments.length === 0,
    );
    const { pattern } = present(arms[arm]);
    const isOfOther = pattern.kind === "variant" && pattern.variant !== variant;
    return isOfOther || (own >= 0 && own < arm) ? opened("flag") : ALWAYS;
  }

  #haveElements(binders: readonly Pick<Binder, "set">[]): Condition {
    return allOf(
      binders.map(({ set }) => this.#differsFromStart(set, isEmptySet, set.kind === "constant" ? "flag" : "size")),
    );
  }

  #conditionOf(expr: Expr, wanted: boolean): Condition {
    if (++this.#expressions > MAX_EXPRESSIONS) return ALWAYS;
    switch (expr.kind) {
      case "not":
        return this.#conditionOf(expr.operand, !wanted);
      case "and":
      case "or":
      case "implies": {
        const left = this.#conditionOf(expr.left, wanted !== (expr.kind === "implies"));
        return (wanted === (expr.kind === "and") ? allOf : anyOf)([left, this.#conditionOf(expr.right, wanted)]);
      }
      case "call":
        return this.#conditionOf(present(this.program.model.definitions[expr.definition]).body, wanted);
      case "quantifier":
        if (wanted !== (expr.quantifier === "exists")) return ALWAYS;
        return allOf([this.#haveElements(expr.binders), this.#conditionOf(expr.body, wanted)]);
      case "at":
        if (!wanted || expr.labels.includes(0)) return ALWAYS;
        return anyOf(expr.labels.map((label) => changed(`${expr.process} at ${label}`)));
      default: {
        const isOrder = expr.kind === "compare";
        const hasNoRoom =
          isOrder && childrenOf(expr).some((side) => side.kind === "constant" && this.#valueOf(side) === 0);
        const reached = this.#differsFromStart(expr, (value) => value === !wanted, isOrder ? "size" : "flag");
        return hasNoRoom ? anyOf([opened("size"), reached]) : allOf([this.#valuesFor(expr, wanted), reached]);
      }
    }
  }

  /** Returns the atoms that a test like `phase[p] == Up` needs. */
  #valuesFor(test: Expr, wanted: boolean): Condition {
    const containing = (place: Expr, atoms: readonly Atom[]): Condition => {
      if (place.kind === "apply" || place.kind === "field") return containing(place.target, atoms);
      return place.kind === "variable"
        ? allOf(atoms.map((atom) => this.#switches.contains(`${place.slot}`, atom)))
        : ALWAYS;
    };
    if (test.kind !== "equal" && test.kind !== "member") return containing(test, [String(wanted)]);
    if (test.negated === wanted) return ALWAYS;
    if (test.kind === "equal") return containing(test.left, atomsOf(this.#valueOf(test.right) ?? undefined));
    return allOf([this.#haveElements([test]), containing(test.set, atomsOf(this.#valueOf(test.element)))]);
  }

  /** An expression that blocks in all initial states needs a change of a variable, or else of a constant. */
  #differsFromStart(expr: Expr, isBlocking: (value: Datum | undefined) => boolean, kind: SwitchKind): Condition {
    const changes: Condition[] = [];
    for (const part of allParts(expr, this.program.model.definitions)) {
      if (part.kind === "variable") changes.push(changed(`${part.slot}`));
      if (part.kind === "at") changes.push(ALWAYS);
    }
    if (!this.#starts.every((state) => isBlocking(this.#valueOf(expr, state)))) return ALWAYS;
    return changes.length === 0 && this.#has(expr, (part) => part.kind === "constant") ? opened(kind) : anyOf(changes);
  }

  /** The search may never have evaluated the expression, so one that could take long has no value here. */
  #valueOf(expr: Expr, state?: State): Datum | undefined {
    const isUnknown = (part: Expr): boolean => {
      if (part.kind === "variable" || part.kind === "at") return state === undefined;
      return isLoop(part) || UNEVALUATED.includes(part.kind) || (part.kind === "builtin" && part.name === "powerset");
    };
    if (this.#has(expr, isUnknown)) return undefined;
    return unlessThrown([EvaluationFault], () => toDatum(evaluate(expr, new Frame(this.program, state?.values ?? []))));
  }

  #has(expr: Expr, isSought: (part: Expr) => boolean): boolean {
    return hasPart(expr, this.program.model.definitions, isSought);
  }
}
