import { describe, expect, it } from "vitest";
import { present } from "../../../src/core/base/present.js";
import { interpret } from "../../../src/core/interpreter/engine.js";
import { holds } from "../../../src/core/interpreter/semantics/expressions.js";
import { Frame, type State } from "../../../src/core/interpreter/semantics/frame.js";
import { programOf } from "../../../src/core/interpreter/semantics/program.js";
import type { Model } from "../../../src/core/language/model.js";
import type { Expr, FairnessGroup, Type } from "../../../src/core/model/ir.js";
import { BOOL } from "../../../src/core/model/values/bounded-types.js";
import { summaryOf } from "../../../src/core/model/values/evaluation-rules.js";
import type { Value } from "../../../src/core/model/values/value.js";
import { Random } from "../../../src/speed/search/walk/random-walk.js";
import { Runner, statesOf } from "../../../src/tools/prove/concrete/runner.js";
import { encode } from "../../../src/tools/prove/encode/encode.js";
import { LISTS, unlessRefused } from "../../../src/tools/prove/encode/system.js";
import { Evaluator } from "../../../src/tools/prove/guard/evaluator.js";
import { RandomStates } from "../../../src/tools/prove/guard/random-states.js";
import { Problem } from "../../../src/tools/prove/problem.js";
import { agree } from "../../support/compiled.js";
import { CHOICES, DECLARATIONS, DEPENDENT_CHOICES, STATEMENTS } from "./constructs.js";
import { dischargedIn } from "./oracles.js";
import { testSolver } from "./support.js";

/* Compares `enabled.moves` and `taken` with the steps that a check counts for a fair group, in random states. */

const INTEGERS = [-1, 0, 1, 2, 3, 4, 5, 6];

const BODIES = [...STATEMENTS.filter((each) => !/^[bn] := /.test(each)), ...CHOICES, ...DEPENDENT_CHOICES];
const ACTIONS = DECLARATIONS + BODIES.map((body, at) => `action A${at} { ${body} }  fairness weak: A${at}\n`).join("");

const GROUPS = `spec Groups
const N = 3
assume N >= 2
type P = 1..N
var x: 0..2 = 0
var s: set of P = {}
var f: P -> 0..1 = [_: 0]
channel line of 0..2, fifo, lossy, duplicating, max 2
procedure store(value: 0..2) { write: either keep { skip } or change { x := value } }
def halve(value: 0..2) { var half: 0..2 = value  half := half div 2  x := half }
action Set(v in 0..2) { either same { x := x } or other { when v > 0  x := v } or fail { x := x + 2 } }
action Post { either put { send x to line } or get { receive v from line  x := v } }
channel box: P of P
action Relay(i in P) {
  either back { receive v from box[i]  send v to box[i] } or pass { receive v from box[i]  send v to box[v] }
  or drop { if x > 0 { receive v from box[i] } } or round { send i to box[i]  receive v from box[i] }
}
action Return { receive v from box[1]  send v to box[v] }
action Top { x := max(f[i] for i in s) }
action Only { when x > 0  s := {the i in s: f[i] > 0} }
action Flip(i in P) { s := if i in s then s \\ {i} else s union {i} }
action Sweep { when x > 0  for i in s { either raise { when i > 1  f[i] := 1 } or clear { f[i] := 0 } } }
process Q(i in P) {
  spin: while x == 0 { halve(1) }
  ask: if i in s { goto spin }
       either leave { when x == 1  goto done } or stay { either idle { goto ask } or mark { f[i] := 1  goto ask } }
       or { skip }
  call: store(1)
  on crash { x := 2  goto spin }
}
${[
  ...["Q(1)", "Q(_)", "Q(1).spin", "Q(_).ask", "Q(_).leave", "Q(_).stay", "Q(_).idle", "Q(_).mark", "Q(_).store"],
  ...["Relay(_).back", "Relay(1).pass", "Relay(1).drop", "Relay(1).round", "Return", "Top", "Only"],
  ...["Set(_).same", "Set(1).other", "Set(_).fail", "Post.put", "Post.get", "Sweep.raise", "Sweep.clear"],
  ...["Set(_) when x' > x", "Set(_) when 2 div (x' - 1) > 0", "Set(_) when not taken Set(1)"],
  ...["Post when len(line') < len(line)", "Q(_) when taken Sweep"],
  ...["Sweep when f'[2] > f[2]", "Sweep when forall j in P: f'[j] == 0", "Flip(_) when max(s') == 1"],
]
  .map((group) => `fairness weak: ${group}`)
  .join("\n")}
fairness weak(k in P): Flip(_) when k in s and s' == {}
fairness weak(k in P): Q(k).mark when k not in s' and x == 1
`;

class SmallStates extends RandomStates {
  override value(type: Type): Value {
    return type.kind === "int" ? this.random.below(4) : super.value(type);
  }
}

/** `canMove` is about any instance of the group. `isTaken` leaves its condition out. */
function formulasOf({ binders, group, writtenCondition: outcome, span }: FairnessGroup) {
  const node = { type: BOOL, span };
  const step = present(group[0]);
  const forSome = (body: Expr): Expr =>
    binders.length === 0 ? body : { kind: "quantifier", ...node, quantifier: "exists", binders, body, site: undefined };
  const canMove = forSome({ kind: "enabled", ...node, step, moves: true, ...(outcome && { outcome }) });
  const willMove: Expr = { kind: "prime", ...node, operand: canMove };
  return { canMove, willMove, isTaken: forSome({ kind: "taken", ...node, step }) };
}

