import { mkdtempSync, readdirSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { describe, expect, it } from "vitest";
import { formatDriverTypes } from "../../../src/node/conformance/driver-types.js";
import { type Driver, testProgram } from "../../../src/node/conformance/index.js";
import { planPaths, writePaths } from "../../../src/node/conformance/itf-paths.js";
import { modelOf } from "../../support/spec.js";
import { check, failureOf, verdict } from "./support.js";

const shop = modelOf(`spec Shop
type Service = stock | bank
var served: Service -> 0..2 = [s in Service: 0]
procedure rpc(i: 1..2, service: Service): bool {
  var tries: 0..2 = 0
  attempt: tries += 1
  await: pick ok in bool {
    if ok { var n = served[service]  n += 1  served[service] := n  return true }
  }
  if tries < 2 { goto attempt }
  return false
}
process P(i in 1..2) {
  reserve: let ok = rpc(i, stock)
  if not ok { goto done }
  charge: let _ = rpc(i, bank)
}`);

type Service = "stock" | "bank";

/** A client that stops before each step. The broken one shares its count of tries between calls. */
class Client {
  tries: number | undefined;
  service: Service | undefined;
  readonly #steps = this.#checkout();
  at = this.#steps.next().value;

  constructor(
    readonly served: Record<Service, number>,
    readonly isBroken: boolean,
  ) {}

  step(isDelivered = false): void {
    this.at = this.#steps.next(isDelivered).value;
  }

  *#checkout(): Generator<string, string, boolean> {
    yield "reserve";
    if (!(yield* this.#rpc("stock"))) return "done";
    yield "charge";
    yield* this.#rpc("bank");
    return "done";
  }

  *#rpc(service: Service): Generator<string, boolean, boolean> {
    this.service = service;
    this.tries = this.isBroken ? (this.tries ?? 0) : 0;
    do {
      yield "rpc.attempt";
      this.tries += 1;
      if (yield "rpc.await") {
        this.served[service] += 1;
        return true;
      }
    } while (this.tries < 2);
    return false;
  }
}

function driver(isBroken: boolean, showsTries: boolean): Driver<Client[]> {
  return {
    start() {
      const served = { stock: 0, bank: 0 };
      return [new Client(served, isBroken), new Client(served, isBroken)];
    },
    actions: {
      P: (clients, { i }: { i: number }) => clients[i - 1]?.step(),
      "P.rpc.await": (clients, { i, service }: { i: number; service: Service }, { ok }: { ok: boolean }) => {
        expect(clients[i - 1]?.service).toBe(service);
        clients[i - 1]?.step(ok);
      },
    },
    observe: (clients) => ({
      served: clients[0]?.served,
      "P.at": clients.map(({ at }) => at),
      ...(showsTries && { "P.rpc.tries": clients.map(({ tries }) => tries) }),
    }),
  };
}

const locks = modelOf(`spec Locks
var rows: 1..2 -> {held: bool} = [k in 1..2: {held: false}]
procedure take(var l: bool, i) { grab: when not l  l := true }
procedure enter(var row: {held: bool}) { knock: take(row.held, 7) }
var gate: bool = false
process P(i in 1..1) {
  var k: 1..2 = 2
  first: enter(rows[k])
  second: take(gate, true)
  third: for j in [2, 1] { visit: k := j }
}`);

describe("a driver of a spec with procedures", () => {
  it("has one function for all calls, and its stale locals are not compared", async () => {
    expect(await testProgram(shop, driver(false, true), { timeout: Infinity })).toMatchObject({ isComplete: true });
  });

  it.each([true, false])("finds retries that two calls share", async (showsTries) => {
    const { message } = await failureOf(testProgram(shop, driver(true, showsTries), { timeout: Infinity }));
    expect(message).toMatch(showsTries ? /P\.rpc\.tries .*←/ : /P\.rpc\.await\(\d, bank\)/);
  });

  it("has types without copies or temporaries", () => {
    const types = formatDriverTypes(shop);
    expect(types).toContain('"P.rpc.await": (system: System, args: { i: number; service: Service }');
    expect(types).not.toMatch(/"P\.charge\.rpc|\bn"?\??:/);
    expect(formatDriverTypes(locks)).toContain('args: { i: number; l: string; "take.i": number | boolean }');
    expect(formatDriverTypes(locks)).not.toMatch(/pending|key1/);
  });

  it("gets the part of a variable that a `var` parameter stands for", () => {
    const calls = planPaths(locks, {}).paths[0]?.map(({ call }) => call.text);
    expect(calls).toContain('P.take.grab(1, "rows[2].held", 7)');
    expect(calls).toContain('P.take.grab(1, "gate", true)');
  });
});

describe("a log of a spec with procedures", () => {
  const start = [{ action: "P.reserve", args: [1] }];
  it.each<[object, string]>([
    [{ action: "P.rpc.attempt", args: [1, "stock"] }, "matches"],
    [{ action: "P.rpc.attempt", args: { service: "bank" } }, "fails 2"],
    [{ state: { "P(1).at": "rpc.await", "P(1).rpc.tries": 1, "P(2).rpc.tries": 2 } }, "matches"],
    [{ state: { "P(1).at": "reserve.rpc.await", "P.rpc.tries": { 1: 1 } } }, "matches"],
    [{ state: { "P(1).at": "charge.rpc.await" } }, "fails 2"],
    [{ state: { "P(2).at": "rpc.await" } }, "fails 2"],
    [{ state: { "P(1).rpc.tries": 2 } }, "fails 2"],
    [{ state: { "P.rpc.tries": {} } }, "fails 2"],
    [{ state: { "P.rpc.tries": [2, null] } }, "fails 2"],
  ])("%j %s", async (line, expected) => {
    expect(await verdict(shop, [...start, line])).toBe(expected);
  });

  it("is offered lines that match", async () => {
    const { allowed = [] } = await check(locks, [{}, { action: "P.second" }]);
    expect(allowed).toMatchObject([{ action: "P.enter.knock", args: { row: "rows[2]" } }]);
    expect(await verdict(locks, [{}, ...allowed])).toBe("matches");
  });

  it.each([shop, locks])("can be a path of $name", async (model) => {
    const folder = mkdtempSync(join(tmpdir(), "paths-"));
    writePaths(model, "a.steps", folder, {});
    const texts = readdirSync(folder).map((name) => readFileSync(join(folder, name), "utf8"));
    rmSync(folder, { recursive: true });
    for (const text of texts.slice(0, 10)) {
      expect(text).not.toMatch(/pending|key1|\bn"/);
      expect(await verdict(model, text)).toBe("matches");
    }
  });
});
