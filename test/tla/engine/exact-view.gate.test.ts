import { expect, it } from "vitest";
import { strictStatusOfCheck } from "../../../src/check/report/strict.js";
import { present } from "../../../src/core/base/present.js";
import { plain } from "../../../src/core/report/style.js";
import { check } from "../../../src/features/assembly/check.js";
import type { TlaModel } from "../../../src/tla/engine/model.js";
import { remarkOnView } from "../../../src/tla/engine/views/exact-view.js";
import { byGroup } from "../../support/remarks.js";
import { formatHeadline } from "../../support/reports.js";
import { modelOf } from "../packed/modules.js";

const INNER = `---- MODULE Inner ----
EXTENDS Integers
VARIABLE v
Count == v' = v + 1
Low == v < 3
Safe == [][v' >= v]_v
====`;

interface Row {
  /** Follows `x' = 1 - x` in the action `Step`. */
  readonly step?: string;
  /** A second disjunct of `Next`. */
  readonly other?: string;
  readonly h?: string;
  readonly units?: string;
  readonly claims?: string;
  readonly fair?: string;
  readonly view?: string;
  readonly config?: string;
}

/** `«…»` marks the place that the finding names. */
function moduleOf({
  step = "h' = h + 1",
  other,
  h = "0",
  units = "",
  claims = "",
  fair = "TRUE",
  view = "x",
  config = "",
}: Row) {
  const text = `VARIABLES x, h, g
vars == <<x, h, g>>
${units}
Init == x = 0 /\\ h = ${h} /\\ g = 0
Step == x' = 1 - x /\\ ${step}
Next == (Step /\\ ${/g'|vars/.test(step) ? "TRUE" : "UNCHANGED g"})${other ? ` \\/ (${other})` : ""}
Spec == Init /\\ [][Next]_vars /\\ ${fair}
V == ${view}
${claims}`;
  const model = modelOf(text.replace(/[«»]/g, ""), "", {
    config: { name: "M.cfg", text: `SPECIFICATION Spec VIEW V ${config}` },
    findModule: (name) => (name === "Inner" ? { name: "Inner.tla", text: INNER } : undefined),
  });
  return { model, marked: /«(.*)»/.exec(text)?.[1] };
}

function remarkOf(model: ReturnType<typeof modelOf>) {
  const { machine } = model as TlaModel;
  return remarkOnView(
    machine,
    present(machine.spec.view),
    machine.claims.map(({ name }) => name),
  );
}

const LIVE = { claims: "P == []<>(x = 1)", config: "PROPERTY P" };
const TICK = "h' = h + 1 /\\ UNCHANGED <<x, g>>";
const TABLE = "[i \\in 0..1 |-> 0]";

