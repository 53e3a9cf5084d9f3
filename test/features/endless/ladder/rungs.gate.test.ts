import { describe, expect, it, onTestFinished } from "vitest";
import { withFinder, withNewFailures } from "../../../../src/check/agenda/finds.js";
import { Turns } from "../../../../src/check/agenda/turns.js";
import { COSTS } from "../../../../src/check/agenda/work.js";
import { checkRealStates } from "../../../../src/check/caveats.js";
import { checkClaims } from "../../../../src/check/check-claims.js";
import { startClock } from "../../../../src/check/clock.js";
import { listUnmet } from "../../../../src/check/expectations.js";
import { type InternalOptions, splitOptions } from "../../../../src/check/options.js";
import { describeRungs } from "../../../../src/check/report/remarks/ladder.js";
import { remarksOf } from "../../../../src/check/report/remarks/remarks.js";
import type { Bounds } from "../../../../src/core/base/bounds.js";
import { present } from "../../../../src/core/base/present.js";
import type { Bounded, CheckResult, ClaimResult } from "../../../../src/core/contracts/result.js";
import { check } from "../../../../src/features/assembly/check.js";
import { Ladder, RUN_IN_BOUNDS } from "../../../../src/features/endless/ladder/ladder.js";
import { checkThenWalk } from "../../../support/random-runs.js";
import { useSmallBatches } from "../../../support/small-batches.js";
import { modelOf } from "../../../support/spec.js";

useSmallBatches();

function within(text: string, bounded: Bounds | true, more: InternalOptions = {}): Promise<CheckResult> {
  const options: InternalOptions = { bounded, ...more };
  return check(modelOf(text), options);
}

const textOf = (result: CheckResult): string => describeRungs(result).join("\n");
const failuresOf = ({ claims }: CheckResult) => claims.flatMap(({ name, status }) => (status === "fails" ? name : []));

const doubtsOf = (result: CheckResult): string[] =>
  remarksOf(result).flatMap(({ level, code, claims }) => (level === "note" ? [] : `${code}: ${claims.join()}`));

/** A rung has notes in place of these findings. */
const isOfIdleStep = (doubt: string): boolean => /^(step never taken|step changes nothing|fair to nothing)/.test(doubt);

const ROUNDS = `spec Rounds  channel wire of int  var round: int = 0  var heard: int = 0
  action Try { round += 1  send round to wire }
  fair action Hear { receive r from wire  heard := max(heard, r) }
  invariant Behind: heard <= round
`;

