import { describe, expect, it } from "vitest";
import { present } from "../../../src/core/base/present.js";
import { emptiedClaimOf } from "../../../src/core/contracts/finding.js";
import type { Outline } from "../../../src/core/contracts/outline.js";
import { compileTla } from "../../../src/features/assembly/tla/index.js";
import { type CheckOptions, check, simulate } from "../../../src/index.js";
import { byGroup } from "../../support/remarks.js";
import { useSmallBatches } from "../../support/small-batches.js";
import { modelOf } from "../../support/spec.js";

useSmallBatches();

async function messagesOf(code: string, model: Outline, options: CheckOptions = {}): Promise<string[]> {
  const { status, general } = byGroup(await check(model, options));
  expect(status).not.toBe("fails");
  return general.filter((each) => each.code === code).map(({ message }) => message);
}

const containing = (text: string | undefined) => (text === undefined ? [] : [expect.stringContaining(text)]);

describe("a property that tests only the initial state", () => {
  const CODE = "only the initial state";
  const clock = (claim: string) =>
    modelOf(`spec S\nconst N = 2\nvar x: 0..2 = 0\nfair action Tick { x := (x + 1) mod 3 }
      def Both(i) = x < i and eventually x == i\n${claim}`);

  it.each([
    ["x < 2", "C tests only the initial state. To test every state, make it an `invariant`"],
    ["x' >= x", "`step invariant`"],
    ["x < 2 and eventually x == 1", "in C, `x < 2` tests"],
    ["x < 2 and always x' != x", "`x < 2`"],
    ["forall i in 1..2: Both(i)", "`x < i`"],
    ["x == 1 => always x == 1", "tests its condition only"],
    ["x != 1 or always x == 1", "tests its condition only"],
    ["forall i in 1..x: always x == i", "tests its condition only"],
    ["x' == 2 => always x == 1", "around its implication"],
    ["x == 0 => eventually x == 1", undefined],
    ["forall i in 0..2: x == i => eventually x != i", undefined],
    ["N > 1 and eventually x == 1", undefined],
    ["N == 2 or always x == 1", undefined],
    ["x == 0 and always x' != x", undefined],
  ])("%s", async (formula, text) => {
    expect(await messagesOf(CODE, clock(`property C: ${formula}`))).toEqual(containing(text));
  });

  it("is reported by a simulation that selects it", async () => {
    const model = clock("property C: x < 2\nproperty D: x < 1\nproperty E: always x < 3");
    const { general } = byGroup(await simulate(model, { claims: ["C", "E"], runs: 2, steps: 5 }));
    expect(general.filter(({ code }) => code === CODE).map(({ claims }) => claims)).toEqual([["C"]]);
  });

  it.each(["invariant C: x < 2", "step invariant C: x' >= x", "property C: always (x == 1 => always x == 1)"])(
    "fails as the hint writes it: %s",
    async (claim) => expect((await check(clock(claim))).status).toBe("fails"),
  );

  it.each([
    ["x < 2 /\\ <>(x = 1)", "`INVARIANT`"],
    ["x = 1 => [](x = 1)", "`[](…)`"],
    ["x = 0 => <>(x = 1)", undefined],
    ["x < 2 /\\ [][Next]_x", "`INVARIANT`"],
    ["Spec", undefined],
  ])("TLA+: %s", async (formula, text) => {
    const lines = ["---- MODULE M ----", "EXTENDS Naturals", "VARIABLE x", "Next == x' = (x + 1) % 3"];
    lines.push("Spec == x = 0 /\\ [][Next]_x /\\ WF_x(Next)", `C == ${formula}`, "====");
    const config = { name: "M.cfg", text: "SPECIFICATION Spec PROPERTY C" };
    const { model } = compileTla(lines.join("\n"), { name: "M.tla", config });
    expect(await messagesOf(CODE, present(model))).toEqual(containing(text));
  });
});

