import { readFileSync } from "node:fs";
import { describe, expect, it } from "vitest";
import { figureOf } from "../../../../src/check/report/titled-traces.js";
import { present } from "../../../../src/core/base/present.js";
import type { Outline } from "../../../../src/core/contracts/outline.js";
import { check } from "../../../../src/features/assembly/check.js";
import { compileTla } from "../../../../src/features/assembly/tla/index.js";
import { compile, createStepper } from "../../../../src/index.js";
import { sceneOf, stageOf } from "../../../../src/tools/pictures/scene/scene.js";
import { causality } from "../../../../src/tools/stepping/causality/causality.js";
import { sceneOfFailure } from "./scenes.js";

function tla(text: string, config: string) {
  return compileTla(text, { name: `${text.split(" ")[2]}.tla`, config: { name: "M.cfg", text: config } });
}

/** Returns the columns of the first failure's diagram, and the cards and letters of its scene. */
async function castOf(compiled: { readonly model: Outline | undefined }) {
  const model = present(compiled.model);
  const figure = present(figureOf(await check(model, { engine: "reference" })));
  const scene = sceneOf(figure.trace, model, figure);
  return {
    columns: causality(figure.trace, model).columns,
    cards: scene?.cards.map(({ name }) => name),
    letters: scene?.letters.map(({ from, to }) => `${from}>${to}`),
  };
}

const TILL = `spec Till
type Party = shop | bank
type Msg = Charge | Paid
channel post: Party of Msg max 2, lossy, duplicating
var charged: 0..3 = 0
process Shop {
  ask:  send Charge to post[bank]
  wait: receive Paid from post[shop]
}
process Bank {
  var seen: bool = false
  serve: receive Charge from post[bank]
         if not seen { charged += 1  seen := true }
         send Paid to post[shop]
         goto serve
  on crash { seen := false  goto serve }
}
done when true
invariant Once: charged <= 1`;

const RPC = `spec Rpc
type Addr = Srv | Cli(id: 1..2)
type Msg = Get(from: 1..2) | Val(v: 0..3)
channel post: Addr of Msg max 2
var served: 0..3 = 0
process Client(i in 1..2) {
  ask: send Get(i) to post[Srv]
  wait: receive Val(v) from post[Cli(i)]
}
process Server {
  serve: receive Get(c) from post[Srv]
     served += 1
     send Val(served) to post[Cli(c)]
     goto serve
}
done when true
invariant None: served == 0`;

const BUS = `spec Bus
type Msg = Job(n: 1..2) | Done(to: 1..2)
channel net of Msg max 3
var late: bool = false
var busy: bool = false
process User(i in 1..2) {
  ask: send Job(i) to net
  wait: receive Done(t) from net  when t == i
}
process Worker {
  idle: either { late := true } or { skip }
  serve: receive Job(c) from net
     busy := true
     send Done(c) to net
     goto serve
}
done when true
invariant Idle: not busy`;

describe("a mailbox is no party, if its reader follows from", () => {
  it("a fixed key", async () => {
    const { columns, cards, letters } = await castOf(compile(TILL));
    expect([columns, cards]).toEqual([
      ["Shop", "Bank"],
      ["Shop", "Bank"],
    ]);
    expect(new Set(letters)).toEqual(new Set(["Shop>Bank", "Bank>Shop"]));
  });

  it("a key with the parameter of a process", async () => {
    const { columns, cards } = await castOf(compile(RPC));
    expect([columns, cards]).toEqual([
      ["Client(1)", "Server"],
      ["Client(1)", "Client(2)", "Server"],
    ]);
  });

  it("the kind and the address of the message", async () => {
    expect((await castOf(compile(BUS))).letters).toEqual(["User(1)>Worker", "Worker>User(1)"]);
  });
});

const RELAY = `---- MODULE Relay ----
EXTENDS Naturals, Sequences
Node == 1..3
Succ(n) == (n % 3) + 1
(* --algorithm Relay {
  variables box = [n \\in Node |-> IF n = 1 THEN <<"token">> ELSE <<>>], holds = [n \\in Node |-> FALSE];
  fair process (N \\in Node) {
    get: while (TRUE) {
      either { await box[self] # <<>>; box[self] := Tail(box[self]); holds[self] := TRUE }
      or { await self = 3 /\\ \\A n \\in Node : ~holds[n]; holds[self] := TRUE };
    pass: holds[self] := FALSE;
      await Len(box[Succ(self)]) < 2;
      box[Succ(self)] := Append(box[Succ(self)], "token")
    }
  }
} *)
OneHolder == \\A m, n \\in Node : holds[m] /\\ holds[n] => m = n
====`;

const ECHO = `---- MODULE Echo ----
EXTENDS Naturals, Sequences
(* --algorithm Echo {
 variables q = [p \\in 0..2 |-> <<>>], gaveUp = FALSE;
 process (Server = 0) variable m = 0; { s: while (TRUE) { await q[0] # <<>>; m := Head(q[0]).src; q[0] := Tail(q[0]) || q[m] := Append(q[m], [type |-> "pong", src |-> 0]) } }
 process (Client \\in 1..2) { a: either { gaveUp := TRUE } or { q[0] := Append(q[0], [type |-> "ping", src |-> self]);
   b: await q[self] # <<>>; q[self] := Tail(q[self]) } }
} *)
Patient == ~gaveUp
====`;

