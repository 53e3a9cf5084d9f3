import { describe, expect, it } from "vitest";
import { present } from "../../../../src/core/base/present.js";
import { compileTla } from "../../../../src/features/assembly/tla/index.js";
import { distance, grow, overlaps } from "../../../../src/tools/pictures/geometry.js";
import { placeLetters } from "../../../../src/tools/pictures/scene/roads.js";
import { drawScene, formatSceneSvg, type Scene, stageOf } from "../../../../src/tools/pictures/scene/scene.js";
import { PALETTE } from "../../../../src/tools/pictures/svg-file.js";
import { sceneOfFailure, sceneOfSteps } from "./scenes.js";

const lettersOf = ({ letters }: Scene) =>
  letters.map(({ kind, from, to, label, start, end }) => `${kind} ${from}>${to} ${label} ${start}-${end ?? ""}`);
const cardsOf = ({ frames }: Scene) =>
  present(frames.at(-1)).cards.map(({ title, rows }) => [title, ...rows.map(({ name, text }) => `${name} ${text}`)]);

const post = (channel: string, claim: string, more = "") => `
type P = Anna | John | Zoe
type M = Hello | Bye
var got: P -> 0..2 = [_: 0]
var sent: bool = false
channel mail: P of M${channel}
action Write(p in {Anna}) { when not sent  sent := true  send Hello to mail[John] }
action Read(p in P) { receive m from mail[p]  when got[p] < 2  got[p] += 1 }
done when true
invariant Claim: ${claim}
${more}`;

