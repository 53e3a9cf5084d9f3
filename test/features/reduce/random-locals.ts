import { oneOf, type Random } from "../../support/mutations.js";

/* Random specs whose processes assign their locals more often than they read them. */

/** The text that their refinements read. */
export const ABSTRACT = "spec A\nvar x: 0..2 = 0\nfair action Set { pick n in 0..2 { x := n } }\ninvariant I: x >= 0";

/** The alternatives of each `<symbol>`. */
const GRAMMAR: Readonly<Record<string, readonly string[]>> = {
  local: ["a", "b"],
  label: ["L0", "L1", "L2", "L3"],
  value: ["0", "1", "2", "g", "g", "(g + 1) mod 3", "<read>"],
  read: ["<local>", "<local>", "<local>", "f[1]", "own(i)", "<local> + g", "<local>"],
  test: ["g == <value>", "g != <value>", "<read> < 2"],
  simple: [...Array(5).fill("<local> := <value>"), "g := <value>", "g := <value>", "skip", "<rare>"],
  rare: [
    "when <test>",
    "assert <test>",
    "f[1] := <value>",
    "f := [n in 1..2: <value>]",
    "put(<local>, <value>)",
    "pick j in Proc { g := P(j).<local> }",
  ],
  statement: ["<simple>", "<simple>", "<nested>"],
  nested: [
    "if <test> { <simple> }",
    "if <test> { <simple> } else { <simple> }",
    "either { <simple> } or { <simple> }",
    "pick n in 0..g { <local> := n }",
    "for m in 1..g { <simple>; <simple> }",
  ],
  jump: ["", "", "", "if <test> { <simple>; goto <label> }", "either { goto <label> } or { <simple> }"],
  step: ["<statement>; <jump>", "<statement>; <statement>; <jump>"],
  end: ["goto L0", "goto L0", "goto L0", "goto <label>", ""],
  first: ["= 0", "= 0", "= 0", "= 1", "= g", "in {1, 2}"],
  members: ["1..1", "1..1", "1..2", "symmetric 2"],
  fair: ["", "fair", "fair", "strongly fair"],
  digit: ["0", "1", "2"],
  public: ["g == <digit>", "g != <digit>", "P(p) at <label>", "not (P(p) at <label>)"],
  state: [...Array(24).fill("<public>"), "P(p).<local> != <digit>"],
  temporal: [
    "always eventually (<state>)",
    "eventually always (<state>)",
    "(<state>) ~> (<state>)",
    "always ((<state>) => always (<state>))",
    "always eventually (g' == g)",
    "(<state>) until (<state>)",
  ],
  other: [
    "step invariant S: g' >= g",
    "reachable R: exists p in Proc: <state> and <state>",
    "always possible W: exists p in Proc: <state>",
    "constraint C: exists p in Proc: <state> or <state>",
    "done when exists p in Proc: <state>",
    "fairness strong(p in Proc): P(p) when <state>",
    'refines A from "a.steps" with { x = g }',
    'refines A from "a.steps" with { x = size({p in Proc: <state>}) }',
    "<fair> process Q { var c: 0..2 = 0\n  Q0: c := g\n  Q1: g := c; goto Q0 }",
    "<fair> action Clear(p in Proc) { when <state>; g := 0 }",
    "property T: forall p in Proc: always eventually <ability> P(p)",
  ],
  ability: ["enabled", "taken"],
};

const SPEC = `spec Locals
type Proc = <members>
var g: 0..2 = 0
def own(p) = P(p).a
def put(var to, v) { to := v }
<fair> process P(i in Proc) {
  var a: 0..2 <first>
  var b: 0..2 <first>
  var f: 1..2 -> 0..2 = [n in 1..2: 0]
  L0: <step>
  L1 says "has {a} and {b}": <step>
  L2: <step>
  L3: <statement>; <end>
}
show values = [p in Proc: P(p).b]
invariant I: forall p in Proc: <state> or <state>
property L: forall p in Proc: <temporal>
<other>`;

export function randomLocals(random: Random, text = SPEC): string {
  return text.replaceAll(/<([a-z]+)>/g, (_, symbol) => randomLocals(random, oneOf(random, GRAMMAR[symbol] ?? [])));
}
