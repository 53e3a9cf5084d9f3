import { describe, expect, it } from "vitest";
import { present } from "../../src/core/base/present.js";
import { compileTla } from "../../src/features/assembly/tla/index.js";
import { check, compile } from "../../src/index.js";

/* Obeys the hints of the compilers on specs with a bug. The bug stays visible, or the hint names the assumption. */

/** An edit is `«written¦obeyed»`. `assumes`: the words that name the assumption, if the bug vanishes. */
type Row = readonly [code: string, words: string, spec: string, outcome: "fails" | { readonly assumes: string }];

/** Two processes lose an update, unless the read and the write are one step. */
const race = (body: string, others = "") => `spec Race
var n: 0..2 = 0
${others}
process P(p in 1..2) { var seen: 0..2 = 0  var k: 0..1 = 0  ${body} }
invariant Claim: (forall p in 1..2: P(p) at done) => n == 2`;

const onMachine = (body: string, lines = "") => race(body, `model machine { memory sequential  ${lines} }`);

/** An audit reads two accounts while money moves. */
const audit = (reader: string) => `spec Audit
var money: 1..2 -> 0..1 = [1: 1, 2: 0]
var total: 0..2 = 0
var k: 1..3 = 1
action Move(a in 1..2) { when money[a] == 1  money[a] := 0  money[3 - a] := 1 }
def Read { when k < 3  total += money[k]  k += 1 }
${reader}
invariant Claim: k == 3 => total == 1`;

/** A crash can come between a charge and its record. */
const shop = (rest: string) => `spec Shop
var charged: bool = false
procedure charge() { card: charged := true }
process P { var paid: bool = false  pay: charge()  ${rest} }
invariant Claim: P at done and charged => P.paid`;

/** A request always goes to the lowest node, even if that is dead. */
const lowest = (type: string, step: string) => `spec Lowest
type Node = ${type}
var dead: Node = any
var served: bool = false
action Try { ${step} }
always possible Claim: served`;

/** A crash loses a write that was only in memory. */
const LOG = `spec Log
var disk: bool = false
process Db {
  var buffer: bool = false
  write: buffer := true
  flush: disk := buffer
  «¦on crash { buffer := false  goto write }»
}
«action Crash { Db.buffer := false }¦»
invariant Claim: Db at done => disk`;

/** A restart charges again. */
const restart = (jump: string) => `spec Restart
var n: 0..2 = 0
process P { pay: n := min(n + 1, 2)  end: skip  on crash { skip  «¦${jump}» } }
invariant Claim: n < 2`;

/** A single node is its own backup. */
const backup = (size: string, last: string) => `spec Backup
const N = ${size}
var backup: 1..${last} = 1
invariant Claim: backup != N`;

/** The clock wraps around. */
const clock = (rest: string) => `spec Clock  var n: 0..2 = 0  action Tick { n := (n + 1) mod 3 }  ${rest}`;

/** The lock is released before the work. */
const unlocked = (before: string, place: string) => `spec Unlocked
var isHeld: bool = false
procedure work() { free: isHeld := false  busy: skip }
process P(p in 1..2) { lock: when not isHeld  isHeld := true  cs: ${before} work() }
invariant Claim: size({p in 1..2: P(p) at ${place}}) < 2`;

const algorithm = (body: string, others = "") => String.raw`---- MODULE Race ----
EXTENDS Naturals, Sequences
(* --algorithm Race {
  variables n = 0, seen = [p \in 1..2 |-> 0];
  ${others}
  process (P \in 1..2) { ${body} }
} *)
Claim == (\A p \in 1..2 : pc[p] = "Done") => n = 2
====`;

const EACH = "Label each further operation";
const ATOMIC = { assumes: "the real system must run each step atomically" };
const ALL_ATOMIC = { assumes: "the real system must run all of it atomically" };
const GET = "procedure get(): 0..2 { load: return n }";
const [JOINED, SPLIT] = ["seen := n  n := seen + 1", "seen := n  «¦write:» n := seen + 1"];
const [READ, WRITE] = ["seen[self] := n;", "n := seen[self] + 1;"];

