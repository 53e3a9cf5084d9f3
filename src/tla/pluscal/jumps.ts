/*
 * The translator turns the jump at the end of each step into assignments to `pc` and `stack`. It copies the statements
 * that follow a label or start a loop, but changes the blocks of `if`, `either` and `with` in place.
 */
import { formulaOf } from "./formulas.js";
import {
  type Assignment,
  type Formula,
  hasInnerLabel,
  isEndless,
  type Routine,
  type Statement,
  splitAtLabels,
  statement,
  Unreadable,
  type Variable,
} from "./tree.js";

function assign(...pairs: readonly (readonly [name: string, value: Formula])[]): Statement {
  const assignments = pairs.map(([name, value]): Assignment => ({ name, path: [], value }));
  return statement("assignment", { assignments });
}

function jumpTo(label: string): Statement {
  return assign(["pc", formulaOf(`"${label}"`)]);
}

function restore({ name }: Pick<Variable, "name">): [string, Formula] {
  return [name, formulaOf(`Head ( stack ) . ${name}`)];
}

export class Jumps {
  constructor(
    readonly procedures: readonly Routine[],
    readonly routine: Routine,
  ) {}

  replaceAll(): void {
    this.#steps(splitAtLabels(this.routine.body).groups, this.routine.kind === "procedure" ? "Error" : "Done");
    sortAssignments(this.routine.body);
  }

  /** `next` is the label after the last group. */
  #steps(groups: readonly Statement[][], next: string): void {
    for (const [index, group] of groups.entries()) {
      const [first] = group;
      if (first?.kind === "while") {
        const inner = splitAtLabels(first.blocks[0] ?? []);
        this.#finish(inner.head, inner.groups[0]?.[0]?.label ?? first.label);
        this.#steps(inner.groups, first.label);
      }
      this.#finish([...group], groups[index + 1]?.[0]?.label ?? next);
    }
  }

  /** Replaces the jump at the end of a block without labels. True if the block has no jump. */
  #finish(block: Statement[], next: string): boolean {
    const last = block.at(-1);
    if (last === undefined || last.kind === "while") return true;
    if (hasInnerLabel(last)) {
      const parts = last.blocks.map(splitAtLabels);
      // The statement keeps its labelled parts, and an empty head stays empty. Its copy in `block` has only heads.
      const kept = parts.map(({ head, groups }) => ({ head: head.length > 0 ? head : [], groups }));
      for (const { head, groups } of parts) {
        const label = groups[0]?.[0]?.label ?? next;
        if (this.#finish(head, label)) head.push(jumpTo(label));
        this.#steps(groups, next);
      }
      last.blocks = kept.map(({ head, groups }) => [...head, ...groups.flat()]);
      block.splice(-1, 1, { ...last, blocks: parts.map(({ head }) => head) });
      last.isSplit = true;
      return false;
    }
    if (last.blocks.length > 0) {
      const open = last.blocks.filter((branch) => this.#finish(branch, next));
      if (open.length === last.blocks.length) return true;
      for (const branch of open) branch.push(jumpTo(next));
      return false;
    }
    const assignments = this.#assignmentsOf(last, next);
    if (assignments !== undefined) block.splice(-1, 1, ...assignments);
    return assignments === undefined;
  }

  #assignmentsOf(jump: Statement, next: string): Statement[] | undefined {
    const { kind } = jump;
    if (kind === "goto") return [jumpTo(jump.name)];
    if (kind.startsWith("call")) return this.#call(jump, kind === "callGoto" ? jump.detail : next);
    if (kind !== "return") return undefined;
    const restored = [{ name: "pc" }, ...this.routine.variables, ...this.routine.parameters];
    return [...restored.map((each) => assign(restore(each))), assign(["stack", formulaOf("Tail ( stack )")])];
  }

  #call({ kind, name, formulas }: Statement, next: string): Statement[] {
    const callee = this.procedures.find((each) => each.name === name);
    if (callee === undefined) throw new Unreadable();
    const { parameters, variables, body } = callee;
    const isTail = kind === "callReturn";
    const saved = [...variables, ...parameters].map((each) => `${each.name} |-> ${each.name}`);
    const fields = [`<< [ procedure |-> "${name}"`, `pc |-> ${isTail ? "Head ( stack ) . pc" : `"${next}"`}`, ...saved];
    const frame = fields.map((field, index) => `${field} ${index + 1 < fields.length ? "," : "] >>"}`);
    const push = ["stack", formulaOf(...frame, isTail ? "\\o Tail ( stack )" : "\\o stack")] as const;
    const stack = !isTail ? [push] : callee === this.routine ? [] : [...this.routine.variables.map(restore), push];
    return [
      assign(...stack, ...parameters.map((each, index) => [each.name, formulas[index] ?? []] as const)),
      ...variables.map((each) => assign([each.name, each.value])),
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
