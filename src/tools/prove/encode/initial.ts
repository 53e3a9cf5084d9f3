import { present } from "../../../core/base/present.js";
import type { Initialisation, Type } from "../../../core/model/ir.js";
import { slotsWrittenIn } from "../../../core/model/program/program.js";
import { kindOf } from "../../../core/model/values/infer-bounds.js";
import { emptyMailbox } from "./bags.js";
import { collect, tabulate } from "./comprehensions.js";
import { locate, refuse } from "./errors.js";
import { checked, evaluate, evaluateSet, valuesOfType } from "./expressions.js";
import { functionOn } from "./functions.js";
import { functionLayout } from "./layout.js";
import { bind, demand, muted, newScope, report, type Scope, under } from "./scope.js";
import { everyElement, setOfValues } from "./sets.js";
import type { Spec } from "./spec.js";
import { type Flow, pick, runBlock, store } from "./statements.js";
import { branchesOf, newFlow } from "./steps.js";
import type { Branches } from "./system.js";
import { asKind, isConstant, NONE, type SymbolicSet, type SymbolicValue, variant } from "./values.js";

/** Encodes the initial states. If only `wanted` is of interest, it takes the place of choices where it can. */
export function initialBranches(spec: Spec, wanted: readonly SymbolicValue[] = []): Branches {
  const { model } = spec;
  const values = spec.mapSlots(model.variables, ({ span }, slot) =>
    locate(span, model.source, () => firstValue(slot, spec)),
  );
  const start = newFlow(newScope(spec, values));
  report(spec.constantFaults(), start);
  const written = slotsWrittenIn(model.init, model);
  const initialised = spec.universe.order.initialisationsOf(model).reduce((flow, each) => {
    const required = written.includes(each.slot) || each.initial.kind === "value" ? undefined : wanted[each.slot];
    if (required !== undefined && model.proof?.sets?.slots.includes(each.slot))
      return store(each.slot, undefined, required, flow);
    return locate(each.span, model.source, () => store(each.slot, undefined, ...initialise(each, required, flow)));
  }, start);
  return branchesOf(runBlock(model.init, initialised));
}

/** Mailboxes are empty, and processes are at their first labels. The other variables get their values later. */
function firstValue(slot: number, spec: Spec): SymbolicValue {
  const { role } = present(spec.model.variables[slot]);
  const type = present(spec.types[slot]);
  if (role.kind !== "pc" && role.kind !== "channel") {
    if (!spec.model.initialisations.some((each) => each.slot === slot)) refuse("a variable without an initial value");
    return NONE;
  }
  const value = role.kind === "pc" ? variant(0) : emptyMailbox(present(spec.model.channels[role.channel]), spec);
  if (type.kind !== "function") return value;
  return functionOn(spec.ownersOf(slot) ?? valuesOfType(type.key, newScope(spec)), () => value);
}

function candidatesOf({ initial }: Initialisation, type: Type, scope: Scope): SymbolicSet {
  if (initial.kind === "any") return valuesOfType(type, scope);
  return initial.kind === "in" ? evaluateSet(initial.set, scope) : setOfValues([evaluate(initial.value, scope)]);
}

type Chosen = readonly [SymbolicValue, Flow];

function choose(initialisation: Initialisation, type: Type, required: SymbolicValue | undefined, start: Flow): Chosen {
  const [value, flow] = pick(candidatesOf(initialisation, type, start), start, required);
  return [checked(value, type, initialisation.span, flow), flow];
}

function initialise(initialisation: Initialisation, required: SymbolicValue | undefined, start: Flow): Chosen {
  const { slot, initial, span } = initialisation;
  const [whole, members] = [present(start.spec.types[slot]), start.spec.ownersOf(slot)];
  if (members === undefined) return choose(initialisation, whole, required, start);
  const [type, parameter] = [kindOf(whole, "function").value, present(initialisation.parameter)];
  if (initial.kind === "value") {
    const valueFor = (member: SymbolicValue, scope: Scope): SymbolicValue =>
      checked(evaluate(initial.value, bind(scope, parameter, member)), type, span, scope);
    return [tabulate(members, start, valueFor), start];
  }
  if (!isConstant(members)) return chooseForAll(initialisation, members, required, start);
  let flow = start;
  const table = functionOn(members, (member) => {
    const own = required === undefined ? undefined : asKind(required, "function").at(member);
    const [value, after] = choose(initialisation, type, own, bind(flow, parameter, member));
    flow = after;
    return value;
  });
  return [table, flow];
}

/** Chooses a local of all members at once, as an arbitrary function. That has to be able to hold every candidate. */
function chooseForAll(
  initialisation: Initialisation,
  members: SymbolicSet,
  required: SymbolicValue | undefined,
  flow: Flow,
): Chosen {
  const { slot, parameter, span } = initialisation;
  const { universe, types } = flow.spec;
  const type = kindOf(present(types[slot]), "function");
  const candidatesFor = (member: SymbolicValue, scope: Scope): SymbolicSet =>
    candidatesOf(initialisation, type.value, bind(scope, present(parameter), member));
  collect(members, flow, (member, scope) => {
    const [candidates, setType] = [candidatesFor(member, scope), { kind: "set", of: type.value } as const];
    demand(universe.fits(candidates, setType), "range", span, scope);
    demand(universe.isWithinRoom(candidates, setType), "room", span, scope);
    return [];
  });
  const place = { name: "initial", parameters: [], unknowns: flow.choices, universe };
  const map = asKind(required ?? functionLayout(members, type, place).read([]), "function");
  const isAllowed = everyElement(members, (member) => candidatesFor(member, muted(flow)).has(map.at(member)));
  return [map, under(flow, isAllowed)];
}
