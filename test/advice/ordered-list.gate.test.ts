import { describe, expect, it } from "vitest";
import { present } from "../../src/base/present.js";
import { check } from "../../src/check/check.js";
import type { Outline } from "../../src/engine/outline.js";
import type { RenumberingAttempt } from "../../src/engine/result.js";
import { adviseOnSize, describeInterim } from "../../src/report/advice/large-search.js";
import { compile } from "../../src/steps/compile.js";
import { compileTla } from "../../src/tla/index.js";

const steps = (text: string, constants = {}, model?: string) =>
  present(compile(`spec S\n${text}`, { name: "s.steps", constants, model }).model);

function tla(text: string, config: string, constants = {}) {
  const module = `---- MODULE M ----\nEXTENDS Naturals, Sequences, FiniteSets\n${text}\n====`;
  const options = { name: "M.tla", config: { name: "M.cfg", text: `INIT Init NEXT Next ${config}` }, constants };
  return present(compileTla(module, options).model);
}

const search = (model: Outline, maxStates?: number) => check(model, { engine: "reference", maxStates });

async function entriesFor(model: Outline, maxStates = 1, flags: Parameters<typeof adviseOnSize>[2] = {}) {
  const result = await search(model, maxStates);
  expect(result.status).toBe("incomplete");
  return adviseOnSize(result, model, flags).filter((line) => /^\d\. /.test(line));
}

