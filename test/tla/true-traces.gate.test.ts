import { describe, expect, it } from "vitest";
import { present } from "../../src/core/base/present.js";
import { compileTla } from "../../src/features/assembly/tla/index.js";
import { causality, check, compile, formatReport } from "../../src/index.js";
import { arrowsOf } from "../tools/stepping/diagram-lines.js";

/* What the trace of a module says about messages and participants, and what it leaves to `--full`. */

async function fail(body: string, settings = "") {
  const text = `---- MODULE M ----\nEXTENDS Naturals, Sequences, FiniteSets, TLC\n${body}\n====`;
  const config = { name: "M.cfg", text: `INIT Init NEXT Next INVARIANT Inv CHECK_DEADLOCK FALSE ${settings}` };
  const { model, diagnostics } = compileTla(text, { name: "M.tla", config });
  expect(diagnostics.filter(({ code }) => code.startsWith("E"))).toEqual([]);
  const result = await check(present(model), { engine: "reference" });
  const causal = causality(present(result.claims.find(({ trace }) => trace)?.trace), present(model));
  const format = (options: Parameters<typeof formatReport>[1] = {}) => formatReport(result, { model, ...options });
  const trace = (options = {}) => present(/^ {2}0 .*?(?=\n\n)/ms.exec(format(options))?.[0]);
  const views = (["text", "mermaid", "svg"] as const).map((name) => format({ format: name })).join("\n");
  return { format, trace, views, columns: causal.columns, arrows: arrowsOf(causal), diagnostics };
}

describe("a message that moves", () => {
  const moving = (flush: string, claim = "got = 0") =>
    fail(String.raw`VARIABLES outbox, wire, got
Ping == [type |-> "ping", from |-> 1, to |-> 2]
Init == outbox = {} /\ wire = {} /\ got = 0
Write(n) == outbox' = {Ping} /\ UNCHANGED <<wire, got>>
Carry == outbox # {} /\ outbox' = {} /\ wire' = outbox /\ UNCHANGED got
Flush(n) == Carry
NetworkFault == Carry
Pass == \E m \in outbox : Carry
Wrap(n) == \E m \in outbox : outbox' = {} /\ wire' = {[type |-> "frame", to |-> 2, body |-> m]} /\ UNCHANGED got
Stamp(n) == \E m \in outbox : outbox' = {} /\ wire' = {m @@ [seq |-> 1]} /\ UNCHANGED got
Read(n) == \E m \in wire : m.to = n /\ wire' = wire \ {m} /\ got' = 1 /\ UNCHANGED outbox
Next == Write(1) \/ ${flush} \/ Read(2)
Inv == ${claim}`);

  it.each(["Flush(1)", "Flush(3)", "NetworkFault", "Pass"])("by %s keeps its sender", async (flush) => {
    const { trace, arrows, views } = await moving(flush);
    expect(trace()).toContain('moves [type |-> "ping", from |-> 1, to |-> 2] from outbox to wire');
    expect(arrows).toEqual(['received 0→2 1→2: "ping"']);
    expect(views).not.toMatch(/loses|in transit/);
  });

  it.each(["Flush(1)", "NetworkFault", "Pass", "Wrap(1)", "Stamp(1)"])(
    "by %s is a plain change if nobody takes it",
    async (flush) => {
      const { trace, views } = await moving(flush, "wire = {}");
      expect(trace()).toContain("outbox := {}");
      expect(views).not.toMatch(/loses|receives|in transit/);
    },
  );

  it.each(["Wrap(1)", "Stamp(1)"])("is not lost if %s changes it", async (flush) => {
    const { trace, arrows } = await moving(flush);
    expect(trace()).toContain("outbox := {}");
    expect(arrows).toEqual([expect.stringMatching(/^received 1→2 1→2/)]);
  });
});

it("a node that keeps a message has received it once, and an array of flags holds no messages", async () => {
  const { arrows, columns } = await fail(String.raw`VARIABLES msgs, heard, sent, view
Init == msgs = {} /\ heard = <<{}, {}>> /\ sent = <<FALSE, FALSE>> /\ view = 0
Ask(n) == /\ msgs' = {[type |-> "ask", from |-> n, to |-> 2]} /\ sent' = [sent EXCEPT ![n] = TRUE]
          /\ UNCHANGED <<heard, view>>
Hear == \E m \in msgs, n \in 1..2 : /\ m.to = n /\ msgs' = {} /\ heard' = [heard EXCEPT ![n] = {m}]
                                    /\ UNCHANGED <<sent, view>>
HandleTimer(n) == /\ heard[n] # {} /\ heard' = [heard EXCEPT ![n] = {}] /\ sent' = <<FALSE, FALSE>>
                  /\ view' = 1 /\ UNCHANGED msgs
Next == Ask(1) \/ Hear \/ HandleTimer(2)
Inv == view = 0`);
  expect([columns, arrows]).toEqual([["1", "2"], ['received 0→1 1→2: "ask"']]);
});

