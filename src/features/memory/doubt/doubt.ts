import { joinCode, joinList } from "../../../core/base/diagnostic.js";
import { present } from "../../../core/base/present.js";
import { type Remark, remarkOn, withRemarks } from "../../../core/contracts/remark.js";
import type { Doubt } from "../../../core/contracts/remarks/doubt.js";
import type { Model } from "../../../core/language/model.js";
import { isInSync } from "../../../core/language/modules/sync.js";
import { Cells } from "../../../core/model/analysis/cells.js";
import { readsOf } from "../../../core/model/analysis/live-locals.js";
import { withoutCrash } from "../../../core/model/crashes.js";
import { programExprsOf, stepNameOf } from "../refusals/steps.js";
import { adviseOnUnfinishedWrites, remarksOnUnfinishedStep } from "./advice.js";
import { adviseOnReadOrder } from "./read-order.js";

const ORDER = "assumes accesses in the written order.";

export const memory: Doubt<Model> = {
  assumptions: (model, claims) => [...remarksOnMemory(model, claims), ...remarksOnReadGhosts(model, claims)],
  review(result, { model }) {
    const caveats = result.claims.flatMap(({ name, status, trace }) =>
      status === "fails" && trace ? remarksOnUnfinishedStep(model, name, trace) : [],
    );
    return withRemarks(result, caveats);
  },
  adviseOnViolation: (model, claim, trace) => [
    ...adviseOnUnfinishedWrites(model, claim, trace),
    ...adviseOnReadOrder(model, trace),
  ],
};

/** Returns what a model with `memory` still assumes of the machine. */
function remarksOnMemory({ memory }: Model, claims: readonly string[]): Remark[] {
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
  const registers = (settings.registers ?? []).map((slot) => present(original.variables[slot]).name);
  if (registers.length > 0) {
    const message = `assumes that each read and each write of a cell of ${joinCode(registers)} is atomic`;
    remarks.push(remarkOn("atomic registers assumed", { claims, span, message }));
  }
  const others = level === "tso" ? "ARM and compilers reorder more" : "Processors and compilers can reorder them";
  return [...remarks, remarkOn("order of accesses assumed", { claims, span, message: `${ORDER} ${others}` })];
}

/** Such a ghost can hide a race. It can also cause a failure, because it overtakes a waiting write. */
function remarksOnReadGhosts({ memory }: Model, claims: readonly string[]): Remark[] {
  if (memory === undefined || memory.settings.ghosts.length === 0) return [];
  const { original, settings } = memory;
  const cells = new Cells(original, settings.ghosts);
  const steps = original.processes.flatMap(({ labels }) => labels.flatMap(({ body }) => withoutCrash(body)));
  const exprs = programExprsOf(steps, cells);
  return settings.ghosts.flatMap((slot) => {
    const read = exprs.find((expr) => readsOf([expr], original).has(slot));
    if (read === undefined || !cells.isGhost(slot)) return [];
    const { name } = present(original.variables[slot]);
    const repair = settings.level === "safe" ? `write \`atomic ${name}\` in place of` : "remove";
    const advice = `if the real program has it, ${repair} \`except ${name}\``;
    const message = `\`${name}\` is a ghost, but the program reads it: ${advice}`;
    return remarkOn("program reads a ghost", { claims, span: read.span, message });
  });
}
