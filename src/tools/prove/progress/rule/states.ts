import { present } from "../../../../core/base/present.js";
import type { Span } from "../../../../core/base/source.js";
import { ownLevelOf } from "../../../../core/model/analysis/levels.js";
import type { Channel, Expr, Initialisation, Model, StepReference } from "../../../../core/model/ir.js";
import { slotsWrittenIn } from "../../../../core/model/program/program.js";
import { kindOf } from "../../../../core/model/values/infer-bounds.js";
import { hasPart } from "../../../../core/model/visit.js";
import { orderOf } from "../../order/structural-order.js";
import { all, BOOL, binderOf, equal, not, quantified, read, valuesOf } from "./formulas.js";
import type { Names } from "./names.js";

/* Predicates about the states of a model that its text does not have. */

/** True if no step can change the value. */
export function isRigid(expr: Expr, model: Model): boolean {
  const bodies = [...model.actions, ...model.processes.flatMap(({ labels }) => labels)].map(({ body }) => body);
  const changed = new Set([
    ...bodies.flatMap((body) => slotsWrittenIn(body, model)),
    ...model.channels.map(({ slot }) => slot),
    ...model.processes.map(({ pc }) => pc),
  ]);
  return !mayRead(expr, changed, model);
}

function mayRead(expr: Expr, slots: ReadonlySet<number>, { definitions }: Model): boolean {
  return hasPart(expr, definitions, (part) =>
    part.kind === "variable" ? slots.has(part.slot) : ownLevelOf(part) !== "constant",
  );
}

/** Returns a predicate that all initial states satisfy. It says nothing about the variables that `init` changes. */
export function mayBeInitial(model: Model, names: Names, span: Span): Expr {
  const changed = new Set(slotsWrittenIn(model.init, model));
  const declared = model.initialisations.filter(
    ({ slot }) => !changed.has(slot) && !model.variables[slot]?.scope && !model.proof?.sets?.slots.includes(slot),
  );
  const parts = [
    ...model.processes.map((_, process) => areAllAt(process, 0, model, span)),
    ...model.channels.filter(({ slot }) => !changed.has(slot)).map((each) => isEmpty(each, model, names, span)),
    ...declared.flatMap((each) => hasFirstValue(each, changed, model) ?? []),
  ];
  return all(parts, span);
}

function hasFirstValue({ slot, initial, parameter, span }: Initialisation, changed: ReadonlySet<number>, model: Model) {
  if (initial.kind === "any") return undefined;
  const source = initial.kind === "in" ? initial.set : initial.value;
  if (mayRead(source, changed, model)) return undefined;
  const fits = (element: Expr): Expr =>
    initial.kind === "in"
      ? { kind: "member", type: BOOL, span, negated: false, element, set: source }
      : equal(element, source);
  const { type, role } = present(model.variables[slot]);
  const whole: Expr = { kind: "variable", type, span, slot };
  if (parameter === undefined || role.kind !== "local") return fits(whole);
  const members = binderOf(parameter, present(model.processes[role.process]?.set));
  return quantified("forall", [members], fits(entryOf(whole, read(parameter, span))));
}

/** Returns the predicate that a check tests in each state. A loss counts as a step, and a crash does not. */
export function isNoDeadlock(model: Model, names: Names, span: Span): Expr {
  const { actions, processes, channels, done } = model;
  const isEnabled = (kind: StepReference["kind"], index: number, length: number): Expr => {
    const step = { kind, index, arguments: Array.from({ length }, () => undefined) };
    return { kind: "enabled", type: BOOL, span, step };
  };
  const inOrder = <Part extends object>(parts: readonly Part[], change: (part: Part, at: number) => Expr): Expr[] =>
    orderOf(model)
      .positions(parts)
      .map((at) => change(present(parts[at]), at));
  const ended = inOrder(processes, ({ labels }, process) => areAllAt(process, labels.length - 1, model, span));
  const mailboxes = orderOf(model).sortedBy(channels, ({ slot }) => model.variables[slot]);
  const cases = [
    ...inOrder(actions, ({ parameters }, at) =>
      isEnabled("action", at, parameters.flatMap((each) => each.patterns).length),
    ),
    ...inOrder(processes, ({ parameter }, at) => isEnabled("process", at, parameter ? 1 : 0)),
    ...mailboxes.filter(({ lossy }) => lossy).map((each) => not(isEmpty(each, model, names, span))),
    ...(ended.length > 0 ? [all(ended, span)] : []),
    ...(done ? [done] : []),
  ];
  return not(all(cases.map(not), span));
}

function areAllAt(process: number, label: number, { processes }: Model, span: Span): Expr {
  const { parameter, set } = present(processes[process]);
  const instance = parameter && read(parameter, span);
  const members = parameter ? [binderOf(parameter, present(set))] : [];
  return quantified("forall", members, { kind: "at", type: BOOL, span, process, instance, labels: [label] });
}

function isEmpty({ slot, key }: Channel, { variables }: Model, names: Names, span: Span): Expr {
  const hasNone = (mailbox: Expr) => equal(mailbox, { kind: "seq", type: mailbox.type, span, elements: [] });
  const whole: Expr = { kind: "variable", type: present(variables[slot]).type, span, slot };
  if (key === undefined) return hasNone(whole);
  const owner = names.fresh("owner", key);
  return quantified("forall", [binderOf(owner, valuesOf(key, span))], hasNone(entryOf(whole, read(owner, span))));
}

function entryOf(target: Expr, key: Expr): Expr {
  return { kind: "apply", type: kindOf(target.type, "function").value, span: key.span, target, key };
}
