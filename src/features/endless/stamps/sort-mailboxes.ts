import { ORDERS } from "../../../core/base/channel-order.js";
import { isUnbounded } from "../../../core/language/flow/shapes.js";
import type { StampFamily } from "../../../core/language/model.js";
import { type Builder, blockOf } from "../../../core/model/build/terms.js";
import { type Access, type Block, componentsOf, type Expr, fieldTypesOf, type Type } from "../../../core/model/ir.js";

/** Stamps that merge, or that have different owners, can change the order of messages. So all are sent again. */
export function sortMailboxes(family: StampFamily, t: Builder): Block {
  if (family.owners === undefined && !family.mayMerge) return [];
  return t.model.channels.flatMap(({ slot, order, key: keyType, message }, channel) => {
    if (!ORDERS[order].isSorted || !family.slots.includes(slot) || isStampLast(message)) return [];
    const sort = (key: Expr | undefined): Block => {
      const path: Access[] = key ? [{ kind: "key", key, span: t.span }] : [];
      const body = blockOf((out) => {
        const old = t.bind(t.place({ slot, path }), out);
        const empty = t.check(t.node("seq", old.type, { elements: [] }), old.type);
        const [binder, index] = t.each(t.positions(old));
        const send = t.statement("send", { channel, key, message: t.element(old, index) });
        out.push(
          t.statement("assign", { slot, path, value: empty }),
          t.statement("for", { binders: [binder], body: [send] }),
        );
      });
      return [t.branch(t.less(t.number(1), t.len(t.place({ slot, path }))), body)];
    };
    if (keyType === undefined) return sort(undefined);
    const [binder, key] = t.each(t.domain(keyType));
    return [t.statement("for", { binders: [binder], body: sort(key) })];
  });
}

/** True if a message has at most one stamp, after all its other parts. Renumbering then keeps a mailbox sorted. */
function isStampLast(type: Type): boolean {
  if (!isUnbounded(type) || componentsOf(type).length === 0) return true;
  if (!["variants", "record", "tuple"].includes(type.kind)) return false;
  return fieldTypesOf(type).every(
    (types) => !types.slice(0, -1).some(isUnbounded) && types.slice(-1).every(isStampLast),
  );
}
