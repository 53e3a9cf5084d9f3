/* False claims whose arguments have one flaw each. So only one premise or refusal stops each proof. */

export interface Trap {
  readonly title: string;
  readonly text: string;
  /** The only broken premise, like `Served.2`, or the code of the refusal. */
  readonly stop: string;
}

export const HEAD = "spec Trap  const N = 2  type Proc = 1..N  var won: bool = false\n";

function trap(title: string, stop: string, steps: string, block: string, property = "eventually won"): Trap {
  const text = `${HEAD}${steps}\nproperty Served: ${property}\nprogress Served { ${block} }`;
  return { title, text, stop: stop.startsWith("E") ? stop : `Served.${stop}` };
}

const FLIP = "var g: bool = true  fair action Flip { g := not g }";
const QUIT = "var g: bool = true  action Quit { g := false }  fair action Win { when g  won := true }";
const TURN = "var t: Proc = 1  action Move(p in Proc) { t := p }";
const TURNS = `${TURN}  fair action Win(p in Proc) { when t == p  won := true }`;
const WIN_IF_G = "fair action Win { when g  won := true }";
const LAST_WINS = "action Win(p in Proc) { when p == N  won := true }";
const TRY = "action Try { either yes { won := true } or no { g := not g } }  var g: bool = true";
/** `won` is true in the first state alone. */
const ONCE = "var g: bool = true  init { won := true }  action Lose { won := false  g := false }";

const WAITS = [
  trap("no line", "end", FLIP, ""),
  trap("a `while` that is false at first", "start", FLIP, "while false", "g ~> won"),
  trap("a left side that ends", "wait", QUIT, "helpful: Win", "g ~> won"),
  trap("a `while` that ends", "wait", QUIT, "while g  helpful: Win"),
  trap("a goal that ends for good", "start", ONCE, "while g  decreases: g", "always eventually g"),
  trap("a wait that begins later", "start", ONCE, "while false", "not g ~> won"),
  trap("a goal that comes and goes", "end", FLIP, "", "eventually always g"),
  trap("a goal that does not last", "2", FLIP, "decreases: won  helpful: Flip when not g", "eventually always g"),
  trap("a lasting goal that is true at first", "start", FLIP, "while false", "eventually always g"),
  trap(
    "an assumption that is false at first",
    "start",
    ONCE,
    "while false",
    "(eventually always not g) => eventually false",
  ),
  trap(
    "an assumption that is false meanwhile",
    "wait",
    `var x: 0..2 = 0  action Up { when x < 2  x += 1 }`,
    "",
    "(eventually always x == 2) => (x == 0 ~> won)",
  ),
  trap("one member that is not served", "end", `fair ${LAST_WINS}`, "", "forall i in Proc: eventually i == 1"),
];

const initially = (title: string, steps: string, goal: string): Trap =>
  trap(title, "start", `${steps}  action Stay { skip }`, "while false", `eventually ${goal}`);

const INITIAL_STATES = [
  initially("any initial value", "var g: bool = any", "g"),
  initially("a set of initial values", "var x: 0..2 in {0, 1}", "x == 0"),
  initially("a variable that `init` assigns", "var g: bool = true  init { if N > 0 { g := false } }", "g"),
  initially("a copy from before `init`", "var g: bool = true  var h: bool = g  init { g := false }", "g == h"),
  initially("a message that `init` sends", "channel c of bool max 1  init { send true to c }", "c == []"),
  initially("the first label", "process P(p in Proc) { a: skip  b: skip }", "P(1) not at a"),
  initially("the first value of a local", "process P(p in Proc) { var v: 0..N in {0, p}  a: skip }", "P(N).v == 0"),
];

const measure = (title: string, line: string): Trap => trap(title, "1", FLIP, `${line}  helpful: Flip`);

const MEASURES = [
  measure("a number that rises", "decreases: if g then 1 else 0"),
  measure("a set that grows", "decreases: {p in Proc: g}"),
  measure("a set that keeps its size", "decreases: {g}"),
  measure("a condition that becomes true", "decreases: g"),
  measure("a measure that rises for one member", "decreases(k in Proc): g and k == N"),
  measure("measures of a set that changes", "decreases(k in {g}): k == g"),
  measure("a second set that changes", "decreases(j in Proc, k in {g}): k == g"),
  trap("a measure that never falls", "2", FLIP, "decreases: 1  helpful: Flip"),
  trap("a measure below its helpful line", "1", FLIP, "helpful: Flip  decreases: g"),
  trap(
    "a set that depends on a label",
    "1",
    "fair process P { a: skip  b: goto a }",
    "decreases(k in {P at a}): k == (P at a)  helpful: P",
  ),
  trap(
    "a set that depends on a local",
    "1",
    "fair process P { var v: bool = true  a: v := not v  goto a }",
    "decreases(k in {P.v}): k == P.v  helpful: P",
  ),
  trap("a set behind a definition", "1", `${FLIP}  def now = {g}`, "decreases(k in now): k == g  helpful: Flip"),
  trap("the least of no members", "end", FLIP, "least(k in {p in Proc: won}): k"),
  trap("the least of equal keys", "end", FLIP, "least(k in Proc): 0"),
];

