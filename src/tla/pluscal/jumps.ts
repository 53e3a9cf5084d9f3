/*
 * The translator turns the jump at the end of each step into assignments to `pc` and `stack`. It copies the statements
 * that follow a label or start a loop, but changes the blocks of `if`, `either` and `with` in place.
 */

import { closureOf } from "../../core/base/closure.js";
import type { Span } from "../../core/base/source.js";
import { placeOf } from "./errors.js";
import { formulaOf, substitute } from "./formulas.js";
import {
  type Assignment,
  allStatements,
  type Formula,
  hasInnerLabel,
  isEndless,
  isJump,
  type Program,
  type Routine,
  type Statement,
  splitAtLabels,
  statement,
  targetsIn,
  Unreadable,
  type Variable,
} from "./tree.js";

/** What runs from one label to the next: a test of `pc`, and statements without loops and jumps. */
export interface Step {
  readonly label: string;
  readonly span: Span | undefined;
  readonly body: readonly Statement[];
}

function assign(...pairs: readonly (readonly [name: string, value: Formula])[]): Statement {
  const assignments = pairs.map(([name, value]): Assignment => ({ name, path: [], value }));
  return statement("assignment", { assignments });
}

function jumpTo(label: string): Statement {
  return assign(["pc", formulaOf(`"${label}"`)]);
}

function restore({ name }: Pick<Variable, "name">): [string, Formula] {
  return [name, formulaOf(`Head(stack).${name}`)];
}

/**
 * Adds a `return` or `goto` to each path through a block that has no jump, so that it needs no label after a `call`.
 * Returns the number of these paths.
 */
export function appendJump(block: Statement[], jump: Statement): number {
  const last = block.at(-1);
  if (last?.kind === "call") {
    const kind = jump.kind === "goto" ? "callGoto" : "callReturn";
    block.splice(-1, 1, { ...last, kind, detail: jump.name, ...(jump.nameSpan && { detailSpan: jump.nameSpan }) });
  } else if (last && last.kind !== "while" && (hasInnerLabel(last) || allStatements([last]).some(isJump)))
    return last.blocks.reduce((sum, branch) => sum + appendJump(branch, jump), 0);
  else block.push({ ...jump });
  return 1;
}

/**
 * Returns the procedures that can be on the stack twice. Only these must restore their parameters in
 * `call Other(); return`, which `pcal.trans` never does.
 */
export function findReentrant(procedures: readonly Routine[]): ReadonlySet<Routine> {
  const calls = new Map(
    procedures.map(({ name, body }) => [name, allStatements(body).filter(({ kind }) => kind.startsWith("call"))]),
  );
  const isReentrant = ({ name: own }: Routine): boolean => {
    const called = calls.get(own)?.flatMap(({ kind, name }) => (kind === "callReturn" ? [] : [name])) ?? [];
    return closureOf(called, (each) => calls.get(each)?.map(({ name }) => name)).has(own);
  };
  return new Set(procedures.filter(isReentrant));
}

export class Jumps {
  /** The labels that the routine names in a `goto`. */
  readonly #targets: ReadonlySet<string>;

  constructor(
    readonly program: Program,
    readonly routine: Routine,
    readonly isReentrant: boolean,
  ) {
    this.#targets = new Set(targetsIn(routine.body));
  }

  /** Returns the steps in the order of the translation. */
  replaceAll(): Step[] {
    const { body, kind } = this.routine;
    const steps = this.#steps(splitAtLabels(body).groups, kind === "procedure" ? "Error" : "Done");
    sortAssignments(body);
    return steps;
  }