it.each<Row>([
  {},
  { view: "<<<<x>>, [a |-> g]>>" },
  { view: "vars", step: "h < 2 /\\ h' = h + 1" },
  { h: "<<>>", step: "h' = Append(h, [at |-> Len(h), value |-> 4 \\div (x + 1)])" },
  { h: "<<>>", step: "h' = h \\o <<x'>>" },
  { h: "{}", step: "h' = h \\cup {x}" },
  { h: "{}", step: "h' = h \\cup {s \\in SUBSET {0, 1} : \\A i \\in s : i < x}" },
  { h: "<<>>", step: "h' = (x :> 1) @@ h" },
  { h: TABLE, step: "h' = [h EXCEPT ![x] = @ + <<1, 2>>[x + 1]]" },
  { h: TABLE, step: "h' = [h EXCEPT ![x] = h[x] + 1]" },
  { h: "[n |-> 0]", step: "h' = [h EXCEPT !.n = h.n + 1]" },
  { h: "[n |-> 0, m |-> 0]", step: "h' = [m |-> h.n, n |-> h.n + 1]" },
  { h: "[n |-> 0, m |-> 0]", step: "h' = [h EXCEPT !.m = h.n]" },
  { h: TABLE, step: "h' = [i \\in 0..1 |-> IF i = x THEN h[i] + 1 ELSE h[i]]" },
  { units: "Max(a, b) == IF a > b THEN a ELSE b", step: "h' = Max(h, x')" },
  { units: "Max(a, b) == IF a > b THEN a ELSE b", step: "h' = Max(<<1, 2>>[x + 1], h)" },
  { units: "Of(n, v) == [i \\in 1..n |-> v]", h: "Of(2, 0)", step: "\\E k \\in {2} : h' = Of(2, h[k] + 1)" },
  { step: "h' = IF x >= 0 /\\ x' > h THEN x' ELSE h" },
  { step: "h' = (h + 1) % 3" },
  { step: "h' = IF x' >= h THEN x' ELSE h" },
  { step: "h' \\in {h, h + 1}" },
  { step: "h' \\in 0..x" },
  { step: "h' = h + 1 /\\ g' = g + h'" },
  { step: "IF x = 0 THEN h' = h + 1 ELSE UNCHANGED h" },
  { step: "(h' = 1 \\/ \\E i \\in 1..2 : h' = h + i)" },
  { step: "[h' = h + 1]_h" },
  { step: "LET old == h IN h' = old + 1" },
  { units: "Add(v, n) == v' = v + n", step: "Add(h, x)" },
  { units: "First(a, b) == a", step: "First(x, h) < 2 /\\ h' = 1" },
  { units: "I == INSTANCE Inner WITH v <- h", step: "I!Count" },
  { claims: "I == ENABLED Next", config: "INVARIANT I" },
  { claims: "P == [][x' # x]_x", config: "PROPERTY P" },
  { claims: "I == INSTANCE Inner WITH v <- x \\div 2\nP == I!Safe", config: "PROPERTY P" },
  { fair: "WF_vars(Next)" },
  { fair: "WF_x(Next)", ...LIVE },
  { fair: "WF_vars(Next)", ...LIVE },
  { fair: "WF_vars(Next)", claims: "P == []<><<x' = 1>>_vars", config: "PROPERTY P" },
  { fair: "WF_vars(Next)", other: "UNCHANGED vars", ...LIVE },
  { claims: "P == [][x' # x]_vars", config: "PROPERTY P" },
])("a view is exact with %j", (row) => {
  expect(remarkOf(moduleOf(row).model).code).toBe("view exact");
});

