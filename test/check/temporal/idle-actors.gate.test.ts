import { describe, expect, test } from "vitest";
import { formatFairnessLines } from "../../../src/check/report/loop-fairness.js";
import { present } from "../../../src/core/base/present.js";
import { asLabelStep } from "../../../src/core/contracts/label-step.js";
import type { IdleActor, Trace } from "../../../src/core/contracts/result.js";
import { plain } from "../../../src/core/report/style.js";
import { inLanguage } from "../../../src/core/report/values.js";
import { compileTla } from "../../../src/features/assembly/tla/index.js";
import { check, compile } from "../../../src/index.js";
import { storyOf } from "../../../src/tools/pictures/space-time/space-time-svg.js";
import { oneOf, seeded } from "../../support/mutations.js";

const config = { name: "M.cfg", text: "SPECIFICATION Spec PROPERTY Live CHECK_DEADLOCK FALSE" };
const steps = (body: string): string => `spec S ${body}\ndone when true`;
const tla = (body: string): string => `---- MODULE M ----\nEXTENDS Naturals, Sequences\n${body}\n====`;

async function failureOf(text: string) {
  const compiled = text.startsWith("----") ? compileTla(text, { name: "M.tla", config }) : compile(steps(text));
  expect(compiled.diagnostics.filter(({ severity }) => severity === "error")).toEqual([]);
  const model = present(compiled.model);
  const { claims } = await check(model, { engine: "reference" });
  return { model, ...present(claims.find(({ name }) => name === "Live")) };
}

/** Returns the lines of the terminal, and those of the picture. */
async function explain(text: string): Promise<string> {
  const { model, why, ...claim } = await failureOf(text);
  const trace = present(claim.trace);
  const draw = (drawn: Trace): string[] => {
    const { columns, waits = [] } = storyOf(drawn, model, { violated: "Live", why }).causality;
    return waits.flatMap((own, at) => own.map((clause) => `${columns[at]} | ${clause}`));
  };
  // A walk of the explorer and a run of an earlier release have only the states.
  expect(draw({ ...trace, loop: { ...present(trace.loop), fairness: [], idle: undefined } })).toEqual(draw(trace));
  return [...inLanguage(trace.language, () => formatFairnessLines(trace, plain)), ...draw(trace)].join("\n");
}

