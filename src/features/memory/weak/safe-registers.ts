import { present } from "../../../core/base/present.js";
import { isUnboundedInt } from "../../../core/contracts/types.js";
import type { Model } from "../../../core/language/model.js";
import { keysOf, type Place } from "../../../core/model/analysis/cells.js";
import { blockOf } from "../../../core/model/build/terms.js";
import { withStepAndCrash } from "../../../core/model/crashes.js";
import type { Action, Binder, Block, Expr, Statement, StatementNode } from "../../../core/model/ir.js";
import { unwrapped } from "../../../core/model/ir.js";
import { BOOL, INT } from "../../../core/model/terms.js";
import { beforeJumps, replaceStatements } from "../../../core/model/visit.js";
import { isWait } from "../accesses.js";
import { inRunningOrder } from "../split-steps.js";
import { type Buffer, Buffers } from "./buffers.js";
import type { Write } from "./writes.js";

/**
 * Lamport's safe registers. A write is in progress while it is in the queue, and the rewriting makes its process wait.
 * Meanwhile an unfair action gives the cell any value. An unbounded integer goes one beyond `up to`, where the
 * constraint cuts, so that the verdict names the bound. The write of an atomic register takes no time.
 */
export class SafeRegisters extends Buffers {
  /** An assignment to a part of a cell, like an element of a sequence, writes the whole cell. */
  protected override targetOf({ slot, path }: Place): Place {
    const depth = path.findIndex((_, at) => !this.cells.hasParts({ slot, path: path.slice(0, at) }));
    return { slot, path: depth < 0 ? path : path.slice(0, depth) };
  }

  protected override issue(write: Write, buffer: Buffer): Block {
    const { t } = this;
    const cell = this.targetOf(write);
    const inside = write.path.slice(cell.path.length);
    return blockOf((out) => {
      const value =
        inside.length > 0 ? t.updated(t.bind(this.peek(cell, buffer), out), inside, write.value) : write.value;
      const append = this.append({ ...cell, value }, buffer);
      if (!this.#isAtomic(cell)) out.push(this.#requireAlone(cell, buffer.process), ...append);
      // Only a crash can find a write in progress, which it must not overtake.
      else out.push(t.branch(t.equal(t.len(buffer.queue.get()), t.number(0)), [t.statement("assign", write)], append));
    });
  }

  #isAtomic({ slot }: Place): boolean {
    return this.settings.registers?.includes(slot) ?? false;
  }

