import { describe, expect, test } from "vitest";
import type { CheckOptions, ClaimResult } from "../../../src/index.js";
import { refined as refinedBy } from "../../support/refinement.js";
import { useSmallBatches } from "../../support/small-batches.js";

useSmallBatches();

const mutex = `spec Mutex
const N = 1
type Proc = 1..N
type Mode = quiet | loud
var inside: set of Proc = {}
var mode: Mode = quiet
process P(i in Proc) {
  var times: 0..3 = 0
  out:  when inside == {}
        inside := {i}
        mode := loud
  cs:   inside := {}
        mode := quiet
        times := (times + 1) mod 4
        goto out
}
invariant One: size(inside) <= 1`;

/** A lock that does the same, in more steps. */
const lock = (more: string, refines: string) => `spec Lock
const N = 2
type Proc = 1..N
type Mode = quiet | loud
var lock: Proc? = none
var counted: Proc -> 0..3 = [p in Proc: 0]
process P(i in Proc) {
  away: skip
  want: when lock == none
        lock := i
  cs:   skip
  free: lock := none
        counted[i] := (counted[i] + 1) mod 4
        goto away
}
${more}
refines Mutex from "mutex.steps" with { ${refines} }
model two with N = 2 { holds Mutex }`;

const right = `inside = {p in Proc: lock == p}, mode = if lock == none then quiet else loud,
  P(i) at = if P(i) at {away, want} then out else cs, P(i).times = counted[i]`;

const refined = (spec: string, abstract = mutex, options: CheckOptions = {}): Promise<ClaimResult> =>
  refinedBy(spec, abstract, options);

const steps = ({ trace }: ClaimResult) =>
  trace?.states.slice(1).map(({ step }) => `${step?.arguments[0]} ${step?.from}`);

