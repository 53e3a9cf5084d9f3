import { present } from "../../../core/base/present.js";
import { MEMORY } from "../../../core/contracts/memory/buffers.js";
import type { Model } from "../../../core/language/model.js";
import { type Cells, type Place, withKeys } from "../../../core/model/analysis/cells.js";
import { isAmong, type MemorySettings } from "../../../core/model/analysis/settings.js";
import { type AddedVariable, type Builder, blockOf } from "../../../core/model/build/terms.js";
import { withoutCrash } from "../../../core/model/crashes.js";
import type { Action, Binder, Block, Expr, StatementNode, Type } from "../../../core/model/ir.js";
import { memberBinders } from "../../../core/model/steps.js";
import { hasPart, statementsIn, withChildren } from "../../../core/model/visit.js";
import { withoutAtomicAccesses } from "../accesses.js";
import type { ProcessStore, Store } from "../store.js";
import { type Write, Writes } from "./writes.js";

/*
 * Total store order. A write joins the queue of its process, which reads memory with that queue applied. A weakly fair
 * action moves the oldest write to memory. The bound on a queue is a constraint: a guard would act as a fence.
 */

const DEFAULT_MAX = 6;

/** A process whose writes are all atomic has none. */
export interface Buffer {
  readonly process: number;
  readonly queue: AddedVariable;
  /** The variables whose writes can wait in it. */
  readonly slots: ReadonlySet<number>;
}

export class Buffers implements Store {
  protected readonly writes: Writes;
  protected readonly buffers: readonly Buffer[];

  constructor(
    protected readonly t: Builder,
    protected readonly cells: Cells,
    protected readonly settings: MemorySettings,
  ) {
    const targets = cells.model.processes.map((_, process) => this.#targetsOf(process));
    this.writes = new Writes(t, targets.flat());
    const type: Type = { kind: "seq", of: this.writes.type, max: undefined };
    this.buffers = targets.flatMap((own, process) => {
      if (own.length === 0) return [];
      const queue = t.variable("waiting", type, t.node("seq", type, { elements: [] }), process);
      t.variables[queue.slot] = { ...present(t.variables[queue.slot]), isBuffer: true };
      return { process, queue, slots: new Set(own.map(({ slot }) => slot)) };
    });
  }

  /** Returns the places whose writes can wait. Only a crash assigns several cells at once. */
  #targetsOf(process: number): readonly Place[] {
    return present(this.cells.model.processes[process]).labels.flatMap(({ body: whole, isAtomic }, label) => {
      const body = withoutAtomicAccesses(whole);
      const ofStep = new Set(statementsIn(withoutCrash(body)));
      const isDirect = isAtomic || isAmong(this.settings.atomic, process, label);
      return statementsIn(body).flatMap((write) => {
        if (write.kind !== "assign" || !this.cells.shared.has(write.slot)) return [];
        const target = this.targetOf(write);
        if (!ofStep.has(write)) return [target];
        return isDirect ? [] : this.cellsIn(target).map(({ cell }) => cell);
      });
    });
  }

  /** Returns the cells of a place, each with the binders of its further keys. */
  protected cellsIn(place: Place, binders: readonly Binder[] = []): { cell: Place; binders: readonly Binder[] }[] {
    if (!this.cells.hasParts(place)) return [{ cell: place, binders }];
    const { slot, path } = place;
    const { type, span } = this.t.place(place);
    if (type.kind === "function") {
      const [binder, key] = this.t.each(this.t.domain(type.key));
      return this.cellsIn({ slot, path: [...path, { kind: "key", key, span }] }, [...binders, binder]);
    }
    const fields = type.kind === "record" ? [...type.fields.keys()] : [];
    return fields.flatMap((field) => this.cellsIn({ slot, path: [...path, { kind: "field", field, span }] }, binders));
  }

  /** Returns the place that an assignment replaces in memory. */
  protected targetOf(place: Place): Place {
    return place;
  }

