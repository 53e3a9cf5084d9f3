import type { Binding } from "../ir.js";

/** Members without names. */
const LEAVES = ["type", "span", "of"];

/** Copies a part of a model, read as plain data. Each name that a pattern or a `fold` binds gets a new number. */
export function withFreshNames<T>(root: T, nextNumber: () => number): T {
  const fresh = new Map<unknown, Binding>();
  const collect = (part: unknown): void => {
    if (typeof part !== "object" || part === null) return;
    for (const [key, member] of Object.entries(part)) {
      // A pattern has no span, unlike an expression that reads the name.
      if (key === "accumulator" || (key === "binding" && !("span" in part))) {
        const bound: Binding = member;
        fresh.set(bound.number, { ...bound, number: nextNumber() });
      } else if (!LEAVES.includes(key)) collect(member);
    }
  };
  // A part that occurs twice remains one object.
  const copies = new Map<object, unknown>();
  const copy = (part: unknown): unknown =>
    typeof part === "object" && part !== null ? copies.getOrInsertComputed(part, copyMembers) : part;
  const copyMembers = (part: object): unknown => {
    if (Array.isArray(part)) return part.map(copy);
    if ("number" in part) return fresh.get(part.number) ?? part;
    return Object.fromEntries(Object.entries(part).map(([key, old]) => [key, LEAVES.includes(key) ? old : copy(old)]));
  };
  collect(root);
  return copy(root) as T;
}