describe("a liveness failure", () => {
  const retry = (replies: number) => `channel requests of bool max 1, lossy  channel replies of bool max ${replies}
    fair process Client {
      ask: send true to requests
      wait: either reply { receive _ from replies } or timeout { goto ask }
    }
    fair process Server { serve: receive _ from requests  send true to replies  goto serve }
    property Live: eventually Client at done`;

  test("stands without these reasons if its steps are costly", async () => {
    const { status, trace } = await failureOf(`var n: 0..1 = 0
      action A(p in 1..200) { for i in 1..1000 { n := 1 - n } }  property Live: eventually n == 1`);
    expect([status, present(trace?.loop).idle]).toEqual(["fails", undefined]);
  });

  test("has the real values of the step that closes its loop under a view", async () => {
    const text = tla(`VARIABLES x, y  V == x  A == x' = 1 - x /\\ y' = y + 1  Live == <>(x = 7)
      Spec == x = 0 /\\ y = 1 /\\ [][A]_<<x, y>> /\\ WF_<<x, y>>(A)`);
    const model = present(
      compileTla(text, { name: "M.tla", config: { ...config, text: `${config.text} VIEW V` } }).model,
    );
    const trace = present((await check(model)).claims.find(({ name }) => name === "Live")?.trace);
    const facts = storyOf(trace, model, {}).facts?.at(-1);
    expect(facts?.map((fact) => fact.text)).toEqual(["x := 0 (was 1)", "y := 3 (was 2)"]);
  });

  test("draws an enabled step before many blocked ones, and the value of a key without a bound name", async () => {
    const lines = await explain(`var a: 0..1 -> 0..1 = [_: 1]  def other(i: int) = 1 - i
      fair process P(i in 1..5) { p: when forall j in 0..1: a[j] == 0 }
      fair process Q(i in 1..5) { q: when a[other(0)] == 0 }
      action Go { a := [_: 0] }  property Live: eventually a[0] == 0`);
    expect(lines).toContain("Go | is enabled, but the spec has no fairness");
    expect(lines).toContain("P(1) | waits at p: needs forall j in 0..1: a[j] == 0");
    expect(lines).toContain("Q(1) | waits at q: needs a[1] == 0, but a[1] = 1");
  });

  test("names full mailboxes", async () => {
    expect(await explain(`${retry(1)} fairness strong: Server  fairness strong: Client.reply`)).toMatchInlineSnapshot(`
      "Fair: these steps are blocked in state 5:
              Server at serve, line 6: send true to replies — replies is [true], which is full
              Client at ask, line 3: send true to requests — requests is [true], which is full
      Client | waits at ask: requests is full
      Server | waits at serve: replies is full"
    `);
  });

  test("names the blocked branch of a process that moves", async () => {
    expect(await explain(retry(9))).toMatchInlineSnapshot(`
      "Fair: Client takes steps in the loop
            Server at serve is enabled in state 1 but not in state 0, so weak fairness does not force it:
              Server at serve, line 6: receive _ from requests — requests is []
            Client at wait always has a blocked branch, as in state 1:
              Client at wait, line 4: receive _ from replies — replies is []
      Client | at wait always has a blocked branch, as in state 1: needs to receive _ from replies, but replies = []
      Server | at serve is enabled in state 1 but not in state 0, so weak fairness does not force it: needs to receive _ from requests, but requests = []"
    `);
  });

  test("names a branch that is never taken", async () => {
    const text =
      "fair process W { go: either ok { skip } or fail { rest: goto go } } property Live: eventually W at done";
    expect(await explain(text)).toMatchInlineSnapshot(`
      "Fair: W takes steps in the loop
            fairness does not choose among the branches of a step:
              W.ok is enabled now and then, and never taken
      W | the branch W.ok is enabled now and then, and never taken"
    `);
  });

  test("tells a blocked process from one that its fairness exempts", async () => {
    const text = `var turn: 0..1 = 0
      process P(i in 0..1) { away: skip  wait: when turn == i  cs: turn := 1 - i  goto away }
      fairness weak(i in 0..1): P(i) when not P(i) at away
      property Live: forall i in 0..1: P(i) at wait ~> P(i) at cs`;
    expect(await explain(text)).toMatchInlineSnapshot(`
      "Fair: these steps are blocked in state 4:
              P(0) at wait, line 2: when turn == i — i is 0, turn is 1
            P(1) at away is enabled, but the spec has no fairness for this step
      P(0) | waits at wait: needs turn == 0, but turn = 1
      P(1) | at away is enabled, but the spec has no fairness for this step"
    `);
  });

  test("binds the names in a condition of fairness", async () => {
    const text = `var turn: 0..1 = 0  fair action Flip { turn := 1 - turn }  process P(i in {1}) { go: skip }
      fairness weak(i in {1}): P(i) when turn == i  property Live: eventually P(1) at done`;
    expect(await explain(text)).toMatchInlineSnapshot(`
      "Fair: Flip takes steps in the loop
            P(1) at go is enabled throughout the loop, but fairness covers it only in some states
            P(1) when turn == i is never continuously enabled (in state 0 it can take no step that changes anything), so weak fairness does not force it
      P(1) | at go is enabled throughout the loop, but fairness covers it only in some states"
    `);
  });

  test("names a process that spins, and one that is done", async () => {
    const text = `var held: bool = false  fair process A { take: held := true }
      fair process B { spin: if held { goto spin } }  property Live: eventually B at done`;
    expect(await explain(text)).toMatchInlineSnapshot(`
      "Fair: A is done
            B at spin can only take steps that change nothing (reads held = true)
      A | is done
      B | at spin can only take steps that change nothing (reads held = true)"
    `);
  });

  test("attributes the steps of a procedure to its caller", async () => {
    const text = tla(`(* --algorithm M { variable open = 0;
      procedure Spin() { test: while (open = 0) { pause: skip }; leave: return }
      procedure Wait() { sleep: await open = self; return }
      fair process (Guest \\in {1}) { knock: call Spin() }
      fair process (Host \\in {2}) { rest: call Wait() } } *)
Live == <>(pc[1] = "Done")`);
    expect(await explain(text)).toMatchInlineSnapshot(`
      "Fair: Guest(1) takes steps in the loop
            these steps are blocked throughout the loop, with the values of state 2:
              Host(2) at sleep, line 5: await open = self — open is 0
      Host(2) | waits at sleep for ever, as in state 2: needs open = 2, but open = 0"
    `);
  });

  test("does not call an action blocked whose set is empty only now and then", async () => {
    const text = tla(`VARIABLE s
Put == s = {} /\\ s' = {1}
Take(m) == s' = s \\ {m}
Stop(n) == n \\in s /\\ s' = {3}
Next == Put \\/ (\\E m \\in s : Take(m)) \\/ \\E k \\in 1..2 : Stop(k)
Spec == s = {} /\\ [][Next]_s /\\ WF_s(Next)
Live == <>(3 \\in s)`);
    expect(await explain(text)).toMatchInlineSnapshot(`
      "Fair: Put and Take(1) take steps in the loop
            these steps are blocked throughout the loop, with the values of state 0:
              Stop(2), line 6: n \\in s — n is 2, s is {}
            Stop(1) is enabled in state 1, but other steps satisfy the fairness of Next
      1 | Stop(1) is enabled in state 1, but other steps satisfy the fairness of Next
      2 | Stop(2) waits for ever, as in state 0: needs 2 \\in s, but s = {}"
    `);
  });

  test("keeps the names of a definition apart from those of the action", async () => {
    const text = `var f: 1..2 -> 0..2 = [k in 1..2: k]  const On: bool = false
      def isAbove(i: 1..2, j: 1..2) = f[i] > f[j]  def isFlat = forall i in 1..2: f[i] == 2
      fair action A(i in {2}, j in 1..2) { when i != j  when isAbove(j, i) }
      fair action B(i in {2}) { when isFlat }
      fair action C(i in 1..2) { when On }
      property Live: eventually f[1] == 0`;
    expect(await explain(text)).toMatchInlineSnapshot(`
      "Fair: these steps are blocked in state 0:
              A(2, 1), line 3: when isAbove(j, i) — i is 1, j is 2, isAbove(j, i) is false, f[i] > f[j] is false, f[i] is 1, f[j] is 2
              B(2), line 4: when isFlat — i is 1, isFlat is false, f[i] == 2 is false, f[i] is 1
              C(1), line 5: when On — On is false
            no enabled action or process is declared \`fair\`, so a behaviour may stop here for ever
      i(1) | C(1) waits: needs On, but On = false
      i(2) | A(2, 1) waits: needs isAbove(1, 2), but i = 1, j = 2, f[i] > f[j] is false, f[i] = 1, f[j] = 2
      i(2) | B(2) waits: needs isFlat, but i = 1, f[i] == 2 is false, f[i] = 1"
    `);
    const module = tla(`VARIABLE f
Above(i, j) == f[i] > f[j]
Flat == \\A i \\in 1..2 : f[i] = 2
A(i, j) == i # j /\\ Above(j, i) /\\ f' = <<0, 0>>
B(i) == Flat /\\ f' = <<0, i>>
Next == \\E i \\in {2} : B(i) \\/ \\E j \\in 1..2 : A(i, j)
Spec == f = <<1, 2>> /\\ [][Next]_f /\\ WF_f(Next)
Live == <>(f[1] = 0)`);
    expect(await explain(module)).toMatchInlineSnapshot(`
      "Fair: these steps are blocked in state 0:
              B(2), line 7: Flat — i is 1, f[i] = 2 is FALSE, f[i] is 1
              A(2, 1), line 6: Above(j, i) — f[j] > f[i] is FALSE, f[j] is 1, f[i] is 2, j is 1, i is 2
      2 | B(2) waits: needs Flat, but i = 1, f[i] = 2 is FALSE, f[i] = 1
      2 | A(2, 1) waits: needs Above(1, 2), but f[1] > f[2] is FALSE, f[1] = 1, f[2] = 2"
    `);
  });

  test("lists the witness first among many, and falls back to groups among too many", async () => {
    const textOf = (count: number) => `var x: 0..${count} = 0  fair action A(i in 1..${count}) { when x == i  x := 0 }
      property Live: forall i in {19}: eventually x == i`;
    const { trace } = await failureOf(textOf(20));
    expect([trace?.loop?.idle?.[0]?.step.arguments, trace?.loop?.hasMoreIdle]).toEqual([[19], true]);
    expect(present((await failureOf(textOf(10_001))).trace?.loop).idle).toBeUndefined();
  });
});

