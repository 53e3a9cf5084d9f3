import { present } from "../../../core/base/present.js";
import { findingOn } from "../../../core/contracts/finding.js";
import { transitionSources } from "../../../core/interpreter/semantics/successors.js";
import type { Model } from "../../../core/language/model.js";
import type { Builder } from "../../../core/model/build/terms.js";
import type { Block, Expr, Statement } from "../../../core/model/ir.js";
import { hasStatement, withParts } from "../../../core/model/visit.js";
import { countMessages, messagesAtMost } from "./conditions.js";

/* A *mark* is an added arm of a step. A search that never takes it reports its name as a step that is never taken. */

/** Limits the time to compile them: 3,500 marks add a twentieth to a small rung, and 45,000 nearly a half. */
const MAX_LIMIT_MARKS = 2000;

/** The mark of a step that sends while another message is in flight. */
export function besideOthers(step: string): string {
  return `${step} beside other messages`;
}

/** The mark of a step that does so within the bound on messages. */
export function withRoom(step: string): string {
  return `${step} with room for other messages`;
}

/** The mark of a step that ends within the first `count` limits. It is there as long as the step is watched. */
export function withinLimits(step: string, count: number): string {
  return `${step} within ${count} limits`;
}

export function isLimitMark(name: string): boolean {
  return / within \d+ limits$/.test(name);
}

export function receives(body: Block): boolean {
  return hasStatement(body, ({ kind }) => kind === "receive");
}

export function listSteps(model: Model) {
  return transitionSources(model).flatMap(
    ({ stepper, label, body, transition: { name, copyOf = name, span, isOfBuffer } }) =>
      stepper.kind === "lose" || isOfBuffer ? [] : { stepper, label, name: copyOf, span, body },
  );
}

/**
 * A step that leaves the rung counts as taken. So a watched step gets an arm that it takes only if it ends inside.
 * The tests of the limits are nested around that arm, so their marks show how far the step gets.
 *
 * @param messages the bound on messages
 */
export function withMarks(
  model: Model,
  watched: readonly string[],
  limits: readonly (() => Expr)[],
  messages: number | undefined,
  t: Builder,
): Model {
  const arms = [...(model.arms ?? [])];
  const armsByName = new Map<string, number>();
  const actions = [...model.actions];
  const processes = model.processes.map((process) => ({ ...process, labels: [...process.labels] }));
  const steps = listSteps(model);
  const isNested = steps.filter(({ name }) => watched.includes(name)).length * limits.length <= MAX_LIMIT_MARKS;
  const nested = isNested ? [() => t.truth(true), ...limits] : [];
  const isInside = (): Expr => t.all(isNested ? [] : limits.map((test) => test()));
  for (const { stepper, label, name, span, body: written } of steps) {
    const mark = (markName: string, condition: () => Expr, then: Block = []): Block => {
      const finding = findingOn("step never taken", { name: markName, span, details: { isOfRung: true } });
      const add = (): number => arms.push({ kind: "if", span, reports: { finding, ifTaken: false } }) - 1;
      const marks = [[armsByName.getOrInsertComputed(markName, add)], []];
      return [t.statement("if", { condition: condition(), then, else: [], marks, isSilent: true })];
    };
    const isCounted = messages !== undefined && watched.includes(withRoom(name));
    const before = isCounted ? countSilently(t) : undefined;
    const body = before ? afterGuards(written, before.statement) : written;
    const marks = (): Block => {
      const nest = (inner: Block, test: () => Expr, count: number) => mark(withinLimits(name, count), test, inner);
      const own = watched.includes(name) ? nested.reduceRight(nest, mark(name, isInside)) : [];
      if (before === undefined) return own;
      const isBusy = (): Expr => t.atMost(t.number(1), before.value);
      const hasRoom = (): Expr => t.all([isBusy(), messagesAtMost(present(messages), t)]);
      const beside = watched.includes(besideOthers(name)) ? mark(besideOthers(name), isBusy) : [];
      return [...own, ...beside, ...mark(withRoom(name), hasRoom)];
    };
    if (stepper.kind === "action") {
      actions[stepper.action] = { ...present(actions[stepper.action]), body: [...body, ...marks()] };
    } else {
      const { labels } = present(processes[stepper.process]);
      labels[label] = { ...present(labels[label]), body: beforeGotos(body, marks) };
    }
  }
  return { ...model, arms, actions, processes };
}

/** Returns a `let` for the number of messages in flight, and its name. */
function countSilently(t: Builder): { statement: Statement; value: Expr } {
  const count = countMessages(t);
  const { pattern, value } = t.name(count.type);
  return { statement: t.statement("let", { pattern, value: count, isParameter: true, isSilent: true }), value };
}

/** Keeps an `either` with a crash as the whole body of its label. */
function afterGuards(body: Block, added: Statement): Block {
  const [first, ...rest] = body;
  if (first?.kind === "when") return [first, ...afterGuards(rest, added)];
  if (first?.kind !== "either" || !first.hasCrash) return [added, ...body];
  return [{ ...first, branches: first.branches.with(0, afterGuards(present(first.branches[0]), added)) }, ...rest];
}

function beforeGotos(block: Block, marks: () => Block): Block {
  return block.flatMap((each) => {
    if (each.kind === "goto") return [...marks(), each];
    // A crash at a label does not take its step.
    const crash = each.kind === "either" && each.hasCrash ? each.branches[1] : undefined;
    const inPart = (part: Block): Block => (part === crash ? part : beforeGotos(part, marks));
    return withParts(each, (expr) => expr, inPart);
  });
}
