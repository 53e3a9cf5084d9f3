import { describe, expect, it } from "vitest";
import type { ReportOptions } from "../../../src/check/report/text.js";
import { Source } from "../../../src/core/base/source.js";
import { findingOn } from "../../../src/core/contracts/finding.js";
import type { Cut } from "../../../src/core/contracts/result.js";
import { formatDuration, groupDigits, joinWords } from "../../../src/core/report/phrases.js";
import { coloured, plain } from "../../../src/core/report/style.js";
import { formatCheck } from "../../support/reports.js";
import { claim, generalsResult, generalsTrace, mutexTrace, result, step } from "../../support/results.js";

const options: ReportOptions = {
  style: plain,
  full: false,
  source: undefined,
  hasWitnesses: false,
  expectedToFail: new Set(),
  isSelectedByName: false,
  strict: false,
};

const source = new Source("specs/d.steps", "spec D\nvar x: 0..3 = 0\n\taction A { x := x + 1 }\n");
const at = (text: string) => ({ start: source.text.indexOf(text), end: source.text.indexOf(text) + text.length });

/** The report from the heading `Claims` on. */
const verdict = (text: string): string => text.slice(text.indexOf("Claims\n"));

describe("a claim that fails", () => {
  it("is reported with its trace, why, all claims and the verdict", () => {
    expect(formatCheck(generalsResult, { ...options, expectedToFail: new Set(["Together"]) })).toBe(
      `TwoGenerals, model four with Rounds = 2

Together fails after 2 steps:
  It claims: When no letter is on its way, both attack or none does.

     Michael John system
  0  │       │    │   initial state
     │       │    │     written = [Michael: 1, John: 0]; read = [Michael: 0, John: 0]
     │       │    │     road[John] = [Plan(1)]
  1  │       ●◄───┤   John reads letter 1 — Read(John)
     │     ◁─┤    │     receives Plan 1; sends Plan 2 to Michael; written[John]: 0 → 2
     │       │    │     read[John]: 0 → 1
  2  │✗──────┤    │   lose road[Michael]: Plan(2)

Why: Together is false in state 2
       road[Michael] == [] and road[John] == [] =>
         (attacks(Michael) <=> attacks(John))
     where road[Michael] == []   is true
           road[John] == []      is true
           attacks(Michael)      is false
           attacks(John)         is true

Claims
  ? no deadlock   undecided
  ✗ Together      fails after 2 steps, as model four expects
  – Quiet         not checked: model four does not name it

Fails: Together.
4 states, 3 transitions, depth 3 so far, in 3 ms.
With --continue, the search goes on after the first violation and decides the other claims.
`,
    );
  });

  it("shows whole states when asked, what changed marked", () => {
    const text = formatCheck(generalsResult, { ...options, full: true, lanes: false });
    expect(text.slice(text.indexOf("  0  initial"), text.indexOf("\nWhy"))).toBe(
      `  0  initial state
         written = [Michael: 1, John: 0]
         read = [Michael: 0, John: 0]
         road[John] = [Plan(1)]
  1  John reads letter 1 — Read(John) with r = 1
       receives Plan(1) from road[John]
       sends Plan(2) to road[Michael]
       * written = [Michael: 1, John: 2]
       * read = [Michael: 0, John: 1]
       * road[Michael] = [Plan(2)]
  2  lose road[Michael]: Plan(2)
         written = [Michael: 1, John: 2]
         read = [Michael: 0, John: 1]
       * road empty
`,
    );
  });

  it("differs in colour by control sequences only", () => {
    const text = formatCheck(generalsResult, { ...options, style: coloured });
    expect(text).toContain("\u001b[");
    expect(
      text
        .split("\u001b[")
        .map((part, at) => (at === 0 ? part : part.replace(/^\d+m/, "")))
        .join(""),
    ).toBe(formatCheck(generalsResult, options));
  });

  it("names the witnesses", () => {
    const why = { text: "forall i, j in Proc: p", value: false, bindings: [{ name: "i", value: 1 }], parts: [] };
    const failing = claim("Mutex", "fails", { trace: mutexTrace, why });
    expect(formatCheck(result({ status: "fails", claims: [failing] }), options)).toContain(
      "Why: Mutex is false in state 4, for i = 1\n       forall i, j in Proc: p\n\nFails",
    );
  });

  it("is a deadlock", () => {
    const failing = claim("deadlock", "fails", { kind: "deadlock", trace: mutexTrace });
    const text = formatCheck(result({ status: "fails", claims: [failing] }), options);
    expect(text).toContain("Deadlock after 4 steps:\n");
    expect(text).toContain("Why: state 4 has no enabled step, and no `done when` condition allows stopping there\n");
    expect(text).toContain("stopping there\n\nFails: deadlock.\n");
  });
});

