import { expect, it } from "vitest";
import { figureOf } from "../../../../src/check/report/titled-traces.js";
import { present } from "../../../../src/core/base/present.js";
import { check } from "../../../../src/features/assembly/check.js";
import { compile } from "../../../../src/index.js";
import { layOut } from "../../../../src/tools/pictures/space-time/layout.js";
import { storyOf } from "../../../../src/tools/pictures/space-time/space-time-svg.js";
import { causality } from "../../../../src/tools/stepping/causality/causality.js";
import { walker } from "../../stepping/diagram-lines.js";
import { textOfRow } from "./inspect-layout.js";

async function failureOf(text: string) {
  const model = present(compile(`spec Beats\n${text}`).model);
  return { model, figure: present(figureOf(await check(model, { engine: "reference" }))) };
}

const SINGLE = "channel c of bool\nprocess A { go: send true to c }\ninvariant I: A at go\n";
const KEYED = "channel c: 1..2 of bool\nprocess A(i in 1..2) { go: send true to c[i] }\ninvariant I: A(1) at go\n";

it.each([
  ["its only receiver", `${SINGLE}process B { go: receive m from c }`, "B"],
  ["the owner of its mailbox", `${KEYED}process B(i in 1..2) { go: receive m from c[i] }`, "B(1)"],
  ["a mailbox without an owner", `${KEYED}process B(i in 2..2) { go: receive m from c[i] }`, "c[1]"],
  ["a mailbox of several processes", `${SINGLE}process B(i in 1..2) { go: receive m from c }`, "c"],
  [
    "a mailbox that an action shares",
    `${SINGLE}process B { go: receive m from c }\naction D { receive m from c }`,
    "c",
  ],
])("a message that is never received points at %s", async (_, text, column) => {
  const { model, figure } = await failureOf(text);
  expect(causality(figure.trace, model).columns.slice(1)).toEqual([column]);
});

it("says that the witness of a claim is in the variable that it ranges over", async () => {
  const { model, figure } = await failureOf(`var held: set of 1..2 = {}
var paid: 1..2 -> bool = [o in 1..2: false]
action Hold { held := {1} }
invariant Paid: forall o in held: paid[o]`);
  const layout = layOut(storyOf(figure.trace, model, figure), { width: 1200, height: 100 });
  expect(textOfRow(layout, -1)).toContain("1 in held and paid[1] is false");
});

it.each([
  ["send true to link[a, b]", "link[a, b]"],
  ["send true to link[b, a]", "link[b, a]"],
  ["post(a, b)", "link[a, b]"],
])("the step that receives after `%s` stands at the other end of the link", (send, mailbox) => {
  const walk = walker(`spec Link  type Node = 1..2
channel link: (Node, Node) of bool max 1
channel back: (Node, Node) of bool max 1
def post(p: Node, q: Node) { send true to link[p, q] }
action Send(a in Node, b in Node) { ${send} }
action Deliver(a in Node, b in Node) { receive m from ${mailbox}  send m to back[b, a] }
action Hear(b in Node, a in Node) { receive _ from back[b, a] }`);
  expect(walk("Send(1, 2)", "Deliver", "Hear").actors).toEqual(["1", "2", "1"]);
});
