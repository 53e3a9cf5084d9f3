import { remarkOnStack } from "../../../check/outcome/unfinished.js";
import { withinStack } from "../../../core/base/limits.js";
import type { Remark } from "../../../core/contracts/remark.js";
import type { Doubt } from "../../../core/contracts/remarks/doubt.js";
import { programOf } from "../../../core/interpreter/semantics/program.js";
import { asWritten, type Model } from "../../../core/language/model.js";
import { labelAt } from "../../../core/model/analysis/settings.js";
import { findAtomicBroadcasts } from "./broadcasts.js";
import { KnownValues } from "./known-values.js";
import { findSharedMailboxes } from "./shared-mailboxes.js";

const remarks = new WeakMap<Model, readonly Remark[]>();

export const sends: Doubt<Model> = {
  assumptions: remarksOnSends,
  inProof: { needsCheck: (model) => remarksOnSends(model, ["deadlock"]).length > 0 },
};

/** Returns what the sends of a spec guarantee, unlike those of a real network. */
export function remarksOnSends(model: Model, claims: readonly string[]): Remark[] {
  if (model.channels.length === 0 || claims.length === 0) return [];
  return remarks.getOrInsertComputed(model, () => examineSends(model)).map((remark) => ({ ...remark, claims }));
}

function examineSends(model: Model): readonly Remark[] {
  const written = model.time?.original ?? asWritten(model);
  const split = (model.memory?.splitSteps ?? []).map((step) => labelAt(step, written).body);
  const found = withinStack(() => [
    ...findAtomicBroadcasts(new KnownValues(programOf(written)), split),
    ...findSharedMailboxes(new KnownValues(programOf(written))),
  ]);
  return found ?? [remarkOnStack([])];
}