describe("an error of the spec", () => {
  it("is reported with its trace, its place and the values of its parts", () => {
    const fault = {
      message: "the value 4 is outside 0..3",
      kind: "range" as const,
      span: at("x + 1"),
      parts: [
        { text: "x", value: 3 },
        { text: "x + 1", value: 4 },
      ],
    };
    const faults = [{ fault, during: "A", step: step("A", []), trace: mutexTrace }];
    expect(formatCheck(result({ status: "fails", faults }), { ...options, source })).toBe(
      `DijkstraMutex, model two with N = 2

An error of the spec in A, after 4 steps:

  0  initial state: b = [1: true, 2: true]; k = 1; P(1).unchecked, P(2).unchecked = {}
  1  P(1): Li0 → Li4
       b[1]: true → false
  2  1 still has to look at 2 — P(1): Li4 → Li5
       P(1).unchecked: {} → {2}
  3  P(1): Li5 → cs
       P(1).unchecked: {2} → {}
  4  P(2): Li0 → Li0
       nothing changes
  ✗  A

Why: the value 4 is outside 0..3
    --> specs/d.steps:3:18
     |
   3 |     action A { x := x + 1 }
     |                     ^^^^^
     where
       x       is 3
       x + 1   is 4

Claims
  ✓ no deadlock       holds
  ✓ MutualExclusion   holds

Fails: an error of the spec.
1,825 states (2 initial), 12,550 transitions, depth 35, in 421 ms.
`,
    );
  });
});

describe("the verdict", () => {
  it("of a pass says what it rests on", () => {
    expect(formatCheck(result(), options)).toBe(`DijkstraMutex, model two with N = 2

Claims
  ✓ no deadlock       holds
  ✓ MutualExclusion   holds

Holds: every reachable state was visited.
1,825 states (2 initial), 12,550 transitions, depth 35, in 421 ms.
`);
  });

  it("shows holds within, what is not checked yet, witnesses and symmetric types", () => {
    const claims = [
      claim("deadlock", "holds within", { kind: "deadlock", within: ["Bound"] }),
      claim("Far", "fails", { kind: "reachable" }),
      claim("DeadlockFree", "not checked yet", { reason: "temporal claims come later" }),
      claim("Some", "holds", { kind: "reachable", trace: generalsTrace }),
      claim("Other", "not selected"),
    ];
    const bounded = result({
      claims,
      counts: { states: 100_000, initial: 1, steps: 3_000_000, depth: 200, outside: 12 },
      constraints: [{ name: "Bound", outside: 12, example: mutexTrace }],
      symmetry: { types: ["RM"], permutations: 6, unreduced: "because F is about too many symmetric values at once" },
    });
    expect(verdict(formatCheck(bounded, { ...options, isSelectedByName: true }))).toBe(`Claims
  ✓ no deadlock    holds within Bound
  ✗ Far            fails: no reachable state satisfies it
  ? DeadlockFree   not checked yet: temporal claims come later
  ✓ Some           reached after 2 steps
  – 1 claim not selected

Holds within Bound: every reachable state inside was visited. Not checked: Other.
100,000 states, 12 more outside, 3,000,000 transitions, depth 200, in 421 ms.
Symmetry reduction of RM is off, because F is about too many symmetric values at once: the counts include every state.
`);
  });

  it.each([
    [{ kind: "max-states", limit: 1000 }, "cut off at 1,000 states"],
    [{ kind: "max-depth", limit: 12 }, "cut off at depth 12"],
    [{ kind: "time", seconds: 30 }, "cut off after 30 s"],
    [{ kind: "memory" }, "cut off when memory ran out"],
    [{ kind: "memory", limit: 314_572_800, disk: false }, "cut off at the memory limit of 300 MiB"],
    [{ kind: "memory", limit: 12_884_901_888, disk: true }, "cut off at the memory limit of 12 GiB"],
    [{ kind: "disk", reason: "ENOSPC" }, "cut off by a disk error (ENOSPC)"],
    [{ kind: "interrupted" }, "interrupted"],
  ] as const)("names the cut %j in its first line", (cut, words) => {
    const incomplete = result({ status: "incomplete", exact: false, cut, unexplored: 2000 });
    expect(formatCheck(incomplete, options)).toContain(`\nIncomplete: ${words}`);
    const text = formatCheck(incomplete, { ...options, full: true });
    expect(text).toContain(`\nIncomplete: ${words}, with 2,000 states found but not explored.\n`);
    expect(text).toContain(", depth 35 so far, in 421 ms.\n");
    const failing = claim("I", "fails");
    const failed = formatCheck(
      result({ status: "fails", exact: false, cut, unexplored: 1, claims: [failing] }),
      options,
    );
    expect(failed).toContain(`\nFails: I. The search was ${words}, with 1 state found but not explored.\n`);
  });

  it("counts no unexplored states if there are none", () => {
    const cut: Cut = { kind: "time", seconds: 10 };
    const text = formatCheck(result({ status: "incomplete", exact: false, cut, unexplored: 0 }), {
      ...options,
      full: true,
    });
    expect(text).toContain("\nIncomplete: cut off after 10 s.\n");
  });

  it("says where only what comes after the search was cut off", () => {
    const cut: Cut = { kind: "memory", limit: 2 ** 30, disk: true };
    expect(formatCheck(result({ status: "incomplete", exact: true, cut, unexplored: 0 }), options)).toContain(
      "\nIncomplete: cut off at the memory limit of 1 GiB, after every state was found.\n",
    );
  });

  it("shows what was written to disk, and what would let the search get further", () => {
    const lines = (cut: Cut, spilled: number): readonly string[] =>
      formatCheck(result({ status: "incomplete", exact: false, cut, spilled }), options)
        .split("\n")
        .slice(-3, -1);
    const found = "1,825 states (2 initial), 12,550 transitions, depth 35 so far, in 421 ms.";
    const limit = 2 ** 30;
    expect(lines({ kind: "memory", limit, disk: false }, 0)).toEqual([
      found,
      "To search further, use more --memory, or leave out --no-spill to continue on disk.",
    ]);
    expect(lines({ kind: "memory", limit, disk: true }, 1.5 * 2 ** 30)).toEqual([
      "1.5 GiB were written to disk.",
      "To search further, use more --memory.",
    ]);
    expect(lines({ kind: "disk", reason: "ENOSPC" }, 70_000)).toEqual([
      "68.4 KiB were written to disk.",
      "To write to another folder, use --spill. To write less, use more --memory.",
    ]);
    expect(lines({ kind: "max-states", limit: 9 }, 0).at(-1)).toBe(found);
  });

  it("names what is not checked yet", () => {
    const claims = [claim("A", "not checked yet"), claim("B", "not checked yet")];
    expect(formatCheck(result({ status: "incomplete", claims }), options)).toContain(
      "\nIncomplete: A and B are not checked yet.\n",
    );
  });

  it("says that there is no initial state", () => {
    const counts = { states: 0, initial: 0, steps: 0, depth: 0, outside: 0 };
    expect(formatCheck(result({ status: "incomplete", counts }), options)).toContain(
      "\nIncomplete: there is no initial state.\n0 states, ",
    );
  });

  it("says what --strict makes of findings", () => {
    const remarks = [findingOn("step never taken", { name: "Read", span: at("A") })];
    expect(formatCheck(result({ remarks }), { ...options, strict: true })).toMatch(
      /\nStrict: 1 finding counts as a failure\.\n$/,
    );
  });
});

