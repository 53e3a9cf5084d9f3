import { joinCode, joinList } from "../../../base/diagnostic.js";
import { present } from "../../../base/present.js";
import { type Remark, remarkOn } from "../../../engine/remark.js";
import { stepNameOf } from "../../memory/refusals/steps.js";
import type { Model } from "../../model.js";
import { isInSync } from "../../modules/sync.js";

const ORDER = "with accesses in the written order.";

/** Returns what a model with `memory` still assumes of the machine. */
export function remarksOnMemory({ memory }: Model, claims: readonly string[]): Remark[] {
  if (memory === undefined || claims.length === 0) return [];
  const { original, settings } = memory;
  const { level, span } = settings;
  const ofProcedures = original.processes
    .flatMap(({ labels }) => labels)
    .flatMap((label) => (label.isAtomic && !isInSync(label.span, original.source) && label.copyOf?.name) || []);
  const atomic = [...new Set([...settings.atomic.map((step) => stepNameOf(step, original)), ...ofProcedures])];
  const ghosts = settings.ghosts.map((slot) => present(original.variables[slot]).name);

  const remarks: Remark[] = [];
  if (atomic.length > 0) {
    const message = `assumes that ${joinList(atomic)} ${atomic.length === 1 ? "is" : "are"} atomic`;
    remarks.push(remarkOn("atomic steps assumed", { claims, span, message }));
  }
  if (ghosts.length > 0) {
    const subject = ghosts.length === 1 ? "is a ghost" : "are ghosts";
    const message = `assumes that ${joinCode(ghosts)} ${subject}, whose accesses take no steps`;
    remarks.push(remarkOn("ghosts assumed", { claims, span, message }));
  }
  const others =
    level !== "sequential" ? "ARM and compilers reorder more" : "Processors and compilers can reorder them";
  return [...remarks, remarkOn("order of accesses assumed", { claims, span, message: `${ORDER} ${others}` })];
}
