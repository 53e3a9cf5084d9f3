import { present } from "../../core/base/present.js";
import type { Branch } from "../../core/contracts/engine.js";
import type { MessageEvent, TraceStep } from "../../core/contracts/result.js";
import type { Copies } from "../../core/contracts/runs/run.js";
import { engineOf } from "../../core/interpreter/engine.js";
import type { State } from "../../core/interpreter/semantics/frame.js";
import { programOf } from "../../core/interpreter/semantics/program.js";
import { type Model, withTree } from "../../core/language/model.js";
import type * as ast from "../../core/language/syntax/ast.js";
import { runExpressions } from "../../core/language/syntax/runs.js";
import type { Channel, Claim, Expr } from "../../core/model/ir.js";
import { withBodies } from "../../core/model/steps.js";
import { toDatum } from "../../core/model/values/datum.js";
import { asSequence, entriesOf, keysOf, same } from "../../core/model/values/value.js";
import { withChildren } from "../../core/model/visit.js";
import { unchecked } from "../shared/mailbox-uses.js";
import { mayRead, obstacleInClaim, obstacleToSet } from "../shared/set-reads.js";
import { withTransfersOfSets } from "../shared/set-transfers.js";
import type { RunContext } from "./compile-step.js";
import { withProbes } from "./fewer-copies.js";

/* Finds the channels in which a further copy of a message takes nothing away. See docs/internals/runs.md. */

export function copiesOf(
  model: Model,
  claims: readonly number[],
  lines: readonly ast.RunLine[],
  context: RunContext,
): Copies<State> | undefined {
  const unbounded = model.channels.map((channel) => ({ ...channel, max: undefined }));
  const ofSteps = { ...model, channels: unbounded, constraints: [], done: undefined };
  const indices = [...model.channels.entries()].flatMap(([at, { duplicating, slot }]) => {
    const isSafe = (claim: number): boolean => survivesRemoval(present(model.claims[claim]), [slot], model);
    return duplicating && obstacleToSet(at, ofSteps) === undefined && claims.every(isSafe) ? at : [];
  });
  const kept = indices.map((at) => present(model.channels[at]));
  const slots = kept.map(({ slot }) => slot);
  const isSafeForAll = claims.every((claim) => survivesRemoval(present(model.claims[claim]), slots, model));
  if (kept.length === 0 || !isSafeForAll) return undefined;
  const program = programOf(model);
  const keeping = {
    ...withBodies(model, (body) => withTransfersOfSets(body, indices, ["receive"])),
    channels: model.channels.map((channel, at) => (indices.includes(at) ? present(unbounded[at]) : channel)),
  };
  const bounded = kept.filter(({ max }) => max !== undefined);
  const calls = engineOf(program, []).calls();
  const probes = engineOf({ ...program, model: withProbes(model, claims, slots) }, claims);
  return {
    engine: engineOf({ ...program, model: keeping }, []),
    seesRemoval: lines.map((line) => seesRemoval(line, slots, context)),
    hasMax: bounded.length > 0,
    isOverfull: (state) =>
      bounded.some((each) => mailboxesOf(each, state).some(({ messages }) => messages.size > present(each.max))),
    mayHideError: (claim, state) =>
      probes.invariants.some((each, index) => each === claim && probes.system.invariant(index, state) !== true),
    trim(start, branches, later) {
      const needs = neededAfter([...branches.map(({ step }) => step), ...later], kept);
      let state = start;
      const trimmed: Branch<State>[] = [];
      for (const [at, { step, next: full }] of branches.entries()) {
        const isAlike = ({ values }: State): boolean =>
          values.every((value, slot) => slots.includes(slot) || same(value, present(full?.values[slot])));
        const call = { name: step.kind === "lose" ? `lose ${step.name}` : step.name, scalars: new Map() };
        // A `receive` lists the branch that removes its message first.
        const found = calls
          .branches(state, call)
          .filter(({ next }) => next !== undefined && isAlike(next) && hasAll(next, present(needs[at]), kept))
          .find(({ describe }) => identityOf(describe()) === identityOf(step));
        if (found?.next === undefined) return undefined;
        state = found.next;
        trimmed.push({ step: found.describe(), next: state, fault: undefined });
      }
      return trimmed;
    },
  };
}

