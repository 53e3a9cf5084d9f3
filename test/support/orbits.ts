import { CompiledSearch } from "../../src/check/compiled-search.js";
import { present } from "../../src/core/base/present.js";
import type { Datum } from "../../src/core/contracts/datum.js";
import type { Engine } from "../../src/core/contracts/engine.js";
import { interpret } from "../../src/core/interpreter/engine.js";
import { programOf } from "../../src/core/interpreter/semantics/program.js";
import type { Model } from "../../src/core/language/model.js";
import { compileModel } from "../../src/speed/compiler/compile.js";

/*
 * What an orbit is, by brute force: a state as text, with the members of symmetric types renamed in every
 * possible order; the least of these texts is the orbit's name.
 */

/** The name of a state's orbit. `types`: the names of symmetric types, and how many members they have. */
export function orbitOf<S>(state: S, engine: Engine<S>, types: ReadonlyMap<string, number>): string {
  const values = engine.values(state);
  let least: string | undefined;
  for (const renaming of renamings([...types])) {
    const text = JSON.stringify(
      values.map((value, slot) => named(value, renaming, hasNoOrder(slot, engine.model as Model))),
    );
    if (least === undefined || text < least) least = text;
  }
  return least ?? "";
}

/** True if the interpreter takes a sample of the states that compiled code stores for their own representatives. */
export function haveSameRepresentatives(model: Model): boolean {
  const engine = interpret(model, []);
  const compiled = compileModel(programOf(model), [], { isReduced: true });
  const search = new CompiledSearch(engine, compiled, { continueAfterViolation: true, memory: 2 ** 28 });
  while (search.advance(1000));
  const { representative } = present(engine.symmetry([]));
  return search.sample().every((decode) => engine.system.equals(representative(decode()), decode()));
}

/** Is the variable a channel whose messages are not in the order of sending? */
function hasNoOrder(slot: number, model: Model): boolean {
  const role = model.variables[slot]?.role;
  return role?.kind === "channel" && model.channels[role.channel]?.order === "unordered";
}

type Renaming = ReadonlyMap<string, string>;

function* renamings(types: readonly (readonly [string, number])[]): Generator<Renaming> {
  const [first, ...others] = types;
  if (first === undefined) yield new Map();
  else {
    const [name, size] = first;
    for (const order of orders(size)) {
      const own = order.map((to, from): [string, string] => [`${name}#${from + 1}`, `${name}#${to + 1}`]);
      for (const rest of renamings(others)) yield new Map([...own, ...rest]);
    }
  }
}

function orders(size: number): readonly (readonly number[])[] {
  if (size === 0) return [[]];
  return orders(size - 1).flatMap((order) => Array.from({ length: size }, (_, at) => order.toSpliced(at, 0, size - 1)));
}

/** A value as data that is the same for equal values; `hasMailboxes`: the sequences in it have no order, nor have those of a function. */
function named(value: Datum, renaming: Renaming, hasMailboxes: boolean): unknown {
  const inner = (part: Datum): unknown => named(part, renaming, false);
  if (value === null || typeof value !== "object" || "string" in value) return value;
  if ("variant" in value) return [renaming.get(value.variant) ?? value.variant, ...(value.arguments ?? []).map(inner)];
  if ("record" in value) return value.record.map(([field, item]) => [field, inner(item)]);
  if ("tuple" in value) return value.tuple.map(inner);
  if ("set" in value) return sorted(value.set.map(inner));
  if ("seq" in value) return hasMailboxes ? sorted(value.seq.map(inner)) : value.seq.map(inner);
  return sorted(value.function.map(([key, item]) => [inner(key), named(item, renaming, hasMailboxes)]));
}

function sorted(items: readonly unknown[]): readonly unknown[] {
  return [...items].sort((one, other) => (JSON.stringify(one) < JSON.stringify(other) ? -1 : 1));
}
