/* Writes the expressions that say when a member of a process runs alone. None of them can end in an error. */

import { present } from "../../core/base/present.js";
import type { Span } from "../../core/base/source.js";
import { componentsOf, type Expr, type Model, type Type } from "../../core/model/ir.js";
import { overMembers } from "../../core/model/steps.js";
import { INT } from "../../core/model/terms.js";
import { BOOL } from "../../core/model/values/bounded-types.js";
import { itemTypes, Product, type Value } from "../../core/model/values/value.js";
import type { End } from "./mailbox-ends.js";

/** A sender stops running alone at this length of a mailbox without `max`, or it could go on for ever. */
const MAX_UNBOUNDED_LENGTH = 32;

/** The members of a process that use the same ends at a label. */
export interface PrivateLabel {
  readonly label: number;
  readonly ends: readonly End[];
  /** Undefined for all of them. */
  readonly members: readonly Value[] | undefined;
}

export function runsAloneAt(labels: readonly PrivateLabel[], index: number, model: Model): Expr {
  const { parameter: binding, span } = present(model.processes[index]);
  const self: Expr | undefined = binding && { kind: "binding", binding, type: binding.type, span };
  const cases = labels.map(({ label, ends, members }) => {
    const at: Expr = { kind: "at", process: index, instance: self, labels: [label], type: BOOL, span };
    const among = self && members ? [isAmong(self, members)] : [];
    return joined("and", [at, ...among, ...ends.map((end) => neverWaitsAt(end, model, span))], span);
  });
  const step = { kind: "process", index, arguments: self ? [self] : [] } as const;
  return joined("and", [joined("or", cases, span), { kind: "enabled", step, type: BOOL, span }], span);
}

/** Returns a predicate that is false exactly in the states in which a search leaves out steps. */
export function isFullyExpanded({ processes, constraints }: Model, span: Span): Expr {
  const cases = processes.flatMap((each) => (each.runsAlone ? overMembers("exists", each, each.runsAlone) : []));
  const isAnyAlone = joined("or", cases, span);
  const operand = joined("and", [isAnyAlone, ...constraints.map(({ predicate }) => predicate)], span);
  return { kind: "not", operand, type: BOOL, span };
}

function neverWaitsAt({ kind, channel, key, count }: End, model: Model, span: Span): Expr {
  const { slot, max = MAX_UNBOUNDED_LENGTH } = present(model.channels[channel]);
  const { type } = present(model.variables[slot]);
  const target: Expr = { kind: "variable", slot, type, span };
  const mailbox: Expr = key ? { kind: "apply", target, key, type: present(componentsOf(type).at(-1)), span } : target;
  const left: Expr = { kind: "builtin", name: "len", arguments: [mailbox], type: INT, span };
  const right: Expr = { kind: "literal", value: kind === "send" ? max - count : count, type: INT, span };
  return { kind: "compare", operator: kind === "send" ? "<=" : ">=", left, right, type: BOOL, span };
}

/** A member that has no literal is left out. */
function isAmong(left: Expr, members: readonly Value[]): Expr {
  const { type, span } = left;
  const literals = members.flatMap((member) => literalOf(member, type, span) ?? []);
  const tests = literals.map((right): Expr => ({ kind: "equal", negated: false, left, right, type: BOOL, span }));
  return joined("or", tests, span);
}

function literalOf(value: Value, type: Type, span: Span): Expr | undefined {
  if (typeof value !== "object") return { kind: "literal", value, type, span };
  if (!(value instanceof Product) || (type.kind !== "variants" && type.kind !== "tuple")) return undefined;
  const variant = value.shape.index;
  const items = value.items.flatMap((item, at) => literalOf(item, present(itemTypes(type, variant)[at]), span) ?? []);
  if (items.length < value.items.length) return undefined;
  if (type.kind === "tuple") return { kind: "tuple", items, type, span };
  return { kind: "variant", variant, arguments: items, type, span };
}

/** Returns a balanced tree, which is evaluated from left to right. */
export function joined(kind: "and" | "or", parts: readonly Expr[], span: Span): Expr {
  if (parts.length <= 1) return parts[0] ?? { kind: "literal", value: kind === "and", type: BOOL, span };
  const half = parts.length >> 1;
  const [left, right] = [joined(kind, parts.slice(0, half), span), joined(kind, parts.slice(half), span)];
  return { kind, left, right, type: BOOL, span };
}
