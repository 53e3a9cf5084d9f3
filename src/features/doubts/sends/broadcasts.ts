/* Finds the steps that send several messages, although their sender can crash. */

import { joinList } from "../../../core/base/diagnostic.js";
import { type Remark, remarkOn } from "../../../core/contracts/remark.js";
import type { Frame } from "../../../core/interpreter/semantics/frame.js";
import { hasCrashes, withoutCrash } from "../../../core/model/crashes.js";
import type { Binder, Block, Expr, Model, Statement } from "../../../core/model/ir.js";
import { allSteps } from "../../../core/model/steps.js";
import { hasPart, hasSend, hasStatement, ownExpressions } from "../../../core/model/visit.js";
import type { KnownValues } from "./known-values.js";

/** Without `on crash`, only the name of an action, a branch or a variable shows that a spec has crashes. */
const CRASH = /crash|^(alive|dead|die|kill)$/i;

/** `split`: the bodies of the steps that `memory` splits. A crash can fall between their sends. */
export function findAtomicBroadcasts(known: KnownValues, split: readonly Block[]): Remark[] {
  const { model } = known.program;
  const mayAllCrash = !hasCrashes(model) && hasOnlyWholeCrashes(model);
  const found = new Map<string, Statement>();
  const examine = (name: string, body: Block, frame: Frame): void => {
    const send = found.get(name) ?? findSecondSend(body, frame.copy(), known);
    if (send !== undefined) found.set(name, send);
  };
  for (const [at, process] of model.processes.entries()) {
    if (!process.mayCrash && !mayAllCrash) continue;
    for (const member of known.membersOf(at))
      for (const { name, copyOf, body } of known.labelsOf(process, member))
        if (hasSend(body) && !split.includes(body) && !sendsToSubset(body, model))
          examine(copyOf?.name ?? `${process.name}.${name}`, withoutCrash(body), member);
  }
  const advice = found.size > 0 ? "put a label before each `send`, also inside a loop" : "send one message a step";
  for (const { name, body, parameters } of mayAllCrash ? model.actions : [])
    if (hasSend(body) && !CRASH.test(name))
      for (const frame of known.choicesOf(parameters, known.start) ?? [known.start]) examine(name, body, frame);
  const [first] = found.values();
  if (first === undefined) return [];
  const steps = `${found.size > 1 ? "any of " : ""}${joinList([...found.keys()])}`;
  const message =
    `no crash can fall between the sends of ${steps}: a step sends all its messages ` +
    `or none. To allow such a crash, ${advice}`;
  return [remarkOn("no crash within broadcast", { claims: [], span: first.span, message })];
}

/** True if the spec writes out its crashes, and no step sends to only some receivers. */
function hasOnlyWholeCrashes(model: Model): boolean {
  const steps = allSteps(model);
  const isCrash = (each: Statement): boolean =>
    each.kind === "either" && (each.names ?? []).some((branch) => CRASH.test(branch?.name ?? ""));
  const isNamed = [...steps, ...model.variables].some(({ name }) => CRASH.test(name));
  if (!isNamed && !steps.some(({ body }) => hasStatement(body, isCrash))) return false;
  if (model.actions.some(({ parameters, body }) => choosesSubset(parameters, model) && hasSend(body))) return false;
  return !steps.some(({ body }) => sendsToSubset(body, model));
}

/** True for `pick some in powerset(S) { for j in some { send … } }`, and for `if j in some` in such a loop. */
function sendsToSubset(body: Block, model: Model): boolean {
  const hasNamedSet = (expr: Expr): boolean =>
    hasPart(expr, model.definitions, ({ kind, type }) => kind === "binding" && type.kind === "set");
  const selects = (each: Statement): boolean =>
    (each.kind === "for" || each.kind === "if") && ownExpressions(each).some(hasNamedSet) && hasSend([each]);
  return hasStatement(
    body,
    (each) => each.kind === "pick" && choosesSubset(each.binders, model) && hasStatement(each.body, selects),
  );
}

function choosesSubset(binders: readonly Binder[], { definitions }: Model): boolean {
  return binders.some(({ set }) =>
    hasPart(set, definitions, (part) => part.kind === "builtin" && part.name === "powerset"),
  );
}

type Progress = "silent" | "sent" | "ended";

/** Returns a `send` that can follow another. One that may be lost or skipped already has the effect of a crash. */
function findSecondSend(body: Block, start: Frame, known: KnownValues): Statement | undefined {
  let second: Statement | undefined;
  const run = (block: Block, frame: Frame, before: Progress): Progress =>
    block.reduce((now: Progress, each) => (now === "ended" || second ? "ended" : take(each, frame, now)), before);
  const take = (statement: Statement, frame: Frame, before: Progress): Progress => {
    if (statement.kind === "send") {
      if (before === "sent" && !known.program.model.channels[statement.channel]?.lossy) second = statement;
      return "sent";
    }
    if (!known.pass(statement, frame)) return "ended";
    if (!hasStatement([statement], ({ kind }) => kind === "send" || kind === "goto")) return before;
    const blocks = known.enter(statement, frame);
    if (statement.kind === "for")
      return blocks.reduce((now: Progress, [block, inner]) => run(block, inner, now), before);
    const maySkip = statement.kind === "either" && statement.branches.some(neitherSendsNorWaits);
    const ends = blocks.map(([block, inner]) => run(block, inner, maySkip ? "silent" : before));
    if (ends.includes("sent")) return "sent";
    return ends.includes("silent") ? before : "ended";
  };
  run(body, start, "silent");
  return second;
}

function neitherSendsNorWaits(branch: Block): boolean {
  return !hasStatement(branch, ({ kind }) => kind === "send" || kind === "receive" || kind === "when");
}