const HELPFUL_STEPS = [
  trap("a step that changes nothing", "end", "fair action Stay { skip }", "helpful: Stay"),
  trap("a step that is taken in vain", "1", FLIP, "helpful: Flip"),
  trap("a strongly fair step that is taken in vain", "1", `strongly fair ${TRY}`, "helpful: Try"),
  trap("a step that is disabled again", "1", TURNS, "helpful(k in Proc): Win(k)"),
  trap(
    "a declared step that is disabled again",
    "1",
    `${TURN}  action Win(p in Proc) { when t == p  won := true }  fairness weak(f in Proc): Win(f)`,
    "helpful(k in Proc): Win(k)",
  ),
  trap("a `when` that is never true", "end", `fair ${TRY}`, "helpful: Try when won"),
  trap(
    "a strongly fair step that is never enabled",
    "end",
    `var g: bool = false  strongly ${WIN_IF_G}`,
    "helpful: Win",
  ),
  trap("a crash", "end", "fair process P { a: when won  on crash { won := true  goto a } }", "helpful: P"),
];

/** Each `Try(p)` is always enabled, but it wins only in its turn. */
const TRY_IN_TURN = "action Try(p in Proc) { if t == p { won := true } else { f[p] := not f[p] } }";
const inTurn = (fairness: string) => `${TURN}  var f: Proc -> bool = [_: true]  ${fairness} ${TRY_IN_TURN}`;

const CHOICES = [
  trap("a `when` that ends", "1", inTurn("fair"), "helpful(k in Proc): Try(k) when t == k"),
  trap(
    "a `when` that ends, with strong fairness",
    "1",
    inTurn("strongly fair"),
    "helpful(k in Proc): Try(k) when t == k",
  ),
  trap("an argument that changes", "1", TURNS, "helpful: Win(t)"),
  trap("an argument that changes, with strong fairness", "1", inTurn("strongly fair"), "helpful: Try(t)"),
  trap(
    "an argument of a declared group that changes",
    "1",
    inTurn("fairness weak(e in Proc): Try(e)"),
    "helpful: Try(t)",
  ),
  trap("helpful steps of a set that changes", "1", inTurn("fair"), "helpful(k in {t}): Try(k)"),
  trap(
    "a `when` that ends while its step is disabled",
    "1",
    `var x: 0..2 = 0  fair action Tick { when x < 2  x += 1 }
     strongly fair action Try { when x != 1  if x == 0 { won := true } else { x := 0 } }`,
    "helpful: Try when x < 2  decreases: 2 - x  helpful: Tick, Try",
  ),
];