describe("the rung of a random spec", () => {
  const STATEMENTS = [
    "a[n] += 1",
    "b := a[n]",
    "b -= 1",
    "when a[n] > b",
    "when inbox[n] == []",
    "send Ask(a[n], n) to inbox[3 - n]",
    "for o in Node { send Tell to inbox[o] }",
    "send b to wire",
    "receive Ask(r, _) from inbox[n]  a[n] := max(a[n], r)",
    "receive Tell from inbox[n]",
    "receive w from wire  log := append(log, w > 0)",
    "when log != []  log := tail(log)",
  ];
  const WRITTEN = {
    messages: (most: number) => `len(wire) + len(inbox[1]) + len(inbox[2]) <= ${most}`,
    numbers: (most: number) => `forall x in numbers: -${most} <= x and x <= ${most}`,
    lists: (most: number) => `len(log) <= ${most}`,
  };

  function draw(seed: number) {
    let state = seed * 7919;
    const below = (count: number): number => {
      state = (state * 48271) % 2147483647;
      return state % count;
    };
    const bodyOf = () => [...new Set([0, 1].map(() => STATEMENTS[below(STATEMENTS.length)]))].join("  ");
    const text = `spec S  type Node = 1..2  type Msg = Ask(round: int, by: Node) | Tell
      channel inbox: Node of Msg  channel wire of int${["", ", fifo", ", lossy"][below(3)]}
      var a: Node -> int = [_: 0]  var b: int = 0  var log: seq of bool = []
      def numbers = range(a) union {b} union range(wire) union {r for n in Node, Ask(r, _) in inbox[n]}
      ${[1, 2, 3, 4].map((at) => `action A${at}(n in Node) { ${bodyOf()} }`).join("\n")}
      invariant Near: a[1] - b < ${2 + below(6)}\n`;
    return { text, bounds: { messages: 1 + below(2), numbers: 1 + below(2), lists: 1 } };
  }

  const constraintsOf = (bounds: Bounds): string =>
    Object.entries(bounds)
      .map(([name, most]) => `constraint Few_${name}: ${WRITTEN[name as keyof typeof WRITTEN](most)}`)
      .join("\n");

  it("equals a search with written constraints, also with only those that it names", async () => {
    const seen = new Set<string>();
    for (let seed = 1; seed <= Number(process.env.SPECS ?? 16); seed++) {
      const { text, bounds } = draw(seed);
      const options = { engine: seed % 4 === 0 ? "generated" : "reference", continue: true } as const;
      const result = await within(text, bounds, options);
      const written = await checkRealStates(modelOf(text + constraintsOf(bounds)), options);
      expect([result.counts, failuresOf(result)], text).toEqual([written.counts, failuresOf(written)]);
      seen.add(result.status);
      // Bounds that cut nothing give way to the usual check.
      const ofTwin = doubtsOf(result.bounded ? written : await checkRealStates(modelOf(text), options));
      const isCut = written.counts.outside > 0;
      expect(doubtsOf(result), text).toEqual(ofTwin.filter((each) => !(isCut && isOfIdleStep(each))));
      const rung = result.bounded?.rung;
      if (rung === undefined) continue;
      const named = await checkClaims(modelOf(text + constraintsOf(rung.bounds)), { ...options, maxStates: 50_000 });
      expect(named.counts, text).toEqual(rung.counts);
    }
    expect([...seen]).toEqual(expect.arrayContaining(["fails", "incomplete"]));
  });
});