function constantsIn(entry = ""): Record<string, string> {
  return Object.fromEntries([...entry.matchAll(/--const '?(\w+)=(\d+|\{.*?\})/g)].map((match) => match.slice(1)));
}

const RACE = `var inside: set of 1..N = {}  invariant One: size(inside) <= 1  done when true
process P(p in 1..N) { test: when inside == {}  enter: inside := inside union {p} }`;

describe("smaller constants keep the bug", () => {
  it.each<[string, object]>([
    ["const N = 9", { N: "3" }],
    ["const N = 3", { N: "2" }],
    ["const N = 3  const M = 3  var n: 0..M = 0", { M: "2" }],
    ["const N = 2", {}],
    ["const N = 7  const F = 1  assume N > 3 * F", { N: "4" }],
    ["const N = 7  const F = 2  const Quorum = N - F", { N: "4", F: "1" }],
    ["const N = 5  const F = 2  const Quorum = N - F", { N: "3", F: "1" }],
    ["const N = 4  const F = 1  const Quorum = 2 * F + 1", {}],
    ["const N = 4  assume N mod 2 == 0", { N: "2" }],
    ["const N = 3  assume N mod 2 == 1", {}],
    ["const N = 5  const Last: 1..N = 5", {}],
    ["const N = 3  process Q(q in 2..N) { a: skip }", {}],
    ["const N = 5  const All = 2 * N  var n: 0..All = All", { N: "3" }],
    ["const N = 5  const Bug = 4  action A { when Bug == 4 }", { N: "3" }],
    ["const N = 3  const Max = 8  var n: 0..9 = 0  action A { when n < Max  n += 1 }", { Max: "3" }],
    ["const N = 2  const Q = 8  var n: 0..9 = 0  action A { when n < Q  n += 1 }  action B { when n >= Q }", {}],
  ])("%s", async (head, expected) => {
    const constants = constantsIn((await entriesFor(steps(`${head}\n${RACE}`)))[0]);
    expect(constants).toEqual(expected);
    expect((await search(steps(`${head}\n${RACE}`, constants))).claims[1]?.status).toBe("fails");
  });

  it.each<[string, string, object]>([
    ["", "Other = 0", { Proc: "{a, b, c}" }],
    ["ASSUME Cardinality(Proc) > 3", "Other = 0", { Proc: "{a, b, c, d}" }],
    ["", "Other = {{a, e}}", {}],
  ])("in TLA+: %s %s", async (assumption, other, expected) => {
    const text = `CONSTANTS Proc, Other  VARIABLE inside  ${assumption}
Init == inside = {}  Next == \\E p \\in Proc: inside' = inside \\cup {p}  One == Cardinality(inside) <= 1`;
    const config = `INVARIANT One CONSTANTS Proc = {a, b, c, d, e} ${other}`;
    const constants = constantsIn((await entriesFor(tla(text, config)))[0]);
    expect(constants).toEqual(expected);
    expect((await search(tla(text, config, constants))).status).toBe("fails");
  });
});

it("a command repeats the options of the check, and the page gets none", async () => {
  const model = steps(`const N = 5  const On = false\n${RACE}\nmodel a {}  model b {}`, { On: "not false" }, "b");
  expect((await entriesFor(model, 1, { options: { "--no-deadlock": true } }))[0]).toContain(
    "`everystep check s.steps --model b --const 'On=not false' --const N=3 --no-deadlock`",
  );
  expect((await entriesFor(model, 1, "page"))[0]).toContain("set `N = 3`");
});

describe("an endless search", () => {
  /** With the bug, a request that is sent twice runs twice. The guard counts requests, so no variant merges them. */
  const retry = (hasBug: boolean, rest = "", max = "") => `const N = 3  var runs: 1..N -> 0..2 = [_: 0]
channel requests: 1..N of bool ${max}
action Ask { when len(requests[1]) != 9000  send true to requests[1] }
fair action Serve { receive _ from requests[1]  if ${hasBug} or runs[1] == 0 { runs[1] += 1 } }
invariant Once: runs[1] <= 1  ${rest}`;
  const SERVED = "property Served: len(requests[1]) > 0 ~> runs[1] > 0";

  it("gets a proof, a constraint that keeps the bug, and a smaller constant", async () => {
    const [proof, bound = "", smaller, ...rest] = await entriesFor(steps(retry(false)), 200);
    expect([proof, smaller, rest]).toEqual([
      expect.stringContaining("`everystep prove s.steps`"),
      expect.stringContaining("--const N=2"),
      [],
    ]);
    const line = present(/`(constraint .*?)`/.exec(bound) ?? undefined)[1];
    expect((await search(steps(retry(false, line)))).claims[1]?.status).toBe("holds within");
    expect((await search(steps(retry(true, line)))).claims[1]?.status).toBe("fails");
  });

  it("gets a proof before random runs, even if no growth shows yet", async () => {
    const model = steps("channel c of bool  action A { send true to c }  invariant I: len(c) != 9000");
    expect((await entriesFor(model)).join()).toMatch(/^1\. .*everystep prove.*2\. .*everystep simulate/);
  });

  it("with liveness gets a `max` first, which decides it and keeps the bug", async () => {
    const [first = ""] = await entriesFor(steps(retry(false, SERVED)), 200);
    const max = present(
      /write `(max \d)` after the type of `requests`.*must wait there too/.exec(first) ?? undefined,
    )[1];
    expect((await search(steps(retry(false, SERVED, max)))).status).toBe("holds");
    expect((await search(steps(retry(true, SERVED, max)))).status).toBe("fails");
  });

  it("with liveness and a counter gets a guard, which decides it and keeps the bug", async () => {
    const epochs = (hasBug: boolean, guard = "", done = "") => `var epoch: int = 0  var acked: int = 0  ${done}
action Elect { ${guard}  when acked == epoch or ${hasBug}  epoch += 1 }
fair action Ack { when acked * acked < epoch * epoch  acked := epoch }
invariant Close: epoch <= acked + 1  property Acked: always eventually acked == epoch`;
    const [first = ""] = await entriesFor(steps(epochs(false)), 200);
    const [, guard, done] = present(
      /add `(when .*?)`.*must wait there too.*`(done when .*?)`/.exec(first) ?? undefined,
    );
    expect((await search(steps(epochs(false, guard, done)))).status).toBe("holds");
    expect((await search(steps(epochs(true, guard, done)))).claims[1]?.status).toBe("fails");
  });

  it("gets a `max` alone if different messages pile up, which decides it and keeps the bug", async () => {
    const versions = (hasBug: boolean, max = "") => `channel updates of int ${max}
var written: int = 0  var applied: int = 0
action Write { written += 1  send written to updates }
action Apply { receive v from updates  if ${hasBug} or v > applied { applied := v } }
var best: int = 0  action Read { assert best <= applied  best := applied }`;
    const model = steps(versions(false));
    const renumberingAttempt = { outcome: "too large", states: 1000, variables: ["written", "updates"] } as const;
    const notes = [
      { kind: "variable grows", span: { start: 0, end: 0 }, name: "updates", message: "from 0 to at least 9 elements" },
    ] as const;
    const advice = adviseOnSize({ ...(await search(model, 200)), notes, renumberingAttempt }, model).join("\n");
    const [, narrow, wide] = present(/1\. Bound only.*`(max 1)`.*`updates`.*`(max 2)`/.exec(advice) ?? undefined);
    expect((await check(steps(versions(false, narrow)))).status).toBe("holds");
    expect((await check(steps(versions(true, wide)))).status).toBe("fails");
  });

  it("gets more time and no bound if renumbering ran out of time", async () => {
    const model = steps("var n: int = 0  action Up { n += 1 }  invariant I: n >= 0");
    const renumberingAttempt = { outcome: "out of time", variables: ["n"] } as const;
    expect(adviseOnSize({ ...(await search(model, 200)), renumberingAttempt }, model).join("\n")).toMatch(
      /1\. Give renumbering more time.*\n2\. Prove.*\n3\. Look for bugs/,
    );
  });

  it("gets a smaller model before more time if no attempt has begun", async () => {
    const model = steps("const N = 9  var n: int = 0  action Up(p in 1..N) { n += 1 }  invariant I: n >= 0");
    const renumberingAttempt = { outcome: "out of time", variables: ["n"] } as const;
    expect(adviseOnSize({ ...(await search(model, 200)), renumberingAttempt }, model).join("\n")).toMatch(
      /1\. Check a smaller model.*\n2\. Give renumbering more time/,
    );
  });

  it("gets no bound on a set of messages that grows with a term, which would hide the bug", async () => {
    const election = (hasBug: boolean, rest = "") => `type S = 1..3  var term: S -> 0.. = [_: 0]
var votes: set of (int, S, S) = {}  ${rest}
action Stand(s in S) { term[s] += 1  votes += {(term[s], s, s)} }
action Vote(s, c in S) { when term[c] > term[s] or ${hasBug}  term[s] := term[c]  votes += {(term[s], s, c)} }
def leads(c: S) = forall s in S: (term[c], s, c) in votes
invariant One: not (leads(1) and leads(2) and term[1] == term[2])`;
    const model = steps(election(false));
    const result = await search(model, 200);
    const grows = { kind: "variable grows", span: { start: 0, end: 0 } } as const;
    const notes = [
      { ...grows, name: "votes", message: "from 0 to at least 9 elements" },
      { ...grows, name: "term", message: "from 0 to at least 9 in magnitude" },
    ];
    const advice = adviseOnSize({ ...result, notes, renumberingAttempt: undefined }, model).join("\n");
    const line = present(/`(constraint .*?)`/.exec(advice) ?? undefined)[1];
    expect(line).toBe("constraint Small: (forall k1 in domain(term): term[k1] <= 3)");
    expect((await search(steps(election(true, "constraint Few: size(votes) <= 3")))).claims[1]?.status).toBe(
      "holds within",
    );
    expect((await search(steps(election(true, line)))).claims[1]?.status).toBe("fails");
  });

  it("with liveness is told that a guard breaks a claim that needs new work for ever", async () => {
    const meals = (guard = "") => `var meals: int = 0  var eats: bool = false  done when true
fair action Sit { ${guard}  when not eats and meals * meals >= 0  eats := true }
fair action Rise { when eats  eats := false  meals += 1 }  property Busy: always eventually eats`;
    const model = steps(meals());
    const advice = adviseOnSize(await search(model, 200), model).join("\n");
    const [, guard] = present(/1\. .*add `(when .*?)`.*\n +A claim that needs new work/.exec(advice) ?? undefined);
    expect((await search(steps(meals(guard)))).claims[1]?.status).toBe("fails");
  });

  it("gets a lower bound if its constraint leaves too many states", async () => {
    const model = steps(`var n: 1..4 -> 0..99 = [_: 0]  action Up(p in 1..4) { n[p] += 1 }
action Down(p in 1..4) { n[p] := 0 }  constraint Small: forall p in 1..4: n[p] <= 3`);
    expect((await entriesFor(model, 200)).join()).toMatch(/Lower .* the bound of Small\. That hides/);
  });

  it("in TLA+ gets a constraint to paste", async () => {
    const text = `VARIABLE box  Init == box = [n \\in 1..2 |-> <<>>]
Next == box' = [box EXCEPT ![1] = Append(@, 0)]  Short == Len(box[1]) < 2  Fine == box[2] = <<>>`;
    const [proof, bound = ""] = await entriesFor(tla(text, "INVARIANT Fine"), 200);
    expect(proof).toContain("`everystep prove M.tla`");
    const [, line, entry] = present(/`(.*?)` to the module, and `(.*?)`/.exec(bound) ?? undefined);
    expect((await search(tla(`${text}\n${line}`, `INVARIANT Fine ${entry}`))).exact).toBe(true);
    expect((await search(tla(`${text}\n${line}`, `INVARIANT Short ${entry}`))).status).toBe("fails");
  });

  it.each<[RenumberingAttempt["outcome"], RegExp]>([
    ["switched off", /`--max-states` switches off.*hides nothing\.$/],
    ["too large", /--const N=3/],
    ["out of time", /^Give renumbering more time: `everystep check s.steps`/],
    ["failed", /everystep prove/],
    ["running", /^Renumbering has not finished/],
  ])("names its first advice in a pause if renumbering is: %s", async (outcome, first) => {
    const model = steps("const N = 9  var n: int = 0  action Up(p in 1..N) { n += 1 }  invariant I: n >= 0");
    const renumberingAttempt = { outcome, states: 1000, variables: ["n"], option: "max-states" } as const;
    const lines = describeInterim({ ...(await search(model, 200)), renumberingAttempt }, model, "Ctrl-C");
    expect(lines.at(-1)).toMatch(first);
  });
});

it.each([
  ["", true],
  ["goto a", false],
])("`--reduce` is proposed only if it needs no cycle proviso: `%s`", async (loop, isProposed) => {
  const model = steps(`channel c of bool max 2, fifo
process A { a: send true to c  ${loop} }  process B { a: receive _ from c  ${loop} }`);
  expect((await entriesFor(model)).join().includes("--reduce")).toBe(isProposed);
});
