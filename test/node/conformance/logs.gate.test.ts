import { describe, expect, it } from "vitest";
import { checkLog } from "../../../src/node/conformance/check-log.js";
import { modelOf } from "../../support/spec.js";
import { check, verdict } from "./support.js";

const bridge = modelOf(`spec Bridge
  var cars: 0..2 = 0
  var state: bool = false
  def full = cars == 2
  action Enter(e in 1..2) { when not full  cars := cars + 1 }
  action Leave { when cars > 0  cars := cars - 1 }
  constraint Few: cars < 1
  invariant Never: cars < 1`);

const enter = { action: "Enter", args: { e: 1 } };

describe("a log", () => {
  it.each<[object[], string]>([
    [[{ ...enter, state: { cars: 1 } }, { action: "Enter", args: [2] }, { state: { full: false } }], "matches"],
    [[{}, {}, {}, { action: null, args: null, state: null }], "matches"],
    [[{ state: { cars: 0 } }, { args: { e: 2 } }], "matches"],
    [[{ state: { cars: 1 } }, { state: { cars: 2 } }], "matches"],
    [[{ state: { cars: 2 } }], "fails 1"],
    [[{ action: "Leave" }], "fails 1"],
    [[{ action: "Enter", state: { cars: 0 } }], "fails 1"],
    [[{ action: "Enter", args: { e: 3 } }], "fails 1"],
    [[{ state: { cars: 99 } }], "fails 1"],
    [[enter, { state: { cars: 1 } }], "fails 2"],
    [[enter, enter, { args: { e: 1 } }], "fails 3"],
    [[{}, {}, { action: "Leave" }, { action: "Leave" }, { action: "Leave" }], "fails 5"],
  ])("%j %s", async (lines, expected) => {
    expect(await verdict(bridge, lines)).toBe(expected);
  });

  it.each([
    ["", "E0790"],
    ["\ufeff \r\n\r\n", "E0790"],
    ['{"vars": [], "states": []}', "E0790"],
    ["{}\n\n{", "E0791 line 3 of a.log: it is not JSON"],
    ["[{}]", "E0791 line 1 of a.log: it is not an object"],
    ['{"action": 1}', "E0791 line 1"],
    ['{"args": 1}', "E0791 line 1"],
    ['{"args": [1]}', "E0791 line 1"],
    ['{"state": []}', "E0791 line 1"],
    ['{"action": "Enter", "args": []}', "E0791 line 1 of a.log: `Enter` has 1 parameter"],
    ['{"action": "Enter", "args": {"e": "1"}}', "E0791 line 1 of a.log: in `e`"],
    ['{"action": "Enter", "args": {"e": 1.5}}', "E0791 line 1 of a.log: in `e`"],
    ['{"state": {"cars": {"#bigint": {"toString": 1}}}}', "E0791 line 1 of a.log: in `cars`"],
    [`{"state": {"cars": ${"[".repeat(9000)}${"]".repeat(9000)}}}`, "E0791 line 1 of a.log: it is nested too deeply"],
    ['{\n"vars": [],\n"states": [{} {}]}', "E0791 line 3"],
    ['{"vars": ["cars"], "states": [{}]}', "E0791 state 0 of a.log: it lacks `cars`"],
    ['{"states": [{"a::cars": 1, "b::cars": 0}]}', "E0791 state 0"],
    ['{}\r\n{"acton": "Leave"}', "E0792 line 2 of a.log: a line has no member `acton`"],
    ['{"action": "constructor"}', "E0792 line 1 of a.log: the spec has no action"],
    ['{"action": "Leave", "args": {"e": 1}}', "E0792 line 1 of a.log: `Leave` has no argument `e`"],
    ['{"state": {"__proto__": 1}}', "E0792 line 1"],
    ['{"state": {"cars + 1": 1}}', "E0792 line 1"],
    ['{"state": {"cars[1]": 1}}', "E0792 line 1"],
  ])("is refused: %#", async (text, start) => {
    expect((await verdict(bridge, text)).slice(0, start.length)).toBe(start);
  });

  it("has the same line numbers however it is saved and cut into chunks", async () => {
    const lines = ["", JSON.stringify(enter), "  ", "{}", '{"state": {"cars": 2}}', ""];
    const utf16 = (text: string) => Buffer.from(`\ufeff${text}`, "utf16le");
    for (const end of ["\n", "\r\n", "\r"]) {
      const text = lines.join(end);
      for (const bytes of [Buffer.from(text), Buffer.from(`\ufeff${text}`), utf16(text), utf16(text).swap16()]) {
        for (const chunks of [[bytes], Array.from(bytes, (byte) => Uint8Array.of(byte))])
          expect(await checkLog(bridge, { name: "a", chunks }, {})).toMatchObject({ line: 5, matched: 2 });
      }
    }
  });

  it("is read no further than the line that fails, and an endless line is refused", async () => {
    function* endless(text: string) {
      for (;;) yield Buffer.from(text);
    }
    const read = (text: string) => checkLog(bridge, { name: "a", chunks: endless(text) }, {});
    expect((await read('{"action": "Enter"}\n')).line).toBe(3);
    await expect(read("x".repeat(1 << 20))).rejects.toThrow("line 1 of a: it has more than 16,777,216 characters");
  });

  it("may have lines of exactly the greatest length, wherever its chunks end", async () => {
    const line = '{"action": "Enter"}'.padEnd(2 ** 24);
    const read = (...texts: string[]) =>
      checkLog(bridge, { name: "a", chunks: texts.map((text) => Buffer.from(text)) }, {});
    expect((await read(`${line}\n{"action": "Leave"}`)).matched).toBe(2);
    expect((await read(`${line}\r`, "\n")).matched).toBe(1);
    await expect(read(`\n${line} \n`)).rejects.toThrow("line 2 of a: it has more than 16,777,216 characters");
  });

  it("may lack a bounded number of steps, or repeat a state", async () => {
    const leave = { action: "Leave", state: { cars: 1 } };
    expect(await verdict(bridge, [leave], { unlogged: 1 })).toBe("fails 1");
    expect(await verdict(bridge, [leave], { unlogged: 2 })).toBe("matches");
    expect(await verdict(bridge, [leave], { unlogged: 2, unloggedActions: ["Leave"] })).toBe("fails 1");
    expect(await verdict(bridge, [leave], { unlogged: 2, unloggedActions: ["Go"] })).toMatch(/^E0792/);
    expect(await verdict(bridge, [enter, { state: { cars: 1 } }], { stuttering: true })).toBe("matches");
    expect(await verdict(bridge, [enter, { ...enter, state: { cars: 1 } }], { stuttering: true })).toBe("fails 2");
    expect(await verdict(bridge, [{}, {}], { maxStates: 1 })).toBe("undecided 2");
  });

  it("loses only the ignored names, also if a variable is called state", async () => {
    const line = (cars: number) => [{ time: 1, action: "Enter", state: { state: "x", "state[1]": 1, cars } }];
    expect(await verdict(bridge, line(1), { ignore: ["time", "state"] })).toBe("matches");
    expect(await verdict(bridge, line(2), { ignore: ["time", "state"] })).toBe("fails 1");
  });

  it("in ITF starts in an initial state, and has its actions checked", async () => {
    const some = { tag: "Some", value: { "#bigint": "1" } };
    const state = (cars: number, action: string) => ({
      "m::cars": { "#bigint": `${cars}` },
      "mbt::actionTaken": action,
      "mbt::nondetPicks": { e: some },
    });
    const itf = (...states: object[]) => verdict(bridge, JSON.stringify({ "#meta": {}, states }, undefined, 2));
    expect(await itf(state(0, "init"), state(1, "Enter"), state(0, "Leave"))).toBe("matches");
    expect(await itf(state(0, "init"), state(1, "Leave"))).toBe("fails 1");
    expect(await itf(state(1, "Enter"))).toBe("fails 0");
    expect(await itf(state(0, "init"), state(1, "step"))).toBe("matches");
  });

  it("fails with the steps that are allowed, and with the condition or error", async () => {
    const { allowed, report } = await check(bridge, [enter, enter, enter]);
    expect(allowed).toEqual([{ action: "Leave", args: {}, state: { cars: 1, state: false } }]);
    expect(report).toContain("Enter(1), line 5: when not full");
    const pay = modelOf("spec S  var last: 0..9 = 0  action Pay(n in 1..1000000000) { when n != 7  last := n }");
    const paying = (n: number) => check(pay, [{ action: "Pay", args: { n }, state: { last: 6 } }]);
    expect((await paying(5)).report).toMatch(/last +5 +6 +←/);
    expect((await paying(7)).report).toContain("when n != 7");
    expect((await paying(999_999_999)).report).toContain("Pay(999999999) ends in an error");
  });

  it("names what an action binds, before what its macros bind", async () => {
    const model = modelOf(`spec S  var n: 0..3 = 0
      def Bump(by: int) { let result = n + by  n := result }  action Get { Bump(1)  let result = n - 1 }`);
    expect(await verdict(model, [{ action: "Get", args: { result: 0 } }])).toBe("matches");
    expect(await verdict(model, [{ action: "Get", args: { result: 1 } }])).toBe("fails 1");
  });
});