it.each<Row>([
  { step: "«h» < 2 /\\ h' = h + 1" },
  { step: "h' = h + 1 /\\ «h»' < 3" },
  { step: "h' = h + 1 /\\ «h' = 1»" },
  { step: "h' = h + 1 /\\ «h' \\in 1..2»" },
  { step: "h' = x /\\ UNCHANGED «h»" },
  { step: "UNCHANGED h /\\ «h' = 0»" },
  { step: "(x = 0 => h' = 1) /\\ «h' = h»" },
  { step: "(h' = 1 \\/ TRUE) /\\ «h' = h»" },
  { step: "\\A i \\in 1..2 : «h' = h + i»" },
  { step: "h' = x /\\ ~(«h»' = 1)" },
  { step: "h' = x /\\ UNCHANGED («h» % 2)" },
  { step: "<<h' = x>>_«h»" },
  { step: "h' \\in «h»..1" },
  { step: "\\E i \\in {«h»} : h' = i" },
  { step: "IF «h» = 0 THEN h' = 1 ELSE h' = 0" },
  { step: "CASE «h» = 0 -> h' = 1 [] OTHER -> h' = 0" },
  { step: "ENABLED («h» = 0 /\\ h' = 1) /\\ h' = 1" },
  { step: "((«h»' = 1 /\\ g' = 0 /\\ x' = x) \\cdot (h' = 2))" },
  { view: "<<x, g>>", step: "h' = h + 1 /\\ g' = «h»'" },
  { view: "<<x, g>>", step: "h' = h + 1 /\\ g' = LET old == «h» IN old" },
  { units: "Low == «h» < 2", step: "Low /\\ h' = 1" },
  { units: "Low(v) == v < 2", step: "Low(«h») /\\ h' = 1" },
  { units: "At(F(_)) == F(0)", step: "At(LAMBDA i : «h» = i) /\\ h' = 1" },
  { units: "Both(A) == A /\\ A", step: "Both(«h' = h»)" },
  { units: "RECURSIVE R(_)\nR(n) == IF n = 0 THEN «h» = 0 ELSE R(n - 1)", step: "R(2) /\\ h' = 1" },
  { step: "SelectSeq(<<1>>, LAMBDA i : i > «h») # <<>> /\\ h' = 1" },
  { units: "I == INSTANCE Inner WITH v <- «h»", step: "I!Low /\\ I!Count" },
  { units: "Ok == x < 2\nLow == «h» < 2", step: "Ok /\\ h' = 1", config: "CONSTANT Ok <- Low" },
  { step: "h' = «10 \\div (2 - h)»" },
  { step: "h' = «h * 2»" },
  { step: "h' = IF h \\in {k \\in Nat : «12 \\div (5 - k)» > 0} THEN h + 1 ELSE 0" },
  { h: "<<<<1, 1>>>>", step: "\\E i \\in {2} : h' = [h EXCEPT ![1] = <<«@[i]»>>]" },
  { h: "[n |-> 0]", step: "h' = [m |-> «h.n»]" },
  { h: "<<[n |-> 0]>>", step: "h' = [h EXCEPT ![1] = [m |-> «@.n»]]" },
  { h: "<<<<1, 1>>>>", step: "\\E i \\in {2} : h' = [h EXCEPT ![1] = LET e == @ IN <<«e[i]»>>]" },
  { units: "Of(n, v) == [i \\in 1..n |-> v]", h: "Of(2, 0)", step: "\\E k \\in {2} : h' = Of(1, «h[k]»)" },
  { step: "h' = IF x >= 0 /\\ «10 \\div (2 - h)» > 0 THEN h + 1 ELSE h" },
  { step: "h' = CASE x = 2 -> 0 [] «10 \\div (2 - h)» > 0 -> h + 1 [] OTHER -> h" },
  { h: TABLE, step: "h' = [i \\in 0..0 |-> «h[i]»]" },
  { h: "{1}", step: "h' = «{1 \\div i - 1 : i \\in h}»" },
  { step: "h' = IF h > x THEN «1 \\div x» ELSE x" },
  { step: "h' = (IF h < 2 THEN h + 1 ELSE «g'») /\\ g' = 0" },
  { step: "h' = IF «Assert(h < 2, 0)» THEN h + 1 ELSE 0" },
  { step: "h' = IF h < 2 THEN h + 1 ELSE «1 \\div x»" },
  { step: "h' = («CASE h = 0 -> 1 [] h = 1 -> 2»)" },
  { step: "h' = «CHOOSE i \\in 1..2 : i > h»" },
  { step: "h' = «<<1, 2>>[h + 1]»" },
  { step: "(h' = \"none\" \\/ h' = «h» + 1)" },
  { h: "<<1, 2>>", step: "h' = «Tail(h)»" },
  { h: "<<<<1>>>>", step: "h' = [h EXCEPT ![1] = «Tail(@)»]" },
  { h: TABLE, step: "h' = [h EXCEPT ![0] = «h[x + 1]»]" },
  { h: "<<>>", step: "(h' = Append(h, 0) \\/ h' = [h EXCEPT ![2] = «1 \\div x»])" },
  { step: 'h\' = h + 1 /\\ «TLCGet("level")» < 4' },
  { claims: 'P == «TLCGet("distinct")» = 2', config: "POSTCONDITION P" },
  { claims: "I == «h» < 9", config: "INVARIANT I" },
  { claims: "I == ENABLED <<Next>>_«vars»", config: "INVARIANT I" },
  { claims: "C == «h» < 9", config: "CONSTRAINT C" },
  { claims: "C == «h»' = 1", config: "ACTION_CONSTRAINT C" },
  { other: TICK, claims: "P == [][x' # x]_«vars»", config: "PROPERTY P" },
  { claims: "P == [][«h»' = 1]_x", config: "PROPERTY P" },
  { claims: "P == <>(«h» = 2)", config: "PROPERTY P" },
  { claims: "I == INSTANCE Inner WITH v <- «h»\nP == []I!Low", config: "PROPERTY P" },
  { other: TICK, fair: "WF_«vars»(Next)", ...LIVE },
  { other: "x = 1 /\\ h' = 1 /\\ UNCHANGED <<x, g>>", fair: "WF_«vars»(Next)", ...LIVE },
  { fair: "WF_«h»(Next)", ...LIVE },
  { fair: "WF_«vars»(UNCHANGED <<x, g>> /\\ h' = 1)", ...LIVE },
  { claims: "P == [](ENABLED <<x' = x /\\ h' = 1 /\\ g' = g>>_«vars»)", config: "PROPERTY P" },
  { fair: "WF_x(x' = 1 - x /\\ «h»' = 1)", ...LIVE },
  { fair: "SF_x(«h» = 0 /\\ Next)" },
  { fair: "[]<>(«h» = 0)", ...LIVE },
])("the finding names the place in %j", (row) => {
  const { model, marked } = moduleOf(row);
  const { code, span } = remarkOf(model);
  expect([code, model.source.slice(span)]).toEqual(["view assumed", marked]);
});