describe("the votes that enable a step", () => {
  const voting = (condition: string) =>
    fail(String.raw`VARIABLES msgs, done
Init == msgs = {} /\ done = FALSE
Of(n) == [type |-> "vote", from |-> n]
Votes == {m \in msgs : m.type = "vote"}
Vote(n) == msgs' = msgs \cup {Of(n)} /\ UNCHANGED done
Decide(p) == (${condition}) /\ done' = TRUE /\ UNCHANGED msgs
Next == (\E n \in 2..3 : Vote(n)) \/ Decide(1)
Inv == ~done`);

  it.each([
    String.raw`Cardinality({n \in 1..3 : Cardinality({m \in msgs : m.from = n}) # 0}) >= 2`,
    String.raw`Cardinality({n \in 1..3 : Of(n) \in msgs}) * 2 > 3`,
    String.raw`Cardinality({m \in Votes : m.from > 1}) >= 2`,
    String.raw`{2, 3} \subseteq {m.from : m \in Votes}`,
    String.raw`{Of(2), Of(3)} \subseteq msgs`,
    String.raw`\A n \in 1..3 : n > 1 => Of(n) \in msgs`,
  ])("are received: %s", async (condition) => {
    const { arrows } = await voting(condition);
    expect(arrows).toEqual(['received 0→2 2→1: "vote"', 'received 1→2 3→1: "vote"']);
  });

  it.each(["Cardinality(msgs) = 2", String.raw`~\E n \in 2..3 : Of(n) \notin msgs`])(
    "are not in transit if it is unknown which they are: %s",
    async (condition) => {
      const { views, arrows } = await voting(condition);
      expect(views).not.toContain("in transit");
      expect(arrows.filter((arrow) => arrow.startsWith("in transit"))).toEqual([]);
    },
  );
});

it("neither a key nor the name of an action is a participant", async () => {
  const { columns, views } = await fail(
    String.raw`CONSTANTS c1, c2, a, b
VARIABLES msgs, lock, stage
Init == msgs = {} /\ lock = [x \in {a, b} |-> 0] /\ stage = [c \in {c1, c2} |-> 0]
Request(c) == /\ msgs' = msgs \cup {[type |-> "lock", primary |-> a]} /\ stage' = [stage EXCEPT ![c] = 1]
              /\ UNCHANGED lock
Lock == \E m \in msgs : /\ lock' = [lock EXCEPT ![m.primary] = 1] /\ UNCHANGED stage
                        /\ msgs' = msgs \cup {[type |-> "commit", primary |-> a]}
Commit == \E m \in msgs, c \in {c2} : /\ m.type = "commit" /\ lock' = [lock EXCEPT ![m.primary] = 2]
                                      /\ stage' = [stage EXCEPT ![c] = 2] /\ UNCHANGED msgs
Expire(k) == lock[k] = 2 /\ lock' = [lock EXCEPT ![k] = 3] /\ UNCHANGED <<msgs, stage>>
Next == Request(c1) \/ Lock \/ Commit \/ Expire(a)
Inv == lock[a] < 3`,
    "CONSTANTS c1 = c1 c2 = c2 a = a b = b",
  );
  expect(columns).toEqual(["c1", "system"]);
  expect(views).not.toMatch(/from (a|Lock)\b/);
});

