import type { WrittenArm } from "../../model/ir.js";
import type * as ast from "../syntax/ast.js";

/** Compiled code has a local for each 32 arms of a step, in each open choice. Later arms get no number. */
const MAX_ARMS = 2048;

/** Numbers the arms of a spec. All copies of a statement share their numbers. */
export class ArmNumbers {
  readonly all: WrittenArm[] = [];
  readonly #numbers = new Map<ast.Node, readonly number[]>();

  /** Returns an entry of `Forking.marks`. A block that begins with a label is left to the finding about that label. */
  of(block: ast.Block | undefined, kind: WrittenArm["kind"], head?: ast.Node): readonly number[] {
    if (block === undefined || block.statements[0]?.kind === "label") return [];
    return this.#numberOf(block, { kind, span: (head ?? block).span });
  }

  /** Returns the entry for the step of a label, beside its crash. */
  ofLabel(name: ast.Name): readonly number[] {
    return this.#numberOf(name, { kind: "label", span: name.span });
  }

  #numberOf(node: ast.Node, arm: WrittenArm): readonly number[] {
    return this.#numbers.getOrInsertComputed(node, () => (this.all.length < MAX_ARMS ? [this.all.push(arm) - 1] : []));
  }
}
