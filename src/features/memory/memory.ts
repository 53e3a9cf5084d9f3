import { present } from "../../core/base/present.js";
import type { Model } from "../../core/language/model.js";
import type { Rewritten } from "../../core/language/stages.js";
import { Cells } from "../../core/model/analysis/cells.js";
import { isAmong, type MemorySettings, type Pause } from "../../core/model/analysis/settings.js";
import { Builder } from "../../core/model/build/terms.js";
import { findSplitSteps } from "./accesses.js";
import { markProgress } from "./mark-progress.js";
import { findRefusals, withRefusedClaims } from "./refusals/refusals.js";
import { listViews } from "./sightings.js";
import { StepSplitter } from "./split-steps.js";
import { SEQUENTIAL } from "./store.js";
import { Buffers } from "./weak/buffers.js";
import { SafeRegisters } from "./weak/safe-registers.js";

/*
 * A *ghost* is a variable that only claims need, such as `inside` in `memory sequential except inside`. Reading or
 * assigning it is no access, and so takes no step of its own.
 *
 * An assignment to a local joins an access too: `flag := true  mine := 1` stays one step. A *pause* before `mine := 1`
 * splits the step there, without a new label. Only features/memory/atomicity/ passes `pauses`, so that claims see that
 * state.
 */

/** The models that follow from their `memory` alone. */
const repeatable = new WeakSet<Model>();

/** Rewrites a model so that each access of a shared cell is a step. See docs/internals/memory.md. */
export function withMemory(original: Model, settings: MemorySettings, pauses: readonly Pause[] = []): Rewritten {
  const cells = new Cells(original, settings.ghosts);
  const splitSteps = [...findSplitSteps(cells, settings.atomic)];
  const diagnostics = findRefusals(cells, settings, splitSteps);
  if (diagnostics.length > 0) return { model: undefined, diagnostics };
  for (const step of pauses) if (!isAmong(splitSteps, step.process, step.label)) splitSteps.push(step);

  const t = new Builder(original, settings.span);
  const Weak = settings.level === "tso" ? Buffers : SafeRegisters;
  const store = settings.level === "sequential" ? SEQUENTIAL : new Weak(t, cells, settings);

  const splitter = new StepSplitter(t, cells, store, settings, splitSteps, pauses);
  const processes = splitter.rewriteProcesses();
  const flushed = t.all([...store.flushed(), ...splitter.flushed()]);
  if (settings.flushed !== undefined)
    t.definitions[settings.flushed] = { ...present(t.definitions[settings.flushed]), body: t.renamed(flushed) };
  const finished = store.finish({ ...original, processes });
  const views = listViews(t, cells, store);
  const rewritten = t.complete(finished);
  const model = markProgress(rewritten, original, splitSteps);
  const memory = { settings, original, splitSteps, hidden: t.addedSlots(), flushed, views };
  const result = { ...withRefusedClaims(model, original, settings), memory };
  if (pauses.length === 0) repeatable.add(result);
  return { model: result, diagnostics: [] };
}

/** Returns the same model with `separatesReads`; undefined if anything has changed it since its rewriting. */
export function withSeparateReads(model: Model): Model | undefined {
  const { memory } = model;
  if (memory === undefined || !repeatable.has(model)) return undefined;
  return withMemory(memory.original, { ...memory.settings, separatesReads: true }).model;
}