describe("a rung", () => {
  it("leaves the claims undecided, and names only the bounds that have cut a state", async () => {
    const result = await within(ROUNDS, { messages: 9, numbers: 2, lists: 1 });
    expect([result.status, result.exact, result.constraints]).toEqual(["incomplete", false, []]);
    expect(result.claims.map(({ status }) => status)).toEqual(["undecided", "undecided"]);
    expect(result.bounded?.rung).toMatchObject({ bounds: { numbers: 2 }, conditions: ["`round` at most 2"] });
    expect(textOf(result)).toContain("No violation of Behind and no deadlock in any run\n  with `round` at most 2.");
  });

  it("gives the usual verdict if no bound cuts a state", async () => {
    const result = await within(`${ROUNDS.replace("Try {", "Try { when round < 2  ")}done when true`, true);
    expect([result.status, result.exact, result.bounded]).toEqual(["holds", true, undefined]);
  });

  it("has the trace of a search with a written constraint, without the reads of its marks", async () => {
    const text = `${ROUNDS}invariant Low: heard < 2\n`;
    const written = await checkClaims(modelOf(`${text}constraint Few: round <= 2`));
    const { claims } = await within(text, { messages: 2, numbers: 2 });
    expect(present(claims[2]?.trace)).toEqual(written.claims[2]?.trace);
  });

  it("keeps symmetry", async () => {
    const text = `spec S  type Node = symmetric 3  channel inbox: Node of (Node, int)  var n: Node -> int = [_: 0]
      action Go(p, q in Node) { n[p] += 1  send (p, n[p]) to inbox[q] }
      action Hear(p in Node) { receive _ from inbox[p] }`;
    const { symmetry } = await within(text, { messages: 1, numbers: 1 });
    expect(symmetry).toMatchObject({ permutations: 6 });
    expect(symmetry?.unreduced).toBeUndefined();
  });

  it.each(["action Flood { send 1 to wire  send 1 to wire }", "process P { Flood: send 1 to wire  send 1 to wire }"])(
    "lacks a step that always leaves it, and a far witness: %s",
    async (step) => {
      const result = await within(`${ROUNDS}${step}  reachable Far: heard == 5`, { messages: 1, numbers: 2 });
      expect(result.status).toBe("incomplete");
      expect(textOf(result)).toMatch(/Flood is never taken, and Far is never reached/);
    },
  );

  it("lacks a step that only a crash leaves inside it", async () => {
    const step = "process P { Flood: send 1 to wire  send 1 to wire  on crash { goto done } }";
    expect(textOf(await within(ROUNDS + step, { messages: 1, numbers: 2 }))).toContain("P.Flood is never taken");
  });

  it("does not test a property that cannot be checked, although its probe can", async () => {
    const live = "property Live: round == 0 ~> (round == 0 or forall i in 1..1000000: eventually heard != i)";
    const { claims, bounded } = await within(ROUNDS + live, { messages: 1, numbers: 1 });
    expect([claims.at(-1)?.status, bounded?.rung?.loops]).toEqual(["not checked yet", []]);
  });

  it("gives the usual verdict if no bound cuts the renumbered variant", async () => {
    const text = ROUNDS.replace("Try {", "Try { when wire == []  ");
    expect((await within(text, { messages: 2 })).status).toBe("holds");
  });

  it("names no bounds for a violation that comes before them", async () => {
    const result = await within(`${ROUNDS}invariant Idle: round == 0`, { messages: 5, numbers: 5 });
    expect(textOf(result)).toBe("The trace is real.");
  });

  it("names what it reaches, and no lower bound that cuts nothing", async () => {
    const text = `${ROUNDS}var open: 0.. = 0  action Up { open += 1 }  action Down { when open > 0  open -= 1 }
      reachable Near: heard == 1`;
    const said = textOf(await within(text, { messages: 1, numbers: 2 }));
    expect(said).toContain("`round` at most 2 and `open` at most 2");
    expect(said).toContain("reach Near.");
  });

  it("says that a witness lies one step outside, unless another one lies inside", async () => {
    const text = `${ROUNDS}reachable Two: len(wire) == 2  reachable Later: round == 2`;
    const result = await within(text, { messages: 1, numbers: 2 });
    expect(result.bounded?.rung).toMatchObject({ reached: ["Later"], reachedOutside: ["Two"], unreached: [] });
    expect(textOf(result)).toContain("reach Later.\n  In these runs, Two is never reached");
  });

  const HOLLOW = `spec S  channel c of 0..1  var granted: bool = false  var paid: bool = false
    action Ask { send 1 to c }  action Flood { send 1 to c  send 1 to c  send 1 to c }`;

  it.each([
    ["action Grant { receive 0 from c  granted := true }  invariant Paid: granted => paid", "left side never true"],
    ["fair action Take { receive 1 from c }  property Paid: granted ~> paid  reachable Far: len(c) == 9", "leads from"],
    ["process P { a: assert not granted  b: paid := true  on crash { granted := paid  goto a } }", "crash at done"],
  ])("has the findings of the same constraint: %s", async (rest, code) => {
    const found = doubtsOf(await within(HOLLOW + rest, { messages: 2 }, { continue: true }));
    const written = await check(modelOf(`${HOLLOW + rest}  constraint Few: len(c) <= 2`), { continue: true });
    expect(found).toEqual(doubtsOf(written).filter((each) => !isOfIdleStep(each)));
    expect(found.join()).toMatch(new RegExp(code));
  });

  it("has a note where the same constraint has findings about an idle step and its fairness", async () => {
    const text = `${HOLLOW}fair process P { wait: if not granted { goto wait } }  fair action Take { receive 1 from c }
      action Pay { when granted  paid := true }  fairness weak: Pay  property Paid: len(c) == 2 ~> len(c) != 2`;
    const result = await within(text, { messages: 2 }, { continue: true });
    const written = await check(modelOf(`${text}  constraint Few: len(c) <= 2`), { continue: true });
    expect(doubtsOf(written).join()).toContain("fair to nothing");
    expect(doubtsOf(result)).toEqual(doubtsOf(written).filter((each) => !isOfIdleStep(each)));
    expect(remarksOf(result).map(({ message }) => message)).toContain("P.wait changes nothing within the bounds");
  });

  it("has the findings of its renumbered variant", async () => {
    const result = await within(`${ROUNDS}invariant Ahead: heard > round => wire == []`, { messages: 2 });
    expect(result.bounded?.renumbered).toBeDefined();
    expect(doubtsOf(result)).toContain("left side never true: Ahead");
  });

  it("does not meet the expectation that an invariant is inductive", async () => {
    const model = modelOf(
      `${ROUNDS}inductive invariant Small: heard != 7  model m { bounded messages 2, numbers 2  holds Small }`,
    );
    const result = await check(model, { continue: true });
    expect(listUnmet(result, present(model.chosen))).toEqual([expect.stringContaining("checks no inductive step")]);
    expect(textOf(result)).toContain("No inductive step of Small was checked.");
  });

  it("counts the bound of a large number from its start", async () => {
    const text = `${ROUNDS}var due: int = 1000  var copy: int = 0  action Later { due += 1  copy := due }`;
    const { conditions } = present((await within(text, { messages: 1, numbers: 2 })).bounded?.rung);
    expect(conditions).toEqual(["at most 1 message in flight", "`round` at most 2", "`due` at most 1002"]);
  });

  it("is not reported if it has only initial states", async () => {
    const result = await within("spec S  channel c of bool  action Go { send true to c  send true to c }", {
      messages: 1,
    });
    expect(result.bounded?.rung).toBeUndefined();
    expect(textOf(result)).toContain("No search within bounds");
  });

  it.each([
    ["round > 0 ~> heard > 0", "", "No fair run that stays within these bounds for ever breaks Live"],
    ["round > 0 ~> heard > 0", "fairness weak: Try", "Live is never tested"],
    ["eventually heard == 9", "", "The trace is real"],
  ])("mentions the property `%s` only if a fair run inside tests it: %s", async (formula, fairness, sentence) => {
    const result = await within(`${ROUNDS}property Live: ${formula}\n${fairness}`, { messages: 2, numbers: 2 });
    expect(textOf(result)).toContain(sentence);
    expect(result.claims).toHaveLength(3);
  });

  it("of the renumbered variant covers all numbers, and none that fails is reported", async () => {
    expect(textOf(await within(ROUNDS, { messages: 2 }))).toContain("2 messages in flight, however large the numbers");
    const result = await within(`${ROUNDS}invariant Small: heard < 30`, { messages: 2 });
    expect([result.status, result.bounded?.renumbered]).toEqual(["fails", undefined]);
    expect(result.claims[2]?.trace?.states.at(-1)?.values).toContain(30);
  });

  it.each([
    ["holds Behind  states 7", []],
    ["holds Behind, Far", [/holds Far/]],
    ["holds Behind  states 8", [/there are 7/]],
    ["holds Behind }  constraint Deaf: heard < 2  model other {", [/write `holds Behind within Deaf`/]],
    ["holds Behind within Deaf }  constraint Deaf: heard < 2  model other {", []],
  ])("is what a model expects: %s", async (lines, unmet) => {
    const model = modelOf(`${ROUNDS}reachable Far: heard == 5  model m { bounded messages 2, numbers 2  ${lines} }`);
    const result = await check(model, { continue: true });
    expect(listUnmet(result, present(model.chosen))).toEqual(unmet.map((each) => expect.stringMatching(each)));
  });
});

