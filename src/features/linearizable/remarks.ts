import { type Remark, remarkOn } from "../../core/contracts/remark.js";
import { isMemberRead } from "../../core/language/lower/calls/lasting-names.js";
import { type Model, routineAt } from "../../core/language/model.js";
import { withoutCrash } from "../../core/model/crashes.js";
import type { Block, CallSite, Expr, Label, Process } from "../../core/model/ir.js";
import { allSteps } from "../../core/model/steps.js";
import { blocksOf, hasPart, ownExpressions, statementsIn } from "../../core/model/visit.js";
import type { Calls } from "./calls.js";

/* Suspicions about the verdict of a `linearizable` claim, from the text of the model without its monitors. */

/** Finds procedures that look like operations, but have no arm in any claim. */
export function findMissingArms(claim: string, { clients }: Calls, model: Model): Remark[] {
  const operations = model.claims.flatMap(({ linearizable }) => linearizable?.operations ?? []);
  const isOperation = (site: CallSite): boolean => operations.some(({ procedure }) => procedure === site.procedure);
  const hasOperation = (label: Label): boolean => stackAt(label).some(isOperation);
  const found = new Map<string, Remark>();
  for (const process of model.processes) {
    const isClient = clients.some(({ name }) => name === process.name);
    if (!isClient && (process.labels.some(hasOperation) || !isReader(process, model))) continue;
    const isSuspect = ({ path, declaration }: CallSite): boolean => {
      const routine = routineAt(declaration, model);
      if (routine?.kind !== "procedure" || routine.result === undefined) return false;
      const labels = process.labels.filter((label) => stackAt(label).some((site) => site.path === path));
      return !labels.some(hasOperation) && labels.some(({ body }) => mayObserve(withoutCrash(body), process, model));
    };
    for (const { procedure, span } of process.labels.flatMap((label) => stackAt(label).find(isSuspect) ?? [])) {
      const message = `${claim} does not check what \`${procedure}\` returns: if it is an operation, give it an arm`;
      if (!found.has(procedure))
        found.set(procedure, remarkOn("call without an arm", { claims: [claim], span, message }));
    }
  }
  return [...found.values()];
}

function stackAt({ copyOf }: Label): readonly CallSite[] {
  return copyOf?.calls ?? [];
}

/** True if a process without operations may be a client: it writes nothing shared, and serves no request. */
function isReader({ labels }: Process, { variables }: Model): boolean {
  return labels.every(({ body, copyOf }) =>
    statementsIn(body).every((each) => {
      if (each.kind === "receive") return copyOf !== undefined;
      const written = each.kind === "assign" ? variables[each.slot] : undefined;
      return written?.role.kind !== "variable" || written.scope !== undefined;
    }),
  );
}

function mayObserve(step: Block, { locals }: Process, model: Model): boolean {
  const isShared = (part: Expr): boolean =>
    part.kind === "variable" && !locals.includes(part.slot) && model.variables[part.slot]?.scope === undefined;
  return statementsIn(step).some(({ kind }) => kind === "receive") || findRead(step, model, isShared) !== undefined;
}

/** Finds steps that see a call before its first step, and so may give it an effect before the history has it. */
export function findEarlyReads(claim: string, calls: Calls, model: Model): Remark[] {
  const written = model.time?.original ?? model;
  const steps = allSteps(written);
  const found = new Map<string, Remark>();
  for (const [process, { labels }] of model.processes.entries()) {
    const entries = new Set([0, ...labels.flatMap(({ body }) => entriesIn(body, calls, false))]);
    for (const [at, label] of labels.entries()) {
      const name = entries.has(at) ? stackAt(label).find((site) => calls.operationOf(site))?.procedure : undefined;
      if (name === undefined || found.has(name)) continue;
      const [read] = steps.flatMap(({ body }) => findReadAt(at, process, body, written) ?? []);
      if (read === undefined) continue;
      const cause = `this step sees a call of \`${name}\` before its first step, where ${claim} does not count it yet`;
      const advice = `start \`${name}\` with a label that no step reads, like \`begin: skip\``;
      const message = `${cause}; if the history lacks that call, ${advice}`;
      found.set(name, remarkOn("call seen before its first step", { claims: [claim], span: read.span, message }));
    }
  }
  return [...found.values()];
}

/** Returns the labels to which a block jumps after it has entered an operation. */
function entriesIn(block: Block, calls: Calls, hasEntered: boolean): readonly number[] {
  const entry = block.findIndex(
    (each) => each.kind === "let" && each.event?.kind === "call" && calls.operationOf(each.event.call),
  );
  return block.flatMap((statement, at) => {
    const isInCall = hasEntered || (entry >= 0 && at > entry);
    if (statement.kind === "goto") return isInCall ? [statement.label] : [];
    return blocksOf(statement).flatMap((inner) => entriesIn(inner, calls, isInCall));
  });
}

/** If a step tests the label of the process, that test is taken to guard its reads of parameters. */
function findReadAt(label: number, process: number, step: Block, model: Model): Expr | undefined {
  const isTest = (part: Expr): boolean => part.kind === "at" && part.process === process && !isMemberRead(part);
  const isAboutLabel = (part: Expr): boolean => {
    if (part.kind === "at") return part.process === process && part.labels.includes(label);
    const { role, scope } = (part.kind === "variable" && isMemberRead(part) && model.variables[part.slot]) || {};
    return role?.kind === "local" && role.process === process && scope?.labels.includes(label) === true;
  };
  const hasTest = findRead(step, model, isTest) !== undefined;
  return findRead(step, model, (part) => isAboutLabel(part) && (!hasTest || isTest(part)));
}

function findRead(step: Block, { definitions }: Model, isSought: (part: Expr) => boolean): Expr | undefined {
  return statementsIn(step)
    .flatMap(ownExpressions)
    .find((expr) => hasPart(expr, definitions, isSought));
}