  of(process: number): ProcessStore {
    const { t } = this;
    const buffer = this.buffers.find((each) => each.process === process);
    return {
      see: (expr) => (buffer ? this.see(expr, buffer) : expr),
      store: (write) => t.at(write.span, () => this.#store(write, present(buffer))),
      drained: () =>
        buffer ? [t.statement("when", { condition: this.#isEmpty(buffer.queue.get()), isFence: true })] : [],
    };
  }

  protected see(expr: Expr, buffer: Buffer): Expr {
    const { t } = this;
    const isBuffered = (part: Expr) => part.kind === "variable" && buffer.slots.has(part.slot);
    if (expr.kind === "variable" && isBuffered(expr)) return t.at(expr.span, () => this.#view(expr.slot, buffer));
    if (!hasPart(expr, t.definitions, isBuffered)) return expr;
    if (expr.kind === "call") {
      const { name, body, result } = present(t.definitions[expr.definition]);
      if (hasPart(body, t.definitions, isBuffered)) {
        if (result !== undefined) throw new Error(`internal error: the recursive ${name} reads through a buffer`);
        return this.see(t.inlined(expr), buffer);
      }
    }
    return withChildren(expr, (child) => this.see(child, buffer));
  }

  /** Returns a variable after all waiting writes. */
  #view(slot: number, { queue }: Buffer): Expr {
    const { t } = this;
    const initial = t.place({ slot, path: [] });
    const { binding: accumulator, value: soFar } = t.name(initial.type);
    const [binder, waiting] = this.eachWrite(queue.get());
    const apply = (write: Write) =>
      write.slot === slot ? t.check(t.updated(soFar, write.path, write.value), initial.type) : undefined;
    const body = this.writes.match(waiting, apply, soFar);
    return t.node("fold", initial.type, { accumulator, initial, binder, body, viewOf: slot });
  }

  /** Returns a binder over the positions of a queue, and the write there. */
  protected eachWrite(queue: Expr): readonly [Binder, Expr] {
    const { t } = this;
    const [binder, index] = t.each(t.positions(queue));
    return [binder, t.node("element", this.writes.type, { target: queue, index })];
  }

  #store(write: StatementNode<"assign">, buffer: Buffer): Block {
    const { t } = this;
    return blockOf((out) => {
      const place = withKeys(write, (key) => t.bind(key, out));
      // This also fails if the place does not exist.
      const old = t.bind(this.peek(place, buffer), out);
      out.push(...this.issue({ ...place, value: t.bind(write.value, out) }, buffer, old));
    });
  }

  /** Returns what the process sees at a place. Traces show no read. */
  protected peek({ slot, path }: Place, buffer: Buffer): Expr {
    const { t } = this;
    // An error quotes the variable, with which the text of the place begins.
    const written = path[0]?.span ?? t.span;
    const [name = ""] = t.model.source.slice(written).split(/[[.]/);
    const view = t.at({ start: written.start, end: written.start + name.length }, () => this.#view(slot, buffer));
    const whole = view.kind === "fold" ? { ...view, isSilent: true as const } : view;
    return path.reduce<Expr>((outer, access) => t.at(access.span, () => t.into(outer, access)), whole);
  }

  /** Drops a write that changes nothing. With a second writer, it could still overwrite another value. */
  protected issue(write: Write, buffer: Buffer, old: Expr): Block {
    const { t } = this;
    const append = this.append(write, buffer);
    if (this.cells.singleWriterOf(write.slot) !== buffer.process) return append;
    // The write passes through the queue, so that a trace can show it.
    return blockOf((out) => {
      const before = t.bind(buffer.queue.get(), out);
      out.push(...append, t.branch(t.equal(old, write.value), [buffer.queue.put(before)], []));
    });
  }

  protected append(write: Write, { queue }: Buffer): Block {
    return [queue.put(this.t.builtin("append", queue.get().type, queue.get(), this.writes.encode(write)))];
  }

  #isEmpty(queue: Expr): Expr {
    return this.t.equal(this.t.len(queue), this.t.number(0));
  }

  /** Returns one condition for each buffer, over all members of its process. */
  protected forQueues(write: (queue: Expr, process: number, member: Expr | undefined) => Expr): readonly Expr[] {
    return this.buffers.map(({ process, queue }) =>
      this.t.forMembers(present(this.t.model.processes[process]), (member) => write(queue.of(member), process, member)),
    );
  }

  flushed(): readonly Expr[] {
    return this.forQueues((queue) => this.#isEmpty(queue));
  }

  finish(model: Model): Model {
    const { t } = this;
    const added = this.buffers.flatMap((buffer) => this.actionsOf(buffer));
    const steppers = added.map((_, at) => ({ kind: "action", action: model.actions.length + at }) as const);
    const predicate = t.all(this.forQueues((queue) => this.isWithinBound(queue)));
    return {
      ...model,
      actions: [...model.actions, ...added],
      steppers: [...model.steppers, ...steppers],
      constraints: [
        ...model.constraints,
        { name: MEMORY, bound: this.#formatBound(), doc: undefined, predicate, span: t.span },
      ],
    };
  }

  #formatBound(): string {
    const { level, max, upTo } = this.settings;
    if (level === "tso") return `memory tso max ${max?.kind === "literal" ? max.value : DEFAULT_MAX}`;
    return upTo?.kind === "literal" ? `memory safe up to ${upTo.value}` : "memory safe";
  }

  protected isWithinBound(queue: Expr): Expr {
    const { t } = this;
    return t.atMost(t.len(queue), t.renamed(this.settings.max) ?? t.number(DEFAULT_MAX));
  }

  protected actionsOf(buffer: Buffer): readonly Action[] {
    const { t } = this;
    const { queue } = buffer;
    const remove = () => queue.put(t.builtin("tail", queue.get().type, queue.get()));
    return [this.action("arrives", buffer, (write) => [t.statement("assign", write), remove()])];
  }

  /** Returns an action on the oldest write of each member. */
  protected action(phase: "arrives" | "flickers", { process, queue }: Buffer, build: (write: Write) => Block): Action {
    const { t } = this;
    const { name, parameter, set } = present(t.model.processes[process]);
    const subject = t.builtin("head", this.writes.type, queue.get());
    return t.renamed<Action>({
      name: `${phase === "arrives" ? "flush" : "flicker"} ${name}`,
      doc: undefined,
      says: undefined,
      fairness: phase === "arrives" ? "weak" : "none",
      ofBuffer: { process, phase },
      parameters: memberBinders({ parameter, set }),
      body: [
        t.when(t.not(this.#isEmpty(queue.get()))),
        t.statement("match", { subject, arms: this.writes.arms(build) }),
      ],
      span: t.span,
    });
  }
}