describe("refinement", () => {
  test.each(["reference", "generated"] as const)(
    "holds where every step is one there, or is not seen (%s)",
    async (engine) => {
      expect(await refined(lock("", right), mutex, { engine })).toMatchObject({ status: "holds", trace: undefined });
    },
  );

  test("fails at the first step that is none there", async () => {
    const early = right.replace("P(i) at {away, want}", "P(i) at away");
    const claim = await refined(lock("", early));
    expect(claim).toMatchObject({
      status: "fails",
      reason:
        "this step changes the mapped state of Mutex, but no step of Mutex does that: there it can only take P(1): out → cs or P(2): out → cs. P(1): out → cs of Mutex adds 1 to inside and sets mode to loud. This step leaves inside at {} and leaves mode at quiet",
    });
    expect(steps(claim)).toEqual(["1 away"]);
    const broken = lock("", right).replace("when lock == none\n", "skip\n");
    expect(steps(await refined(broken))).toEqual(["1 away", "1 want", "2 away", "2 want"]);
  });

  test("fails in an initial state that is none there", async () => {
    const claim = await refined(
      lock("", right).replace("counted: Proc -> 0..3 = [p in Proc: 0]", "counted: Proc -> 0..3 = [p in Proc: 1]"),
    );
    expect(claim).toMatchObject({
      status: "fails",
      reason: "the initial state maps to no initial state of Mutex",
      trace: { states: [{ step: undefined }] },
    });
  });

  test("tells what is seen beside each state", async () => {
    const { trace } = await refined(lock("", right).replace("when lock == none\n", "skip\n"));
    expect(trace?.states.at(-1)?.shows.map(({ name }) => name)).toEqual([
      "Mutex.inside",
      "Mutex.mode",
      "Mutex.P.at",
      "Mutex.P.times",
    ]);
    expect(trace?.states.map(({ shows }) => shows[0]?.value)).toEqual([
      { set: [] },
      { set: [] },
      { set: [1] },
      { set: [1] },
      { set: [2] },
    ]);
    const { name, step } = trace?.states[2]?.seen ?? {};
    expect([name, step?.name, step?.arguments, step?.from, step?.to]).toEqual(["Mutex", "P", [1], "out", "cs"]);
    expect(trace?.states.map(({ seen }) => seen !== undefined)).toEqual([false, false, true, false, false]);
  });

  test("an initial state that is none there is told, whatever the steps are", async () => {
    const clock = "spec Clock\nvar hr: 1..4 = 1\naction Tick { hr := hr mod 4 + 1 }";
    const slow = (first: number, next: string) => `spec Slow
var h: 0..4 = ${first}
action Tick { h := ${next} }
refines Clock from "clock.steps" with { hr = h }`;
    expect((await refined(slow(1, "h mod 4 + 1"), clock)).status).toBe("holds");
    for (const next of ["h mod 4 + 1", "0", "4"]) {
      const claim = await refined(slow(2, next), clock);
      expect(claim).toMatchObject({ status: "fails", trace: { states: [{ step: undefined }] } });
    }
  });

  test("initial states outside a constraint are judged, also where none is inside", async () => {
    const clock = "spec Clock\nvar hr: 1..4 = 1\nfair action Tick { hr := hr mod 4 + 1 }";
    const slow = (first: string, constraint: string) => `spec Slow
var h: 0..4 in {${first}}
constraint C: ${constraint}
fair action Tick { h := h mod 4 + 1 }
refines Clock from "clock.steps" with { hr = h }`;
    const judged = async (first: string, constraint: string) => {
      const { status, reason, trace } = await refined(slow(first, constraint), clock);
      return [status, reason, trace?.states.length];
    };
    const nothing = "the initial state maps to no initial state of Clock";
    expect(await judged("1, 2", "h < 2")).toEqual(["fails", nothing, 1]);
    expect(await judged("2", "h < 2")).toEqual(["fails", nothing, 1]);
    const none = "state 0 maps to no state of Clock: for hr, `h` is 0, which is not in 1..4";
    expect(await judged("0", "h > 0")).toEqual(["fails", none, 1]);
    expect(await judged("1", "h > 1")).toEqual(["undecided", "there is no initial state inside C", undefined]);
  });

  test.each([
    ["1..N", "the type `Proc` is `1..2` in the abstract spec, but `1..3` here", "1..3"],
    ["a | b", "the type `Proc` is `a | b` in the abstract spec, but `a | b | c` here", "a | b | c"],
    ["a | b", "the type `Proc` is `a | b` in the abstract spec, but `b | a` here", "b | a"],
    ["symmetric N", "the type `Proc` is `symmetric 2` in the abstract spec, but `symmetric 3` here", "symmetric 3"],
    ["(1..N, bool)", "the type `Proc` is `(1..2, bool)` in the abstract spec, but `(1..3, bool)` here", "(1..3, bool)"],
  ])("types of one name are one type: %s there (%s)", async (type, message, ours) => {
    const spec = (of: string, more: string) =>
      `spec S\nconst N = 2\ntype Proc = ${of}\nvar s: set of Proc = {}\naction A { s := {} }\n${more}`;
    const abstract = spec(type, "invariant I: s == {}");
    expect((await refined(spec(type, 'refines T from "t.steps"'), abstract)).status).toBe("holds");
    await expect(refined(spec(ours, 'refines T from "t.steps"'), abstract)).rejects.toThrow(`E0617 ${message}`);
  });

  test("names the type whose text shows the difference", async () => {
    const spec = (of: string, more: string) =>
      `spec S\ntype Pair = (Colour, bool)\ntype Colour = ${of}\nvar p: Pair = (red, true)\naction A { p := (red, true) }\n${more}`;
    const ours = spec("red | green", 'refines T from "t.steps"');
    await expect(refined(ours, spec("red | blue", "invariant I: p == p"))).rejects.toThrow(
      "E0617 the type `Colour` is `red | blue` in the abstract spec, but `red | green` here",
    );
  });

  test("a value that its type there does not have makes no state of it", async () => {
    const claim = await refined(lock("", right.replace("= counted[i]", "= if counted[i] == 1 then 4 else counted[i]")));
    expect(claim).toMatchObject({ status: "fails" });
    const value = "`if counted[i] == 1 then 4 else counted[i]` is 4, which is not in 0..3";
    expect(claim.reason).toBe(`state 4 maps to no state of Mutex: for P.times, ${value}`);
    expect(claim.trace?.states).toHaveLength(5);
  });

  test("an error in what is said of it is one of the spec", async () => {
    const claim = await refined(lock("", right.replace("= counted[i]", "= counted[i] div (1 - counted[i])")));
    expect(claim).toMatchObject({ status: "undecided", reason: "its evaluation ended in an error" });
  });

  test("takes namesakes where nothing is said", async () => {
    const same = `spec Fine
const N = 2
type Proc = 1..N
type Mode = quiet | loud
var inside: set of Proc = {}
var mode: Mode = quiet
var hidden: int = 0
process P(i in Proc) {
  var times: 0..3 = 0
  out:  when inside == {}
        inside := {i}
        mode := loud
  cs:   inside := {}
        mode := quiet
        times := (times + 1) mod 4
        hidden := (hidden + 1) mod 3
        goto out
}
refines Mutex from "mutex.steps"`;
    expect((await refined(same)).status).toBe("holds");
    expect((await refined(same.replace("mode := quiet\n        times", "mode := loud\n        times"))).status).toBe(
      "fails",
    );
  });

  test("holds within a constraint, and what fails inside fails", async () => {
    const bounded = lock("constraint Few: counted[1] < 2", right);
    expect(await refined(bounded)).toMatchObject({ status: "holds within", within: ["Few"] });
    expect((await refined(bounded.replace("when lock == none\n", "skip\n"))).status).toBe("fails");
  });
});