const DECLARATIONS = [
  trap("no fairness", "E1323", "action Win { won := true }", "helpful: Win"),
  trap("the fairness of another action", "E1323", `${FLIP}  action Win { won := true }`, "helpful: Win"),
  trap("the fairness of a process", "E1323", "fair process P { a: skip }  action Win { won := true }", "helpful: Win"),
  trap(
    "a group with an unfair step",
    "E1323",
    "fair action Stay { skip }  action Win { won := true }",
    "helpful: Stay or Win",
  ),
  trap("all arguments of a fair action", "E1323", TURNS, "helpful: Win(_)"),
  trap("a branch of a fair action", "E1323", `fair ${TRY}`, "helpful: Try.yes"),
  trap("a branch of a declared group", "E1323", `${TRY}  fairness weak: Try`, "helpful: Try.yes"),
  trap("an outcome of a fair action", "E1323", `fair ${TRY}`, "helpful: Try when won'"),
  trap("an outcome behind a definition", "E1323", `fair ${TRY}  def wins = won'`, "helpful: Try when wins"),
  trap(
    "one step of a group",
    "E1323",
    `${FLIP}  action Win { won := true }  fairness weak: Win or Flip`,
    "helpful: Win",
  ),
  trap("one argument of a group", "E1323", inTurn("fairness weak: Try(_)"), "helpful: Try(1)"),
  trap(
    "a group whose second step is taken in vain",
    "1",
    `${FLIP}  action Win { won := true }  fairness weak: Win or Flip`,
    "helpful: Win or Flip",
  ),
  trap("another argument", "end", `${LAST_WINS}  fairness weak: Win(1)`, "helpful: Win(N)"),
  trap(
    "an argument outside the declared set",
    "end",
    `${LAST_WINS}  fairness weak(f in 1..N - 1): Win(f)`,
    "helpful: Win(N)",
  ),
  trap(
    "a declaration over an empty set",
    "end",
    "action Win { won := true }  fairness weak(f in N + 1..N): Win",
    "helpful: Win",
  ),
  trap(
    "a declared condition that is false",
    "end",
    "action Win { won := true }  fairness weak: Win when won",
    "helpful: Win",
  ),
  trap(
    "a declared condition that is not that of the line",
    "end",
    `${LAST_WINS}  fairness weak(f in {1}): Win(N) when f == N`,
    "helpful(k in {N}): Win(N) when k == N",
  ),
  trap(
    "a declared outcome that no step has",
    "end",
    "action Win { won := true }  fairness weak: Win when not won'",
    "helpful: Win when not won'",
  ),
  trap(
    "a declared branch that is disabled",
    "end",
    "action Win { either yes { won := true } or no { when won } }  fairness weak: Win.no",
    "helpful: Win.no",
  ),
  trap(
    "a declared label that is not reached",
    "end",
    "process P { a: won := true  b: skip }  fairness weak: P.b",
    "helpful: P.b",
  ),
  trap(
    "strong fairness of other arguments",
    "1",
    `${TURNS}  fairness strong(f in N + 1..N): Win(f)`,
    "helpful(k in Proc): Win(k)",
  ),
];

const FORMS = [
  trap("a `forall` over a set that changes", "E1322", ONCE, "", "forall i in {g}: eventually always i == g"),
  trap("a `let` whose value changes", "E1322", ONCE, "", "let v = g: eventually always v == g"),
  trap(
    "an argument whose value changes",
    "E1322",
    `${ONCE}  def stays(v: bool) = eventually always v == g`,
    "",
    "stays(g)",
  ),
  trap(
    "a mailbox that only losses change",
    "E1322",
    "channel c of bool max 1, lossy  init { send true to c }",
    "",
    "let v = len(c): eventually always v == len(c)",
  ),
  trap("an `exists` over an empty set", "E1322", FLIP, "", "exists i in N + 1..N: eventually won"),
  trap("a condition before `always`", "E1322", ONCE, "", "g => always eventually g"),
  trap("a condition that changes", "wait", ONCE, "", "g => eventually always g"),
  trap("an assumption that need not last", "E1322", FLIP, "", "(eventually g) => eventually always g"),
  trap("an assumption that only recurs", "E1322", FLIP, "", "(always eventually g) => eventually always g"),
  trap("a goal about a step", "E1322", FLIP, "", "eventually g' == g"),
  trap("a nested goal", "E1322", FLIP, "", "eventually (g and always g)"),
];

export const traps = [WAITS, INITIAL_STATES, MEASURES, HELPFUL_STEPS, CHOICES, DECLARATIONS, FORMS].flat();

/** Each has a title, its steps, and whether it has a deadlock. */
export const deadlocks: readonly (readonly [string, string, boolean])[] = [
  ["an action that ends", "action Win { when not won  won := true }", true],
  ["one member that is done", "process P(p in Proc) { a: when p == 1 }", true],
  ["one process that is done", "process P { a: skip }  process Q { a: when won }", true],
  ["a possible crash", "process P { a: when won  on crash { goto done } }", true],
  ["a first label to which no goto leads", "process P { a: when won  b: goto b }", true],
  ["a label behind a call", "procedure f() { u: skip }  process P { a: f()  b: when won  goto a }", true],
  ["a label to which only a crash leads", "process P { a: goto a  on crash { b: when won  goto a } }", true],
  ["a label that only Q reaches", "process P { a: goto done  b: skip }  process Q { a: skip  b: when won }", true],
  ["a message that stays", "channel c of bool max 1  action Put { send true to c }", true],
  ["an empty lossy channel", "channel c of bool max 1, lossy  action Get { receive _ from c }", true],
  ["a `done when` that is false", "action Stay { when won }  done when won", true],
  ["the least of no members", "action Stay { when won }  progress deadlock { least(k in N + 1..N): k }", true],
  ["a stuttering step", "action Stay(p in Proc) { when p == N }", false],
  ["a possible loss", "channel c: Proc of bool max 1, lossy  action Put { send true to c[N] }", false],
  ["processes that are done", "process P(p in Proc) { a: skip }  process Q { a: skip }", false],
  ["a `done when` that is true", "action Win { when not won  won := true }  done when won", false],
];