const SIEVE = String.raw`Sieve(S) == {k \in S : 12 \div (5 - k) > 0}
Bad == Sieve(Nat)
RECURSIVE Share(_, _, _), Shares(_, _)
Share(k, d, n) == IF n = 0 THEN 12 \div d ELSE Share(k, 5 - k, n - 1)
Shares(d, n) == IF n = 0 THEN {k \in Nat : k < 5 \/ 12 \div d > 0} ELSE Shares(0, n - 1)
Sum[n \in Nat] == IF n = 0 THEN {0} ELSE IF n = 9 THEN Sum[1] ELSE Sum[n - 1] \cup {n}`;

/** Evaluates the test for each `h` from 0 to 6. `S` is a bound name for the second argument. */
const counting = (test: string, bound = "0") =>
  String.raw`\E S \in {${bound}} : h' = IF (${test}) = TRUE THEN (h + 1) % 7 ELSE (h + 8) % 7`;

it.each<[test: string, bound?: string]>([
  ["h \\in Bad"],
  ["h \\in {k \\in Nat : <<1, 2, 3>>[k + 1] > 0}"],
  ["h \\in {k \\in Nat : (CHOOSE j \\in 0..3 : j > k) > 0}"],
  ["h \\in {k \\in Nat : Assert(k < 3, 0)}"],
  ["h \\in {k \\in Nat : CASE k < 3 -> TRUE}"],
  ["h \\in {k \\in Nat : Head(IF k < 3 THEN <<1>> ELSE <<>>) > 0}"],
  ["h \\in {k \\in Nat : (5 - k) ^ (5 - k) > 0}"],
  ["h \\in {k \\in Nat : Share(k, 1, 1) > 0}"],
  ["h \\in Shares(1, 1)"],
  ["(IF h < 3 THEN <<1>> ELSE <<>>) \\in {s \\in Seq(Nat) : s[1] > 0}"],
  ["h \\in {k \\in Nat : \\A j \\in {k + 1} : <<1, 2, 3>>[j] > 0}"],
  ["(IF h < 3 THEN <<>> ELSE <<1>>) \\in {s \\in Seq(Nat) : \\A i \\in 1..Len(s) : s[i + 1] > 0}"],
  ["h \\notin Bad \\ {9}"],
  ["h \\in Sieve(Nat \\ {x + 9})"],
  ["h \\in Sieve(0..9)"],
  ["h \\in Sieve(0..5000000)"],
  ["h \\in IF x < 2 THEN Bad ELSE {}"],
  ["{h} \\subseteq Bad"],
  ["{h} \\cap Bad = {}"],
  ["Bad \\cap {h} = {}"],
  ["{h} \\ Bad = {}"],
  ["5 \\in (h..h) \\cap Bad"],
  ["5 \\in {h + 5, h + 4} \\cup Bad"],
  ["h \\in {x} \\cup DOMAIN [i \\in Bad |-> 0]"],
  ["{h} \\in SUBSET Bad"],
  ["{h} \\in SUBSET Sieve(0..9)"],
  ["{h} \\subseteq Sieve(0..9)"],
  ["{h} \\cap Sieve(0..9) = {}"],
  ["<<h>> \\in Seq(Bad)"],
  ["<<h>> \\in Seq(Sieve(0..9))"],
  ["<<h>> \\in [{1} -> Bad]"],
  ["<<h>> \\in [{1} -> Sieve(0..9)]"],
  ["[a |-> h] \\in [a : Bad]"],
  ["[a |-> h] \\in [a : Sieve(0..9)]"],
  ["<<h, 0>> \\in Bad \\X {0}"],
  ["h \\in UNION {Bad, {9}}"],
  ["h \\in UNION {Sieve(0..9), {9}}"],
  ["h \\in [a |-> Bad].a"],
  ["h \\in [i \\in 0..1 |-> Bad][x]"],
  ["h \\in DOMAIN [i \\in Bad |-> 0]"],
  ["h \\in {k \\in Nat : k \\in Bad}"],
  ["h \\in {k \\in Nat : k \\in S}", "Bad"],
  ["h \\in S", "Bad"],
  ["h = 5 /\\ 5 \\in S", "Bad"],
  ["(h :> 1) @@ [k \\in {0} |-> 1 \\div k] = <<>>"],
  ["h \\in {0, 1, 2, 1 \\div 0}"],
  ["h \\in {12 \\div (5 - k) : k \\in 0..9}"],
])("the view hides no error of %s", async (test, bound) => {
  const row = { units: SIEVE, step: counting(test, bound) };
  const statusWith = async (view: string) => strictStatusOfCheck(await check(moduleOf({ ...row, view }).model), []);
  expect([await statusWith("vars"), await statusWith("x")]).toEqual(["fails", "fails"]);
});

