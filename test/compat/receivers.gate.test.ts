import { expect, it } from "vitest";
import { compile } from "../../src/index.js";

it("`Model.receivers` has one reader for each action or label, with its variables", () => {
  const { model } = compile(`spec S
var n: 0..9 = 0
channel post of 0..1 max 2
action Put { send 0 to post }
action Two { receive a from post  receive b from post  n := a + b }
process P { take: receive c from post  n := c }`);
  const readers = [
    { lane: "Two", variables: ["n"] },
    { lane: "P", variables: ["n"] },
  ];
  expect(model?.receivers).toEqual([{ channel: "post", process: "Two", isByKey: false, readers }]);
});

it("`Model.receivers` keeps its readers if an action is narrated as a process", () => {
  const { model } = compile(`spec S
channel post of bool
process P { take: receive _ from post }
action Take { receive _ from post }
narration { Take by "P" }`);
  const readers = [{ lane: "P" }, { lane: "P", variables: [] }];
  expect(model?.receivers).toEqual([{ channel: "post", process: "P", isByKey: false, readers }]);
});
