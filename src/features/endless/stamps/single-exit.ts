import { type AddedVariable, type Builder, blockOf } from "../../../core/model/build/terms.js";
import type { Block, Statement } from "../../../core/model/ir.js";
import { targetsIn, withParts } from "../../../core/model/visit.js";

/*
 * A split step can pause at each access. A choice before each of these jumps would make the compiler copy all code
 * after it. So a jump only notes its target, and the rest of the step is skipped.
 */

const RUNNING = -1;

export class SingleExit {
  readonly #target: AddedVariable;

  constructor(readonly t: Builder) {
    const high = Math.max(0, ...t.model.processes.map(({ labels }) => labels.length));
    this.#target = t.variable("target", { kind: "range", low: RUNNING, high }, t.number(RUNNING));
  }

  /** Means the same as `beforeJumps`, with one copy of `end`. */
  append(body: Block, end: Block): Block {
    const { t } = this;
    return blockOf((out) => {
      out.push(this.#target.put(t.number(RUNNING)), ...this.#withoutJumps(body));
      const target = t.bind(this.#target.get(), out);
      const jumps = [...new Set(targetsIn(body))].map((label, at, all) => {
        const jump = t.statement("goto", { label });
        return at === all.length - 1 ? jump : t.branch(t.equal(target, t.number(label)), [jump]);
      });
      out.push(this.#target.blank(), ...end, ...jumps);
    });
  }

  #withoutJumps(block: Block): Block {
    const at = block.findIndex((statement) => targetsIn([statement]).length > 0);
    const jumping = block[at];
    if (jumping === undefined) return block;
    return [...block.slice(0, at), this.#withoutJump(jumping), ...this.#ifRunning(block.slice(at + 1))];
  }

  #withoutJump(statement: Statement): Statement {
    if (statement.kind === "goto") return this.#target.put(this.t.number(statement.label));
    const inner = (block: Block) => (statement.kind === "for" ? this.#ifRunning(block) : this.#withoutJumps(block));
    return withParts(statement, (expr) => expr, inner);
  }

  #ifRunning(block: Block): Block {
    const { t } = this;
    if (block.length === 0) return [];
    return [t.branch(t.equal(this.#target.get(), t.number(RUNNING)), this.#withoutJumps(block))];
  }
}
