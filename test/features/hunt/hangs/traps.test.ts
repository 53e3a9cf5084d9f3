import { expect, test } from "vitest";
import { present } from "../../../../src/core/base/present.js";
import { HangJudge } from "../../../../src/features/hunt/hangs/judge.js";
import { engineOf, modelOf } from "../../../support/spec.js";
import { moduleOf, seekHangs } from "./seek.js";

/* Loops that look like hangs and are none, beside their nearest real ones. */

const MODULES = [
  {
    trap: "a state is no end if a fair step leaves the constraint",
    isHang: false,
    config: "CONSTRAINT Small",
    body: String.raw`
      VARIABLE x
      Next == x < 5 /\ x' = x + 1
      Spec == x = 0 /\ [][Next]_x /\ WF_x(Next)
      Small == x <= 3
      Done == <>(x = 5)`,
  },
  {
    trap: "a step out of the constraint still makes a loop unfair",
    isHang: false,
    config: "CONSTRAINT Small",
    body: String.raw`
      VARIABLE x
      Spin == x < 2 /\ x' = 1 - x
      Leave == x < 2 /\ x' = 2
      Spec == x = 0 /\ [][Spin \/ Leave]_x /\ WF_x(Spin) /\ WF_x(Leave)
      Small == x < 2
      Done == <>(x = 2)`,
  },
  {
    trap: "a view repeats, but the state does not",
    isHang: false,
    config: "VIEW View",
    body: String.raw`
      VARIABLES x, tries
      Next == tries < 9 /\ x' = 1 - x /\ tries' = tries + 1
      Spec == x = 0 /\ tries = 0 /\ [][Next]_<<x, tries>> /\ WF_<<x, tries>>(Next)
      View == x
      Done == <>(tries = 9)`,
  },
  {
    trap: "all states are in one orbit",
    isHang: false,
    config: "CONSTANT Node = {a, b} SYMMETRY Swap",
    body: String.raw`
      CONSTANT Node
      VARIABLE holder
      Next == holder' \in Node \ {holder}
      Spec == holder \in Node /\ [][Next]_holder /\ WF_holder(Next)
      Swap == Permutations(Node)
      Done == \A n \in Node : []<>(holder = n)`,
  },
  {
    trap: "fairness names a step outside Next",
    isHang: false,
    body: String.raw`
      VARIABLE x
      Good == x = 0 /\ x' = 2
      Bad == x = 0 /\ x' = 1
      Jump == x = 1 /\ x' = 2
      Spec == x = 0 /\ [][Good \/ Bad]_x /\ WF_x(Good) /\ WF_x(Jump)
      Done == <>(x = 2)`,
  },
  {
    trap: "a conjunct that is no fairness rules the hang out",
    isHang: false,
    body: String.raw`
      VARIABLE x
      Next == x = 0 /\ x' \in {1, 2}
      Spec == x = 0 /\ [][Next]_x /\ WF_x(Next) /\ <>[](x # 1)
      Done == <>(x = 2)`,
  },
  {
    trap: "strong fairness leaves the loop",
    isHang: false,
    body: String.raw`
      VARIABLE x
      Spin == x < 2 /\ x' = 1 - x
      Leave == x = 1 /\ x' = 2
      Weak == x = 0 /\ [][Spin \/ Leave]_x /\ WF_x(Spin) /\ WF_x(Leave)
      Spec == Weak /\ SF_x(Leave)
      Done == <>(x = 2)`,
  },
  {
    trap: "no state repeats",
    isHang: false,
    body: String.raw`
      VARIABLES try, done
      Retry == try' = try + 1 /\ UNCHANGED done
      Spec == try = 0 /\ done = FALSE /\ [][Retry]_<<try, done>> /\ WF_try(Retry)
      Done == <>done`,
  },
  {
    trap: "weak fairness does not leave the loop",
    isHang: true,
    body: String.raw`
      VARIABLE x
      Spin == x < 2 /\ x' = 1 - x
      Leave == x = 1 /\ x' = 2
      Spec == x = 0 /\ [][Spin \/ Leave]_x /\ WF_x(Spin) /\ WF_x(Leave)
      Done == <>(x = 2)`,
  },
  {
    trap: "only a step without fairness leaves the state",
    isHang: true,
    body: String.raw`
      VARIABLE x
      Work == x = 0 /\ x' \in {1, 2}
      Restart == x = 1 /\ x' = 0
      Spec == x = 0 /\ [][Work \/ Restart]_x /\ SF_x(Work) /\ SF_x(Work /\ x' = 2)
      Done == <>(x = 2)`,
  },
  {
    trap: "the loop needs a step without fairness",
    isHang: true,
    body: String.raw`
      VARIABLE x
      Send == x = "idle" /\ x' = "sent"
      Lose == x = "sent" /\ x' = "idle"
      Take == x = "sent" /\ x' = "done"
      Spec == x = "idle" /\ [][Send \/ Lose \/ Take]_x /\ WF_x(Send) /\ WF_x(Take)
      Done == <>(x = "done")`,
  },
  {
    trap: "an action constraint forbids the step back",
    isHang: false,
    config: "ACTION_CONSTRAINT Up",
    body: String.raw`
      VARIABLE x
      Up == x' >= x
      Spec == x = 0 /\ [][x' = 1 - x]_x /\ WF_x(x' = 1 - x)
      Done == <>(x = 2)`,
  },
  {
    trap: "a conjunct about the prefix rules the hang out",
    isHang: false,
    body: String.raw`
      VARIABLE x
      Next == (x = 0 /\ x' \in {1, 2}) \/ (x = 1 /\ x' = 2)
      Spec == x = 0 /\ [][Next]_x /\ WF_x(Next) /\ <>(x = 1)
      Done == <>(x = 1)`,
  },
  {
    trap: "only the evaluator has an operator",
    isHang: true,
    body: String.raw`
      VARIABLE x
      Next == x' \in {p[x] : p \in Permutations({x, 1})}
      Spec == x = 0 /\ [][Next]_x /\ WF_x(Next)
      Done == <>(x = 2)`,
  },
];

