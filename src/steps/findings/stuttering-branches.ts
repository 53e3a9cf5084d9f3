import type { Span } from "../../base/source.js";
import { writtenName } from "../../engine/outline.js";
import { withoutCrash } from "../../typed/ir/crashes.js";
import type { Binder, Block, Expr, FairnessGroup, Process, Statement, StepReference } from "../../typed/ir/ir.js";
import { blocksOf, eachBinding, eachExpr, hasPart } from "../../typed/ir/visit.js";
import type { Model } from "../model.js";
import type * as ast from "../syntax/ast.js";
import { blocksOf as writtenBlocksOf } from "../syntax/visit.js";

/*
 * Finds branches such as the second one of `away: either { skip } or { goto away }` in a fair process. It looks like
 * "may stay for ever", but fairness ignores stuttering steps, and forces the first branch.
 *
 * A branch is reported if the step chooses it freely, and if it is enabled together with a branch that can change the
 * state. A branch that the state selects is a busy wait, and is not reported. Only the text of the spec is analysed.
 */

export interface StutteringBranch {
  /** `P.away`, or the name of an action. */
  readonly name: string;
  /** For a process, a `fairness` declaration that leaves the label out. */
  readonly instead: string | undefined;
  readonly span: Span;
}

export function findStutteringBranches(model: Model): StutteringBranch[] {
  const inActions = model.actions.flatMap(({ name, body, fairness }, index) => {
    if (fairness === "none" && groupOf(model, "action", index, undefined) === undefined) return [];
    return new Step(model, undefined).find(body).map((span) => ({ name, instead: undefined, span }));
  });
  const reported = new Set<string>();
  const inProcesses = model.processes.flatMap((process, index) =>
    process.labels.flatMap((at, label) => {
      const strength =
        process.fairness === "none" ? groupOf(model, "process", index, label)?.strength : process.fairness;
      if (strength === undefined) return [];
      const name = writtenName(at);
      const about = { name: `${process.name}.${name}`, instead: fairnessWithout(name, process, strength, model) };
      return new Step(model, label).find(withoutCrash(at.body)).flatMap((span) => {
        // The copies of a label have the same place.
        const key = `${at.span.start} ${span.start}`;
        if (reported.has(key)) return [];
        reported.add(key);
        return { ...about, span };
      });
    }),
  );
  return [...inActions, ...inProcesses].sort((one, other) => one.span.start - other.span.start);
}

/** What the rest of a step can do, depending on the state and on its choices. */
interface Rest {
  readonly mayStutter: boolean;
  readonly mayChange: boolean;
  /** True if there can be a state in which none of its branches is enabled. */
  readonly mayBlock: boolean;
}

const STUTTERS: Rest = { mayStutter: true, mayChange: false, mayBlock: false };
const CHANGES: Rest = { mayStutter: false, mayChange: true, mayBlock: false };

/** The step of an action, or of a process at a label. */
class Step {
  readonly #found = new Map<number, Span>();
  /** Numbers of the names whose values the step chooses, whatever the state is. */
  readonly #chosen = new Set<number>();

  constructor(
    readonly model: Model,
    readonly label: number | undefined,
  ) {}

