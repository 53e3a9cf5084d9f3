import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { inspect } from "node:util";
import { describe, expect, it } from "vitest";
import type { Outline } from "../../../src/core/contracts/outline.js";
import { formatDriverTypes } from "../../../src/node/conformance/driver-types.js";
import { testProgram } from "../../../src/node/conformance/index.js";
import { PICKS, writePaths } from "../../../src/node/conformance/itf-paths.js";
import type { Members } from "../../../src/node/conformance/plain-values.js";
import { temporaryFolder } from "../../support/files.js";
import { modelOf } from "../../support/spec.js";
import { failureOf, moduleOf, verdict } from "./support.js";

const options = { timeout: Infinity };

/** Returns the distinct results of `read` in a complete test of a spec whose steps all have one name. */
async function readIn(model: Outline, name: string, read: (choices: Members) => unknown): Promise<string[]> {
  const seen = new Set<string>();
  const actions = { [name]: (_: unknown, __: Members, choices: Members) => seen.add(`${read(choices)}`) };
  const coverage = await testProgram(model, { start: () => 0, actions, observe: () => ({ x: 0 }) }, options);
  expect(coverage.isComplete).toBe(true);
  return [...seen].sort();
}

const specOf = (text: string) => modelOf(`spec S  var x: 0..1 = 0\n${text}`);
const AB = "either a { skip } or b { skip }";

describe("`choices.either`", () => {
  it.each([
    [`action A { ${AB} }`, ["a", "b"]],
    [`action A { either c { ${AB} } or d { skip } }`, ["c,a", "c,b", "d"]],
    [`action A { ${AB}  either c { skip } or d { when false } }`, ["a,c", "b,c"]],
    ["action A { for i in 1..2 { either { skip } or t { skip } } }", ["_,_", "_,t", "t,_", "t,t"]],
    [`action A { either { ${AB} } or says "no" { skip } }`, ["", "a", "b"]],
    [`def M { ${AB} }  action A { M }`, ["a", "b"]],
    [`procedure p() { l: ${AB} }  process A { s: p()  p() }`, ["", "a", "b"]],
    [`procedure p() { l: skip }  process A { s: p()  ${AB} }`, ["", "a", "b"]],
    [`process A { s: for i in 1..2 { l: ${AB} } }`, ["", "a", "b"]],
  ])("lists the branches of %s", async (text, expected) => {
    expect(await readIn(specOf(text), "A", ({ either }) => either)).toEqual(expected);
  });

  it("is apart from a `pick` with the name of a branch", async () => {
    const model = specOf(`action A { pick a in 1..2 { skip }  ${AB} }`);
    expect(await readIn(model, "A", ({ a, either }) => [a, either])).toEqual(["1,a", "1,b", "2,a", "2,b"]);
  });

  it("is an ordinary name in TLA+", async () => {
    const model = moduleOf("VARIABLE x\nInit == x = 0\nNext == x = 0 /\\ \\E either \\in 1..2 : x' = 0");
    expect(await readIn(model, "Next", Object.entries)).toEqual(["either,1", "either,2"]);
  });

  it("has the names of its own step, in types and logs", async () => {
    const model = specOf(`process P {
      s: ${AB}
      t: either { skip } or c { skip }
      u: either { skip } or { skip }
      on crash { either up { goto s } or down { goto done } }
    }`);
    const types = formatDriverTypes(model);
    const head = ": (system: System, args: object, choices: ";
    expect(types).toContain(`"P.s"${head}{ either?: Array<"a" | "b"> })`);
    expect(types).toContain(`"P.u"${head}object)`);
    expect(types).toContain(`"P.crash"${head}{ either?: Array<"up" | "down"> })`);
    expect(types).toContain(`P${head}{ either?: Array<"a" | "b" | "_" | "c"> })`);
    const line = (action: string, branch: string) => ({ action, args: { either: [branch] } });
    expect(await verdict(model, [line("P.crash", "up"), line("P.s", "b"), line("P", "_")])).toBe("matches");
    expect(await verdict(model, [line("P.crash", "down"), line("P.s", "b")])).toBe("fails 2");
    expect(await verdict(model, [line("P.s", "c")])).toMatch(/^E0792/);
  });
});

describe("an outbox whose transport can time out", () => {
  const text = `spec Outbox
    var pending: 0..3 = 0
    action Add { when pending < 3  pending += 1 }
    action Flush { when pending > 0  let old = pending  either reply { pending -= 1 } or timeout { skip } }`;
  const model = modelOf(text);

  class Outbox {
    readonly mails: string[] = [];
    constructor(readonly requeues: boolean) {}

    async flush(send: (mails: string[]) => Promise<void>): Promise<void> {
      const batch = this.mails.splice(0, 1);
      await send(batch).catch(() => this.requeues && this.mails.unshift(...batch));
    }
  }

  const driver = (requeues: boolean, timesOut: (choices: Members) => boolean) => ({
    start: () => new Outbox(requeues),
    actions: {
      Add: ({ mails }: Outbox) => mails.push("hello"),
      Flush: (outbox: Outbox, _: Members, choices: Members) =>
        outbox.flush(() => (timesOut(choices) ? Promise.reject(new Error("timeout")) : Promise.resolve())),
    },
    observe: ({ mails }: Outbox) => ({ pending: mails.length }),
  });
  const asChosen = ({ either }: Members) => (either as string[]).includes("timeout");

  it("is covered, and a mail that is lost in a timeout is found and replayed", async () => {
    expect(await testProgram(model, driver(true, asChosen), options)).toMatchObject({ steps: 9, covered: 9 });
    const replay = ["Add", "Flush with either = [timeout]"];
    for (const given of [options, { ...options, replay }])
      expect(await failureOf(testProgram(model, driver(false, asChosen), given))).toMatchObject({ replay });
  });

  it.each<[string, (choices: Members) => unknown]>([
    ["ignores", () => 0],
    ["spreads", (choices) => ({ ...choices })],
    ["serialises", JSON.stringify],
    ["logs", (choices) => inspect(choices, { showHidden: true, getters: true })],
    ["enumerates", (choices) => Object.getOwnPropertyNames(choices).map((name) => choices[name])],
  ])("decides itself if the driver %s its choices", async (_, use) => {
    const outcomeOf = async (spec: Outline) => {
      const seen: unknown[] = [];
      const never = (choices: Members): boolean => {
        seen.push(use(choices));
        return false;
      };
      return { seen, ...(await testProgram(spec, driver(false, never), options)) };
    };
    const named = await outcomeOf(model);
    expect(named.covered).toBe(6);
    expect(named).toEqual(await outcomeOf(modelOf(text.replace(/reply|timeout/g, ""))));
  });

  it("has paths that name the branch, and conform with or without it", async () => {
    const folder = temporaryFolder();
    writePaths(model, "outbox.steps", folder, {});
    const path = readFileSync(join(folder, readdirSync(folder)[0] ?? ""), "utf8");
    expect(await verdict(model, path)).toBe("matches");
    expect(await verdict(model, path.replace('"timeout"', '"reply"'))).toMatch(/^fails/);
    const trace = JSON.parse(path);
    for (const state of trace.states) delete state[PICKS].either;
    expect(await verdict(model, JSON.stringify(trace))).toBe("matches");
  });
});
