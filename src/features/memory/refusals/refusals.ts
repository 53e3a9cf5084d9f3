import type { Diagnostic } from "../../../core/base/diagnostic.js";
import { present } from "../../../core/base/present.js";
import { MEMORY } from "../../../core/contracts/memory/buffers.js";
import { componentsOf, isUnboundedInt } from "../../../core/contracts/types.js";
import type { Model } from "../../../core/language/model.js";
import { type Cells, isWide } from "../../../core/model/analysis/cells.js";
import type { LabelPlace, MemorySettings } from "../../../core/model/analysis/settings.js";
import { isAmong, labelAt } from "../../../core/model/analysis/settings.js";
import { crashBlockOf, withoutCrash } from "../../../core/model/crashes.js";
import type { Block, Expr, StatementNode, Type, Variable } from "../../../core/model/ir.js";
import { sizeOf } from "../../../core/model/sizes.js";
import { ownExpressions, statementsIn } from "../../../core/model/visit.js";
import { isAtomicAccess, withoutAtomicAccesses } from "../accesses.js";
import { findRefusedFairness, findRefusedPredicates, refusalOfClaim } from "./claims.js";
import {
  actionWritesWhenWeak,
  atomicAccessInCrash,
  channelWhenWeak,
  constraintNamedMemory,
  endlessRegister,
  nothingToSplit,
} from "./errors.js";
import {
  findForeignReads,
  findLateWaits,
  findLocalsAroundAccess,
  findLocalsInAction,
  findRecursiveReads,
  findRepeatedGhost,
  findWaitsAfterChoices,
  programExprsOf,
  stepNameOf,
} from "./steps.js";

/** Each value of a safe register is a branch of one step. */
const MAX_REGISTER_VALUES = 2 ** 20;

/** Returns an error for each part of a model that has no plain meaning on a machine. */
export function findRefusals(cells: Cells, settings: MemorySettings, splitSteps: readonly LabelPlace[]): Diagnostic[] {
  const { model, shared } = cells;
  const hasProcesses = model.processes.length > 0;
  if (!hasProcesses || shared.size === 0) return [nothingToSplit(settings.span, hasProcesses)];
  const steps = model.processes.flatMap(({ labels }, process) =>
    labels.map(({ span }, label): LabelPlace => ({ process, label, span })),
  );
  const ordinary = steps.filter(
    (step) => !labelAt(step, model).isAtomic && !isAmong(settings.atomic, step.process, step.label),
  );
  const all = [
    ...steps.flatMap((step) => findForeignReads(step, cells)),
    ...model.actions.flatMap((action) => findLocalsInAction(action, cells)),
    ...splitSteps.flatMap((step) => refusalsOfSplitStep(step, cells)),
    ...ordinary.flatMap((step) => settings.ghosts.flatMap((slot) => findRepeatedGhost(step, slot, model))),
    ...ordinary.flatMap((step) => findLocalsAroundAccess(step, cells)),
    ...findRefusedPredicates(model, settings),
    ...(settings.level === "sequential" ? [] : refusalsOfWaitingWrites(ordinary, settings, cells)),
  ];
  // The copies of a procedure repeat its errors.
  const keyOf = ({ code, span }: Diagnostic): string => `${code} ${span?.start}`;
  return [...new Map(all.toReversed().map((each) => [keyOf(each), each])).values()];
}

/** Returns the errors that `atomic` would remove. */
export function refusalsOfSplitStep(step: LabelPlace, cells: Cells): readonly Diagnostic[] {
  const { model } = cells;
  const exprs = programExprsOf(withoutCrash(labelAt(step, model).body), cells);
  return [
    ...findLateWaits(step, cells),
    ...findWaitsAfterChoices(step, cells),
    ...findRecursiveReads(exprs, stepNameOf(step, model), cells),
    ...findRefusedFairness(step, true, model),
  ];
}

/** `steps`: those that are not atomic. All their reads see the waiting writes, as do those of `on crash`. */
function refusalsOfWaitingWrites(steps: readonly LabelPlace[], settings: MemorySettings, cells: Cells): Diagnostic[] {
  const { level, registers = [] } = settings;
  const { model } = cells;
  const variableAt = (slot: number) => present(model.variables[slot]);
  const bodyOf = (step: LabelPlace): Block => withoutAtomicAccesses(withoutCrash(labelAt(step, model).body));
  const exprsOf = (block: Block): readonly Expr[] => statementsIn(block).flatMap(ownExpressions);
  const crashes = model.processes.flatMap((process) => crashBlockOf(process) ?? []);
  const slowWritesIn = (block: Block) => sharedWritesIn(block, cells).filter(({ slot }) => !registers.includes(slot));
  const writers = steps.filter((step) => slowWritesIn(bodyOf(step)).length > 0);
  const buffered = slowWritesIn([...writers.flatMap(bodyOf), ...crashes]);
  return [
    ...(level === "safe" ? buffered.flatMap(({ slot }) => refusalsOfRegister(variableAt(slot), settings)) : []),
    ...model.constraints.flatMap(({ name, span }) => (name === MEMORY ? constraintNamedMemory(span, level) : [])),
    ...model.channels.map(({ name, slot }) => channelWhenWeak(variableAt(slot).span, name, level)),
    ...statementsIn(crashes).flatMap((each) => (isAtomicAccess(each) ? atomicAccessInCrash(each.span, level) : [])),
    ...model.actions.flatMap(({ name, body }) =>
      slowWritesIn(body).map(({ span, slot }) => actionWritesWhenWeak(span, name, variableAt(slot).name, level)),
    ),
    ...steps.flatMap((step) => findRecursiveReads(exprsOf(bodyOf(step)), stepNameOf(step, model), cells)),
    ...findRecursiveReads(exprsOf(crashes), undefined, cells),
    ...writers.flatMap((step) => findRefusedFairness(step, false, model)),
  ];
}

function refusalsOfRegister({ name, type, span }: Variable, { upTo }: MemorySettings): Diagnostic[] {
  return cellTypesOf(type).flatMap((cell) => {
    const isInteger = isUnboundedInt(cell.kind === "option" ? cell.of : cell);
    const isBounded = isInteger ? upTo !== undefined : sizeOf(cell) <= MAX_REGISTER_VALUES;
    return isBounded ? [] : endlessRegister(span, name, isInteger);
  });
}

function cellTypesOf(type: Type): readonly Type[] {
  if (!isWide(type)) return [type];
  const parts = componentsOf(type);
  return (type.kind === "function" ? parts.slice(1) : parts).flatMap(cellTypesOf);
}

function sharedWritesIn(block: Block, { shared }: Cells): readonly StatementNode<"assign">[] {
  return statementsIn(block).flatMap((each) => (each.kind === "assign" && shared.has(each.slot) ? each : []));
}

/** Marks the claims that the model does not check, and that a caller must not select either. */
export function withRefusedClaims(model: Model, original: Model, settings: MemorySettings): Model {
  const claims = model.claims.map((claim, index) => {
    const refusal = refusalOfClaim(present(original.claims[index]), settings, original);
    return refusal === undefined ? claim : { ...claim, refusal: { ...refusal, source: model.source } };
  });
  return { ...model, claims };
}
