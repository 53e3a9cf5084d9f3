import { cached } from "../../../base/cached.js";
import type { Remark } from "../../../engine/remark.js";
import { programOf } from "../../../typed/interpreter/semantics/program.js";
import { labelAt } from "../../memory/refusals/steps.js";
import { asWritten, type Model } from "../../model.js";
import { findAtomicBroadcasts } from "./broadcasts.js";
import { KnownValues } from "./known-values.js";
import { findSharedMailboxes } from "./shared-mailboxes.js";

const remarks = new WeakMap<Model, readonly Remark[]>();

/** Returns what the sends of a spec guarantee, unlike those of a real network. */
export function remarksOnSends(model: Model, claims: readonly string[]): Remark[] {
  if (model.channels.length === 0 || claims.length === 0) return [];
  const written = asWritten(model);
  const split = (model.memory?.splitSteps ?? []).map((step) => labelAt(step, written).body);
  const found = cached(remarks, model, () => [
    ...findAtomicBroadcasts(new KnownValues(programOf(written)), split),
    ...findSharedMailboxes(new KnownValues(programOf(written))),
  ]);
  return found.map((remark) => ({ ...remark, claims }));
}