it.each<[test: string, bound?: string]>([
  ["h \\in Nat"],
  ["h \\in {k \\in Nat : \\E j \\in 1..3 : k = 2 * j}"],
  ["[a |-> h] \\in {r \\in [a : Nat] : r.a % 2 = 1}"],
  ["<<h>> \\in {s \\in Seq(Nat) : \\A i \\in 1..Len(s) : s[i] < 3}"],
  ["<<h>> \\in {s \\in Seq(Nat) : \\E i \\in DOMAIN s : s[i] < 3}"],
  ["{h} \\in {s \\in SUBSET (0..3) : \\A e \\in s : e * 2 > 1}"],
  ["h \\in {k \\in Nat : k > x /\\ k * k < 9}"],
  ["h \\in {k \\in {0, 1} : <<1, 2>>[k + 1] > x}"],
  ["<<h>> \\in {s \\in Seq(Nat) : Len(s) < 3}"],
  ["h \\in Sieve(0..4)"],
  ["h \\in Sum[x]"],
  ["h \\in S", "{1}"],
  ["x \\in Bad /\\ h \\in {x}"],
])("a view stays exact with the test %s", (test, bound) => {
  expect(remarkOf(moduleOf({ units: SIEVE, step: counting(test, bound) }).model).code).toBe("view exact");
});

it("the note says that errors are not checked, if the view hides a variable", () => {
  const remarkWith = (view: string) =>
    remarkOf(moduleOf({ h: "[n |-> 0]", step: "h' = [h EXCEPT !.n = h.m]", view }).model);
  expect(remarkWith("x")).toHaveProperty(
    "message",
    expect.stringMatching(/is exact.*Errors in hidden variables are not checked/),
  );
  expect(remarkWith("vars")).toHaveProperty("message", expect.stringMatching(/what it hides$/));
});

it.each(["x % 2", "<<x % 2, h>>", "{x, g}", "IF h = 0 THEN x ELSE g"])("the view %s hides x", (view) => {
  const { model } = moduleOf({ view, claims: "I == x < 2", config: "INVARIANT I" });
  expect(remarkOf(model)).toMatchObject({ code: "view assumed", message: expect.stringContaining("hides `x`") });
});

it.each(["<<x, h % 2>>", '<<vars, TLCGet("level") % 2>>'])("the other parts of the view %s leave it exact", (view) => {
  expect(remarkOf(moduleOf({ view, claims: "I == x < 2", config: "INVARIANT I" }).model).code).toBe("view exact");
});

it("an exact view passes `--strict`, and the verdict still names it", async () => {
  const result = await check(moduleOf({ fair: "WF_x(Next)", ...LIVE }).model);
  expect([result.counts.states, byGroup(result).findings]).toEqual([2, []]);
  expect(strictStatusOfCheck(result, [])).toBe("holds");
  expect(formatHeadline(result, plain)).toContain("was visited, up to the `VIEW` V.");
});

it("a view that hides a read gives no verdict", async () => {
  const result = await check(moduleOf({ step: "h >= 0 /\\ h' = h + 1" }).model, { maxStates: 100 });
  expect(byGroup(result).findings).toMatchObject([{ code: "view assumed", details: { name: "V" } }]);
  expect([result.status, result.exact]).toEqual(["incomplete", true]);
});

it("a history variable of a PlusCal algorithm is only written", async () => {
  const algorithm = `(* --algorithm Lock
    variables held = FALSE, log = <<>>, entries = [p \\in 1..2 |-> 0];
    fair process P \\in 1..2 begin
      enter: await ~held; held := TRUE; log := Append(log, self); entries[self] := entries[self] + 1;
      leave: held := FALSE; goto enter;
    end process
    end algorithm *)
\\* BEGIN TRANSLATION
\\* END TRANSLATION
V == <<held, pc>>
Mutex == held = (\\E p \\in 1..2 : pc[p] = "leave")`;
  const config = { name: "M.cfg", text: "SPECIFICATION Spec VIEW V INVARIANT Mutex" };
  const result = await check(modelOf(algorithm, "", { config }));
  expect([result.counts.states, strictStatusOfCheck(result, [])]).toEqual([3, "holds"]);
});