describe("findings", () => {
  it("are sentences with their places, and an example of what a constraint cut off", () => {
    const text = formatCheck(
      result({
        remarks: [
          findingOn("step never taken", { name: "Read", span: at("action") }),
          findingOn("label never reached", { name: "P.Li4", span: at("action") }),
          findingOn("step changes nothing", { name: "A", span: at("action") }),
          findingOn("left side never true", { name: "Together", text: "road ==\n  []", span: at("x + 1") }),
          findingOn("always over an empty set", { name: "I", text: "forall i in S: p", span: at("x + 1") }),
          findingOn("no claim depends on", { what: "variable", name: "x", span: at("var") }),
          findingOn("cut off by a constraint", { name: "Bound", outside: 12, span: at("spec") }),
        ],
        constraints: [{ name: "Bound", outside: 12, example: mutexTrace }],
      }),
      { ...options, source },
    );
    expect(text.slice(text.indexOf("Findings"), text.indexOf("Claims"))).toBe(`Findings
  ! Read is never taken  (specs/d.steps:3:2)
  ! label P.Li4 is never reached  (specs/d.steps:3:2)
  ! A is taken, but never changes anything  (specs/d.steps:3:2)
  ! in Together, \`road == []\` is never true, so its \`=>\` holds trivially  (specs/d.steps:3:18)
  ! in I, \`forall i in S: p\` ranges over a set that is always empty  (specs/d.steps:3:18)
  ! no claim depends on the variable x  (specs/d.steps:2:1)
  ! constraint Bound cut off 12 states: claims were checked in them, but no steps were taken from them  (specs/d.steps:1:1)
      one of them, after 4 steps:
        b = [1: false, 2: true]
        k = 1
        P(1) at cs
        P(2) at Li0
        P(1).unchecked, P(2).unchecked = {}

`);
  });
});

describe("witnesses", () => {
  const reached = result({ claims: [claim("Some", "holds", { kind: "reachable", trace: generalsTrace })] });

  it("are shown when asked for", () => {
    expect(formatCheck(reached, options)).not.toContain("Read(John)");
    expect(formatCheck(reached, { ...options, hasWitnesses: true })).toContain(
      "Some is reached after 2 steps:\n\n     Michael John system\n",
    );
  });
});

describe("words", () => {
  it.each([
    [0.0004, "0 ms"],
    [0.42, "420 ms"],
    [1.254, "1.25 s"],
    [12.34, "12.3 s"],
    [59.97, "1 min 00 s"],
    [185, "3 min 05 s"],
    [7625, "2 h 07 min"],
  ])("%d seconds are %s", (seconds, text) => {
    expect(formatDuration(seconds)).toBe(text);
  });

  it("group digits and list names", () => {
    expect([0, 999, 1000, 1234567].map(groupDigits)).toEqual(["0", "999", "1,000", "1,234,567"]);
    expect([[], ["a"], ["a", "b"], ["a", "b", "c"]].map((words) => joinWords(words))).toEqual([
      "",
      "a",
      "a and b",
      "a, b and c",
    ]);
  });
});