/** `when tested != excluded  changed := (changed + step) % 3` */
function drawRules(seed: number) {
  const random = seeded(seed);
  return ["A", "B", "C", "D"].map((name) => ({
    name,
    tested: oneOf(random, ["x", "y"]),
    excluded: random(3),
    changed: oneOf(random, ["x", "y"]),
    step: 1 + random(2),
    fairness: oneOf(random, [0, 1, 1, 2]),
  }));
}

type Rule = ReturnType<typeof drawRules>[number];

const sumOf = ({ changed, step }: Rule): string => `(${changed} + ${step}) % 3`;
const LIVE = "Live == []<>(x = 2 /\\ y = 2)";

function inSteps(rules: readonly Rule[], kind: "action" | "process"): string {
  const texts = rules.map((rule) => {
    const body = `when ${rule.tested} != ${rule.excluded}  ${rule.changed} := ${sumOf(rule).replace("%", "mod")}`;
    const head = `${["", "fair", "strongly fair"][rule.fairness]} ${kind} ${rule.name}`;
    return `${head} { ${kind === "action" ? body : `go: ${body}  goto go`} }`;
  });
  return `var x: 0..2 = 0  var y: 0..2 = 0 ${texts.join("\n")} property Live: always eventually (x == 2 and y == 2)`;
}