describe("step refines", () => {
  const fairly = mutex.replace("process P", "strongly fair process P");
  const stepwise = (spec: string) => spec.replace("\nrefines", "\nstep refines");
  const broken = stepwise(lock("", right).replace("when lock == none\n", "skip\n"));

  test("checks initial states and steps, and no fairness", async () => {
    const spec = lock("", right);
    expect((await refined(spec, fairly)).status).toBe("fails");
    expect(await refined(stepwise(spec), fairly)).toMatchObject({ kind: "step refines", status: "holds" });
    expect(await refined(stepwise(spec).replace("process P", "fair process P"), fairly)).toMatchObject({
      status: "holds",
    });
    const { kind, ...claim } = await refined(broken, fairly);
    expect(kind).toBe("step refines");
    expect(steps({ kind, ...claim })).toEqual(["1 away", "1 want", "2 away", "2 want"]);
    const other = stepwise(spec.replace("[p in Proc: 0]", "[p in Proc: 1]"));
    expect((await refined(other, fairly)).reason).toBe("the initial state maps to no initial state of Mutex");
  });

  test("holds within a constraint that leaves fairness undecided", async () => {
    const bounded = lock("constraint Few: counted[1] < 2", right).replace("process P", "fair process P");
    const fair = mutex.replace("process P", "fair process P");
    expect((await refined(bounded, fair)).status).toBe("undecided");
    expect(await refined(stepwise(bounded), fair)).toMatchObject({ status: "holds within", within: ["Few"] });
  });

  test.each([
    [{ maxDepth: 4 }, { maxDepth: 5 }],
    [{ maxStates: 6 }, { maxStates: 60 }],
  ])("finds a wrong step up to a limit: not %j, but %j", async (low, high) => {
    const reason = "not every state was visited";
    expect(await refined(broken, fairly, low)).toMatchObject({ status: "undecided", reason });
    expect((await refined(broken, fairly, high)).status).toBe("fails");
  });
});

describe("the fairness of what is refined", () => {
  const fairly = mutex.replace("process P", "fair process P");
  const weakly = lock("", right).replace("process P", "fair process P");

  test("is a property of what refines it", async () => {
    expect((await refined(weakly, fairly)).status).toBe("holds");
    const claim = await refined(lock("", right), fairly);
    expect(claim.status).toBe("fails");
    expect(claim.reason).toBe(
      "Mutex is weakly fair to P(1). The mapped behaviour is not: a step of it stays enabled for ever, and none is taken",
    );
    expect(claim.trace?.loop).toMatchObject({ start: 0, back: undefined });
  });

  test("may ask for more than ours gives", async () => {
    const claim = await refined(weakly, mutex.replace("process P", "strongly fair process P"));
    expect(claim.status).toBe("fails");
    expect(claim.trace?.loop?.back).toBeDefined();
    expect(claim.reason).toBe(
      "Mutex is strongly fair to P(1). The mapped behaviour is not: a step of it is enabled infinitely often, and none is taken",
    );
  });

  /** Somebody rings again and again; one ring is two steps here. */
  const bell = (fairness: string) => `spec Bell
var rung: 0..3 = 0
${fairness} action Ring { rung := (rung + 1) mod 4 }
invariant I: rung < 4`;
  const clapper = (fairness: string) => `spec Clapper
var half: bool = false
var count: 0..3 = 0
${fairness} action Swing { when not half  half := true }
${fairness} action Strike { when half  half := false  count := (count + 1) mod 4 }
action Sleep { when not half  half := half }
refines Bell from "bell.steps" with { rung = count }`;

  test.each([
    ["", "", "holds"],
    ["fair", "fair", "holds"],
    ["fair", "strongly fair", "holds"],
    ["", "fair", "fails"],
    ["strongly fair", "strongly fair", "holds"],
  ])("ours %j, theirs %j: %s", async (ours, theirs, outcome) => {
    expect((await refined(clapper(ours), bell(theirs))).status).toBe(outcome);
  });
});