/** Joins as the agenda does. */
function joinLadder(searched: CheckResult, ladder: Ladder): CheckResult {
  const find = withFinder(present(ladder.failure), RUN_IN_BOUNDS);
  return ladder.withRungs(withNewFailures(searched, find, ladder.model));
}

describe("the ladder", () => {
  it("raises one bound at a time, reports each rung, and ends at a violation", async () => {
    const rungs: Bounded[] = [];
    const text = `${ROUNDS}invariant Few: len(wire) < 3 or heard < 2`;
    const result = await within(text, true, { onRung: (each) => rungs.push(each) });
    expect([result.status, failuresOf(result)]).toEqual(["fails", ["Few"]]);
    expect(rungs.length).toBeGreaterThan(2);
  });

  it("raises the numbers for a claim that a renumbered rung has left out", async () => {
    // The first compiled rung then has the work after which the variant begins.
    const { compiling } = COSTS;
    COSTS.compiling = 3_000_000;
    onTestFinished(() => void Object.assign(COSTS, { compiling }));
    const model = modelOf(`spec S  channel c of 1..1 max 8  var n: int = 0
      action Up { when c == []  n += 1 }  action Put { send 1 to c }  action Get { receive _ from c }
      invariant NoWrap: n mod 65536 != 3000`);
    const rungs: Bounded[] = [];
    const options = splitOptions({ onRung: (each) => rungs.push(each) });
    const result = await new Ladder(model, options, startClock({})).checkAlone(true);
    expect(rungs.at(-1)?.renumbered?.claims).toEqual(["deadlock"]);
    expect(failuresOf(present(result))).toEqual(["NoWrap"]);
  });

  it("keeps the witness of an earlier rung if the next one is cut off", async () => {
    const stop = new AbortController();
    const onRung = ({ rung }: Bounded) => rung?.reached.includes("Near") && stop.abort();
    const result = await within(`${ROUNDS}reachable Near: heard == 2`, true, { signal: stop.signal, onRung });
    expect([result.cut?.kind, result.claims[2]?.status]).toEqual(["interrupted", "holds"]);
    expect(result.claims[2]?.trace?.states.at(-1)?.values).toContain(2);
  });

  it("climbs beside the search of an endless spec, but not under a limit on states", async () => {
    const text = `spec S  type Node = 1..3  channel inbox: Node of (int, Node)  var clock: Node -> int = [_: 0]
      action Send(p, q in Node) { clock[p] += 1  send (clock[p], p) to inbox[q] }
      action Hear(p in Node) { receive (t, _) from inbox[p]  clock[p] := max(clock[p], t) + 1 }`;
    const stop = new AbortController();
    const onRung = ({ rung }: Bounded) => rung && stop.abort();
    const result = await checkThenWalk(modelOf(text), { signal: stop.signal, onRung });
    expect([result.status, result.cut?.kind, result.bounded?.isAlone]).toEqual([
      "incomplete",
      "interrupted",
      undefined,
    ]);
    expect(result.bounded?.rung?.bounds).toMatchObject({ numbers: 1 });
    expect((await checkThenWalk(modelOf(text), { maxStates: 1000 })).bounded).toBeUndefined();
  });

  it("adds its violation to a search that is cut off, which keeps its counts", async () => {
    const model = modelOf(`${ROUNDS}invariant Small: heard < 3`);
    const ladder = new Ladder(model, splitOptions({}), startClock({}));
    await ladder.checkAlone(true);
    const searched = await checkClaims(model, { maxStates: 3 });
    const result = joinLadder(searched, ladder);
    expect([failuresOf(result), result.counts, result.bounded?.isAlone]).toEqual([
      ["Small"],
      searched.counts,
      undefined,
    ]);
  });

  it("adds its violation beside the failures and witnesses of that search", async () => {
    const model = modelOf(
      `${ROUNDS}invariant Small: heard < 3  invariant Idle: round < 90  reachable Far: round == 80`,
    );
    const ladder = new Ladder(model, splitOptions({}), startClock({}));
    await ladder.checkAlone(true);
    const searched = await checkClaims(model, { maxStates: 3 });
    const decided = { Idle: "fails", Far: "holds" } as Record<string, ClaimResult["status"]>;
    const claims = searched.claims.map((claim) => ({ ...claim, status: decided[claim.name] ?? claim.status }));
    const result = joinLadder({ ...searched, status: "fails", claims }, ladder);
    expect([failuresOf(result), result.claims.at(-1)?.status]).toEqual([["Small", "Idle"], "holds"]);
  });

  it("passes on the error of a task that runs in turns", async () => {
    const turns = new Turns(async (pause) => {
      await pause();
      throw new Error("broken");
    });
    await turns.take();
    await expect(turns.take()).rejects.toThrow("broken");
    expect(turns.isOver).toBe(true);
  });
});
