import { present } from "../../base/present.js";
import { componentsOf } from "../../contracts/types.js";
import { crashIn } from "../crashes.js";
import type { Access, Block, Expr, Model, Type } from "../ir.js";
import { sizeOf } from "../sizes.js";
import { hasPart, ownExpressions, statementsIn, unchecked, withAccess } from "../visit.js";
import { findObserved, readsOf } from "./live-locals.js";

/** A function with more keys is one cell. */
const MAX_CELLS = 256;

/** A variable, or a part of one. */
export interface Place {
  readonly slot: number;
  readonly path: readonly Access[];
}

/** Returns the place that an expression reads, if it does nothing else. */
export function placeOf(expr: Expr): Place | undefined {
  if (expr.kind === "variable") return { slot: expr.slot, path: [] };
  if (expr.kind !== "apply" && expr.kind !== "element" && expr.kind !== "field") return undefined;
  const { target, span } = expr;
  const outer = placeOf(target.kind === "require" ? target.operand : target);
  const extend = (access: Access) => outer && { slot: outer.slot, path: [...outer.path, access] };
  if (expr.kind === "apply") return extend({ kind: "key", key: expr.key, span });
  if (expr.kind === "element") return extend({ kind: "element", index: expr.index, span });
  return extend({ kind: "field", field: expr.field, span });
}

export function keysOf({ path }: Place): readonly Expr[] {
  return path.flatMap((access) => (access.kind === "field" ? [] : access.kind === "key" ? access.key : access.index));
}

/** Replaces the keys and positions of a place, from left to right. */
export function withKeys({ slot, path }: Place, change: (key: Expr) => Expr): Place {
  return { slot, path: path.map((access) => withAccess(access, change)) };
}

/** True if each entry or field of such a value is accessed on its own. */
export function isWide(type: Type): boolean {
  return type.kind === "record" || (type.kind === "function" && sizeOf(type.key) <= MAX_CELLS);
}

/** Sorts the variables of a model by what it means to read or assign them. A `process` is an index. */
export class Cells {
  /** The slots of the globals that a step assigns, without ghosts. */
  readonly shared: ReadonlySet<number>;
  /** Has each assigned slot. */
  readonly #writers = new Map<number, number | undefined>();
  /** The slots that have an assignment in the text. */
  readonly #assignedInText = new Set<number>();
  #observed: ReadonlySet<number> | undefined;

  constructor(
    readonly model: Model,
    ghosts: readonly number[] = [],
  ) {
    for (const [process, { labels }] of model.processes.entries())
      for (const { body } of labels) this.#noteWrites(body, process);
    for (const { body } of model.actions) this.#noteWrites(body, undefined);
    this.shared = new Set([...this.#writers.keys()].filter((slot) => this.isGlobal(slot) && !ghosts.includes(slot)));
  }

  #noteWrites(body: Block, process: number | undefined): void {
    for (const write of statementsIn(body)) {
      if (write.kind !== "assign") continue;
      if (write.implicit === undefined) this.#assignedInText.add(write.slot);
      const isOnly = !this.#writers.has(write.slot) || this.#writers.get(write.slot) === process;
      const isSingle = isOnly && process !== undefined && this.isOfSelf(write, process);
      this.#writers.set(write.slot, isSingle ? process : undefined);
    }
  }

  /** Returns the only process that assigns a variable, if each of its members assigns only its own entry. */
  singleWriterOf(slot: number): number | undefined {
    return this.#writers.get(slot);
  }

  /** True if the first key is the parameter of the process, or the process has none. */
  isOfSelf({ path: [first] }: Place, process: number): boolean {
    const { parameter } = present(this.model.processes[process]);
    if (parameter === undefined) return true;
    const key = first?.kind === "key" ? unchecked(first.key) : undefined;
    return key?.kind === "binding" && key.binding.number === parameter.number;
  }

  /** True if no other process or member assigns the place. */
  isOwn(place: Place, process: number): boolean {
    return this.singleWriterOf(place.slot) === process && this.isOfSelf(place, process);
  }

  isGlobal(slot: number): boolean {
    const variable = this.model.variables[slot];
    return variable?.role.kind === "variable" && variable.scope === undefined;
  }

  isGhost(slot: number): boolean {
    return this.isGlobal(slot) && this.#writers.has(slot) && !this.shared.has(slot);
  }

  /** True for a shared variable and for a channel. */
  isCell(slot: number): boolean {
    return this.shared.has(slot) || this.model.variables[slot]?.role.kind === "channel";
  }

  readsCell(expr: Expr): boolean {
    return hasPart(expr, this.model.definitions, (part) => part.kind === "variable" && this.isCell(part.slot));
  }

  /** True if a place consists of cells. Otherwise it is one cell, or a part of one. */
  hasParts({ slot, path }: Place): boolean {
    let { type } = present(this.model.variables[slot]);
    for (const access of path) {
      if (!isWide(type)) return false;
      type = present(componentsOf(type)[access.kind === "field" ? access.field : 1]);
    }
    return isWide(type);
  }

  /**
   * True if the place has the same value whenever a split step starts again: a temporary, an unobserved part of the
   * frame of a call or a loop, or a global that no step assigns. An assignment to any other place is an effect.
   */
  isReplayed(place: Place, process: number): boolean {
    const { role, scope } = present(this.model.variables[place.slot]);
    if (scope === undefined) return role.kind === "variable" && !this.#writers.has(place.slot);
    if (scope.kind === "temporary") return true;
    return this.isLocal(place, process) && !(this.#assignedInText.has(place.slot) && this.#isObserved(place.slot));
  }

  /** True if a claim, a crash or another process can read a local while its step is unfinished. */
  #isObserved(slot: number): boolean {
    if (this.#observed === undefined) {
      const { model } = this;
      const crashes = model.processes.flatMap(({ labels }) => labels).flatMap(({ body }) => crashIn(body));
      const atCrashes = statementsIn(crashes).flatMap(ownExpressions);
      this.#observed = new Set([...findObserved(model, [...model.claims.keys()]), ...readsOf(atCrashes, model)]);
    }
    return this.#observed.has(slot);
  }

  /** True if the place is in a local of the running member. */
  isLocal(place: Place, process: number): boolean {
    const { role } = present(this.model.variables[place.slot]);
    return role.kind === "local" && role.process === process && this.isOfSelf(place, process);
  }
}
