import { isUnboundedInt } from "../../../core/contracts/types.js";
import type { Builder } from "../../../core/model/build/terms.js";
import type { Expr, Pattern, Type } from "../../../core/model/ir.js";
import { BOOL, setOf } from "../../../core/model/terms.js";

/*
 * The conditions of a rung, from the types of the variables. They never use the keys of a channel's value, or a
 * position in a mailbox. Either would switch symmetry off.
 */

/** Returns the condition on a value; none for a value of another type. */
export type Test = (value: Expr) => readonly Expr[];

export function numbersAtMost(most: number, t: Builder): Test {
  return (value) => (isUnboundedInt(value.type) ? [t.atMost(value, t.number(most))] : []);
}

export function numbersAtLeast(least: number, t: Builder): Test {
  return (value) => (isUnboundedInt(value.type) ? [t.atMost(t.number(least), value)] : []);
}

export function listsAtMost(most: number, t: Builder): Test {
  const isOpen = (type: Type): boolean => type.kind === "seq" && type.max === undefined;
  return (value) => (isOpen(value.type) ? [t.atMost(t.len(value), t.number(most))] : []);
}

export function messagesAtMost(most: number, t: Builder): Expr {
  return t.atMost(countMessages(t), t.number(most));
}

export function countMessages(t: Builder): Expr {
  const lengths = t.model.channels.map(({ slot, key }) => {
    const whole = t.place({ slot, path: [] });
    if (key === undefined) return t.len(whole);
    return { ...t.sum(t.allKeys(whole.type), (each) => t.len(t.apply(whole, each))), isUnordered: true as const };
  });
  return lengths.reduce((sum, each) => t.plus(sum, each));
}

/** Returns the conditions on all parts of a variable. Of a channel, they are about the messages. */
export function inVariable(slot: number, test: Test, t: Builder): readonly Expr[] {
  const whole = t.place({ slot, path: [] });
  const role = t.variables[slot]?.role;
  const channel = t.model.channels.find((each) => each.slot === slot);
  const members = role?.kind === "local" ? t.model.processes[role.process]?.set : undefined;
  if (members) return forAll(t.renamed(members), t, (key) => everywhere(t.apply(whole, key), test, t));
  if (channel === undefined) return everywhere(whole, test, t);
  if (channel.key === undefined) return inParts(whole, test, t);
  return forAll(t.allKeys(whole.type), t, (key) => inParts(t.apply(whole, key), test, t));
}

function everywhere(value: Expr, test: Test, t: Builder): readonly Expr[] {
  return [...test(value), ...inParts(value, test, t)];
}

function inParts(value: Expr, test: Test, t: Builder): readonly Expr[] {
  const { type } = value;
  const inside = (part: Expr): readonly Expr[] => everywhere(part, test, t);
  const inItems = (types: readonly Type[], join: (patterns: readonly Pattern[], body: Expr) => Expr) => {
    const names = types.map((each) => t.name(each));
    const found = names.flatMap((name) => inside(name.value));
    const patterns = names.map(({ pattern }) => pattern);
    return found.length === 0 ? [] : [join(patterns, t.all(found))];
  };
  switch (type.kind) {
    case "option": {
      const conditions = inside(t.node("require", type.of, { operand: value }));
      return conditions.map((each) => t.join("or", t.equal(value, t.none(type.of)), each));
    }
    case "record":
      return type.fields.flatMap((_, at) => inside(t.field(value, at)));
    case "tuple":
      return inItems(type.items, (items, body) =>
        t.node("let", BOOL, { pattern: { kind: "tuple", items }, value, body }),
      );
    case "variants":
      return type.variants.flatMap(({ fields }, variant) =>
        inItems(
          fields.map((field) => field.type),
          (patterns, body) =>
            t.ifMatches(value, { kind: "variant", variant, arguments: patterns }, body, t.truth(true)),
        ),
      );
    case "set":
      return forAll(value, t, inside);
    case "seq":
      return forAll(t.builtin("range", setOf(type.of), value), t, inside);
    case "function":
      return forAll(t.keys(value), t, (key) => [...inside(key), ...inside(t.apply(value, key))]);
    default:
      return [];
  }
}

export function forAll(set: Expr, t: Builder, write: (element: Expr) => readonly Expr[]): readonly Expr[] {
  let conditions: readonly Expr[] = [];
  const all = t.quantify("forall", set, (element) => {
    conditions = write(element);
    return t.all(conditions);
  });
  return conditions.length === 0 ? [] : [all];
}