/** It refuses although it is free. */
const refusingLock = (guard: string) => `spec S  procedure take(): bool { a: return false }  process P { s: take() }
  linearizable Claim from held: bool = false {
    take() when not held becomes true returns true, take() ${guard} returns false }`;

const ROWS: readonly Row[] = [
  ["E0501", EACH, race(`«¦start:» ${SPLIT}`), "fails"],
  ["E0501", "such as `start:`", race(`«¦start:» ${JOINED}`), ATOMIC],
  ["E0501", EACH, race(`while true { «¦start:» ${SPLIT}  break }`), "fails"],
  ["E0501", "put a label before it", race("«¦start:» let old = n  n := old + 1"), ATOMIC],
  ["E0502", "declare a `process`", audit("«action¦process» A { one: Read  two: Read }"), "fails"],
  ["E0502", "Without the labels", audit("action A { «one:¦» Read  «two:¦» Read }"), ALL_ATOMIC],
  ["E0508", "before `while`", audit("process A { start: skip  «¦loop:» while k < 3 { Read } }"), "fails"],
  ["E0508", EACH, race(`a: skip  «¦loop:» while k < 1 { ${SPLIT}  k := 1 }`), "fails"],
  ["E0508", "before `while`", race(`a: skip  «¦loop:» while k < 1 { ${JOINED}  k := 1 }`), ATOMIC],
  ["E0508", "on every path", race(`a: skip  while k < 1 { «¦b:» ${JOINED}  k := 1  if p == 1 { c: skip } }`), ATOMIC],
  [
    "E0508",
    "start of its block",
    audit("process A { s: for i in 1..2 { «¦b:» Read  if i == 2 { c: skip } } }"),
    "fails",
  ],
  ["E0508", "start of its block", race(`a: for i in {p} { «¦b:» ${JOINED}  if i == 2 { c: skip } }`), ATOMIC],
  ["E0510", "move the loop to a `process`", audit("«action A {¦process A { loop:» while k < 3 { Read } }"), "fails"],
  [
    "E0510",
    "`for x in S",
    audit("action A { «while k < 3¦for _ in 1..2» { Read } }"),
    { assumes: "the real system must run the whole loop atomically" },
  ],
  ["E0511", "declare `var old", race("«¦var old: 0..2 = 0» a: «let old =¦old :=» n  b: n := old + 1"), "fails"],
  ["E0513", "to check both", restart("either { goto pay } or { goto done }"), "fails"],
  ["E0513", "`goto pay`", restart("goto pay"), "fails"],
  ["E0513", "`goto done`", restart("goto done"), { assumes: "that it never does" }],
  [
    "E0515",
    "declare a `def`",
    race("a: n := next", `«${GET}¦def get = n»  def next = get«()¦» + 1`),
    { assumes: "If the real call is atomic" },
  ],
  [
    "E0516",
    "from a `process`",
    audit("procedure f() { b: Read  c: Read }  «action A {¦process A { s:» f() }"),
    "fails",
  ],
  ["E0516", "a `def`", audit("«procedure f() { b:¦def f {» Read  «c:¦» Read }  action A { f«()¦» }"), ALL_ATOMIC],
  ["E0517", EACH, audit("procedure f() { «¦b:» Read  «¦c:» Read }  process A { s: f() }"), "fails"],
  ["E0517", "its first statement", audit("procedure f() { «¦b:» Read  Read }  process A { s: f() }"), ATOMIC],
  [
    "E0517",
    "its first statement",
    audit("procedure f() { «¦b:» Read  Read  if k < 3 { c: skip } }  process A { s: f() }"),
    ATOMIC,
  ],
  [
    "E0517",
    "`def` in place of `procedure`",
    audit("«procedure f()¦def f» { Read }  process A { s: Read  f«()¦» }"),
    { assumes: "If the real call is atomic with the caller's step" },
  ],
  ["E0519", "a step of its own", race("a: seen := get()  «¦write:» n := seen + 1", GET), "fails"],
  ["E0522", "nest the loops", audit("process A { s: for i in 1..2«,¦ { for» j in 1..1 { b: Read }«¦ }» }"), "fails"],
  ["W0110", "put a label between them", audit("process A { s: Read  «¦b:» Read }"), "fails"],
  [
    "W0110",
    "`memory sequential`",
    audit("process A { s: total := money[1] + money[2]  k := 3 }«¦ model m { memory sequential }»"),
    "fails",
  ],
  ["W0110", "Otherwise", audit("process A { s: Read  Read }"), { assumes: "the real system must access them all" }],
  ["W0113", "a label of its own", shop("«¦note:» paid := true  on crash { goto done }"), "fails"],
  ["W0113", "Otherwise", shop("paid := true  on crash { goto done }"), { assumes: "the real system must" }],
  ["W0114", "the opposite condition", refusingLock("«¦when held»"), "fails"],
  ["W0114", "`when true`", refusingLock("«¦when true»"), { assumes: "Only if the real system may answer" }],
  ["W0112", "`{cs, cs.work}`", unlocked("", "«cs¦{cs, cs.work}»"), "fails"],
  ["W0112", "put `skip`", unlocked("«¦skip»", "cs"), { assumes: "If the claim may ignore the call" }],
  ["E0401", "widen the range", backup("1", "N« - 1¦»"), "fails"],
  ["E0401", "change the constants", backup("«1¦2»", "N - 1"), { assumes: "the real system must never run with these" }],
  [
    "E0402",
    "in an invariant",
    clock("process P(p in 1..2) { var m: 0..«p¦2» = 0  a: m := n }  «¦invariant Claim: P(1).m <= 1»"),
    "fails",
  ],
  ["E0212", "as an `invariant`", "spec S  var n: 0..1 = any  «assume¦invariant Claim:» n > 0", "fails"],
  [
    "E0212",
    "`init { when p }`",
    "spec S  var n: 0..1 = any  «assume n > 0¦init { when n > 0 }»  invariant Claim: n > 0",
    { assumes: "the real system must ensure p at its start" },
  ],
  [
    "E0308",
    "declare a range",
    "spec S  var n: «int¦0..9» = any  invariant Claim: n >= 0",
    { assumes: "The real system must start with one of these values" },
  ],
  [
    "W0104",
    "into the definition",
    clock("def stays(c) = always («c¦n == 1» => always n == 1)  property Claim: stays(n == 1)"),
    "fails",
  ],
  [
    "W0104",
    "with `let`",
    clock("def stays(c) = always (c => always n == 1)  property Claim: «stays(n == 1)¦let one = n == 1: stays(one)»"),
    { assumes: "only about its first value" },
  ],
  ["W0106", "reads a variable", clock("const K = 0  step invariant Claim: «n + K'¦(n + K)'» >= n"), "fails"],
  ["E0314", "declare Node as a range", lowest("«symmetric 2¦1..2»", "served := min(Node) != dead"), "fails"],
  [
    "E0314",
    "`pick`",
    lowest("symmetric 2", "«served := min(Node) != dead¦pick n in Node { served := n != dead }»"),
    { assumes: "Only if it uses none" },
  ],
  ["E0305", "so add it", clock("invariant Claim: match n == 0 { true: true«¦, false: n < 0» }"), "fails"],
  [
    "E0305",
    "`_:`",
    clock("invariant Claim: match n == 0 { true: true«¦, _: true» }"),
    { assumes: "only if the real system treats all other values alike" },
  ],
  ["E0607", "`always (…)`", clock("«invariant¦property» Claim: «¦always» (n == 1 => eventually n == 2)"), "fails"],
  ["E0213", "`on crash { buffer := false  goto write }`", LOG, { assumes: "the real process always restarts there" }],
  ["W0108", "`{n} subset of {2}`", clock("invariant Claim: {n} «<=¦subset of» {2}"), "fails"],
  [
    "W0108",
    "every entry",
    clock("invariant Claim: «[0, n] <= [1, 0]¦forall k in 1..2: ([0, n])[k] <= ([1, 0])[k]»"),
    "fails",
  ],
  ["W0115", "`(n + 1) mod 2`", clock("invariant Claim: «n + 1¦(n + 1)» mod 2 != 0"), "fails"],
  ["W0116", "an ordinary line break", clock("// never«\v¦\n»invariant Claim: n == 0"), "fails"],
  ["W0109", "`N div 2`", clock("const N = 2  invariant Claim: n <= N «//¦div» 2"), "fails"],
  [
    "E0911",
    "`All == \\A x, y \\in S : Claim(x, y)`",
    algorithm("a: skip").replace(/Claim == .*/, "«Claim(x, y) ==¦Claim == \\A x, y \\in 1..2 :» pc[x] = pc[y]"),
    "fails",
  ],
  ["E1402", EACH, algorithm(`«¦step:» ${READ} «¦write:» ${WRITE}`), "fails"],
  ["E1402", "such as `step:`", algorithm(`«¦step:» ${READ} ${WRITE}`), ATOMIC],
  [
    "E1403",
    "end the `with` here",
    algorithm("a: with (v = n) { «b: n := v + 1 }¦seen[self] := v }; b: n := seen[self] + 1»"),
    "fails",
  ],
  [
    "E1403",
    "make the macro a procedure",
    algorithm("a: «¦call» add()", `«macro add() {¦procedure add() { r:» ${READ} w: ${WRITE} «¦return» }`),
    "fails",
  ],
  [
    "E1403",
    "label only the call",
    algorithm("a: add()", `macro add() { ${READ} «w:¦» ${WRITE} }`),
    { assumes: "If the real operation is atomic" },
  ],
  ["E0531", "put a label", onMachine("a: seen := n  «¦b:» when n < 2  n := seen + 1"), "fails"],
  ["E0531", "to read again", onMachine("a: let v = n  «when n < 2¦if not (n < 2) { goto a }»  n := v + 1"), "fails"],
  [
    "E0531",
    "add `atomic P.a`",
    onMachine("a: seen := n  when n < 2  n := seen + 1", "«¦atomic P.a»"),
    { assumes: "if the real system takes the step atomically" },
  ],
];

function compileVersion(spec: string, version: "written" | "obeyed") {
  const text = spec.replace(/«(.*?)¦(.*?)»/gs, version === "written" ? "$1" : "$2");
  if (text.startsWith("spec")) return compile(text, { atomicity: true });
  return compileTla(text, {
    name: "Race.tla",
    config: { name: "Race.cfg", text: "SPECIFICATION Spec INVARIANT Claim" },
  });
}

describe("a hint before the search hides no bug in silence", () => {
  it.each(ROWS)("%s: %s (%#)", async (code, words, spec, outcome) => {
    const written = compileVersion(spec, "written").diagnostics;
    const hint = written.find((each) => each.code === code)?.hint;
    expect(hint, written[0]?.message).toContain(words);
    const { model, diagnostics } = compileVersion(spec, "obeyed");
    expect(model, diagnostics[0]?.message).toBeDefined();
    const { claims } = await check(present(model), { claims: ["Claim"], continue: true, engine: "reference" });
    expect(claims.find(({ name }) => name === "Claim")?.status).toBe(outcome === "fails" ? "fails" : "holds");
    if (outcome !== "fails") expect(hint).toContain(outcome.assumes);
  });
});
