import { cached } from "../../base/cached.js";
import type { WrittenArm } from "../../typed/ir/ir.js";
import type * as ast from "../syntax/ast.js";

/** Compiled code has a local for each 32 arms of a step, in each open choice. Later arms get no number. */
const MAX_ARMS = 2048;

/** Numbers the arms of a spec. All uses of a macro share their numbers, as do the steps that share a statement. */
export class ArmNumbers {
  readonly all: WrittenArm[] = [];
  readonly #numbers = new Map<ast.Block, readonly number[]>();

  /** Returns an entry of `Forking.marks`. A block that begins with a label is left to the finding about that label. */
  of(block: ast.Block | undefined, kind: WrittenArm["kind"], head?: ast.Node): readonly number[] {
    if (block === undefined || block.statements[0]?.kind === "label") return [];
    const { span } = head ?? block;
    return cached(this.#numbers, block, () => (this.all.length < MAX_ARMS ? [this.all.push({ kind, span }) - 1] : []));
  }
}