  /** `next` is the label after the last group. */
  #steps(groups: readonly Statement[][], next: string): Step[] {
    return groups.flatMap(([first, ...rest], index) => {
      if (first === undefined) return [];
      const { label, spans } = first;
      const after = groups[index + 1]?.[0]?.label ?? next;
      const inner: Step[] = [];
      const body =
        first.kind === "while" ? this.#loop(first, rest, after, inner) : this.#close([first, ...rest], after, inner);
      const test = statement("when", { formulas: [formulaOf(`pc = "${label}"`)] });
      return [{ label, span: spans[0], body: [test, ...body] }, ...inner];
    });
  }

  #loop(loop: Statement, rest: Statement[], next: string, inner: Step[]): Statement[] {
    const { head, groups } = splitAtLabels(loop.blocks.flat());
    inner.push(...this.#steps(groups, loop.label));
    this.#close(head, groups[0]?.[0]?.label ?? loop.label, inner);
    const isReached = !isEndless(loop) || allStatements(rest).some(({ label }) => this.#targets.has(label));
    this.#close(rest, next, isReached ? inner : []);
    return isEndless(loop) ? head : [{ ...loop, kind: "if", blocks: [head, rest] }];
  }

  /** Makes every path through a block end by assigning `pc`. */
  #close(block: Statement[], next: string, inner: Step[]): Statement[] {
    if (this.#finish(block, next, inner)) block.push(jumpTo(next));
    return block;
  }

  /** Replaces the jump at the end of a block, and adds the steps in it to `inner`. True if the block has no jump. */
  #finish(block: Statement[], next: string, inner: Step[]): boolean {
    const last = block.at(-1);
    if (last === undefined) return true;
    if (hasInnerLabel(last)) {
      const parts = last.blocks.map(splitAtLabels);
      // The statement keeps its labelled parts, and an empty head stays empty. Its copy in `block` has only heads.
      const kept = parts.map(({ head, groups }) => ({ head: head.length > 0 ? head : [], groups }));
      // The steps inside the heads of an `if` come after those of both branches.
      const late: Step[] = [];
      for (const { head, groups } of parts) {
        this.#close(head, groups[0]?.[0]?.label ?? next, last.kind === "if" ? late : inner);
        inner.push(...this.#steps(groups, next));
      }
      inner.push(...late);
      last.blocks = kept.map(({ head, groups }) => [...head, ...groups.flat()]);
      block.splice(-1, 1, { ...last, blocks: parts.map(({ head }) => head) });
      last.isSplit = true;
      return false;
    }
    if (last.blocks.length > 0) {
      const open = last.blocks.filter((branch) => this.#finish(branch, next, inner));
      if (open.length === last.blocks.length) return true;
      for (const branch of open) branch.push(jumpTo(next));
      return false;
    }
    const assignments = this.#assignmentsOf(last, next);
    if (assignments !== undefined) block.splice(-1, 1, ...assignments.map((each) => ({ ...each, spans: last.spans })));
    return assignments === undefined;
  }

  #assignmentsOf(jump: Statement, next: string): Statement[] | undefined {
    const { kind } = jump;
    if (kind === "goto") return [jumpTo(jump.name)];
    if (kind.startsWith("call")) return this.#call(jump, kind === "callGoto" ? jump.detail : next);
    if (kind !== "return") return undefined;
    const restored = [{ name: "pc" }, ...this.routine.variables, ...this.routine.parameters];
    return [...restored.map((each) => assign(restore(each))), assign(["stack", formulaOf("Tail(stack)")])];
  }

  #restoreCaller(call: Statement): [string, Formula][] {
    const parameters = this.isReentrant ? this.routine.parameters : [];
    if (parameters.length > 0)
      this.program.corrections.push({ span: placeOf(call), message: "does not restore the caller's parameters here" });
    return [...this.routine.variables, ...parameters].map(restore);
  }

  #call(call: Statement, next: string): Statement[] {
    const { kind, name, formulas } = call;
    const callee = this.program.procedures.find((each) => each.name === name);
    if (callee === undefined) throw new Unreadable();
    const { parameters, variables, body } = callee;
    const isTail = kind === "callReturn";
    const field = (key: string, value: string): string => `     ${key.padEnd("procedure".length)} |->  ${value}`;
    const saved = [...variables, ...parameters].map((each) => field(each.name, each.name));
    const fields = [`<< [ procedure |->  "${name}"`, field("pc", isTail ? "Head(stack).pc" : `"${next}"`), ...saved];
    const frame = fields.map((line, index) => line + (index + 1 < fields.length ? "," : " ] >>"));
    const push = ["stack", formulaOf(...frame, isTail ? " \\o Tail(stack)" : " \\o stack")] as const;
    const stack = !isTail ? [push] : callee === this.routine ? [] : [...this.#restoreCaller(call), push];
    const { process } = this.routine;
    const self = new Map(process?.relation === "=" ? [["self", process.id]] : []);
    return [
      assign(...stack, ...parameters.map((each, index) => [each.name, formulas[index] ?? []] as const)),
      ...variables.map((each) => assign([each.name, substitute(each.value, self)])),
      jumpTo(body[0]?.label ?? ""),
    ];
  }
}

/** Sorts each multiple assignment by name, except those that follow `while TRUE` in its step. */
function sortAssignments(block: readonly Statement[]): void {
  let isReached = true;
  for (const each of block) {
    const { label, assignments, blocks } = each;
    if (!isReached && label === "") continue;
    assignments.sort((one, other) => Number(one.name > other.name) - Number(one.name < other.name));
    for (const inner of blocks) sortAssignments(inner);
    isReached = !isEndless(each);
  }
}
