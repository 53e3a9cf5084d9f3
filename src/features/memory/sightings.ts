/* Prepares what the sentences of a narration need under `memory`. Nothing here changes a state or compiled code. */

import type { Cells } from "../../core/model/analysis/cells.js";
import type { Builder } from "../../core/model/build/terms.js";
import type { Block, ProcessView, Sighting, Statement } from "../../core/model/ir.js";
import { statementsIn } from "../../core/model/visit.js";
import type { Store } from "./store.js";

export function listViews(t: Builder, cells: Cells, store: Store): readonly ProcessView[] {
  const { processes, variables } = cells.model;
  const globals = [...variables.keys()].filter((slot) => cells.isGlobal(slot));
  return processes.flatMap((_, process) =>
    globals.map((slot) => {
      const seen = store.of(process).see(t.place({ slot, path: [] }));
      return { process, slot, seen, isOwn: cells.singleWriterOf(slot) === process };
    }),
  );
}

/** Attaches a sighting to the `let` at the end of `out`. Each read of a cell ends with one. */
export function addSighting(sighting: Sighting, out: Statement[]): void {
  const last = out.at(-1);
  if (last?.kind === "let") out.splice(-1, 1, { ...last, sightings: [...(last.sightings ?? []), sighting] });
}

export function asLost(slots: readonly number[]): readonly Sighting[] {
  return slots.map((slot) => ({ kind: "lost", slot }));
}

export function slotsSightedIn(block: Block): readonly number[] {
  const sightings = statementsIn(block).flatMap((each) => (each.kind === "let" && each.sightings) || []);
  return [...new Set(sightings.map(({ slot }) => slot))];
}
