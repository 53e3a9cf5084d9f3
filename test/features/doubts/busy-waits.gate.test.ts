import { describe, expect, it } from "vitest";
import { checkWithCaveats } from "../../../src/check/caveats.js";
import { searchToEnd } from "../../../src/check/check-claims.js";
import { type CheckOptions, splitOptions } from "../../../src/check/options.js";
import { formatClaimLines } from "../../../src/check/report/claims.js";
import type { CheckResult } from "../../../src/core/contracts/result.js";
import { plain } from "../../../src/core/report/style.js";
import { check } from "../../../src/features/assembly/check.js";
import { checkOnLocalCluster } from "../../support/local-cluster.js";
import { byGroup } from "../../support/remarks.js";
import { useSmallBatches } from "../../support/small-batches.js";
import { modelOf } from "../../support/spec.js";

useSmallBatches();

const flags = (wait: string, rest = ""): string => `var want: 1..2 -> bool = [i in 1..2: false]
${rest}
process P(i in 1..2) {
  var t: bool = false
  ask: want[i] := true
  ${wait}
  cs: want[i] := false
  goto ask
}`;
const lock = (acquire: string, release: string): string => `type T = symmetric 3
var held: bool = false
process P(i in T) {
  var t: bool = true
  ${acquire}
  cs: ${release}
}`;
const SPIN = "wait: while want[3 - i] { skip }";
const SWAP = "a: t := held\n held := true\n b: if t { goto a }";
const SET = "a: while t { t := held\n held := true }";
const WAITER = "var go: bool = false\nprocess W { w: while not go { skip } }\n";
const BOTH = "P(1) and P(2) loop at `wait`";
const LARGE = "var unused: 1..20000 = any";

const BROKEN: readonly (readonly [name: string, text: string, loops: string])[] = [
  ["two flags", flags(SPIN), BOTH],
  ["goto", flags("wait: if want[3 - i] { goto wait }"), BOTH],
  ["two labels", flags("a: t := want[3 - i]\n b: if t { goto a }"), "P(1) and P(2) loop at `a` and `b`"],
  ["a local that flips", flags("wait: while want[3 - i] { t := not t }"), BOTH],
  [
    "a `for` in the loop",
    flags("a: for k in 1..2 { b: t := want[3 - i] }\n if t { goto a }"),
    "P(1) and P(2) loop at `a` and `b`",
  ],
  ["a loop in a `for`", flags(`for k in 1..2 { ${SPIN} }`), BOTH],
  [
    "a write that its step undoes",
    "var go: bool = false\nprocess W { a: go := true\n go := false\n b: if not go { goto a } }",
    "W loops at `a` and `b`",
  ],
  [
    "one more than the local of another member",
    `var go: bool = true
    process W(i in 1..2) {
      var v: 0..3 = 0
      s: for k in 1..2 { a: when go  c: skip }
      b: when i == 1  v := W(2).v + 1  goto b
    }`,
    "W(1) loops at `b`",
  ],
  [
    "one more than another entry",
    "var go: bool = false\nprocess W { var f: 1..2 -> 0..3 = [k in 1..2: 0]\n w: while not go { f[1] := f[2] + 1 } }",
    "W loops at `w`",
  ],
  ["steps before the loop", flags(`a: skip\n b: skip\n ${SPIN}`), BOTH],
  [
    "a procedure",
    flags("c: pass(3 - i)", "procedure pass(j: 1..2) { a: while want[j] { b: skip } }"),
    "P(1) and P(2) loop at `pass.a` and `pass.b`",
  ],
  [
    "a call in the loop",
    flags("c: t := get(3 - i)\n d: if t { goto c }", "procedure get(j: 1..2): bool { a: return want[j] }"),
    "P(1) and P(2) loop at `c`, `d` and `get.a`",
  ],
  ["an idle process", flags(SPIN, "process Idle { x: skip\n y: goto x }"), BOTH],
  ["a write that changes nothing", flags(SPIN, "var z: 0..1 = 0\nprocess I { x: z := 1\n y: goto x }"), BOTH],
  ["symmetry", lock("a: while held { skip }\n held := true", "skip"), "loop at `a`"],
  ["a stuttering action", flags("wait: when not want[3 - i]", "action Idle { skip }"), "Idle repeats"],
  ["an idle process beside blocked ones", flags("w: when not want[3 - i]", "process I { a: goto a }"), "I loops"],
  ["a constraint", flags(SPIN, "constraint C: not P(1) at cs"), BOTH],
  ["swap", lock(SWAP, "skip"), "loop at `a` and `b`"],
  ["test and set", lock(SET, "skip"), "loop at `a`"],
  ["a process that is done", `${WAITER}process Q { q: skip }`, "W loops at `w`"],
  ["a blocked process", `${WAITER}process Q { q: when go }`, "W loops at `w`"],
  ["a crash as the only way out", `${WAITER}process Q { q: when go\n on crash { go := true\n goto done } }`, "W loops"],
  ["a wait for a label", "process P(i in 1..2) { a: skip\n wait: while P(3 - i) at wait { skip } }", BOTH],
];

