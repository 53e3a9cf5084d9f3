import { present } from "../../core/base/present.js";
import { isSwitchedOff } from "../../core/base/shortcuts.js";
import { checkAssumptions } from "../engine/conditions.js";
import { effectsInSearch, isPrint } from "../engine/findings.js";
import { Machine, type MachineOptions } from "../engine/machine.js";
import type { TlaModel } from "../engine/model.js";
import { isWriting } from "../evaluate/index.js";
import { Heap } from "../values/index.js";
import { controlFlowOf } from "./control-flow.js";
import { type DeadLocal, findDeadLocals, observedVariables } from "./dead-locals.js";
import { depthBoundOf } from "./depth-bounds.js";
import { variablesIn } from "./patterns.js";
import { specWithResets } from "./reset-locals.js";

/** See `Language.reduce`. */
export function resetDeadLocals(
  model: TlaModel,
  selected: readonly number[],
  hasOldResets = false,
): TlaModel | undefined {
  if (isSwitchedOff("dead-locals") || mayObserveSearch(model.machine)) return undefined;
  const old = resettableLocals(model.machine, selected, true);
  const locals = hasOldResets ? old : resettableLocals(model.machine, selected, false);
  const resets = locals.map(({ variable }) => variable.name);
  if (resets.length === 0) return undefined;
  const mark = placesOf(locals) !== placesOf(old) && { hasNewResets: true };
  const options = { ...model.machine.options, resets, ...mark };
  const spec = specWithResets(model.spec.input, options);
  const machine = new Machine(spec, Heap.create(spec.order), options);
  machine.effects.onPrint = model.machine.effects.onPrint;
  for (const offset of model.machine.randomCalls.offsets) machine.randomCalls.onDraw(offset);
  return { ...model, spec, machine, ...mark, reduction: { original: model, locals: resets } };
}

/** See `Language.apart`. */
export function copyApart(model: TlaModel, changes?: MachineOptions): TlaModel {
  const options = { ...model.machine.options, ...changes, ignoresView: true };
  const spec = specWithResets(model.spec.input, options);
  const machine = new Machine(spec, Heap.create(spec.order), options);
  for (const offset of model.machine.randomCalls.offsets) machine.randomCalls.onDraw(offset);
  // The assumptions give the registers their first values.
  if (mayObserveSearch(machine) && !isWriting(spec)) checkAssumptions(machine);
  return { ...model, spec, machine };
}

/** See `Evaluating.withDepthBound`. */
export function withDepthBound(model: TlaModel, most: number) {
  const maxDepth = depthBoundOf(model.spec, most);
  return maxDepth === undefined ? undefined : { model: copyApart(model, { ignoresLevel: true }), maxDepth };
}

/** See `Language.maySearchAgain`. */
export function maySearchAgain({ machine }: TlaModel): boolean {
  return !mayObserveSearch(machine) && effectsInSearch(machine).length === 0;
}

function placesOf(locals: readonly DeadLocal[]): string {
  const places = locals.map(({ variable, resets }) => [
    variable.name,
    resets.map(({ action, end }) => [action.label, action.jumps.findIndex((jump) => jump.end === end)]),
  ]);
  return JSON.stringify(places);
}

/** True if a result may depend on which states are visited, or how many. */
export function mayObserveSearch(machine: Machine): boolean {
  const { view, postconditions, possible, input } = machine.spec;
  if (postconditions.length + possible.length > 0 || (view ?? input.data) !== undefined) return true;
  return !effectsInSearch(machine).every(isPrint);
}

function resettableLocals(
  { spec, claims }: Machine,
  selected: readonly number[],
  hasOldResets: boolean,
): readonly DeadLocal[] {
  const flow = controlFlowOf(spec);
  if (flow === undefined) return [];
  const checked = selected.map((claim) => present(claims[claim]));
  const hasLiveness = checked.some(({ part }) => part === "liveness");
  const named = [...spec.invariants, ...spec.properties].filter(({ name }) =>
    checked.some((each) => each.name === name),
  );
  const predicates = [...named, ...spec.constraints, ...spec.actionConstraints].map(({ expr }) => expr);
  const observed = new Set([...variablesIn(predicates), ...observedVariables(flow, hasLiveness)]);
  return findDeadLocals(flow, spec, hasOldResets).locals.filter(
    ({ variable, mayStutter }) => !observed.has(variable) && !(hasLiveness && mayStutter),
  );
}
