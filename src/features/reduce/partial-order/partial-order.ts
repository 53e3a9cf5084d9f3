/*
 * A partial-order reduction with one rule: a member of a process runs alone if it has a step, if its label is private
 * (private-steps.ts), and if it uses only FIFO ends that are its own, with enough messages or room for every branch.
 *
 * Others can then only add messages behind those that it receives, or make more room. So its branches stay the same
 * until it moves, and none of them disables a step of another. Take a path to a violation, an error or a deadlock. If
 * the member moves on it, its first step can come first. If not, the path remains possible after each of its branches.
 * This second case must end: a fully expanded state has to be reachable from every state. That is the cycle proviso.
 */

import { ORDERS } from "../../../core/base/channel-order.js";
import { closureOf } from "../../../core/base/closure.js";
import { present } from "../../../core/base/present.js";
import { isSwitchedOff } from "../../../core/base/shortcuts.js";
import { programOf } from "../../../core/interpreter/semantics/program.js";
import type { Model } from "../../../core/language/model.js";
import type { Process } from "../../../core/model/ir.js";
import { slotsWrittenIn } from "../../../core/model/program/program.js";
import { magnitudeOf } from "../../../core/model/values/domain.js";
import type { Value } from "../../../core/model/values/value.js";
import { targetsIn } from "../../../core/model/visit.js";
import { isFullyExpanded, type PrivateLabel, runsAloneAt } from "../../shared/conditions.js";
import { type End, MailboxEnds } from "../../shared/mailbox-ends.js";
import { PrivateSteps } from "./private-steps.js";

/** The labels at which processes may run alone, by process. */
type Plan = readonly (readonly PrivateLabel[])[];

/** See `Rewriting.partialOrders`. */
export function partialOrders(model: Model, selected: readonly number[], hasSymmetry: boolean): readonly Model[] {
  const isOfStates = (claim: number) => ["invariant", "reachable"].includes(present(model.claims[claim]).kind);
  const hasQueue = model.channels.some(({ order }) => ORDERS[order].isQueue);
  if (isSwitchedOff("mailboxes") || !hasQueue || model.time || !selected.every(isOfStates)) return [];
  // The first member that may run alone is another one in each state of an orbit.
  if (hasSymmetry && model.symmetric.length > 0) return [];
  const [steps, ends] = [new PrivateSteps(model, selected), new MailboxEnds(programOf(model))];
  const all = model.processes.map((_, process) => privateLabelsOf(process, model, steps, ends));
  const acyclic = model.processes.map((process, at) => withoutCycles(present(all[at]), process));
  const finite = model.processes.map((process, at) => present((isBounded(process, model) ? all : acyclic)[at]));
  const hasCycles = finite.flat().length > acyclic.flat().length;
  return [...(hasCycles ? withPlan(model, finite).map(withProviso) : []), ...withPlan(model, acyclic)];
}

function privateLabelsOf(process: number, model: Model, steps: PrivateSteps, mailboxes: MailboxEnds): PrivateLabel[] {
  const declared = present(model.processes[process]);
  const members = present(programOf(model).members[process]);
  return declared.labels.slice(0, -1).flatMap(({ body }, label) => {
    if (!steps.isPrivate(declared, label)) return [];
    const groups = new Map<string, { label: number; ends: readonly End[]; members: Value[] }>();
    for (const [index, member] of members.entries()) {
      const ends = mailboxes.endsIn(body, { process, index });
      if (!ends.every((end) => mailboxes.isExclusive(end))) continue;
      const key = ends.map(({ position, count }) => `${position} ${count}`).join();
      groups.getOrInsert(key, { label, ends, members: [] }).members.push(member ?? null);
    }
    return [...groups.values()].map((each) =>
      each.members.length === members.length ? { ...each, members: undefined } : each,
    );
  });
}

/** Drops a label of each cycle, later ones first. No member can then run alone for ever. */
function withoutCycles(all: readonly PrivateLabel[], { labels }: Process): readonly PrivateLabel[] {
  const kept = new Set(all.map(({ label }) => label));
  const targets = labels.map(({ body }) => targetsIn(body));
  for (const label of [...kept].reverse()) {
    const reached = closureOf(present(targets[label]), (from) => (kept.has(from) ? targets[from] : undefined));
    if (reached.has(label)) kept.delete(label);
  }
  return all.filter(({ label }) => kept.has(label));
}

/** False if the process might run alone through ever new states, so that a search never turns to the others. */
function isBounded({ labels }: Process, model: Model): boolean {
  const slots = labels.flatMap(({ body }) => slotsWrittenIn(body, model));
  return slots.every((slot) => {
    const { role, type } = present(model.variables[slot]);
    const stored = role.kind === "channel" ? present(model.channels[role.channel]).message : type;
    return role.kind === "variable" || magnitudeOf(stored) !== undefined;
  });
}

/** Returns no model if the plan has no mailbox: steps on locals alone do not pay for the loss of sleep sets. */
function withPlan(model: Model, plan: Plan): Model[] {
  const used = new Set(plan.flat().flatMap(({ ends }) => ends.map(({ channel }) => channel)));
  if (used.size === 0) return [];
  const conditions = plan.map((labels, at) => (labels.length > 0 ? runsAloneAt(labels, at, model) : undefined));
  const withConditions = (each: Model): Model => ({
    ...each,
    processes: each.processes.map((process, at) => ({ ...process, runsAlone: conditions[at] })),
  });
  const channels = model.channels.flatMap(({ name }, at) => (used.has(at) ? [name] : []));
  // Traces are replayed by the numbers of their branches, so the original must leave out the same ones.
  const { original = model, locals = [] } = model.reduction ?? {};
  return [{ ...withConditions(model), reduction: { original: withConditions(original), locals, channels } }];
}

function withProviso(model: Model): Model {
  const { span } = present(model.processes[0]);
  const predicate = isFullyExpanded(model, span);
  const claim = { kind: "always possible", name: "cycle proviso", doc: undefined, predicate, span } as const;
  const proviso = { ...claim, isProviso: true };
  return { ...model, claims: [...model.claims, proviso] };
}