/* `last` keeps the steps of different rules apart, because TLA+ knows a step only by its states. */

function inTla(rules: readonly Rule[]): string {
  const actions = rules.map((rule) => {
    const rest = `last' = "${rule.name}" /\\ UNCHANGED ${rule.changed === "x" ? "y" : "x"}`;
    return `${rule.name} == ${rule.tested} # ${rule.excluded} /\\ ${rule.changed}' = ${sumOf(rule)} /\\ ${rest}`;
  });
  const fair = rules.map(({ name, fairness }) => (fairness === 0 ? "" : ` /\\ ${" WS"[fairness]}F_vars(${name})`));
  const spec = `Spec == x = 0 /\\ y = 0 /\\ last = "" /\\ [][A \\/ B \\/ C \\/ D]_vars${fair.join("")}`;
  return tla(["VARIABLES x, y, last", "vars == <<x, y, last>>", ...actions, spec, LIVE].join("\n"));
}

function inPlusCal(rules: readonly Rule[]): string {
  const texts = rules.map((rule, at) => {
    const body = `await ${rule.tested} # ${rule.excluded}; ${rule.changed} := ${sumOf(rule)}; last := ${at}`;
    return `${["", "fair", "fair+"][rule.fairness]} process (${rule.name} = ${at}) { go${at}: ${body}; goto go${at} }`;
  });
  return tla(`(* --algorithm M { variables x = 0, y = 0, last = 0;\n${texts.join("\n")} } *)\n${LIVE}`);
}