describe("a value", () => {
  const model = modelOf(`spec Values
    type Light = red | green
    type Msg = Ask(at: int) | Ok
    type Server = symmetric 2
    var lights: set of Light = {red, green}
    var msgs: set of Msg = {Ok, Ask(3)}
    var row: seq of {from: 1..2, note: bool?} = [{from: 1, note: none}]
    var pair: (int, Light) = (1, red)
    var cost: 1..2 -> int = [1: 5, 2: 6]
    var held: Light -> int? = [red: 1, green: none]
    var byPair: (1..30, 1..30) -> int? = []
    var up: Server -> bool = [s in Server: true]
    channel bag: 1..1 of 1..2
    channel line of 1..2, fifo
    def isLit = red in lights
    init { byPair[1, 2] := 7  for n in 1..3 { send 2 - n mod 2 to bag[1]  send 2 - n mod 2 to line } }
    process P(i in 1..2) { var own: 0..1 = 1  a: when false }`);
  const table = `
    matches {"lights":["green","red"]}
    matches {"lights":{"#set":["red","green"]}}
    fails   {"lights":["red"]}
    fails   {"lights":["red","red"]}
    fails   {"lights":["red","green","red"]}
    E0791   {"lights":{}}
    E0791   {"lights":"red"}
    E0792   {"lights":["red","blue"]}
    matches {"msgs":["Ok",{"tag":"Ask","value":{"at":3}}]}
    matches {"msgs":["Ok",{"tag":"Ask","value":3}]}
    matches {"msgs":[{"tag":"Ask","value":{"at":3}},{"tag":"Ok","value":{"#tup":[]}}]}
    fails   {"msgs":[{"tag":"Ask","value":{"at":3}},{"tag":"Ask","value":{"at":3}}]}
    fails   {"msgs":["Ok",{"tag":"Ask","value":{"at":4}}]}
    E0791   {"msgs":["Ok","Ask"]}
    matches {"row":[{"from":1}]}
    matches {"row":[{"note":null,"from":1}]}
    fails   {"row":[]}
    fails   {"row":[{"from":1,"note":false}]}
    E0791   {"row":[{"note":null}]}
    E0791   {"row":{"1":{"from":1}}}
    E0792   {"row":[{"from":1,"to":2}]}
    matches {"pair":[1,"red"]}
    matches {"pair":{"#tup":[{"#bigint":"1"},"red"]}}
    fails   {"pair":[1,"green"]}
    E0791   {"pair":[1]}
    E0791   {"pair":["red",1]}
    matches {"cost":[5,6]}
    matches {"cost":{"1":5,"2":6}}
    matches {"cost":[[2,6],[1,5]]}
    matches {"cost":{"#map":[[1,5],[2,6]]}}
    fails   {"cost":[6,5]}
    fails   {"cost":{"1":5}}
    fails   {"cost":{"1":5,"2":6,"3":7}}
    fails   {"cost":[[1,5],[1,5],[2,6]]}
    fails   {"cost":[[1,9],[1,5],[2,6]]}
    E0791   {"cost":5}
    matches {"held":{"red":1}}
    matches {"held":{"red":{"tag":"Some","value":1},"green":{"tag":"None"}}}
    fails   {"held":{}}
    fails   {"held":{"red":1,"green":0}}
    E0792   {"held":{"red":1,"blue":null}}
    matches {"byPair":[[[1,2],7]]}
    matches {"byPair":[[[3,3],null],[[1,2],7]]}
    fails   {"byPair":[]}
    fails   {"byPair":[[[2,1],7]]}
    fails   {"byPair":[[[1,2],7],[[1,3],7]]}
    E0791   {"byPair":{"1,2":7}}
    matches {"up":{"Server#1":true,"Server#2":true}}
    fails   {"up":{"Server#1":true}}
    E0792   {"up":{"s1":true}}
    matches {"bag[1]":[2,1,1]}
    matches {"bag[1]":[1,2,1]}
    fails   {"bag[1]":[2,2,1]}
    fails   {"bag[1]":[1,2]}
    matches {"bag":[[2,1,1]]}
    fails   {"bag":[[2,1,2]]}
    matches {"line":[1,2,1]}
    fails   {"line":[1,1,2]}
    E0792   {"bag[1][1]":1}
    E0791   {"held":{"red":1,"green":{"tag":"None","value":3}}}
    matches {"isLit":true}
    fails   {"isLit":false}
    E0791   {"isLit":1}
    matches {"pair[2]":"red"}
    fails   {"pair[2]":"green"}
    E0791   {"pair[2]":1}
    matches {"cost[2]":6}
    fails   {"cost[2]":5}
    E0791   {"cost[2]":null}
    matches {"row[1].from":1}
    fails   {"row[1].from":2}
    fails   {"row[2].note":null}
    matches {"byPair[(1, 2)]":7}
    fails   {"byPair[(1, 2)]":null}
    matches {"byPair[2,1]":null}
    fails   {"byPair[2,1]":7}
    E0792   {"byPair[01, 2]":null}
    E0792   {"cost[3]":null}
    matches {"P(2).at":"a"}
    fails   {"P(2).at":"done"}
    E0792   {"P(2).at":"b"}
    matches {"P(1).own":1}
    fails   {"P(1).own":0}
    matches {"P.own":[1,1]}
    fails   {"P.own":[1]}`;

  it.each(table.trim().split(/\n */))("%s", async (row) => {
    const [expected, state] = [row.slice(0, 8).trim(), row.slice(8)];
    expect((await verdict(model, `{"state": ${state}}`)).split(" ")[0]).toBe(expected);
  });
});
