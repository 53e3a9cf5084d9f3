import { describe, expect, it } from "vitest";
import { simulate } from "../../src/check/simulation/simulate.js";
import { check } from "../../src/features/assembly/check.js";
import { folderWith } from "../cli/specs.js";
import { everystep, needs } from "../support/command.js";
import { modelOf, statuses } from "../tla/packed/modules.js";

const COUNTER = "VARIABLE x Init == x = 0 Next == x' = 1 - x\n";
const recursion = (body: string, call: string) => `RECURSIVE F(_) F(n) == ${body} Inv == ${call} > 0`;
const DEEP = recursion("IF n = 0 THEN 1 ELSE 1 + F(n - 1)", "F(x + 100000)");
const ENDLESS = recursion("IF n = 0 THEN 1 ELSE 1 + F(n - 2)", "F(x + 5)");
const HUGE = "Cardinality(Permutations(1..(x + 12))) > 0";

describe("a limit of Everystep is no error of a TLA+ spec", () => {
  it.each([
    ["a recursion that counts down", DEEP],
    ["one that counts up", recursion("LET m == n + 1 IN IF m > 100000 THEN 1 ELSE 1 + F(m)", "F(x)")],
    ["one whose guard is an operand", recursion("1 + IF n = 0 THEN 0 ELSE F(n - 1)", "F(x + 100000)")],
    ["one that ends at a multiple", recursion("IF n % 20000 = 0 THEN 1 ELSE 1 + F(n + 1)", "F(x + 1)")],
    ["one that turns round", recursion("IF n = 0 THEN 1 ELSE 1 + F(IF n < 15000 THEN n + 1 ELSE 0)", "F(x + 1)")],
    ["a recursive function", "f[n \\in Nat] == IF n = 0 THEN x ELSE f[n - 1] Inv == f[100000] >= 0"],
    ["a large set", `Inv == ${HUGE}`],
    ["a long sequence", "Inv == Len([n \\in 1..99999999 |-> x]) > 0"],
  ])("%s leaves its claim undecided", async (_, claim) => {
    const model = modelOf(`${COUNTER + claim} Small == x < 2`, "INVARIANT Inv Small");
    const result = await check(model, { continue: true });
    expect(result).toMatchObject({ status: "incomplete", faults: [], gaps: [{ code: "limit", claims: ["Inv"] }] });
    expect(statuses(result)).toEqual({ deadlock: "holds", Inv: "undecided", Small: "holds" });
  });

  it.each([
    ["an endless recursion", ENDLESS],
    ["one without a guard", recursion("1 + F(n - 1)", "F(x + 1000000)")],
    ["one in a circle", recursion("IF n = 7 THEN 1 ELSE 1 + F((n + 1) % 5)", "F(x)")],
    ["one that skips each multiple", recursion("IF n % 6 = 0 THEN 1 ELSE 1 + F(n + 2)", "F(2 * x + 1)")],
    ["one that gets stuck near its end", recursion("IF n = 0 THEN 1 ELSE 1 + F((n + 1) \\div 2)", "F(x + 1000)")],
    ["one in its own guard", recursion("IF F(n + 1) = 0 THEN 0 ELSE 1", "F(x)")],
    ["an overflow", "Inv == 2147483647 + x > 0"],
  ])("but %s is one", async (_, claim) => {
    expect(await check(modelOf(COUNTER + claim, "INVARIANT Inv"))).toMatchObject({ status: "fails", faults: [{}] });
  });

  it("a step that ends at a limit lets no claim hold, and keeps the real violations", async () => {
    const body = `VARIABLE x Init == x = 0 Next == x' = 1 \\/ (${HUGE} /\\ x' = 2) Zero == x = 0 Small == x < 2`;
    const result = await check(modelOf(body, "INVARIANT Zero Small"), { continue: true });
    expect([result.status, result.faults]).toEqual(["fails", []]);
    expect(statuses(result)).toEqual({ deadlock: "undecided", Zero: "fails", Small: "undecided" });
  });

  it.each([
    ["1..99999999", "incomplete"],
    ["Nat", "fails"],
  ])("a step that stores a function of %s gives %s", async (domain, status) => {
    const body = `VARIABLE x Init == x = <<>> Next == x' = <<[n \\in ${domain} |-> 0]>>`;
    expect(await check(modelOf(body, ""))).toMatchObject({ status });
  });

  it("a limit in one property keeps the violation of another", async () => {
    const body = `${COUNTER} Large == []<>(x = 1 /\\ ${HUGE}) Never == <>(x = 2)`;
    const result = await check(modelOf(body, "PROPERTY Large Never"));
    expect([result.status, result.faults]).toEqual(["fails", []]);
    expect(statuses(result)).toEqual({ deadlock: "holds", Large: "undecided", Never: "fails" });
  });

  it("a limit in an assumption lets no claim hold, and keeps the violations", async () => {
    const body = `${COUNTER} ASSUME ${HUGE.replace("x + ", "")} Zero == x = 0 Small == x < 2`;
    const small = await check(modelOf(body, "INVARIANT Small"));
    expect(small).toMatchObject({ status: "incomplete", gaps: [{ code: "limit" }] });
    expect((await check(modelOf(body, "INVARIANT Zero"))).status).toBe("fails");
  });

  it("a simulation and a hunt name the limit", async () => {
    const model = modelOf(`${COUNTER} Inv == ${HUGE}`, "INVARIANT Inv");
    const limited = { faults: [], gaps: [{ code: "limit" }] };
    expect(await simulate(model, { runs: 1, seed: 1 })).toMatchObject({ status: "undecided", ...limited });
    expect(await check(model, { hunt: true })).toMatchObject({ status: "incomplete", ...limited });
  });
});

describe("the command, whose stack is larger", () => {
  needs("command");

  it.each([
    ["check", DEEP, 3],
    ["check", ENDLESS, 1],
    ["simulate", `Inv == ${HUGE}`, 3],
    ["tlc", `Inv == ${HUGE}`, 75],
  ])("%s with %s has the status %i", (command, claim, status) => {
    const module = `---- MODULE M ----\nEXTENDS Naturals, FiniteSets, TLC\n${COUNTER + claim}\n====`;
    const cwd = folderWith({ "M.tla": module, "M.cfg": "INIT Init NEXT Next INVARIANT Inv" });
    expect(everystep([command, "M.tla"], { cwd }).status).toBe(status);
  });
});