test.each(MODULES)("TLA+: $trap", async ({ body, config, isHang }) => {
  const { names, faults, runs } = await seekHangs(moduleOf(body, config));
  expect({ names, faults }).toEqual({ names: isHang ? ["Done"] : [], faults: [] });
  if (!isHang) expect(runs).toBe(60);
});

const SPIN = "var x: 0..2 = 0  fair action Spin { when x < 2  x := 1 - x }";
const WIRE = (loss: string) => `channel wire of bool max 1, ${loss}  var x: 0..2 = 0
  fair action Send { when x < 2  send true to wire }  fair action Take { receive m from wire  x := 2 }`;

test.each([
  ["a fair step leaves the constraint", "var x: 0..2 = 0  fair action Up { x += 1 }  constraint C: x < 1", false],
  ["that step makes a loop unfair", `${SPIN}  fair action Leave { x := 2 }  constraint C: x < 2`, false],
  ["strong fairness leaves the loop", `${SPIN}  strongly fair action Leave { when x == 1  x := 2 }`, false],
  ["weak fairness does not", `${SPIN}  fair action Leave { when x == 1  x := 2 }`, true],
  ["a condition holds in one state", `${SPIN}  action Leave { x := 2 }  fairness strong: Leave when x == 1`, false],
  ["a condition holds in none", `${SPIN}  action Leave { x := 2 }  fairness strong: Leave when x == 2`, true],
  ["a fair step ends in an error", "var x: 0..2 = 0  fair action Up { x := 2 div x }", false],
  ["loss is fair", WIRE("fair lossy"), false],
  ["loss is not fair", WIRE("lossy"), true],
  ["two groups share each step", `${SPIN}  fair action Twin { when x < 2  x := 1 - x }`, true],
  ["one of 1,000 values leaves", "var x: 0..2 = 0  fair action Try(n in 1..1000) { when n == 777  x := 2 }", false],
])(".steps: %s", async (_, body, isHang) => {
  const model = modelOf(`spec S  ${body}  done when true  property Done: eventually x == 2`);
  const { names, faults, runs } = await seekHangs(model);
  expect({ names, faults }).toEqual({ names: isHang ? ["Done"] : [], faults: [] });
  if (!isHang) expect(runs).toBe(60);
});

test.each([
  ["a real loop", [0, 1, 2, 1], 1, true],
  ["a real stop", [0, 1], 1, true],
  ["a first state that is not initial", [1, 2, 1], 0, false],
  ["a step that is none", [0, 2, 1, 2], 1, false],
  ["an end that is not the start", [0, 1, 2], 1, false],
  ["a state outside the constraint", [0, 1, 2, 3], 3, false],
])("the judge takes a run again: %s", (_, numbers, start, isRun) => {
  const engine = engineOf(`spec S  var x: 0..3 = 0  constraint C: x < 3
    action Up { when x < 3  x += 1 }  action Back { when x == 2  x := 1 }  property P: eventually x == 3`);
  const states = numbers.map((number) => present(engine.stateOf([number])));
  expect(new HangJudge(engine).isRun(0, { states, start })).toBe(isRun);
});
