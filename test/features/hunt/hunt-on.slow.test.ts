import { afterEach, describe, expect, test, vi } from "vitest";
import { passedIn } from "../../../src/check/agenda/finds.js";
import { prepareWalkers } from "../../../src/check/agenda/walks.js";
import type { InternalOptions } from "../../../src/check/options.js";
import { formatHuntedActions } from "../../../src/check/report/advice/hunt.js";
import { present } from "../../../src/core/base/present.js";
import type { Outline } from "../../../src/core/contracts/outline.js";
import type { CheckResult } from "../../../src/core/contracts/result.js";
import { plain } from "../../../src/core/report/style.js";
import { check } from "../../../src/features/assembly/check.js";
import { HuntAccount, withCountsOf } from "../../../src/features/hunt/hunt-account.js";
import { languageOf } from "../../../src/speed/language.js";
import { InterpretedWalker } from "../../../src/speed/search/walk/interpreted-walker.js";
import { Walk, type Walker } from "../../../src/speed/search/walk/random-walk.js";
import { useSmallBatches } from "../../support/small-batches.js";
import { modelOf as stepsModelOf } from "../../support/spec.js";
import { modelOf } from "../../tla/packed/modules.js";

useSmallBatches();
afterEach(() => vi.unstubAllEnvs());

const failuresOf = ({ claims, faults }: CheckResult): string[] =>
  [...passedIn({ claims, faults }).claims, ...faults.map(({ during }) => `error in ${during}`)].sort();

/** Each has errors in two steps and in a claim. The only step from 7 is an error, and 12 can be a deadlock. */
const FAULTY = {
  "TLA+": (isStuck: boolean) =>
    modelOf(
      String.raw`VARIABLES n, q
      Init == n = 0 /\ q = <<>>
      Pop == n \in {2, 7} /\ q' = Tail(q) /\ n' = n
      Tick == n \notin {7, 12} /\ n' \in {n + 1, n + 2} \cap 0..12 /\ q' = q
      Split == n = 4 /\ n' = 1 \div (n - 4) /\ q' = q
      Next == Pop \/ Tick \/ Split \/ (n = 12 /\ ${isStuck ? "FALSE" : "TRUE"} /\ UNCHANGED <<n, q>>)
      Known == 1 \div (n - 5) < 2
      Small == n < 10`,
      "INVARIANT Known Small",
    ),
  ".steps": (isStuck: boolean) =>
    stepsModelOf(`spec S  var n: 0..12 = 0
      action Pop { when n == 2 or n == 7  n := n - 20 }
      action Tick(by in 1..2) { when n != 7 and n + by <= 12  n := n + by }
      action Split { when n == 4  n := 1 div (n - 4) }
      invariant Known: 1 div (n - 5) < 2
      invariant Small: n < 10
      ${isStuck ? "" : "done when n == 12"}`),
};

describe.each(Object.entries(FAULTY))("with `continue`, in %s", (_, faulty) => {
  test.each([true, false])("a hunt has each failure of a search once (deadlock: %s)", async (isStuck) => {
    const expected = failuresOf(await check(faulty(isStuck), { continue: true }));
    expect(expected).toHaveLength(isStuck ? 5 : 4);
    const shown: string[] = [];
    const onGoingOn = (news: CheckResult) => shown.push(...failuresOf(news));
    const result = await check(faulty(isStuck), { hunt: true, continue: true, onGoingOn });
    expect([failuresOf(result), shown.sort()]).toEqual([expected, expected]);
    const taken = result.hunt?.actions.flatMap(({ name, steps }) => (steps > 0 ? name : []));
    expect(taken).toEqual(expect.arrayContaining(["Pop", "Split"]));
    const failed = [...result.faults, ...result.claims.filter(({ status }) => status === "fails")];
    expect(new Set(failed.map(({ finder }) => finder))).toEqual(new Set(["a guided search"]));
  });

  test("each kind of code drops the same branches", async () => {
    vi.stubEnv("EVERYSTEP_FORCE", "interning");
    const passed = passedIn(await check(faulty(true), { continue: true, engine: "reference" }));
    const { engine, compiled, fast } = prepareWalkers({ ...faulty(true), passed }, { claims: ["Known"] });
    const walk = (walker: Walker) =>
      Array.from({ length: 30 }, (_, run) => {
        const each = new Walk(walker, { seed: run, length: 20 }, 0);
        each.advance(30);
        return `${each.ending} ${each.draws} ${walker.violations}`;
      });
    const expected = walk(InterpretedWalker.of(engine));
    expect(expected.filter((each) => !/^done \d+ $/.test(each))).toEqual([]);
    expect([walk(present(compiled)), walk(present(fast))]).toEqual([expected, expected]);
  });
});