/** True if the claim stays true when messages are removed. */
function survivesRemoval({ kind, ...claim }: Claim, slots: readonly number[], model: Model): boolean {
  const isOfState = kind !== "step invariant";
  const definitions = model.definitions.map((each) => ({ ...each, body: withoutLengths(each.body, slots, model) }));
  const predicate = claim.predicate && withoutLengths(claim.predicate, slots, model);
  const tested = { ...claim, kind: isOfState ? "invariant" : kind, predicate, refinement: undefined } as const;
  return obstacleInClaim(tested, slots, { ...model, definitions }) === undefined;
}

/** Replaces `len(c) <= n` and `len(c) < n` by `c == []`, which a removal keeps true too, and their opposites alike. */
function withoutLengths(expr: Expr, slots: readonly number[], model: Model): Expr {
  if (expr.kind !== "compare") return withChildren(expr, (child) => withoutLengths(child, slots, model));
  const isOnLeft = mayRead(expr.left, slots, model);
  const [length, limit] = isOnLeft ? [unchecked(expr.left), expr.right] : [unchecked(expr.right), expr.left];
  if (length.kind !== "builtin" || length.name !== "len" || mayRead(limit, slots, model)) return expr;
  const left = present(length.arguments[0]);
  const right: Expr = { kind: "seq", elements: [], type: left.type, span: left.span };
  const negated = expr.operator.startsWith("<") !== isOnLeft;
  return { kind: "equal", negated, left, right, type: expr.type, span: expr.span };
}

function seesRemoval(line: ast.RunLine, slots: readonly number[], context: RunContext): boolean {
  const model = withTree(context.program.model);
  if (line.kind === "fails") return !model.claims.some(({ name }) => name === line.claim.text);
  if (line.kind === "expect") {
    const predicate = context.exprOf(line.condition);
    return !survivesRemoval({ kind: "invariant", name: "", doc: undefined, predicate, span: line.span }, slots, model);
  }
  const written = runExpressions({ lines: [line] }).filter(context.hasExpr);
  const constraints = line.kind === "until" ? model.constraints.map(({ predicate }) => predicate) : [];
  return [...written.map(context.exprOf), ...constraints].some((expr) => mayRead(expr, slots, model));
}

/** Returns for each step the messages that must be in the channels after it, so that the later steps are enabled. */
function neededAfter(steps: readonly TraceStep[], channels: readonly Channel[]): readonly (readonly string[])[] {
  const needed: string[] = [];
  const needs = steps.toReversed().map(({ messages }) => {
    const after = [...needed];
    for (const event of messages.toReversed()) {
      if (!channels.some(({ name }) => name === event.channel)) continue;
      const at = needed.indexOf(textOf(event));
      if (event.kind === "lose" || (event.kind === "receive" && at < 0)) needed.push(textOf(event));
      else if (event.kind === "send" && at >= 0) needed.splice(at, 1);
    }
    return after;
  });
  return needs.reverse();
}

function hasAll(state: State, needed: readonly string[], channels: readonly Channel[]): boolean {
  const left = channels.flatMap((channel) =>
    mailboxesOf(channel, state).flatMap(({ key, messages }) =>
      messages.toArray().map((message) => textOf({ channel: channel.name, key, message: toDatum(message) })),
    ),
  );
  return needed.every((text) => left.includes(text) && left.splice(left.indexOf(text), 1));
}

function mailboxesOf({ slot, key }: Channel, { values }: State) {
  const value = present(values[slot]);
  if (key === undefined) return [{ key, messages: asSequence(value) }];
  const table = entriesOf(value);
  return keysOf(table).map((each) => ({ key: toDatum(each), messages: asSequence(present(table.get(each))) }));
}

function textOf({ channel, key, message }: Omit<MessageEvent, "kind">): string {
  return JSON.stringify([channel, key, message]);
}

function identityOf(step: TraceStep): string {
  return JSON.stringify([
    step.arguments,
    step.from,
    step.to,
    step.isCrash,
    step.branches,
    step.bindings,
    step.messages,
  ]);
}