describe("a spec with messages has a scene", () => {
  it("with all cards, before any step", () => {
    const stepper = createStepper(present(compile(RPC).model));
    const scene = sceneOf(stepper.trace(present(stepper.initialStates()[0]), []), stepper.model);
    expect(scene?.cards.map(({ name }) => name)).toEqual(["Client(1)", "Client(2)", "Server"]);
  });

  it("if its counterexample touches no mailbox", async () => {
    const { cards, letters } = await castOf(tla(ECHO, "SPECIFICATION Spec INVARIANT Patient"));
    expect([cards, letters]).toEqual([["Server", "Client(1)", "Client(2)"], []]);
  });

  it("in which an initial message lies at its receiver", async () => {
    const { cards, letters } = await castOf(tla(RELAY, "SPECIFICATION Spec INVARIANT OneHolder"));
    expect([cards, letters]).toEqual([["N(1)", "N(2)", "N(3)"], ["N(1)>N(1)"]]);
  });

  it("in which the parties have the same places in each trace", async () => {
    const text = readFileSync(new URL("../../../../examples/clocks.steps", import.meta.url), "utf8");
    const stepper = createStepper(present(compile(text).model));
    const run = await stepper.follow({ lines: "Send(1, 2)\nReceive(2)\nSend(2, 3)" });
    if (run.kind === "invalid") throw new Error("no run");
    const repair = sceneOf(stepper.trace(present(run.start), run.steps), stepper.model);
    for (const scene of [await sceneOfFailure(compile(text, { model: "lazy" })), repair]) {
      const { cards } = stageOf(present(scene), { width: 960, height: 540 });
      expect(cards.map(({ x }) => Math.sign(x - 480))).toEqual([0, 1, -1]);
    }
  });
});

const OFFER = `---- MODULE Offer ----
EXTENDS FiniteSets, Naturals
CONSTANTS Buyer, Price
VARIABLES msgs, sold
Init == msgs = {} /\\ sold = FALSE
Offer(p) == msgs' = msgs \\cup {[type |-> "offer", price |-> p]} /\\ UNCHANGED sold
Take(b) == \\E m \\in msgs : m.type = "offer" /\\ msgs' = msgs \\cup {[type |-> "take", src |-> b]} /\\ UNCHANGED sold
Close == (\\A b \\in Buyer : [type |-> "take", src |-> b] \\in msgs) /\\ sold' = TRUE /\\ UNCHANGED msgs
Next == Close \\/ (\\E p \\in Price : Offer(p)) \\/ \\E b \\in Buyer : Take(b)
Unsold == ~sold
====`;

const BID = `spec Bid
type Buyer = b1 | b2
type Price = low | high
type Msg = Offer(price: Price) | Take(from: Buyer)
var msgs: set of Msg = {}
var sold: bool = false
action Name(p in Price) { msgs += {Offer(p)} }
action Accept(b in Buyer) { when exists p in Price: Offer(p) in msgs  msgs += {Take(b)} }
action Close { when forall b in Buyer: Take(b) in msgs  sold := true }
invariant Unsold: not sold`;

describe("a value that only travels in messages is no participant", () => {
  it("in TLA+", async () => {
    const config = "INIT Init NEXT Next CONSTANTS Buyer = {b1, b2} Price = {low, high} INVARIANT Unsold";
    const { columns, cards } = await castOf(tla(OFFER, config));
    expect(columns).toEqual(["b1", "b2", "system"]);
    expect(cards).toEqual(columns);
  });

  it("in .steps", async () => {
    const { columns, cards } = await castOf(compile(BID));
    expect(columns).toEqual(["Name", "b1", "b2", "Close"]);
    expect(cards).toEqual(columns);
  });
});

describe("a scene does not wait for states that the check has not expanded", () => {
  it.each([
    ["a wide choice in its last state", "wide: pick k in 1..30000000 { a := k }"],
    ["a wide choice further on", "near: skip  wide: pick k in 1..30000000 { a := k }"],
    ["a value that doubles beyond a constraint", "grow: while true { s := s ++ s ++ s }"],
  ])("with %s", async (_, rest) => {
    const text = `spec S
      var a: int = 0
      var s: seq of int = [1]
      process P(i in 1..2) { first: a := 1  ${rest} }
      constraint Short: len(s) < 4
      invariant Zero: a == 0`;
    expect((await castOf(compile(text))).cards).toEqual(["P(1)", "P(2)"]);
  });

  it("with messages that carry all that their sender knows", async () => {
    const text = `---- MODULE Gossip ----
EXTENDS Naturals, Sequences
VARIABLES know, msgs
P == {"a", "b"}
Init == know = [p \\in P |-> <<>>] /\\ msgs = {}
Send(p, q) == p # q /\\ msgs = {} /\\ msgs' = {[from |-> p, to |-> q, view |-> know]} /\\ UNCHANGED know
Learn(p) == \\E m \\in msgs : m.to = p /\\ msgs' = {} /\\ know' = [know EXCEPT ![p] = Append(@, m.view)]
Next == \\E p \\in P : Learn(p) \\/ \\E q \\in P : Send(p, q)
Ignorant == \\A p \\in P : know[p] = <<>>
====`;
    expect((await castOf(tla(text, "INIT Init NEXT Next INVARIANT Ignorant"))).cards).toHaveLength(2);
  });

  it("with a wide choice in TLA+", async () => {
    const text = `---- MODULE Wide ----
EXTENDS Naturals
VARIABLE x
Init == x = 0
Next == IF x < 3 THEN x' = x + 1 ELSE x' \\in 1..3000000
Zero == x = 0
====`;
    expect((await castOf(tla(text, "INIT Init NEXT Next INVARIANT Zero"))).cards).toBeUndefined();
  });
});
