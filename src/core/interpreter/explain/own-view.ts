import { present } from "../../base/present.js";
import { catchFault } from "../../contracts/transition-system.js";
import { componentsOf, type Type, unwrapped } from "../../model/ir.js";
import { asProduct, same, type Value } from "../../model/values/value.js";
import { update } from "../semantics/access.js";
import type { RunningProcess } from "../semantics/branches.js";
import { noneInPath } from "../semantics/errors.js";
import { evaluate } from "../semantics/expressions.js";
import type { Access, Frame, PassedSighting, Place, Read } from "../semantics/frame.js";

type Location = Pick<Place, "slot" | "path">;
type Use = Exclude<PassedSighting, { kind: "lost" }>;

/**
 * The state in which the sentence of a process is evaluated under `memory`. A cell has the value that the step read or
 * wrote, in any of its parts. Any other cell has the value that the process would read now.
 */
export class OwnView {
  readonly values: Value[];
  readonly #own: Location[] = [];
  readonly #used: Location[] = [];
  /** The step has seen two values of each, and a sentence could mean either. */
  #ambiguous: Location[] = [];
  /** The slots of which only the own and the used places are certain. */
  readonly #lost = new Set<number>();

  constructor(end: Frame, { process, instance }: RunningProcess) {
    const { memory, processes } = end.program.model;
    this.values = [...end.values];
    for (const view of memory?.views ?? []) {
      if (processes[view.process]?.pc !== process.pc) continue;
      const { slot, seen, isOwn } = view;
      this.#attempt(slot, () => {
        this.values[slot] = evaluate(seen, end.withoutTrail());
      });
      if (isOwn) this.#own.push({ slot, path: instance === undefined ? [] : [instance] });
    }
    for (const sighting of end.accesses?.sightings() ?? []) {
      if (sighting.kind === "lost") this.#lost.add(sighting.slot);
      else this.#attempt(sighting.slot, () => this.#apply(sighting));
    }
  }

  /** False if the step may have used another value than a sentence finds by this read. */
  isCertain(read: Access | Read): boolean {
    const place = { slot: read.slot, path: "path" in read ? read.path : [] };
    if (this.#ambiguous.some((each) => isOverlapping(place, each))) return false;
    return !this.#lost.has(read.slot) || [...this.#own, ...this.#used].some((each) => isWithin(place, each));
  }

  /** Another process may have removed the place, such as an element of a sequence. */
  #attempt(slot: number, change: () => void): void {
    catchFault(change, () => this.#lost.add(slot));
  }

  #apply({ kind, slot, path, value, frame }: Use): void {
    const place: Location = { slot, path: [] };
    let isInsideCell = false;
    const change = (old: Value, declared: Type, depth: number): Value => {
      const access = path[depth];
      if (access === undefined) return evaluate(value, frame);
      if (old === null) throw noneInPath("", access.span, frame);
      isInsideCell ||= declared.kind === "option" || declared.kind === "seq";
      const type = unwrapped(declared);
      const inner = present(componentsOf(type).at(access.kind === "field" ? access.field : -1));
      const changeInner = (part: Value): Value => change(part, inner, depth + 1);
      if (access.kind === "field") {
        const record = asProduct(old);
        place.path.push(record.shape.fields[access.field] ?? access.field + 1);
        return record.with(access.field, changeInner(present(record.items[access.field])));
      }
      const key = evaluate(access.kind === "key" ? access.key : access.index, frame);
      place.path.push(key);
      return update(old, key, changeInner, { text: "", type, span: access.span, operands: [] }, frame);
    };
    const before = present(this.values[slot]);
    const after = change(before, present(frame.program.model.variables[slot]).type, 0);
    const differs = !same(before, after);
    // The rest of the cell is from another moment.
    if (differs && isInsideCell) this.#lost.add(slot);
    if (kind === "write") this.#ambiguous = this.#ambiguous.filter((each) => !isWithin(each, place));
    else if (differs && this.#used.some((each) => isWithin(place, each))) this.#ambiguous.push(place);
    this.values[slot] = after;
    this.#used.push(place);
  }
}

function isWithin(inner: Location, outer: Location): boolean {
  const isSamePart = (part: Value | string, at: number): boolean => {
    const other = inner.path[at];
    if (other === undefined || typeof other === "string" || typeof part === "string") return part === other;
    return same(part, other);
  };
  return inner.slot === outer.slot && outer.path.every(isSamePart);
}

function isOverlapping(one: Location, other: Location): boolean {
  return isWithin(one, other) || isWithin(other, one);
}
