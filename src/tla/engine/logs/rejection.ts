import { present } from "../../../core/base/present.js";
import type { EndedSearch } from "../../../core/contracts/engine.js";
import { NO_PLACE } from "../../../core/contracts/note.js";
import type { LogRejection } from "../../../core/contracts/rejection.js";
import { type Remark, remarkOn } from "../../../core/contracts/remark.js";
import type { CheckResult, ClaimResult, FaultResult } from "../../../core/contracts/result.js";
import { reachedBy, type Term } from "../../evaluate/index.js";
import { fromDatum, toDatum } from "../../values/index.js";
import type { Machine } from "../machine.js";
import { load, type State } from "../state.js";
import { About, type BlockedBranch, blockedBranches, describeBranch, isDeadEnd } from "./branches.js";
import type { Cursor } from "./cursors.js";
import { LogProgress } from "./furthest.js";
import { placeOfRecord } from "./lines.js";

/*
 * Explains a failed check of a trace spec. The log is rejected if no reachable state is past one of its records, and
 * the failure is of a kind that says so. This changes no verdict. In case of doubt, there is no explanation.
 */

const MAX_STATES = 256;
const MAX_REASONS = 4;
const MAX_STEPS_AFTER_CUT = 5000;

export function findRejection(
  machine: Machine,
  result: CheckResult,
  search: EndedSearch<State>,
): LogRejection | undefined {
  const { evaluator, heap, spec } = machine;
  const progress = new LogProgress(machine);
  if (progress.main.length === 0 || result.faults.some(({ trace }) => trace.states.length > 0)) return undefined;
  const claims = result.claims.flatMap((claim, at) => (isAboutProgress(progress, claim, at - 1) ? at : []));
  const faults = result.faults.flatMap((fault, at) => (isAboutSearch(machine, fault) ? at : []));
  if (claims.length + faults.length === 0) return undefined;
  const states = progress.furthest(progress.reachable(result, search));
  const branches = blockedBranches(progress, states.slice(-MAX_STATES).reverse());
  const [best] = branches;
  const cursor = best && rejectingCursor(progress, best);
  if (best === undefined || cursor === undefined) return undefined;
  const [index, { length }] = [cursor.index(), cursor.records];
  // A spec may accept its last record by setting a flag, and leave the index as it is.
  const isStuck = (state: State) => branches.some((each) => each.state === state && each.reads.length > 0);
  const isAfterSilentStep = ({ before }: State) => before !== undefined && states.includes(before);
  if (index === length && states.slice(-MAX_STATES).some((state) => isAfterSilentStep(state) && !isStuck(state)))
    return undefined;
  const close = branches.filter(
    ({ state, rank }) => state === best.state && rank[0] === best.rank[0] && rank[1] === best.rank[1],
  );
  const distinct = new Map<string, BlockedBranch>();
  for (const each of close) {
    const key = [each.trail.action, ...(each.trail.calls ?? []).map(({ expr }) => expr), each.guard.expr]
      .map(({ span }) => span.start)
      .join();
    if (each.about !== About.position && !distinct.has(key) && distinct.size < MAX_REASONS) distinct.set(key, each);
  }
  return {
    ...placeOfRecord(evaluator, { sequence: cursor.log, index }),
    index,
    length,
    record: toDatum(heap, present(cursor.records[index - 1])),
    claims,
    faults,
    reasons: [...distinct.values()].map((each) => describeBranch(machine, each)),
    ...((progress.isPartial || states.length > MAX_STATES) && { isPartial: true }),
    state: spec.variables.map(({ name }, at) => ({ name, value: toDatum(heap, present(best.state.values[at])) })),
    steps: best.state.level - 1,
  };
}

/** Names the record at which a search that was cut off makes no progress, as if unlogged steps append for ever. */
export function remarkOnUnmatched(machine: Machine, { counts }: CheckResult): Remark | undefined {
  const progress = new LogProgress(machine);
  if (progress.main.length === 0) return undefined;
  const { found } = progress.search(Math.min(counts.initial + counts.steps, MAX_STEPS_AFTER_CUT));
  const [first] = progress.furthest(found);
  const [cursor, ...others] = progress.main;
  if (first === undefined || cursor === undefined || others.length > 0) return undefined;
  const [index, { length }] = [cursor.index(), cursor.records];
  // A search that is only slow still reaches new records.
  if (index > length || found.indexOf(first) > found.length / 4) return undefined;
  const { file, lines } = placeOfRecord(machine.evaluator, { sequence: cursor.log, index });
  const place = file !== undefined && lines.length === 1 ? ` at ${file}:${lines[0]}` : "";
  const states = found.length.toLocaleString("en-US");
  const record = `record ${index} of ${length}${place}`;
  const message = `none of the first ${states} states has matched ${record}: the log may be wrong there`;
  return remarkOn("record not matched", { claims: [], span: NO_PLACE, message });
}

/** Loads the state of a branch, and returns the cursor at whose record it is blocked. */
function rejectingCursor({ machine, main }: LogProgress, { state, about, reads }: BlockedBranch): Cursor | undefined {
  load(machine, state);
  const cursor = main.length === 1 ? main[0] : main.find((each) => reads.includes(each));
  if (about === About.position || cursor?.records[cursor.index() - 1] === undefined) return undefined;
  // A variable may hold a record that was fetched earlier, and is tested only now.
  const earlier = cursor.records[cursor.index() - 2];
  return reads.length === 0 && earlier !== undefined && state.values.includes(earlier) ? undefined : cursor;
}

/** True for a failed claim that says that the behaviour goes on. `index` is into `Machine.claims`. */
function isAboutProgress({ machine, main }: LogProgress, { status, kind, trace }: ClaimResult, index: number): boolean {
  const last = trace?.states.at(-1);
  if (status !== "fails" || trace === undefined || last === undefined || trace.arbitrary) return false;
  if (kind === "deadlock") return true;
  const { evaluator, heap, claims } = machine;
  const terms = present(claims[index]).conjuncts.map(({ term }) => term);
  const reached = reachedBy(terms);
  const hasQueue = reached.some((expr) => expr.kind === "string" && expr.value === "queue");
  if (hasQueue && terms.some((term) => evaluator.usesRegisters(term))) return true;
  const hasCursor = (term: Term) =>
    [...evaluator.uses(term)].some((each) => main.some(({ variables }) => variables.has(each)));
  if (trace.loop !== undefined && terms.some(hasCursor)) return true;
  if (!terms.some((term) => evaluator.hasEnabled(term))) return false;
  const values = Int32Array.from(last.values, (datum) => fromDatum(heap, datum));
  return isDeadEnd(machine, { values, level: trace.states.length });
}

/** True for a false postcondition that reads the counters or the registers of the search. */
function isAboutSearch({ evaluator, spec }: Machine, { fault, subject }: FaultResult): boolean {
  const own = spec.postconditions.find(({ name }) => subject?.kind === "postcondition" && subject.name === name);
  return fault.kind === "assert" && own !== undefined && evaluator.usesRegisters(evaluator.term(own.expr));
}