const RIGHT: readonly (readonly [name: string, text: string])[] = [
  ["Peterson", flags("y: turn := i\n w: while want[3 - i] and turn == i { skip }", "var turn: 1..2 = 1")],
  ["swap", lock(SWAP, "held := false")],
  ["test and set", lock(SET, "held := false")],
  ["a wait that may give up", flags("w: while want[3 - i] { either { skip } or { goto cs } }")],
  ["an exit that a constant closes", "const On = true\nvar x: 0..1 = 0\nprocess R { a: x := 1\n b: if On { goto a } }"],
  ["a process that only idles", "process Idle { a: while true { skip } }\nprocess Q { q: skip }"],
  ["done when", `${WAITER}process Q { q: skip }\ndone when Q at done`],
  ["an action that ends the wait", `${WAITER}action Go { go := true }`],
  ["a process that may stay", `${WAITER}process Q { q: either { goto q } or { go := true } }`],
  ["an exit outside a constraint", `${WAITER}process Q { a: skip\n b: go := true }\nconstraint C: Q at a`],
  [
    "an endless reader",
    "var go: bool = false\nprocess R { w: while not go { skip }\n r: goto w }\nprocess Q { q: go := true }",
  ],
  [
    "lazy initialisation",
    "var go: bool = false\nprocess R { a: while true { if not go { b: go := true }\n c: skip } }",
  ],
];

const SEARCHES: readonly CheckOptions[] = [{ engine: "reference", symmetry: false }, { reduce: true }];

async function remarksOn(text: string, options?: CheckOptions) {
  const { general, status } = byGroup(await check(modelOf(`spec S\n${text}`), options));
  expect(status).not.toBe("fails");
  return general.filter(({ code }) => code.startsWith("busy wait"));
}

/** The variant of such a spec is compiled. */
const widened = (text: string): string => `${text}\nvar unused: 1..201 = any`;

describe("a deadlock of busy waits", () => {
  it.each(BROKEN)("is found with %s", async (_, text, loops) => {
    const expected = [{ level: "doubt", message: expect.stringContaining(loops) }];
    for (const options of SEARCHES) expect(await remarksOn(text, options)).toMatchObject(expected);
    expect(await remarksOn(widened(text))).toMatchObject(expected);
  });

  it.each(RIGHT)("is not reported for %s", async (_, text) => {
    for (const options of [...SEARCHES, { maxStates: 2 }]) expect(await remarksOn(text, options)).toEqual([]);
    expect(await remarksOn(widened(text))).toEqual([]);
  });

  it("has a trace, and qualifies the line of the claim", async () => {
    const result = await check(modelOf(`spec S\n${flags(SPIN)}`));
    const remark = byGroup(result).general.find(({ code }) => code === "busy wait");
    expect(remark?.evidence?.claims[0]?.trace?.states.map(({ step }) => step?.to)).toEqual([undefined, "wait", "wait"]);
    const lines = formatClaimLines(result, { expectedToFail: new Set(), isSelectedByName: false }, plain);
    expect(lines).toEqual(["  ! no deadlock   holds, but a busy wait never ends"]);
  });

  it("is found after a search on a cluster", async () => {
    const { general } = byGroup(
      await checkOnLocalCluster(() => modelOf(`spec S\n${flags(SPIN)}`), {}, { partitions: 2 }),
    );
    expect(general).toMatchObject([{ code: "busy wait" }]);
  });

  it("is decided in a large model if each wait is one step", async () => {
    const peterson = (test: string): string =>
      flags(`y: turn := i\n w: while want[3 - i] and (${test}) { skip }`, `var turn: 1..2 = 1\n${LARGE}`);
    expect(await remarksOn(peterson("turn == i"))).toEqual([]);
    expect(await remarksOn(peterson("turn == i or unused == 19999"))).toMatchObject([{ code: "busy wait" }]);
  });

  it("is sought by walks in a large model, and after a cut-off", async () => {
    expect(await remarksOn(flags("wait: while want[3 - i] { t := not t }", LARGE))).toMatchObject([
      { code: "busy wait" },
    ]);
    expect(await remarksOn(lock(SWAP, "skip"), { maxStates: 5 })).toMatchObject([{ code: "busy wait" }]);
    const right = `${lock(SET, "held := false")}\n${LARGE}`;
    expect(await remarksOn(right)).toMatchObject([{ code: "busy wait undecided", level: "note" }]);
  });
});