describe("a trace with chosen values", () => {
  const COUNTER = String.raw`VARIABLES x, y
Init == x = 0 /\ y = 5
Next == x' = x + 1 /\ y' = y + x
Inv == x < 2
Brief == [x |-> x, twice |-> 2 * x]
Partial == [ratio |-> 4 \div (IF x = 1 THEN 0 ELSE 2)]`;

  it("has only the fields of an alias, also in a table", async () => {
    const { trace, format } = await fail(COUNTER, "ALIAS Brief");
    expect(trace().split(/\s*\n\s*/)).toEqual([
      "  0  initial state",
      "x = 0; twice = 0",
      "1  Next",
      "x: 0 → 1; twice: 0 → 2",
      "2  Next",
      "x: 1 → 2; twice: 2 → 4",
    ]);
    expect(format({ format: "csv" })).toMatch(/^state,step,x,twice,note/);
    expect(trace({ full: true })).toMatch(/x = 0\s+y = 5\s+show twice = 0/);
  });

  it("has the variables where the alias fails", async () => {
    expect((await fail(COUNTER, "ALIAS Partial")).trace()).toMatch(
      /ratio = 2\n.*Partial = \?.*x = 1; y = 5\n.*ratio = 2$/s,
    );
  });

  it.each(["", "ALIAS Brief"])("has only its columns: %s", async (settings) => {
    const { trace } = await fail(COUNTER, settings);
    expect(trace({ columns: ["y", "x > 0"] }).split(/\s*\n\s*/)).toEqual([
      "  0  initial state",
      "y = 5; x > 0 = FALSE",
      "1  Next",
      "x > 0: FALSE → TRUE",
      "2  Next",
      "y: 5 → 6",
    ]);
  });
});

describe("a large initial state", () => {
  const large = (claim: string) =>
    fail(String.raw`VARIABLES box, seen, spare, n
Row(a) == [j \in 1..70 |-> a * j]
Init == /\ box = [files |-> [i \in 1..9 |-> Row(i \div 5)], count |-> 13]
        /\ seen = [i \in 0..99 |-> i = 3] /\ spare = Row(7) /\ n = 0
Next == seen[3] /\ n' = 1 /\ UNCHANGED <<box, seen, spare>>
Sum(b) == b.files[2][1]
Inv == ${claim}`);

  it("has equal entries once, and names what nothing reads", async () => {
    const { trace } = await large("n < 1 /\\ box.count = 13");
    expect(
      trace()
        .split(/\s*\n\s*/)
        .slice(0, 2),
    ).toEqual([
      String.raw`  0  initial state: box.count = 13; seen = (3 :> TRUE @@ [i \in 0..99 |-> FALSE]); n = 0`,
      "--full also shows box.files and spare",
    ]);
    expect(trace({ full: true })).toContain("spare = <<7, 14");
  });

  it("keeps what the claim reads after its false part, and through a parameter", async () => {
    const { trace } = await large("n < 1 /\\ Sum(box) < spare[n + 1]");
    expect(trace()).toContain(String.raw`box.files[i \in 1..4] = [j \in 1..70 |-> 0]`);
    expect(trace()).toContain(String.raw`box.files[i \in 5..9] = <<1, 2, 3,`);
    expect(trace()).toContain("spare = <<7, 14");
    expect(trace()).not.toContain("--full");
  });

  it("is also shortened in `.steps`", async () => {
    const { model } = compile(`spec Large
var spare: 1..99 -> 0..99 = [i in 1..99: i]
var box: {cells: 1..99 -> bool, n: 0..1} = {cells: [_: false], n: 0}
action Go { box.n := 1 }
invariant Inv: box.n == 0`);
    const text = formatReport(await check(present(model), { engine: "reference" }));
    expect(text).toMatch(/box = \{cells: \[_: false\], n: 0\}\s+--full also shows spare\n/);
  });
});

it("a long trace with messages has every step and change, and leaves the reads to `--full`", async () => {
  const { trace } = await fail(String.raw`VARIABLES msgs, n, step
Init == msgs = {} /\ n = 0 /\ step = 1
Send(p) == msgs = {} /\ msgs' = {[type |-> "tick", from |-> p, to |-> 2]} /\ UNCHANGED <<n, step>>
Take(p) == \E m \in msgs : msgs' = {} /\ n' = n + step /\ UNCHANGED step
Next == Send(1) \/ Take(2)
Inv == n < 9`);
  expect([/Send\(1\)/g, /receives/g, /n: \d → \d/g].map((each) => trace().match(each)?.length)).toEqual([9, 9, 9]);
  expect(trace()).not.toContain("reads");
  expect(trace({ full: true })).toContain("reads step = 1");
});

it("the idle names of a configuration share a warning", async () => {
  const { diagnostics } = await fail(
    "VARIABLE x\nInit == x = 0\nNext == x' = 1\nInv == x = 0",
    "CONSTANTS s1 = 1 s2 = 2",
  );
  expect(diagnostics.map(({ message }) => message)).toEqual(["`M` has no constant or definition `s1` or `s2`"]);
});
