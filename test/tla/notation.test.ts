import { expect, it } from "vitest";
import { escapeForFlowchart } from "../../src/check/report/formats/mermaid.js";
import { present } from "../../src/core/base/present.js";
import type { Datum } from "../../src/core/contracts/datum.js";
import { notationOf } from "../../src/core/contracts/notation.js";
import { joinBlocks } from "../../src/core/report/phrases.js";
import { escapeDot } from "../../src/core/report/printable-text.js";
import { compileTla } from "../../src/features/assembly/tla/index.js";
import { check, formatReport, formatTrace, formatValue, type Trace } from "../../src/index.js";
import { matches } from "../../src/node/conformance/match-value.js";
import { textFrom } from "../../src/tla/values/scalars.js";
import { step } from "../support/results.js";

const string = (text: string): Datum => ({ string: text });
const record = (fields: Record<string, Datum>): Datum => ({ record: Object.entries(fields) });
const seq = (...items: Datum[]): Datum => ({ seq: items });
const map = (...entries: [Datum, Datum][]): Datum => ({ function: entries });

/** A trace of one variable. Step n has the argument `actors[n]`. */
function traceOf(name: string, values: readonly Datum[], actors: readonly Datum[] = []): Trace {
  const stepTo = (at: number) => (at === 0 ? undefined : step("Next", actors.slice(at - 1, at)));
  return {
    language: "tla",
    variables: [{ name, role: "variable", process: undefined }],
    states: values.map((value, at) => ({ step: stepTo(at), values: [value], shows: [] })),
  };
}

it.each<[Datum, string]>([
  [{ set: [false, true] }, "{FALSE, TRUE}"],
  [seq(1, seq()), "<<1, <<>>>>"],
  [record({ a: 1, b_2: string('say "\\"\n') }), String.raw`[a |-> 1, b_2 |-> "say \"\\\"\n"]`],
  [record({ "a b": 1 }), '("a b" :> 1)'],
  [map([0, { variant: "p" }], [2, -1]), "(0 :> p @@ 2 :> -1)"],
  [map(), "<<>>"],
])("writes %j as %s", (value, text) => expect(notationOf("tla").text(value)).toBe(text));

it.each<[Datum, Datum, string]>([
  [seq(record({ f: false }), 0), seq(record({ f: true }), 0), "x[1].f: FALSE → TRUE"],
  [map([seq(1, 2), 0]), map([seq(1, 2), 1]), "x[1, 2]: 0 → 1"],
  [map([seq(1), 0]), map([seq(1), 1]), "x[<<1>>]: 0 → 1"],
  [record({ "1": 0 }), record({ "1": 1 }), 'x["1"]: 0 → 1'],
  [record({ a: 1 }), record({ b: 1 }), "x: [a |-> 1] → [b |-> 1]"],
])("shows the change from %j to %j", (before, after, text) => {
  expect(formatTrace(traceOf("x", [before, after]))).toContain(text);
});

it("lists every key of a long function, and leaves the notation of other calls alone", () => {
  const long = map(...Array.from({ length: 20 }, (_, key): [Datum, Datum] => [key, false]));
  const text = formatTrace(traceOf("x", [long])).replace(/\s+/g, " ");
  expect(text).toContain(`x = ${notationOf("tla").text(long)}`);
  expect(formatValue(true)).toBe("true");
});

const int = (n: number) => ({ "#bigint": String(n) });
const pairs = (...entries: unknown[][]) => ({ "#map": entries });
const tagged = (tag: string, of: unknown) => ({ tag, value: { of } });