describe("a premise or a set that the search of a claim never meets", () => {
  const TERMS = `type V = a | b
    var term: 1..3 = 1
    var vote: V? = none
    var round: 0..1 = 0
    action Vote(v in V) { when vote == none  vote := v }
    action NewTerm { term := term mod 3 + 1  vote := none  round := 1 - round }
    def same(x) = x' == x
    def Once = vote != none and same(term) => same(vote)
    step invariant C:`;
  const JOBS = `type Msg = Job | Stop | Never
    channel inbox of Msg, fifo
    channel box: 1..2 of Msg, fifo
    var open: set of 1..2 = {}
    var lost: set of 1..2 = {}
    var last: {ids: set of 1..2}? = none
    process Boss { first: send Job to inbox  send Job to box[1]  open := {1}  second: send Stop to inbox }
    process Worker {
      take: receive m from inbox
      if m == Job { receive _ from box[1]  open := {}  goto take }  last := {ids: {}}
    }
    def IsOver = Worker at done
    def HasNo(kind) = forall m in inbox: m != kind
    invariant C:`;
  const [NEVER, EMPTY] = ["left side never true", "always over an empty set"];

  it.each([
    ["vote != none and term' == term => vote' == vote", TERMS, undefined],
    ["vote != none => (term' == term => vote' == vote)", TERMS, undefined],
    ["term' == term => (vote != none => vote' == vote)", TERMS, undefined],
    ["forall v in V: vote == v and term' == term => vote' == v", TERMS, undefined],
    ["vote == a and term == 2 and term' == 2 => vote' == a", TERMS, undefined],
    ["vote != none and term' == term => vote' != none", TERMS, undefined],
    ["vote == none or (term' == term => vote' == vote)", TERMS, undefined],
    ["let t = term: vote != none and term' == t => vote' == vote", TERMS, undefined],
    ["Once", TERMS, undefined],
    ["IsOver => forall m in inbox: m != Job", JOBS, undefined],
    ["IsOver => not exists m in inbox: m == Job", JOBS, undefined],
    ["not IsOver or forall m in inbox: m != Job", JOBS, undefined],
    ["not (IsOver and exists m in inbox: m == Job)", JOBS, undefined],
    ["if IsOver then HasNo(Job) else true", JOBS, undefined],
    ["IsOver => forall k in open: k != 1", JOBS, undefined],
    ["forall i in 1..2: IsOver => forall m in box[i]: m != Job", JOBS, undefined],
    ["IsOver => forall i in 1..2, m in box[i]: m == Job => i == 2", JOBS, undefined],
    ["forall m in inbox: IsOver => m != Job", JOBS, undefined],
    ["vote' == vote and term' == term => term' > 0", TERMS, NEVER],
    ["vote' == vote and term' == term => round < 2", TERMS, NEVER],
    ["vote' == vote and term' == term => round' != round", TERMS, NEVER],
    ["term > 3 and term' == term => vote' == vote", TERMS, NEVER],
    ["term' > term + 1 => vote' == vote", TERMS, NEVER],
    ["term' != term => (round' == round => vote' == vote)", TERMS, NEVER],
    ["taken NewTerm and term' == term => vote' == vote", TERMS, NEVER],
    ["IsOver and open != {} => HasNo(Job)", JOBS, NEVER],
    ["not IsOver or (open != {} => HasNo(Job))", JOBS, NEVER],
    ["forall m in inbox: m == Never => IsOver", JOBS, NEVER],
    ["forall k in lost: k == 1", JOBS, EMPTY],
    ["IsOver => forall k in open: k in lost", JOBS, EMPTY],
    ["forall k in open: IsOver => k in lost", JOBS, NEVER],
    ["(term, vote)' == (term, vote) => (term, vote)' != (4, none)", TERMS, NEVER],
    ["IsOver => forall k in lost: k == 1", JOBS, EMPTY],
    ["IsOver => not exists m in box[2]: m == Job", JOBS, EMPTY],
    ["IsOver => forall k in {k in open: k == 2}: k == 1", JOBS, EMPTY],
    ["IsOver => forall m in inbox: m == Never => open == {}", JOBS, EMPTY],
    ["IsOver => forall m in inbox: forall k in lost: k == 1", JOBS, EMPTY],
    ["last != none => forall k in last.ids: k == 1", JOBS, EMPTY],
  ])("%s", async (claim, spec, kind) => {
    for (const engine of ["reference", "generated"] as const) {
      const { status, findings } = byGroup(await check(modelOf(`spec S\n${spec} ${claim}`), { engine }));
      expect(status).toBe("holds");
      expect(findings.flatMap((each) => (emptiedClaimOf(each) ? each.code : []))).toEqual(kind ? [kind] : []);
    }
  });

  it("is not met by a state outside the constraints", async () => {
    const claim = "term == 3 and vote != none and term' == term => vote' == vote";
    const cut = await check(modelOf(`spec S\n${TERMS} ${claim}\nconstraint Early: term < 3`));
    expect(byGroup(cut).findings.map(({ code }) => code)).toContain(NEVER);
  });
});