/** Hunts until a condition is true of what is known. */
function huntUntil(model: Outline, isEnough: (known: CheckResult) => boolean, options: InternalOptions = {}) {
  const controller = new AbortController();
  const onKnown = (known: CheckResult) => isEnough(known) && controller.abort();
  return check(model, { ...options, hunt: true, signal: controller.signal, onKnown });
}

test("a hunt goes on after a hang, and seeks one after an error", async () => {
  const model = stepsModelOf(`spec S  var n: 0.. = 0  var on: bool = false
    action Up { n := n + 1 }  action Wrong { when n == 1  n := n - 5 }  fair action Flip { on := not on }
    property Rests: eventually always on  property Rises: eventually n > 3`);
  const result = await huntUntil(model, (known) => failuresOf(known).length === 3, { continue: true });
  expect(failuresOf(result)).toEqual(["Rests", "Rises", "error in Wrong"]);
});

test("no step of a trace was never taken, whichever search has found it", async () => {
  const model = stepsModelOf(`spec S  var n: 0..3 = 0  channel road of 0..1 max 1, lossy
    action Send { when n == 0  send 1 to road  n := 1 }
    process P { wait: when n == 1 and road == []  n := 2  last: n := n + 5 }`);
  const found = await check(model, { continue: true });
  const { transitions } = languageOf(model).engine(model, []).system;
  const { hunt, counts } = new HuntAccount(transitions).addTo(found);
  expect(hunt?.actions.map(({ steps }) => steps)).toEqual([1, 1, 1, 1]);
  expect(counts).toMatchObject({ steps: 4, depth: 4 });
});

describe("a hunt says what it did", () => {
  const TYPOS = {
    "TLA+": modelOf(
      String.raw`VARIABLES role, term
      Init == role = [n \in 1..3 |-> "Follower"] /\ term = 0
      Elect(n) == role' = [m \in 1..3 |-> IF m = n THEN "Leader" ELSE "Follower"] /\ term' = term + 1
      Commit(n, m) == n # m /\ role[n] = "Leader" /\ role[m] = "Folower" /\ UNCHANGED <<role, term>>
      Next == \E n \in 1..3 : Elect(n) \/ \E m \in 1..3 : Commit(n, m)`,
      "",
    ),
    ".steps": stepsModelOf(`spec S  var leader: 0..3 = 0  var term: 0.. = 0
      action Elect(n in 1..3) { leader := n  term := term + 1 }
      action Commit(n in 1..3, m in 1..3) { when n != m  when leader == n  when term < 0  term := 0 }`),
  };

  test.each([
    ["TLA+", ['role[n] = "Leader"', 'role[m] = "Folower"']],
    [".steps", ["when leader == n", "when term < 0"]],
  ] as const)("in %s", async (language, [often, seldom]) => {
    const result = await huntUntil(TYPOS[language], ({ counts }) => counts.steps > 0, { maxDepth: 5000 });
    const { steps, depth } = result.counts;
    expect(result.hunt?.actions).toMatchObject([
      { name: "Elect", steps },
      { name: "Commit", steps: 0, stoppedBy: [{ text: often }, { text: seldom }] },
    ]);
    expect(depth).toBeGreaterThan(3);
    expect(result.hunt?.lastNewSituation).toBeLessThan(steps / 2);
    expect(
      formatHuntedActions(result, plain)
        .slice(2)
        .join("\n")
        .replace(/line \d+/g, "line"),
    ).toBe(
      `  Commit was never taken. A deeper run may take it.
    Most often, it stopped at line: ${often}
    It also stopped at line: ${seldom}`,
    );

    const hunt = { lastNewSituation: steps, actions: ["Elect", "Commit"].map((name) => ({ name, steps: steps / 2 })) };
    const joined = withCountsOf(result, { ...result, hunt });
    expect(joined.counts).toMatchObject({ steps: 2 * steps, depth });
    expect(joined.hunt).toEqual({
      lastNewSituation: 2 * steps,
      actions: [
        { name: "Elect", steps: 1.5 * steps },
        { name: "Commit", steps: steps / 2 },
      ],
    });
  });
});

test.each([
  ['TLCGet("level") < 10', ["Low"]],
  ['x >= 0 /\\ TLCGet("level") + 1 < 10', []],
  ['TLCGet("level") # 11', ["Low", "deadlock"]],
])("a hunt obeys the constraint %s as a search does", async (bound, expected) => {
  const body = `VARIABLE x Init == x = 0 Next == x < 9 /\\ x' = x + 1 Low == x < 9 Shallow == ${bound}`;
  const model = () => modelOf(body, "INVARIANT Low CONSTRAINT Shallow");
  expect(failuresOf(await check(model(), { continue: true }))).toEqual(expected);
  expect(failuresOf(await check(model(), { continue: true, hunt: true }))).toEqual(expected);
});