/** Returns the other states that the steps of each `fairness` declaration lead to. */
function fairMovesFrom(state: State, model: Model): readonly State[][] {
  const temporal = interpret(model, []).temporal();
  const moves = new Map(model.fairness.map(({ span }): [unknown, State[]] => [span, []]));
  temporal.steps(state, (next, _, actor) => {
    for (const group of next.equals(state) ? [] : temporal.fairness.groupsOf(actor))
      present(moves.get(temporal.fairness.groups[group]?.declared)).push(next);
    return true;
  });
  return [...moves.values()];
}

describe.each([
  { title: "each statement", text: ACTIONS, names: BODIES, refused: DEPENDENT_CHOICES, states: 4 },
  { title: "parts and outcomes", text: GROUPS, names: GROUPS.match(/^fairness.*/gm) ?? [], refused: [], states: 16 },
])("fairness for $title", ({ text, names, refused, states }) => {
  const problem = new Problem({ text });
  const random = new SmallStates(problem.model, 3, new Random(1));
  const initial = present(statesOf(new Runner(problem.model).expand(undefined))[0]);
  const samples = Array.from({ length: states }, () => random.vary(initial, 1)).map((state) => {
    return { state, moves: fairMovesFrom(state, problem.model) };
  });
  const formulas = problem.model.fairness.map(formulasOf);
  const isTrue = (expr: Expr, state: State, next?: State) =>
    holds(expr, new Frame(programOf(problem.model), state.values, undefined, next?.values));

  it("is enabled in the interpreter exactly if a check has a step", () => {
    for (const [at, { canMove }] of formulas.entries()) {
      expect(summaryOf(canMove, problem.model).isStep).toBe(false);
      for (const { state, moves } of samples)
        expect(isTrue(canMove, state), names[at]).toBe(present(moves[at]).length > 0);
    }
  });

  it.each([
    { size: "a fixed size", model: problem.model, room: 6, expected: [] },
    { size: "every N", model: problem.modelForEvery("N"), room: LISTS, expected: refused },
  ])("is enabled and taken in the encoding for $size as in the interpreter", ({ model, room, expected }) => {
    const system = encode(model, { room });
    const [before, next] = [system.freshState("before"), system.freshState("next")];
    const size = [...system.constants.values()].map((variable) => [variable, () => 3] as const);
    const terms = model.fairness.map(formulasOf).map(({ canMove, isTaken }) =>
      unlessRefused(() => ({
        canMove: system.condition(canMove, before),
        isTaken: system.condition(isTaken, before, { next }),
      })),
    );
    expect.soft(names.filter((_, at) => terms[at] === undefined)).toEqual(expected);
    for (const { state, moves } of samples) {
      const known = [...size, ...present(system.assignmentOf(before, state.values))];
      for (const [at, term] of terms.entries()) {
        if (term === undefined) continue;
        const canMove = new Evaluator(new Map(known), INTEGERS).evaluate(term.canMove);
        expect.soft(canMove, names[at]).toBe(present(moves[at]).length > 0);
        // Neighbours in the list have similar steps.
        for (const other of [at, at - 1]) {
          const after = moves[other]?.length ? random.random.oneOf(moves[other]) : state;
          const values = new Map([...known, ...present(system.assignmentOf(next, after.values))]);
          const isTaken = new Evaluator(values, INTEGERS).evaluate(term.isTaken);
          expect.soft(isTaken, `taken ${names[at]}`).toBe(isTrue(present(formulas[at]).isTaken, state, after));
        }
      }
    }
  });
});

it("a loop of `receive`s is disabled in a state whose mailbox is plainly empty", () => {
  const text = `spec S  const N = 2  type P = 1..N  channel c of P
    action Gather { for i in P { receive == i from c } }  invariant I: not enabled Gather`;
  const system = encode(new Problem({ text }).modelForEvery("N"), { room: LISTS });
  const evaluator = new Evaluator(new Map([[present(system.constants.get("N")), () => 2]]), INTEGERS);
  expect(evaluator.evaluate(system.claim(0, system.initial().next))).toBe(true);
});

it("the solver need not show that the `min` or `max` of an enabled step exists", async () => {
  const text = `spec S  const N = 2  type P = 1..N  var s: set of P = P
    action Drop { when s != {}  when min(s) <= max(s)  s := s \\ {min(s)} }
    invariant Runs: s == {} or enabled Drop  invariant Endless: enabled Drop`;
  expect(dischargedIn(new Problem({ text }).modelForEvery("N"), await testSolver())).toEqual(["errors", "Runs"]);
});

it("both engines agree on whether a group can move, before and after a step", () => {
  const { model } = new Problem({ text: GROUPS });
  const claims = model.fairness.map(formulasOf).flatMap(({ canMove, willMove }, at): Model["claims"] => [
    { kind: "invariant", name: `Now${at}`, doc: undefined, predicate: canMove, span: canMove.span },
    { kind: "step invariant", name: `Next${at}`, doc: undefined, predicate: willMove, span: canMove.span },
  ]);
  expect(agree({ ...model, claims }, 30)).toBe(30);
});