describe("a scene", () => {
  it("has a card for an idle peer, and is plain data", async () => {
    const scene = await sceneOfSteps(post("", "forall p in P: got[p] == 0"));
    expect(cardsOf(scene)).toEqual([
      ["Anna", "got 0"],
      ["John", "got 1"],
      ["Zoe", "got 0"],
    ]);
    expect(scene.cards.filter(({ isFault }) => isFault).map(({ name }) => name)).toEqual(["John"]);
    expect(structuredClone(scene)).toEqual(scene);
  });

  it("moves a message towards its receiver, under one identity", async () => {
    const stage = stageOf(await sceneOfSteps(post("", "got[John] == 0")), { width: 960, height: 540 });
    const [before, sent, received] = [0, 1, 2].map((at) => drawScene(stage, at, PALETTE).messages[0]);
    expect(before).toBeUndefined();
    expect(received?.id).toBe(present(sent).id);
    const john = present(stage.cards[1]);
    expect(distance(present(received).at, john)).toBeLessThan(distance(present(sent).at, john));
  });

  it("shows one copy of a duplicated message at a time", async () => {
    expect(lettersOf(await sceneOfSteps(post(", duplicating", "got[John] < 2")))).toEqual([
      "message Anna>John Hello 1-2",
      "message Anna>John Hello 2-3",
    ]);
    const kept = await sceneOfSteps(post(", duplicating", "got[John] == 0 or mail[John] == []"));
    expect(lettersOf(kept)).toEqual(["message Anna>John Hello 1-2", "message Anna>John Hello 2-"]);
  });

  it("writes a number of messages so that it is no message", async () => {
    // The road has to pass the middle of the stage.
    const text = post("", "not sent").replace("Anna | John | Zoe", "Zoe | John | Anna");
    const stage = stageOf(await sceneOfSteps(text), { width: 960, height: 540 });
    const roomy = [...Array(60).keys()].map((width) => ({ ...stage, area: { ...stage.area, width } }));
    const tightest = present(roomy.find((each) => placeLetters(each, 1).placed.length > 0));
    expect(placeLetters(tightest, 1).placed.map(({ label }) => label)).toEqual(["1×"]);
  });

  it("says that a message is lost", async () => {
    const scene = await sceneOfSteps(post(", lossy", "sent => mail[John] != [] or got[John] > 0"));
    expect(scene.frames.at(-1)?.caption).toBe("The message from Anna to John is lost");
    expect(formatSceneSvg(scene)).toContain(">lost: Hello<");
  });

  it("keeps the steps of a loop apart from the arrows between labels, from its last state on", async () => {
    const scene = await sceneOfSteps(`
      channel mail of bool max 1, lossy
      fair process Client { ask: while true { send true to mail } }
      fair process Server { wait: receive _ from mail }
      property Claim: eventually mail == [false]`);
    expect(scene.ending.steps).toBe("Repeats forever: Client: ask → ask; The message from Client to Server is lost");
    const hasVerdict = scene.frames.map((_, at) => formatSceneSvg(scene, at).includes("is violated"));
    expect(hasVerdict).toEqual([false, true, true]);
  });

  it("keeps markup as text", async () => {
    const narration = `narration { Read says "<script>a & b</script>" by "<b>{p}</b>" }
      show word(p in P) says "<img src=x>" if got[p] > 0`;
    const svg = formatSceneSvg(await sceneOfSteps(post("", "got[John] == 0", narration)));
    for (const text of ["&#60;script&#62;a &#38; b", "&#60;b&#62;John", "&#60;img src=x&#62;"])
      expect(svg).toContain(text);
    expect(new Set(svg.match(/(?<=<)\w+/g))).toEqual(new Set(["svg", "title", "rect", "g", "text", "tspan", "path"]));
  });

  it("draws a read in a spec with messages", async () => {
    const peek = "var seen: P -> 0..2 = [_: 0]\naction Peek(p in {Zoe}) { seen[p] := got[John] }";
    expect(lettersOf(await sceneOfSteps(post("", "seen[Zoe] == 0", peek)))).toContain(
      "read John>Zoe got[John] = 1 3-3",
    );
  });

  it("draws no read beside the message that a step receives", async () => {
    const look = `var stamp: P -> 0..2 = [_: 1]
      action Look(p in {John}) { receive Hello from mail[p]  stamp[p] := stamp[Anna] + 1 }`;
    const scene = await sceneOfSteps(post("", "stamp[John] == 1", look));
    expect(lettersOf(scene)).toEqual(["message Anna>John Hello 1-2"]);
  });

  it("says in full what each of three waits for", async () => {
    const scene = await sceneOfSteps(`
      type M = Request(source: 1..3) | Grant
      channel box: 1..3 of M
      process Node(i in 1..3) {
        ask: send Request(i) to box[i mod 3 + 1]
        wait: receive Grant from box[i]
      }`);
    const svg = formatSceneSvg(scene);
    expect(svg).toContain("[Request(2)]");
    expect(svg).not.toContain("…");
  });

  it("gives each process of PlusCal its label", async () => {
    const text = `---- MODULE M ----
EXTENDS Naturals, Sequences
(* --algorithm M
variables q = [p \\in 0..2 |-> <<>>];
process Server = 0
begin Serve: await q[0] # <<>>; q[0] := Tail(q[0]);
end process;
process Client \\in 1..2
begin Ask: q[0] := Append(q[0], [from |-> self, type |-> "hi"]);
end process;
end algorithm *)
Claim == pc[0] # "Done"
====`;
    const config = { name: "M.cfg", text: "SPECIFICATION Spec INVARIANT Claim" };
    const scene = present(await sceneOfFailure(compileTla(text, { name: "M.tla", config })));
    expect(cardsOf(scene)).toContainEqual(["Server", "at Done"]);
    expect(cardsOf(scene)).toContainEqual(["Client(1)", "at Done"]);
    expect(scene.frames[0]?.shared).toEqual([]);
  });

  it("sends a message that names no receiver to nobody, and not back to its sender", async () => {
    const text = `---- MODULE M ----
VARIABLES seen, msgs
Init == seen = [n \\in {"a", "b"} |-> FALSE] /\\ msgs = {}
Ask(n) == n = "a" /\\ msgs' = msgs \\cup {[type |-> "ask"]} /\\ UNCHANGED seen
Reply(n) == \\E m \\in msgs : /\\ m.type = "ask" /\\ seen' = [seen EXCEPT ![n] = TRUE]
                            /\\ msgs' = msgs \\cup {[type |-> "reply"]}
Next == \\E n \\in {"a", "b"} : Ask(n) \\/ Reply(n)
Claim == ~seen["b"]
====`;
    const config = { name: "M.cfg", text: "INIT Init NEXT Next INVARIANT Claim" };
    const scene = present(await sceneOfFailure(compileTla(text, { name: "M.tla", config })));
    expect(lettersOf(scene)).toEqual(['message "a">"b" "ask" 1-2', 'message "b"> "reply" (to anyone) 2-']);
    const { roads, cards } = stageOf(scene, { width: 960, height: 540 });
    const tip = present([...roads.values()].at(-1)?.[0]?.at(-1));
    expect(cards.filter((card) => overlaps(grow(card, 60), { ...tip, width: 1, height: 1 }))).toEqual([]);
  });

  it("draws a telling that changes nothing", async () => {
    const scene = await sceneOfSteps(`
      var knows: 1..2 -> bool = [_: true]
      var told: bool = false
      action Tell(p in 1..2, q in 1..2) { when p != q and knows[p]  knows[q] := true  told := true }
      invariant Claim: not told`);
    expect(lettersOf(scene)).toEqual(["telling 1>2 knows := true 1-1"]);
  });

  it("draws no telling for a vote on another's table", async () => {
    const scene = await sceneOfSteps(`
      var box: 1..2 -> set of int = [_: {}]
      var count: 1..2 -> int = [_: 0]
      action Tell(p in 1..2) { when count[p] == 0  box[3 - p] := {7} }
      action Vote(p in 1..2) { when count[p] == 0  count[3 - p] := size(box[3 - p])  box[3 - p] := {} }
      invariant Claim: count[2] == 0`);
    expect(lettersOf(scene)).toEqual(["telling 1>2 box := {7} 1-1"]);
  });

  it("takes no keys of a table for actors in TLA+", async () => {
    const text = `---- MODULE M ----
EXTENDS Naturals
VARIABLES state, price, msgs
Init == state = [n \\in 1..2 |-> 0] /\\ price = [k \\in 1..5 |-> 0] /\\ msgs = {}
Send(n) == /\\ state[n] = 0 /\\ price[n] + price[3] + price[4] + price[5] = 0 /\\ UNCHANGED price
           /\\ state' = [state EXCEPT ![n] = 1] /\\ msgs' = msgs \\cup {[from |-> n, to |-> 3 - n, type |-> "hi"]}
Get(n) == \\E m \\in msgs : /\\ m.to = n /\\ msgs' = msgs \\ {m}
                          /\\ state' = [state EXCEPT ![n] = 2] /\\ UNCHANGED price
Next == \\E n \\in 1..2 : Send(n) \\/ Get(n)
Claim == state[2] # 2
====`;
    const scene = present(
      await sceneOfFailure(
        compileTla(text, { name: "M.tla", config: { name: "M.cfg", text: "INIT Init NEXT Next INVARIANT Claim" } }),
      ),
    );
    expect(cardsOf(scene)).toEqual([
      ["1", "state 1"],
      ["2", "state 2"],
    ]);
    expect(scene.frames[0]?.shared.map(({ name }) => name)).toEqual(["price"]);
  });
});
