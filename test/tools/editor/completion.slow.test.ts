import { describe, expect, it } from "vitest";
import { createLanguageService } from "../../../src/tools/editor/service.js";
import { textOf } from "../../support/models.js";

const uri = "file:///specs/edited.steps";

const spec = `spec S
const N = 2
type Proc = 1..N
type M = Ask(who: Proc, at: int) | Tell(who: Proc) | Quit
type R = {low: int, high: int}
var r: R = {low: 0, high: 0}
var f: Proc -> R = [p in Proc: {low: 0, high: 0}]
var m: M? = none
var log: seq of R = []
channel net: Proc of M max 2
def twice(a: int) = 2 * a
def Reset(p: Proc) { f[p] := r }
fair process P(i in Proc) {
  var mine: int = 0
  var other: R = {low: 0, high: 0}
  A says "{i} a": skip
  B: mine := 1
  C: goto A
}
action Go(p in Proc) { when r.low == 0 r.low := 1 }
constraint Few: len(log) < 3
`;

const property = "invariant I: true\nproperty E: forall z in Proc: eventually P(z) at C\n";

/** A text with a cursor, words that have to be offered there, and words that must not be. */
const cases: readonly (readonly [text: string, offered: string, not: string])[] = [
  ["invariant I: forall p in r.‸", "low high", "when"],
  ["var v: Proc = ‸", "any N", "when"],
  ["def d = ‸", "N", "any"],
  ["var v: seq of Proc ‸", "max", "N"],
  ["channel c of M, fair ‸", "lossy", "action"],
  ["channel c: Proc ‸", "of", "N"],
  ["action X(p in Proc)\n    ‸", "says within", "N"],
  ["action X ‸", "says within", "N and"],
  ["fair action X(p in Proc, q in {1, 2}) w‸ { skip }", "within", "N"],
  ["process Q ‸", "within", "says N"],
  ["strongly fair process Q(i in Proc) ‸{ a: skip }", "within", "N"],
  ["process Q { a: skip\n  b ‸: skip }", "within", "N"],
  ["process Q { a w‸", "within", "N"],
  ["procedure p() {\n  a ‸", "within", "N"],
  ["process Q { a: r.low := N ‸", "and", "within"],
  ["action X within ‸", "N", "r within"],
  ["process Q { a within ‸", "N", "r within"],
  ["process Q { a within 2: ‸", "when", "within"],
  ["def d = if N == 1 then 1\n    ‸", "else invariant", "N"],
  ["type process 1..N(i in Proc) {\n  a: skip\n} = b\nprocess Q {\n  look: skip\n  goto l‸\n}", "look", "N"],
  ["action X { if r.‸", "low high", "when"],
  ["action X { if r.‸ {\n skip } }", "low high", "when"],
  ["invariant I: if r.‸", "low high", "when"],
  ["invariant I: if r.low == 0 then r.‸", "low high", "when"],
  ["action X { for q in log[1].‸", "low high", "when"],
  ["action X { pick q in r.‸", "low high", "when"],
  ["action X { match f[1].‸", "low high", "when"],
  ["invariant I: match f[1].‸", "low high", "when"],
  ["invariant I: let z = r.‸", "low high", "when"],
  ["invariant I: let z = r in z.‸", "low high", "when"],
  ["process Q { a: while r.‸", "low high", "when"],
  ["action X { either { r.low := r.‸", "low high", "when"],
  ["process Q { a: skip b: either { goto ‸", "a b done", "r"],
  ["process Q { a: skip b: if r.low == 0 { goto ‸", "a b done", "r"],
  ["def g(a: R) = if a.‸", "low high", "when"],
  ["def g(a: R) = fold s = a.‸", "low high", "when"],
  ["def g(a: R) = fold s = 0 for q in log: s + a.‸", "low high", "when"],
  ["action X(p in r.‸", "low high", "when"],
  ["process Q(p in r.‸", "low high", "when"],
  ["invariant I: [p in r.‸", "low high", "when"],
  ["invariant I: {x in Proc: f[x].‸", "low high", "when"],
  ["invariant I: {f[x].‸ for x in Proc}", "low high", "when"],
  ["invariant I: {f[x].low for x in f[1].‸", "low high", "when"],
  ["property L: always r.‸", "low high", "when"],
  ["invariant I: exists p in Proc: f[p].low == 0 and forall q in f[p].‸", "low high", "when"],
  ["action X { for q in Proc { if f[q].‸", "low high", "when"],
  ["action X { when exists q in f[1].‸", "low high", "when"],
  ["action X { match m { Ask(w, a): { r.low := f[w].‸", "low high", "when"],
  ["action X(p in Proc)\n  when f[p].‸", "", "when"],
  ["model x with N = ‸ { }", "N", ""],
  ["invariant I: r.‸", "low high", "N r"],
  ["invariant I: f[1].‸", "low high", "N r"],
  ["invariant I: f[1].l‸", "low high", "N r"],
  ["invariant I: r.‸\ninvariant J: true", "low high", "N r"],
  ["invariant I: r.low == 0 and r.‸", "low high", "N r"],
  ["invariant I: forall p in Proc: f[p].‸", "low high", "N r"],
  ["invariant I: forall x in {r}: x.‸", "low high", "N r"],
  ["invariant I: exists x in range(log): x.‸", "low high", "N r"],
  ["invariant I: log[0].‸", "low high", "N r"],
  ["invariant I: P(1).‸", "mine other", "low r"],
  ["invariant I: P(1).other.‸", "low high", "mine r"],
  ["invariant I: P(1) at ‸", "A B C done", "r N"],
  ["invariant I: P(1) at {‸", "A B C done", "r N"],
  ["invariant I: P(1) at {A, ‸", "B C done", "r N"],
  ["invariant I: P(1) at {A, ‸}", "B C done", "r N"],
  ["invariant I: forall i in Proc: P(i) at ‸", "A B C done", "r N"],
  ["invariant I: forall i in Proc: P(i) at A => ‸", "i r N P forall", "A"],
  ["invariant I: forall i in Proc: P(‸", "i r N", "A"],
  ["invariant I: forall i in ‸", "Proc N", "int"],
  ["invariant I: f[‸", "r N", "low"],
  ["invariant I: f[‸]", "r N", "low"],
  ["invariant I: forall q in Proc: f[‸", "q N", "low"],
  ["invariant I: forall q in Proc: f[‸].low == 0", "q N", "low"],
  ["invariant I: [q in Proc: ‸", "q N", "low"],
  ["invariant I: [q in ‸", "Proc N", "low"],
  ["invariant I: {q in Proc: ‸", "q N", "low"],
  ["invariant I: {q in Proc: q ‸", "", "low"],
  ["invariant I: let z = r.low in ‸", "z r", ""],
  ["invariant I: if r.low == 0 then ‸", "r true", ""],
  ["invariant I: if r.low == 0 then true else ‸", "r true", ""],
  ["action X { when ‸", "r N not forall m twice", "when pick low"],
  ["action X { when r.‸", "low high", "when"],
  ["action X { when r.‸ }", "low high", "when"],
  ["action X {\n  when r.‸\n  r.low := 1\n}", "low high", "when"],
  ["action X { ‸", "when pick r Reset", "N invariant"],
  ["action X {\n  ‸\n}", "when pick r Reset", "N invariant"],
  ["action X {\n  when true\n  ‸\n}", "when pick r Reset", "N invariant"],
  ["action X { r := ‸", "r N twice", "when"],
  ["action X { r := r with {‸", "low high", "N when"],
  ["action X { r := r with {‸}", "low high", "N when"],
  ["action X { r := r with {low: 1, ‸", "high", "N when"],
  ["action X { r := {‸", "low high", ""],
  ["action X { r := {low: ‸", "r N", ""],
  ["action X { r := {low: 1, ‸", "high", ""],
  ["action X { f[1].‸ := 2 }", "low high", "N when"],
  ["action X { f[1].‸", "low high", "N when"],
  ["action X(p in Proc) { f[‸", "p", ""],
  ["action X(p in Proc) { f[p].‸", "low high", ""],
  ["action X(p in Proc) { let q = f[p] r.low := q.‸", "low high", ""],
  ["action X(p in Proc) { let q = f[p] ‸", "when r", ""],
  ["action X(p in ‸", "Proc N", ""],
  ["action X { pick q in ‸", "Proc N", ""],
  ["action X { pick q in Proc { f[‸", "q", ""],
  ["action X { pick q in Proc { ‸", "when r", ""],
  ["action X { if r.low == 0 { ‸", "when r", ""],
  ["action X { if ‸", "r not", ""],
  ["action X { match m { ‸", "none Ask Tell Quit _", "r when"],
  ["action X { match m { none: skip, ‸", "Ask Tell Quit _", "r when"],
  ["action X { match m { Ask(w, a): { r.low := ‸", "w a r", ""],
  ["action X { send ‸", "Ask Tell Quit r", "when"],
  ["action X { send Quit to ‸", "net", "r"],
  ["action X { send Quit to net[‸", "N", ""],
  ["action X { receive x from ‸", "net", "r"],
  ["action X { receive x from net[1] ‸", "when r", ""],
  ["action X { receive x from net[1] match x { ‸", "Ask Tell Quit", "when"],
  ["action X { receive ‸", "Ask Tell Quit", "when r"],
  ['action X(p in Proc) says "{‸', "p r", ""],
  ['action X(p in Proc) says "{‸}" { r.low := 1 }', "p r", ""],
  ['action X(p in Proc) says "{p} takes {f[p].‸}" { r.low := 1 }', "low high", "r"],
  ['action X(p in Proc) says "{p} takes {f[p].‸', "low high", "r"],
  ["narration {\n  ‸\n}", "Go P", "r"],
  ["narration {\n  P.‸\n}", "A B C", "r mine"],
  ["narration {\n  Go ‸\n}", "says marks by", "r"],
  ['narration {\n  P.B says "{‸}"\n}', "i mine r", "p"],
  ['narration {\n  Go says "a" if p == 1\n  P.B marks "b" if ‸\n}', "i mine r", "p"],
  ['narration {\n  Go says "a" if p == 1\n  ‸\n}', "P else marks", "r"],
  ['action X says "take‸', "", "r p"],
  ["process Q(j in Proc) { X: goto ‸", "X done", "r A"],
  ["process Q(j in Proc) { X: skip Y: goto ‸ }", "X Y done", "r A"],
  ["process Q(j in Proc) {\n  var own: int = 0\n  X: when ‸\n}", "own j r", "A"],
  ["process Q(j in Proc) {\n  var own: int = 0\n  X: ‸\n}", "own when r skip", "A"],
  ["process Q(j in Proc) {\n  var own: ‸", "int bool Proc R M set seq", "r"],
  ["process Q(j in Proc) {\n  ‸", "var", ""],
  ["process ‸", "", "r"],
  ["fair ‸", "action process", "r"],
  ["var x: ‸", "int bool Proc R M set seq", "r when"],
  ["var x: set of ‸", "int bool Proc R M", "r when"],
  ["var x: Proc -> ‸", "int bool Proc R M", "r when"],
  ["var x: Proc = ‸", "N", "when"],
  ["var x: 0..‸", "N", ""],
  ["var x: M = ‸", "Ask Tell Quit", ""],
  ["def g(a: ‸", "int Proc", ""],
  ["def g(a: int): ‸", "int Proc", ""],
  ["def g(a: int) = ‸", "a r", ""],
  ["type T = ‸", "int Proc R", ""],
  ["type T = {a: ‸", "int Proc R", ""],
  ["channel c: ‸", "M int", ""],
  ["invariant I: true\nmodel two with ‸", "N", "I r"],
  ["invariant I: true\nmodel two with N = 3 { ‸", "holds fails proved states deadlock", "I r"],
  ["invariant I: true\nmodel two { proved ‸", "I", "N r"],
  ["invariant I: true\nmodel two { proved I for ‸", "every", "N I"],
  ["invariant I: true\nmodel two { proved I for every ‸", "N", "I r"],
  ["invariant I: true\nmodel two with N = 3 {\n  holds ‸\n}", "I", "N r Few"],
  ["invariant I: true\ninvariant J: true\nmodel two with N = 3 {\n  holds I, ‸\n}", "J", "N r Few"],
  ["invariant I: true\nmodel two with N = 3 {\n  holds I within ‸\n}", "Few", "N r I"],
  ["invariant I: true\nmodel two with N = 3 {\n  fails ‸", "I", "N r"],
  ["invariant I: true\nmodel two with N = 3 {\n  fails I in ‸", "", "N r I"],
  ["property L: P(1) at A ~> ‸", "P", ""],
  ["property L: enabled ‸", "Go P", "r"],
  ["property L: always eventually taken ‸", "Go P", "r and"],
  ["property L: enabled Go(‸", "N", ""],
  ["fairness weak: ‸", "Go P", "r"],
  ["fairness weak(p in Proc): Go(‸", "p", ""],
  ["done when ‸", "r P", ""],
  ["done when forall i in Proc: P(i) at ‸", "done A", ""],
  ["show x = ‸", "r P", ""],
  ["step invariant Up: r.‸", "low high", ""],
  ["constraint Z: ‸", "r", ""],
  ["prog‸", "progress", "r"],
  [`${property}progress ‸`, "E deadlock", "I r"],
  [`${property}progress ‸ { }`, "E deadlock", "I r"],
  [`${property}progress E { ‸`, "while decreases helpful least", "r"],
  [`${property}progress E {\n  decreases: N\n  ‸\n}`, "helpful", "r"],
  [`${property}progress E { least(y in Proc): y  decreases(k in Proc): ‸`, "z k r", "y least"],
  [`${property}progress E { decreases: P(z).‸`, "mine", "A"],
  [`${property}progress E { decreases: P(z) at {A, B} > ‸`, "C done", "r"],
  [`${property}progress E { decreases: P(z) at A > {B, ‸`, "C done", "r"],
  [`${property}progress E { helpful(k in Proc): ‸`, "P Go", "r"],
  [`${property}progress E { helpful: Go(z) when true, P(z).‸`, "A B", "mine"],
  [`${property}progress E { helpful: P(z) when true or ‸`, "z r", "Go"],
  ["invari‸", "invariant", "r"],
  ["‸", "invariant", "r"],
  ['refines Mutex from "mutex.steps" with { ‸', "inside", "r N"],
  ['refines Mutex from "mutex.steps" with { ‸ = r }', "inside", "r N"],
  ['refines Mutex from "mutex.steps" with { inside = ‸', "r N P", "inside"],
  ['refines B from "bakery_generalised.steps" with { number = 1, P(i).‸', "mine seen", "r"],
  ['refines B from "bakery_generalised.steps" with { number = 1, P(i).‸ = 2 }', "mine seen", "r"],
  ['refines B from "bakery_generalised.steps" with { number = 1, P(i) at = ‸', "cs", "r"],
  ['refines B from "bakery_generalised.steps" with { number = 1, P(i) at = if r.low == 0 then ‸', "cs", "r"],
  ['refines B from "bakery_generalised.steps" with { number = 1, P(i) at = if P(i) at ‸', "A B C", "cs r"],
  ['refines B from "bakery_generalised.steps" with { number = 1, P(i) at = if ‸', "r P", "cs"],
  ['refines B from "bakery_generalised.steps" with { number = 1, ‸', "P choosing", "r"],
];

describe("completion in unfinished text", () => {
  it.each(cases)("of %j offers %j and not %j", (text, offered, not) => {
    const [before = "", after = ""] = (spec + text).split("‸");
    const service = createLanguageService({ read: (name) => textOf(name.replace("file:///", "")) });
    service.open(uri, before + after);
    const lines = before.split("\n");
    const position = { line: lines.length - 1, character: lines.at(-1)?.length ?? 0 };
    const labels = service.completion(uri, position).map(({ label }) => label);
    const words = (list: string) => list.split(" ").filter((word) => word !== "");
    expect(words(offered).filter((word) => !labels.includes(word))).toEqual([]);
    expect(words(not).filter((word) => labels.includes(word))).toEqual([]);
  });
});