describe("a change that no state shows", () => {
  const CODE = "change never visible";
  const unlocked = (body: string, claim: string) =>
    modelOf(`spec S\ntype Id = symmetric 2\nvar n: int = 0\nvar bad: bool = false\nvar inside: set of Id = {}
      var up: Id -> bool = [i in Id: false]
      var stats: { busy: int, used: bool } = { busy: 0, used: false }
      var count: 1..2 -> int = [k in 1..2: 0]
      def add(k) { n += k }
      process P(i in Id) { rest: skip\n cs: ${body}\n goto rest }\n${claim && `invariant C: ${claim}`}`);

  it.each([
    ["n += 1", "n -= 1", "n <= 1"],
    ["n += 1  assert n == 1", "n -= 1", ""],
    ["stats.busy += 1  stats.used := true", "stats.busy -= 1", "stats.busy <= 1"],
    ["count[1] += 1  count[2] := 1", "count[1] -= 1", "count[1] <= 1"],
    ["add(1)", "add(-1)", "n <= 1"],
    ["n += 1  if n > 1 { bad := true }", "n -= 1", "not bad"],
    ["n += 1  let seen = n  assert seen == 1", "n -= 1", ""],
    ["assert not bad  bad := true", "bad := false", ""],
    ["up[i] := true", "up[i] := false", "exists j in Id: not up[j]"],
    ["inside := inside union {i}", "inside := {}", "size(inside) <= 1"],
  ])("%s  %s", async (enter, leave, claim) => {
    expect(await messagesOf(CODE, unlocked(`${enter}\n${leave}`, claim))).toEqual(containing("Put a label between"));
    expect((await check(unlocked(`${enter}\nout: ${leave}`, claim))).status).toBe("fails");
  });

  it.each([
    ["process Q(i in 1..2) { cs: n += 1  n -= 1 }", "this change of `n`"],
    ["action Q(i in 1..2) { n += i  n -= i }", "Put them into two actions"],
    ["process Q { cs: n += 1  if n > 1 { n -= 1 } }", undefined],
    ["process Q { cs: n -= 1  n += 1 }", undefined],
  ])("beside a visible change: %s", async (other, text) => {
    const model = modelOf(`spec S  var n: int = 0  process P { cs: n := 1  out: n := 0 }
      ${other}  invariant C: n <= 1`);
    for (const engine of ["reference", "generated"] as const)
      expect(await messagesOf(CODE, model, { engine })).toEqual(containing(text));
  });

  it.each<CheckOptions>([{ engine: "reference" }, { reduce: true }, { symmetry: false }])(
    "with %o",
    async (options) => {
      expect(await messagesOf(CODE, unlocked("n += 1  n -= 1", "n <= 1"), options)).toHaveLength(1);
    },
  );

  it.each([
    ["if n > 0 { bad := true }  if n < 0 { bad := true }", "not bad"],
    ["n += 1  if n == 2 { n := 0 }", "n <= 1"],
    ["count[1] += 1  count[2] := 1  count[1] -= 1", "count[2] <= 1"],
    ["n := 1  bad := n == 0  n := 0", "not bad"],
  ])("is not found in %s", async (body, claim) => {
    expect(await messagesOf(CODE, unlocked(body, claim))).toEqual([]);
  });
});