it.each<[Datum[], unknown[], string | undefined]>([
  [[seq(), seq(1)], [[], [int(1)]], "Seq(Int)"],
  [[map([2, true]), seq(false)], [pairs([int(2), true]), pairs([int(1), false])], "(Int -> Bool)"],
  [[seq(), record({ a: true })], [pairs(), pairs(["a", true])], "(Str -> Bool)"],
  [
    [record({ f: { set: [seq(), map([0, true])] } })],
    [{ f: { "#set": [pairs(), pairs([int(0), true])] } }],
    "{ f: Set((Int -> Bool)) }",
  ],
  [[seq(record({ a: true }), seq(true))], [[{ a: true }, [true]]], undefined],
  [[record({ a: true }), record({ b: true })], [{ a: true }, { b: true }], undefined],
  [[{ variant: "Nil" }, 1], ["Nil", int(1)], undefined],
  [
    [string("idle"), record({ "#set": true })],
    [tagged("Str", "idle"), tagged("Fun", pairs(["#set", true]))],
    "Str({ of: Str }) | Fun({ of: (Str -> Bool) })",
  ],
])("writes %j in one form of ITF, which a log may have", (values, written, type) => {
  const { "#meta": meta, states } = JSON.parse(formatTrace(traceOf("x", values), { format: "itf" }));
  expect([states.map(({ x }: { x: unknown }) => x), meta.varTypes]).toEqual([written, type && { x: type }]);
  expect(values.filter((value, at) => !matches(value, written[at], false))).toEqual([]);
});

it("cuts a long string where a value has a maximum length", () => {
  const long = string("a".repeat(5000));
  expect(notationOf("tla").text(seq(long), 200)).toBe(`<<"${"a".repeat(200)}"… 4,800 more>>`);
  expect(notationOf("tla").text(long)).toHaveLength(5002);
  expect(joinBlocks([[`x = "${"a".repeat(200_000)}b"`]])).toMatch(/^x = "a+ … 199,007 more characters … a+b"\n$/);
});

it("joins the chunks of a long string", () => {
  const text = "aé😀".repeat(3000);
  expect(textFrom(text.length, (at) => text.charCodeAt(at))).toBe(text);
});

it.each([
  [String.raw`a\nb`, "a#92;<span></span>nb"],
  ["$$x$$", "#36;<span></span>#36;x#36;<span></span>#36;"],
  ["direction TB", "directio#110; TB"],
  ["fa:fa-car", "fa:<span></span>fa-car"],
  ["ﬂ°amp¶ß", "#64258;<span></span>°amp#182;<span></span>ß"],
  ['style:"  ', "st#121;le:#34; #160;"],
])("keeps %s text in a flowchart", (text, escaped) => {
  expect(escapeForFlowchart(text)).toBe(escaped);
});

it("keeps entities text in Graphviz", () => {
  expect(escapeDot(String.raw`"a &amp; &#65; & \n"`)).toBe(String.raw`\"a &amp;amp; &amp;#65; & \\n\"`);
});

const ping = record({ type: string("ping"), from: 1, to: 2 });

it.each<[string, Datum, Datum]>([
  ["a set", { set: [] }, { set: [ping] }],
  ["a bag", seq(), map([ping, 1])],
  ["a queue for each process", seq(seq(), seq()), seq(seq(), seq(ping))],
])("draws a message in %s as an arrow", (_, empty, full) => {
  const diagram = formatTrace(traceOf("network", [empty, full, empty], [1, 2]), { format: "mermaid" });
  expect(diagram).toContain("p1->>p2: [type |-#62; #34;ping#34;");
});

it.each([String.raw`[type |-> "ping"] \in msgs`, String.raw`\E m \in msgs : m.type = "ping"`])(
  "shows a message as received if the guard %s finds it",
  async (guard) => {
    const text = String.raw`---- MODULE Ping ----
VARIABLES msgs, seen
Send(p) == msgs' = {[type |-> "ping"]} /\ UNCHANGED seen
HasMail == ${guard}
Notice(p) == HasMail /\ seen' = TRUE /\ UNCHANGED msgs
Spec == msgs = {} /\ seen = FALSE /\ [][Send(1) \/ Notice(2)]_<<msgs, seen>>
Unseen == ~seen
====`;
    const config = { name: "Ping.cfg", text: "SPECIFICATION Spec INVARIANT Unseen" };
    const model = present(compileTla(text, { name: "Ping.tla", config }).model);
    expect(formatReport(await check(model))).toContain('receives [type |-> "ping"] from 1');
  },
);