  /** Returns an assertion that no other process is writing the place. */
  #requireAlone(place: Place, writer: number): StatementNode<"assert"> {
    const { t } = this;
    const { parameter } = present(t.model.processes[writer]);
    const conditions = this.forQueues((queue, process, member) => {
      const isApart = this.#forWrites(queue, (other) => this.#areApart(t.renamed(place), other));
      if (process !== writer) return isApart;
      return member && parameter ? t.join("or", t.equal(member, t.use(parameter)), isApart) : t.truth(true);
    });
    const { name } = present(t.variables[place.slot]);
    const message = `two writes of one cell of \`${name}\` overlap, and a safe register allows one writer at a time`;
    const hint = `only if each real read and write of the cell is atomic, add \`atomic ${name}\` to the model`;
    // A search keeps one error for each span, and a range error has that of the whole `n += 1`.
    const upToSign = /^.*?[-+]=/s.exec(t.model.source.slice(t.span))?.[0];
    const span = upToSign ? { ...t.span, end: t.span.start + upToSign.length } : t.span;
    return { kind: "assert", span, condition: t.all(conditions), message, hint, isOverlap: true };
  }

  /** Undefined if the places never have a common cell. */
  #areApart(one: Place, other: Place): Expr | undefined {
    const { t } = this;
    const hasOtherField = one.path.some((access, at) => {
      const theirs = other.path[at];
      return access.kind === "field" && theirs?.kind === "field" && access.field !== theirs.field;
    });
    if (one.slot !== other.slot || hasOtherField) return undefined;
    const keys = keysOf(other);
    const common = keysOf(one).slice(0, keys.length);
    return t.not(t.all(common.map((key, at) => t.equal(key, present(keys[at])))));
  }

  #forWrites(queue: Expr, build: (write: Write) => Expr | undefined): Expr {
    const [binder, waiting] = this.eachWrite(queue);
    return this.#forAll([binder], this.writes.match(waiting, build, this.t.truth(true)));
  }

  #forAll(binders: readonly Binder[], body: Expr): Expr {
    if (binders.length === 0) return body;
    return this.t.renamed(this.t.node("quantifier", BOOL, { quantifier: "forall", binders, body, site: undefined }));
  }

  override finish(model: Model): Model {
    const processes = model.processes.map((process, index) => {
      const check = (block: Block): Block => this.#checkedStep(block, index);
      const labels = process.labels.map((label) => ({ ...label, body: withStepAndCrash(label.body, check, check) }));
      return { ...process, labels };
    });
    return super.finish({ ...model, processes });
  }

  /** The write of an atomic step takes no time, but can still fall into that of another process. */
  #checkedStep(body: Block, process: number): Block {
    const { t } = this;
    const statements = inRunningOrder(body);
    const lastWait = statements.findLastIndex(isWait);
    const atStart: Statement[] = [];
    const atEnd: Statement[] = [];
    const check = (write: StatementNode<"assign">): Statement => {
      const assertion = this.#requireAlone(this.targetOf(write), process);
      if (statements.indexOf(write) > lastWait) return assertion;
      // A later wait can take the write back, so only the end of the step reports an overlap.
      const overlaps = t.variable("overlaps", BOOL, t.truth(false));
      atStart.push(overlaps.put(t.truth(false)));
      atEnd.push({ ...assertion, condition: t.not(overlaps.get()) });
      return t.branch(assertion.condition, [], [overlaps.put(t.truth(true))]);
    };
    const checked = replaceStatements(body, (each) => {
      if (each.kind !== "assign") return undefined;
      if (this.#isAtomic(each) || !this.buffers.some(({ slots }) => slots.has(each.slot))) return [each];
      return [t.at(each.span, () => check(each)), each];
    });
    return [...atStart, ...beforeJumps(checked, atEnd)];
  }

  protected override actionsOf(buffer: Buffer): readonly Action[] {
    const { t } = this;
    const flicker = (write: Write): Block => {
      if (this.#isAtomic(write)) return [t.when(t.truth(false))];
      const branches = this.cellsIn(write).flatMap(({ cell, binders }) => {
        const old = t.place(cell);
        return this.#valuesOf(old).map((set) => {
          const [binder, chosen] = t.each(set);
          const value = t.check(chosen, old.type);
          const body = [t.when(t.not(t.equal(old, value))), t.statement("assign", { ...cell, value })];
          return [t.renamed(t.statement("pick", { binders: [...binders, binder], body }))];
        });
      });
      return [t.statement("either", { branches })];
    };
    return [...super.actionsOf(buffer), this.action("flickers", buffer, flicker)];
  }

  /** Returns sets that together have the values to which a cell can flicker. */
  #valuesOf({ type }: Expr): readonly Expr[] {
    const { t } = this;
    const inner = unwrapped(type);
    if (!isUnboundedInt(inner)) return [t.domain(type)];
    const low = inner.kind === "range" ? t.number(inner.low) : t.node("negate", INT, { operand: this.#upTo() });
    const beyond = t.builtin("greatest", INT, t.renamed(low), t.plus(this.#upTo(), t.number(1)));
    return [t.interval(low, beyond), ...(type === inner ? [] : [t.set(type, t.none(inner))])];
  }

  #upTo(): Expr {
    return this.t.renamed(present(this.settings.upTo));
  }

  protected override isWithinBound(queue: Expr): Expr {
    const { t } = this;
    const areSmall = (write: Write) =>
      this.#isAtomic(write)
        ? undefined
        : t.all(this.cellsIn(write).map(({ cell, binders }) => this.#forAll(binders, this.#isSmall(t.place(cell)))));
    return t.join("and", super.isWithinBound(queue), this.#forWrites(queue, areSmall));
  }

  #isSmall(value: Expr): Expr {
    const { t } = this;
    const type = unwrapped(value.type);
    if (!isUnboundedInt(type)) return t.truth(true);
    if (type === value.type) return t.atMost(value, this.#upTo());
    return t.join("or", t.equal(value, t.none(type)), this.#isSmall(t.node("require", type, { operand: value })));
  }
}