  find(body: Block): Span[] {
    this.#search(body, STUTTERS);
    return [...this.#found.values()];
  }

  /** Searches a block up to its first change. `next`: what follows the block. */
  #search(block: Block, next: Rest): void {
    const rests = [next];
    for (const statement of block.toReversed()) rests.push(this.#restFrom(statement, rests.at(-1) ?? next));
    for (const [at, statement] of block.entries()) {
      const after = rests[block.length - 1 - at] ?? next;
      this.#noteChoices(statement);
      // The branches of one iteration do not decide what the whole loop does.
      const branches = statement.kind === "for" ? [] : blocksOf(statement);
      const outcomes = this.#isChoice(statement) ? branches.map((branch) => this.#restOf(branch, after)) : [];
      for (const [index, branch] of branches.entries()) {
        const own = outcomes[index];
        const isRival = (other: Rest) => other.mayChange && (!own?.mayBlock || !(other.mayBlock || other.mayStutter));
        if (own?.mayChange === false && outcomes.some(isRival)) this.#report(statement, index);
        else this.#search(branch, after);
      }
      if (this.#mayChangeAndGoOn(statement)) return;
    }
  }

  #restOf(block: Block, next: Rest): Rest {
    return block.reduceRight((rest, statement) => this.#restFrom(statement, rest), next);
  }

  #restFrom(statement: Statement, next: Rest): Rest {
    const branches = blocksOf(statement).map((branch) => this.#restOf(branch, next));
    switch (statement.kind) {
      case "goto":
        return statement.label === this.label ? STUTTERS : CHANGES;
      case "assign":
        return this.#isChange(statement) ? { ...CHANGES, mayBlock: next.mayBlock } : next;
      case "send":
      case "receive":
        return { ...CHANGES, mayBlock: true };
      case "when":
        return { ...next, mayBlock: true };
      case "either":
        return { ...anyOf(branches), mayBlock: branches.every(({ mayBlock }) => mayBlock) };
      case "pick": {
        const body = anyOf(branches);
        return { ...body, mayBlock: body.mayBlock || !this.#isFixed(statement.binders) };
      }
      case "if": {
        const { condition } = statement;
        return anyOf(
          condition.kind === "literal" ? branches.filter((_, at) => (at === 0) === condition.value) : branches,
        );
      }
      case "match":
        return anyOf(branches);
      case "for":
        return anyOf([...branches, next]);
      case "let":
      case "assert":
        return next;
    }
  }

  #mayChangeAndGoOn(statement: Statement): boolean {
    const isEnded = (block: Block): boolean => {
      const last = block.at(-1);
      const inner = last === undefined || last.kind === "for" ? [] : blocksOf(last);
      return last?.kind === "goto" || (inner.length > 0 && inner.every(isEnded));
    };
    return (
      this.#isChange(statement) ||
      blocksOf(statement).some((block) => !isEnded(block) && block.some((each) => this.#mayChangeAndGoOn(each)))
    );
  }

  /** True for a statement that can change a variable. `x := x` cannot. */
  #isChange(statement: Statement): boolean {
    const { kind, span } = statement;
    if (kind !== "assign") return kind === "send" || kind === "receive";
    if (this.model.variables[statement.slot]?.scope?.kind === "temporary") return false;
    const [target, value] = this.model.source.slice(span).replace(/\s+/g, "").split(":=");
    return target !== value;
  }

  #isChoice(statement: Statement): boolean {
    if (statement.kind === "if") return this.#isChosen(statement.condition);
    return statement.kind === "match" ? this.#isChosen(statement.subject) : statement.kind === "either";
  }

  #noteChoices(statement: Statement): void {
    const patterns =
      statement.kind === "pick" && this.#isFixed(statement.binders)
        ? statement.binders.flatMap((binder) => binder.patterns)
        : statement.kind === "let" && this.#isChosen(statement.value)
          ? [statement.pattern]
          : [];
    for (const pattern of patterns) eachBinding(pattern, ({ number }) => this.#chosen.add(number));
  }

  /** True if the value depends on a free choice, and on no other name but constants. */
  #isChosen(expr: Expr): boolean {
    const names: number[] = [];
    eachExpr(expr, (part) => part.kind === "binding" && names.push(part.binding.number));
    return names.length > 0 && names.every((name) => this.#chosen.has(name)) && !this.#readsState(expr);
  }

  #isFixed(binders: readonly Binder[]): boolean {
    return !binders.some(({ set }) => this.#readsState(set));
  }

  #readsState(expr: Expr): boolean {
    return hasPart(expr, this.model.definitions, ({ kind }) => ["variable", "at", "enabled"].includes(kind));
  }

  #report(statement: Statement, index: number): void {
    // The model has no statement for `skip`, so the place of a branch comes from the syntax tree.
    const written = findWritten(this.model.tree.spec, statement.span);
    const skipped = written?.kind === "if" && statement.kind === "if" ? armOf(written, statement.condition.span) : 0;
    const span = (written && writtenBlocksOf(written)[skipped + index]?.span) ?? statement.span;
    this.#found.set(span.start, span);
  }
}

function anyOf(rests: readonly Rest[]): Rest {
  return {
    mayStutter: rests.some(({ mayStutter }) => mayStutter),
    mayChange: rests.some(({ mayChange }) => mayChange),
    mayBlock: rests.some(({ mayBlock }) => mayBlock),
  };
}

/** Returns the position of a condition in a chain of `else if`. */
function armOf({ branches }: ast.StatementNode<"if">, condition: Span): number {
  return Math.max(
    0,
    branches.findIndex((branch) => branch.condition.span.end >= condition.end),
  );
}

function findWritten({ declarations }: ast.Spec, { start, end }: Span): ast.Statement | undefined {
  let blocks = declarations.flatMap((d) =>
    d.kind === "action" || d.kind === "process" || d.kind === "procedure" || d.kind === "macro" ? [d.body] : [],
  );
  for (;;) {
    const around = blocks
      .flatMap(({ statements }) => statements)
      .find(({ span }) => span.start <= start && end <= span.end);
    if (around === undefined || around.span.start === start) return around;
    blocks = [...writtenBlocksOf(around)];
  }
}

/** Returns a `fairness` declaration that applies to an action, or to a process whenever it is at a label. */
function groupOf(
  model: Model,
  kind: StepReference["kind"],
  index: number,
  label: number | undefined,
): FairnessGroup | undefined {
  const textOf = (expr: Expr | undefined) => expr && model.source.slice(expr.span);
  /** Undefined if the label does not decide the condition. */
  const truthOf = (expr: Expr, member: Expr | undefined): boolean | undefined => {
    switch (expr.kind) {
      case "not": {
        const operand = truthOf(expr.operand, member);
        return operand === undefined ? undefined : !operand;
      }
      case "and":
      case "or": {
        const [deciding, sides] = [expr.kind === "or", [truthOf(expr.left, member), truthOf(expr.right, member)]];
        return sides.includes(deciding) ? deciding : sides.includes(undefined) ? undefined : !deciding;
      }
      case "at": {
        const isOwn = label !== undefined && expr.process === index && textOf(expr.instance) === textOf(member);
        return isOwn ? expr.labels.includes(label) : undefined;
      }
      default:
        return undefined;
    }
  };
  return model.fairness.find(({ group, condition }) =>
    group.some(
      (each) => each.kind === kind && each.index === index && (!condition || truthOf(condition, each.arguments[0])),
    ),
  );
}

function fairnessWithout(
  label: string,
  { name, parameter, set }: Process,
  strength: string,
  { source }: Model,
): string {
  const binder = parameter && set ? `(${parameter.name} in ${source.slice(set.span)})` : "";
  const member = parameter ? `${name}(${parameter.name})` : name;
  return `fairness ${strength}${binder}: ${member} when not ${member} at ${label}`;
}
