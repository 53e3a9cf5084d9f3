import { isInternal } from "../../../core/contracts/scopes.js";
import { isUnbounded } from "../../../core/language/flow/shapes.js";
import type { Model } from "../../../core/language/model.js";
import { Builder } from "../../../core/model/build/terms.js";
import type { Channel, Constraint, Expr } from "../../../core/model/ir.js";
import { forAll } from "../bounded/conditions.js";

/*
 * The budget of a variant counts states. Without its constraint, a history can grow in each of them, and make each step
 * and claim slower. This limit ends such a search without a verdict. It looks only into functions, records and
 * options.
 */

const MAX_SIZE = 64;

/** No spec can declare this name. */
export const SIZE_LIMIT = "small collections";

/**
 * Adds a constraint, unless the types bound all collections.
 *
 * @param channels it reads only single mailboxes of these. Reading a whole unordered channel can rule out symmetry.
 */
export function withSizeLimit(model: Model, max = MAX_SIZE, channels: readonly Channel[] = []): Model {
  const t = new Builder(model, model.tree.spec.name.span);
  const conditions = model.variables.flatMap((variable, slot) => {
    if (isInternal(variable) || model.memory?.hidden.includes(slot)) return [];
    const { role } = variable;
    const members = role.kind === "local" ? model.processes[role.process]?.set : undefined;
    const keyType = channels.find((each) => each.slot === slot)?.key;
    const keys = members ? t.renamed(members) : keyType && t.domain(keyType);
    const whole = t.place({ slot, path: [] });
    return keys ? forAll(keys, t, (key) => limitsOf(t.apply(whole, key), max, t)) : limitsOf(whole, max, t);
  });
  if (conditions.length === 0) return model;
  const limit: Constraint = { name: SIZE_LIMIT, doc: undefined, predicate: t.all(conditions), span: t.span };
  return t.complete({ ...model, constraints: [...model.constraints, limit] });
}

function limitsOf(value: Expr, max: number, t: Builder): readonly Expr[] {
  const { type } = value;
  const limitIf = (mayGrow: boolean, size: Expr) => (mayGrow ? [t.atMost(size, t.number(max))] : []);
  switch (type.kind) {
    case "seq":
      return limitIf(type.max === undefined, t.len(value));
    case "set":
      return limitIf(isUnbounded(type.of), t.size(value));
    case "function":
      return [
        ...limitIf(isUnbounded(type.key), t.size(t.keys(value))),
        ...forAll(t.keys(value), t, (key) => limitsOf(t.apply(value, key), max, t)),
      ];
    case "record":
      return type.fields.flatMap((_, at) => limitsOf(t.field(value, at), max, t));
    case "option": {
      const limits = limitsOf(t.node("require", type.of, { operand: value }), max, t);
      return limits.map((limit) => t.join("or", t.equal(value, t.none(type.of)), limit));
    }
    default:
      return [];
  }
}