describe("the work of the search for busy waits", () => {
  const relay = (first: string): string => `channel link: 1..12 of bool max 1, fifo
var isBusy: bool = false
process P(i in 1..12) {
  a: ${first}
  b: send true to link[i]
  c: receive m from link[i]
  if not m { d: while isBusy { skip } }
}`;
  const TWO_WAYS = "either { goto b } or { skip }\n detour: skip";

  async function laterSearchesOf(text: string, options?: CheckOptions) {
    const model = modelOf(`spec S\n${text}`);
    const searches: (CheckResult & { readonly maxStates: number | undefined })[] = [];
    const checkLater: typeof searchToEnd = async (variant, given) => {
      const found = await searchToEnd(variant, given);
      searches.push({ ...found, maxStates: given.request.maxStates });
      return found;
    };
    const all = splitOptions({ ...options });
    const result = await checkWithCaveats(model, all, (first) => searchToEnd(model, first), checkLater);
    return { result, searches };
  }

  it("is bounded if `--reduce` has made a large model tiny", async () => {
    const { result, searches } = await laterSearchesOf(relay(TWO_WAYS), { reduce: true });
    expect(result.counts.states).toBeLessThan(200);
    expect(searches).toMatchObject([{ engine: { name: "generated" }, counts: { states: 100_000 } }]);
    expect(byGroup(result).general).toMatchObject([{ code: "busy wait undecided" }]);
  });

  it("is none if each step has led to a new state", async () => {
    const { result, searches } = await laterSearchesOf(relay("skip"), { reduce: true });
    expect(searches).toEqual([]);
    expect(byGroup(result).general).toEqual([]);
  });

  it("is none without a wait loop, unless the search has seen a standstill", async () => {
    const gate = (test: string): string => `var isOpen: bool = false
${LARGE}
process P { a: when isOpen\n b: isOpen := not isOpen\n goto a }
action Open { isOpen := ${test} }`;
    expect((await laterSearchesOf(gate("true").replace(LARGE, ""))).searches).toEqual([]);
    expect(await remarksOn(gate("unused != 19999"))).toMatchObject([{ code: "busy wait" }]);
  });

  it.each([
    [
      "a free exit",
      "ncs: either { skip } or { goto done }\n a: when s == {}  s := {i}\n b: s := s \\ {i}  goto ncs",
      [],
    ],
    ["a `for`", "ncs: either { skip } or { goto done }\n f: for k in 1..2 { a: when s == {} }\n b: goto ncs", []],
    ["a semaphore", "l: while s == {} { a: when free > 0  free -= 1\n b: free += 1 }", []],
    ["a guarded exit", "ncs: either { skip } or { when s == {}  goto done }\n a: s := s \\ {i}  goto ncs", ["note"]],
    [
      "a spin after a free exit",
      `ncs: either { skip } or { goto done }\n a: while s != {} { b: skip }  goto ncs`,
      ["note"],
    ],
  ])("leaves a note only if a process can spin: %s", async (_, code, levels) => {
    const text = `var s: set of 1..2 = {}\nvar free: 0..1 = 1\n${LARGE}\nprocess P(i in 1..2) { ${code} }`;
    expect((await remarksOn(text)).map(({ level }) => level)).toEqual(levels);
  });

  it("has the budget of the engine that does it", async () => {
    const { searches } = await laterSearchesOf(flags(SPIN));
    expect(searches[0]?.engine.name).toBe("reference");
    expect(searches[0]?.maxStates).toBeLessThan(6000);
  });
});