/** Compares what a loop says about a rule with the rule itself. */
function confirm(
  rule: Rule,
  rules: readonly Rule[],
  { states, variables, loop }: Trace,
): IdleActor["cause"] | "moving" {
  const { start, back, idle } = present(loop);
  const slot = variables.findIndex(({ name }) => name === rule.tested);
  const indices = [...states.keys()].slice(start);
  const enabled = indices.filter((at) => states[at]?.values[slot] !== rule.excluded);
  const actor = present(idle).find(({ step }) => asLabelStep(step).name === rule.name);
  const taken = [back, ...states.slice(start + 1).map(({ step }) => step)];
  const isHidden = enabled.length === 0 && rule.fairness === 0 && rules.some(({ fairness }) => fairness > 0);
  expect(actor?.lacksFairness === true).toBe(isHidden);
  expect(actor === undefined).toBe(taken.some((step) => step && asLabelStep(step).name === rule.name));
  if (actor === undefined) return "moving";
  expect(actor.cause).toBe(enabled.length === 0 ? "blocked" : ["unfair", "interrupted"][rule.fairness]);
  expect(actor.enabledIn).toBe(enabled.length < indices.length ? enabled[0] : undefined);
  if (actor.cause === "unfair") return actor.cause;
  expect(indices.filter((at) => !enabled.includes(at))).toContain(actor.state);
  expect(actor.waits).toMatchObject([{ ways: [{ parts: [{ text: rule.tested, value: rule.excluded }] }] }]);
  return actor.cause;
}

test.each<[string, (rules: readonly Rule[]) => string]>([
  ["actions", (rules) => inSteps(rules, "action")],
  ["processes", (rules) => inSteps(rules, "process")],
  ["TLA+", inTla],
  ["PlusCal", inPlusCal],
])("the reasons of random loops are true and complete: %s", async (_, write) => {
  const seen = new Set<string>();
  for (let seed = 1; seed <= Number(process.env.SPECS ?? 12); seed++) {
    const rules = drawRules(seed);
    const { trace } = await failureOf(write(rules));
    if (trace !== undefined) for (const rule of rules) seen.add(confirm(rule, rules, trace));
  }
  expect([...seen].sort()).toEqual(["blocked", "interrupted", "moving", "unfair"]);
});

describe("the cause of a wait is not crowded out", () => {
  const repeat = (count: number, write: (n: number) => string): string =>
    Array.from({ length: count }, (_, at) => write(at + 1)).join("\n");

  test("by actions whose turn it is not", async () => {
    const text = await explain(`type Job = 1..6  var phase: Job -> 0..12 = [_: 0]  var now: 0..2 = 2
      ${repeat(12, (n) => `fair action A${n}(j in Job) { when phase[j] == ${n}  phase[j] := 0 }`)}
      fair action Tick { when now < 2  now += 1 }
      property Live: eventually now == 0`);
    expect(text).toContain("Tick, line 14: when now < 2 — now is 2");
    expect(text).toContain(
      "A1(1) waits: needs phase[1] == 1, but phase[1] = 0; this value also blocks A2(1), A3(1) and",
    );
    expect(text).toContain("needs now < 2, but now = 2");
  });

  test("by processes that wait for the same", async () => {
    const text = await explain(`var open: bool = false  var key: bool = false
      ${repeat(10, (n) => `fair process P${n} { a: when open }`)}
      fair process Porter { a: when key  open := true }
      property Live: eventually open`);
    expect(text).toContain("Porter at a, line 12: when key");
    expect(text).toContain("P8 | waits at a: needs open, but open = false; likewise P9 and P10");
    expect(text).toContain("Porter | waits at a: needs key, but key = false");
  });
});
