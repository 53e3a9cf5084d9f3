import { describe, expect, it } from "vitest";
import { prepareWalkers } from "../../src/check/agenda/walks.js";
import { finish } from "../../src/check/simulation/simulate.js";
import { seekEndlessRun } from "../../src/features/shared/endless-run.js";
import { modelOf } from "../support/spec.js";
import { test } from "./test-answer.js";

describe("a long random run", () => {
  const LOG = "var log: seq of bool = []  ";
  const isEndless = (text: string): Promise<boolean> =>
    finish(
      seekEndlessRun(
        prepareWalkers(modelOf(`spec S  var n: int = 0  ${text}`), { claims: [] }),
        { work: 800_000, vain: 800_000 },
        () => false,
      ),
    ).then((outlook) => outlook === "endless");

  it.each([
    "action Up { n += 1 }",
    "action Up(i in 1..2) { n += [3, 4][i] + sum([1]) }",
    "const Port = 8080  var port: int = Port  action Up { when port == Port  n += 100 }",
    "var up: bool = true  action Up { when up  n += 1 }  action Close { up := false }",
    "var odd: bool = false  action Up { n += 1  if n mod 3 == 0 { odd := not odd } }",
    "var m: int = 0  action Up { n += 1 }  action Follow { when m < n  m += 1 }",
    "var hash: 0..9 = 0  action Up { n += 1 }  action Mix { hash := (7 * hash + 1) mod 4000000000 mod 10 }",
    "action Up { n += 1 }  action Big { when n > 3000  skip }",
    "var turn: 0..2 = 0  action Up { turn := (turn + 1) mod 3  if turn == 0 { n -= 1 } }",
    "channel c of bool  action Send { send true to c }  action Hear { receive _ from c  n := 1 }",
    "var hash: 0..9 = 0  action Up { n += 1  hash := (n * 7919 + 4729) mod 10 }",
    `${LOG}action Up(v in 0..1) { n := (n * 31 + v) mod 97  log := append(log, true) }`,
    `${LOG}action Up(ms in {10, 9000}) { let timeout = 5000  when len(log) >= 0  log := append(log, ms > timeout) }`,
    `${LOG}action Up(amount in {100, 500}) { n += amount  log := append(log, n + amount > 1000) }`,
    `${LOG}action Up { when n == len(log)  n += 1 }  action Log { when len(log) < n  log := append(log, true) }`,
    "def Down(i: int): int = if i == 0 then n else Down(0)  action Up { n := Down(1) + 1 }",
  ])("shows that there is no end: %s", async (text) => {
    expect(await isEndless(text)).toBe(true);
  });

  it.each([
    "action Up { when n < 50000  n += 1 }",
    "action Up { when n < 60000000000  n += 10000 }",
    "const Block = 4096  action Up { when n div Block != 900  n += 1 }",
    "action Up { when n in 0..24 * 60 * 6  n += 1 }",
    "action Up { when n != 70 * 900  n += 1 }",
    "action Up { n := (n + 1) mod 600000 }",
    "action Up { n := min(n + 1, 600000) }",
    "action Up { n := (n + 1) mod (24 * 60 * 60) }",
    "action Up { n := (n + 10000) mod (1000 * 1000 * 1000 * 60) }",
    "def Hours(h) = h * 60 * 60  def Wrap(x, m) = x mod m  action Up { n := Wrap(n + 1, Hours(900)) }",
    "def Pow(e: int): int = if e == 0 then 1 else 2 * Pow(e - 1)  action Up { when Pow(25) - n > 0  n += 1 }",
    "const Day = {hours: 24 * 60 * 60000}  action Up { n := min(n + 1, Day.hours) }",
    "type Day = 0..24 * 60 * 60000  action Up { when n in Day  n += 1 }",
    "action Up { match n { 86400000: { n := 0 }, _: { n += 1 } } }",
    "var log: seq of bool = []  action Up { let day = 24 * 60 * 60  n := (n + 1) mod day  log := if n == 0 then [] else append(log, true) }",
    "var log: seq of bool = []  var most: 0..9999 = 9000  action Up { when len(log) < most  log := append(log, true) }",
    "var log: seq of bool = []  action Up { let next = n + 1  when next <= 70000  n := next  log := append(log, true) }",
    "var limit: int = 90 * 100  action Up { when n < limit  n += 1 }",
    "var fuel: 0..900000 = 900000  action Up { when fuel > 0  fuel -= 1  n += 9000 }",
    "var i: int = 0  var j: int = 0  action Up { when i < 900  n += 1  j := (j + 1) mod 900  if j == 0 { i += 1 } }",
    "action Up { n += 1 }  constraint Few: n < 60000",
    "channel c of bool  action Send { when n < 40  n += 1  send true to c }  action Hear { receive _ from c  n -= 1 }",
    `${LOG}action Up { when n < 1200 and n == len(log)  n += 1 }  action Log { when len(log) < n  log := append(log, true) }`,
    "var times: seq of int = []  action Up { when len(times) < 2500  n += 10  times := append(times, n) }",
    `${LOG}var most: 0..9999 = 2500  def Full(s, m) = len(s) >= m  action Up { when not Full(log, most)  log := append(log, true) }`,
    "action Up(day in {86400000}) { n := (n + 1000) mod day }",
    "action Up { let hours = 240  when n < hours * 3600  n += 1 }",
    "action Up { var day = 86400000  n := (n + 1000) mod day }",
    "action Up { n := if (n div 3600) mod 240 == 239 then 0 else n + 1 }",
    "channel c of int max 1  action Offer { send 86400000 to c }  action Up { receive day from c  n := (n + 1000) mod day }",
    "var hour: 0..23 = 0  action Up { n += 1  hour := n div 3600 }",
  ])("does not say so of a finite spec: %s", async (text) => {
    expect(await isEndless(text)).toBe(false);
  });
});

describe("a test with the searches for bugs", () => {
  /** Only a random run gets deep enough to break a claim. */
  const FLOOD = `spec Flood  channel link of 1..8, fifo  var age: 0..60 = 0
    action Send(m in 1..8) { send m to link  age := min(age + 1, 60) }
    invariant Young: age < 30  invariant Alive: age < 60\n`;

  it("finds each deep bug that the model expects", async () => {
    const { failures } = await test(`${FLOOD}model m { fails Young  fails Alive }`, { maySeekBugs: true });
    expect(failures).toEqual([]);
  });

  it("fails for a deep bug that the model rules out", async () => {
    const { failures } = await test(`${FLOOD}model m { holds Young }`, { maySeekBugs: true });
    expect(failures).toEqual([expect.stringContaining("it fails in 30 steps")]);
  });
});
