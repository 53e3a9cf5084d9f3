import { present } from "../../../../core/base/present.js";
import { programOf } from "../../../../core/interpreter/semantics/program.js";
import {
  AccessWalk,
  changesOf,
  isChange,
  isRunningProcess,
  type StateAccess,
} from "../../../../core/model/analysis/accesses.js";
import type { Block, Expr, Model, Statement } from "../../../../core/model/ir.js";
import { membersOf } from "../../../../core/model/program/program.js";
import { same, type Value } from "../../../../core/model/values/value.js";
import { blocksOf, hasPart, ownExpressions, statementsIn } from "../../../../core/model/visit.js";
import { overlap, placeOf, sliceOf } from "./statistics.js";

/* Finds which processes touch a place, and so which of them can open the exit of a loop. */

export interface Touch {
  readonly place: string;
  readonly isChange: boolean;
  /** Undefined for an action. */
  readonly process: number | undefined;
  /** True if no other member of the process touches the same entry in this way. */
  readonly isOwn: boolean;
  /** The values of the first key, if they are known. */
  readonly keys: readonly Value[] | undefined;
}

export function touchesOf(model: Model): readonly Touch[] {
  const ofActions = model.actions.flatMap(({ parameters, body }) =>
    touchesIn(
      statementsIn(body),
      undefined,
      model,
      parameters.map(({ set }) => set),
    ),
  );
  const ofProcesses = model.processes.flatMap(({ labels, pc }, process) => [
    { place: `${pc}.`, isChange: true, process, isOwn: true, keys: undefined },
    ...touchesIn(statementsIn(labels.flatMap(({ body }) => body)), process, model),
  ]);
  return [...ofActions, ...ofProcesses];
}

function touchesIn(statements: Block, process: number | undefined, model: Model, more: readonly Expr[] = []): Touch[] {
  const parameter = process === undefined ? undefined : model.processes[process]?.parameter;
  const facts = new Map<number, boolean>(parameter ? [[parameter.number, true]] : []);
  const touches: Touch[] = [];
  const access = (each: StateAccess, own: ReadonlyMap<number, boolean>): void => {
    const [key] = each.path.flatMap((step) => (step.kind === "key" ? step.key : []));
    const isMember = isRunningProcess(key, own);
    const fixed = key?.kind === "check" ? key.operand : key;
    const literal = fixed?.kind === "literal" ? [fixed.value] : undefined;
    const keys = isMember ? membersOf(present(process), programOf(model)) : literal;
    touches.push({ place: placeOf(each), isChange: isChange(each), process, isOwn: isMember || !parameter, keys });
  };
  const walk = new AccessWalk<boolean>(model, { access, factOf: isRunningProcess }, facts);
  for (const change of statements.flatMap((each) => changesOf(each, model))) access(change, facts);
  for (const expr of [...more, ...statements.flatMap(ownExpressions)]) walk.visitExpr(expr);
  return touches;
}

/** True if two different processes or members may touch the same entry. */
function mayMeet(one: Touch, other: Touch): boolean {
  if (!overlap(one.place, other.place) || (one.process === other.process && one.isOwn && other.isOwn)) return false;
  return one.keys?.some((key) => other.keys?.some((each) => same(key, each)) ?? true) ?? true;
}

/** Returns the places of globals in which each entry that changes is touched by only one process. */
export function ownPlacesOf(touches: readonly Touch[], { variables }: Model): readonly string[] {
  const changes = touches.filter(
    ({ isChange, place }) => isChange && variables[Number.parseInt(place, 10)]?.role.kind === "variable",
  );
  const isOwn = (change: Touch): boolean =>
    change.process !== undefined && !touches.some((each) => mayMeet(change, each));
  const places = new Set(changes.map(({ place }) => place));
  return [...places].filter((place) => changes.every((each) => !overlap(each.place, place) || isOwn(each)));
}

export interface LoopKind {
  /** The statements of the rounds that stay in the loop. */
  readonly rounds: Block;
  readonly counts: boolean;
  /** False if the process can leave in any state. */
  readonly hasTest: boolean;
  /** True if the exit depends on a count of the loop. */
  readonly isOpenedByCount: boolean;
  /** True if the exit depends on something that another process or member changes. */
  readonly isOpenedByOther: boolean;
}

/** @param code the steps at `labels`, which form a cycle of the process */
export function kindOfLoop(
  { process, labels, code }: { readonly process: number; readonly labels: readonly number[]; readonly code: Block[] },
  touches: readonly Touch[],
  model: Model,
): LoopKind {
  const rounds = code.flatMap((body) => leadingTo(body, (label) => labels.includes(label)));
  const exits = code.flatMap((body) => leadingTo(body, (label) => !labels.includes(label)));
  const decides = ({ kind }: Statement): boolean => ["goto", "when", "receive", "pick"].includes(kind);
  const sliceOfTests = (among: Block): Block => {
    const tests = new Set(among.filter((each) => statementsIn([each]).some(decides)));
    return sliceOf([...rounds, ...exits], (each) => tests.has(each), model);
  };
  const slice = sliceOfTests(exits);
  const counts = rounds.filter((each) => isCount(each, rounds, model));
  // If the loop sets its own flag, as in `got := true`, each of its tests may decide whether it gets there.
  const setsFlag = rounds.some((each) => each.kind === "assign" && slice.includes(each) && !counts.includes(each));
  const read = touchesIn(setsFlag ? sliceOfTests([...rounds, ...exits]) : slice, process, model);
  const isOfOther = (each: Touch): boolean =>
    each.isChange && each.process !== undefined && read.some((own) => mayMeet(own, each));
  return {
    rounds,
    counts: counts.length > 0,
    hasTest: read.length > 0,
    isOpenedByCount: counts.some((each) => slice.includes(each)),
    isOpenedByOther: touches.some(isOfOther),
  };
}

/** Returns the statements, at any depth, after which the step can end at a goal. */
function leadingTo(block: Block, isGoal: (label: number) => boolean, endsAtGoal = false): Statement[] {
  let isLeading = endsAtGoal;
  return block.toReversed().flatMap((each) => {
    const inner = blocksOf(each).flatMap((part) => leadingTo(part, isGoal, isLeading));
    isLeading = each.kind === "goto" ? isGoal(each.label) : isLeading || inner.length > 0;
    return isLeading ? [each, ...inner] : [];
  });
}

/** True if a statement computes a number from its old value, perhaps through a `let` of the loop. */
function isCount(statement: Statement, rounds: Block, { definitions }: Model): boolean {
  if (statement.kind !== "assign" || !["int", "range"].includes(statement.value.type.kind)) return false;
  return [statement.value, ...rounds.flatMap((each) => (each.kind === "let" ? each.value : []))].some(
    (value) =>
      hasPart(value, definitions, ({ kind }) => kind === "arithmetic") &&
      hasPart(value, definitions, (part) => part.kind === "variable" && part.slot === statement.slot),
  );
}
