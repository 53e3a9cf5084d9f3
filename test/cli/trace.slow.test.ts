import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { gzipSync } from "node:zlib";
import { Packr } from "msgpackr";
import { describe, expect, it } from "vitest";
import { Source } from "../../src/core/base/source.js";
import { findingOn } from "../../src/core/contracts/finding.js";
import { loadRun, saveRun } from "../../src/node/saved-run.js";
import { everystep } from "../support/command.js";
import { temporaryFolder } from "../support/files.js";
import { claim, generalsResult, mutexTrace, result, step } from "../support/results.js";
import { folderWith } from "./specs.js";

const source = new Source("specs/generals.steps", "spec TwoGenerals\n");
const span = { start: 0, end: 4 };

/** A result with something of every kind. */
const everything = result({
  status: "fails",
  cut: { kind: "max-depth", limit: 3 },
  claims: generalsResult.claims,
  faults: [
    { fault: { message: "m", kind: "range", span, parts: [] }, during: "A", step: step("A", []), trace: mutexTrace },
  ],
  remarks: [
    findingOn("step never taken", { name: "A", span }),
    findingOn("always over an empty set", { name: "I", text: "t", span }),
    findingOn("no claim depends on", { what: "constant", name: "N", span }),
    findingOn("cut off by a constraint", { name: "C", outside: 3, span }),
  ],
  constraints: [{ name: "C", outside: 3, example: mutexTrace }],
  engine: { name: "generated", refused: undefined },
  spilled: 0,
  symmetry: { types: ["RM"], permutations: 6, unreduced: undefined },
});

const generals = generalsResult;

function saved(): string {
  const path = join(temporaryFolder(), "a.run");
  saveRun(path, { result: generals, source });
  return path;
}

/** A well-formed file around any content. */
function packed(content: unknown): string {
  const path = join(temporaryFolder(), "a.run");
  const bytes = gzipSync(new Packr({ useRecords: false }).pack(content));
  writeFileSync(path, Buffer.concat([Buffer.from("everystep run\n"), Buffer.of(1), bytes]));
  return path;
}

describe("a saved run", () => {
  it("is the same when it is loaded", () => {
    const path = join(temporaryFolder(), "a.run");
    saveRun(path, { result: everything, source });
    const loaded = loadRun(path);
    expect(loaded.result).toEqual(everything);
    expect([loaded.source.name, loaded.source.text]).toEqual([source.name, source.text]);
  });

  it("is shown in every format", () => {
    const path = saved();
    expect(everystep(["trace", path]).stdout).toContain("\nTogether fails after 2 steps:\n");
    expect(everystep(["trace", path]).stdout).toContain(
      "●◄───┤   John reads letter 1 — Read(John)\n     │     ◁─┤    │     receives Plan 1;",
    );
    expect(everystep(["trace", path, "--full", "--no-lanes"]).stdout).toContain(
      "\n       * road[Michael] = [Plan(2)]\n",
    );
    expect(JSON.parse(everystep(["trace", path, "--format", "json"]).stdout).spec).toBe("TwoGenerals");
    expect(JSON.parse(everystep(["trace", path, "-f", "itf"]).stdout).states).toHaveLength(3);
    const mermaid = everystep(["trace", path, "-f", "mermaid"]);
    expect(mermaid.stdout).toMatch(/^sequenceDiagram\n/);
    expect(mermaid.status).toBe(0);
  });

  it("may have no behaviour to show", () => {
    const path = join(temporaryFolder(), "a.run");
    saveRun(path, { result: result(), source });
    expect(everystep(["trace", path]).status).toBe(0);
    const { status, stderr } = everystep(["trace", path, "-f", "itf"]);
    expect([status, stderr.split("\n")[0]]).toEqual([2, `error E0723: the run \`${path}\` has no trace to show`]);
  });

  it.each(["itf", "csv"])("has no %s for an error without a trace", (format) => {
    const path = join(temporaryFolder(), "a.run");
    const faults = everything.faults.map((fault) => ({ ...fault, trace: { states: [], variables: [] } }));
    saveRun(path, { result: result({ status: "fails", faults }), source });
    const refused = { status: 2, stdout: "", stderr: expect.stringMatching(/E0723.*saved without a trace/s) };
    expect(everystep(["trace", path, "-f", format])).toMatchObject(refused);
  });

  it("is refused when it is something else", () => {
    const path = join(folderWith({ "a.run": "spec Light\n" }), "a.run");
    const { status, stderr } = everystep(["trace", path]);
    expect(status).toBe(2);
    expect(stderr).toContain("error E0720: ");
    expect(stderr).toContain("is not a saved run of everystep");
  });

  it("is refused when it is too new", () => {
    const path = saved();
    const bytes = readFileSync(path);
    bytes[14] = 9;
    writeFileSync(path, bytes);
    expect(() => loadRun(path)).toThrow("has format 9, but this everystep reads only formats up to 5");
  });

  it("is shown when a later release has added members", () => {
    const claims = generalsResult.claims.map((each) => ({ ...each, more: { set: [1] } }));
    const path = packed({ result: { ...generals, claims, more: 1 }, source: { name: "a", text: "b" }, more: [] });
    expect(everystep(["trace", path]).stdout).toBe(everystep(["trace", saved()]).stdout);
    expect(everystep(["trace", path, "--format", "json"]).status).toBe(0);
  });

  it("is refused when it is cut or changed", () => {
    const path = saved();
    const bytes = readFileSync(path);
    writeFileSync(path, bytes.subarray(0, bytes.length - 20));
    expect(() => loadRun(path)).toThrow("is damaged: its bytes are not those that were saved");
    const flipped = Buffer.from(bytes);
    flipped[60] = (flipped[60] ?? 0) ^ 0xff;
    writeFileSync(path, flipped);
    expect(() => loadRun(path)).toThrow("is damaged");
    writeFileSync(path, bytes.subarray(0, 14));
    expect(() => loadRun(path)).toThrow("is damaged: it ends too early");
  });

  it.each([
    ["a status", { ...generals, status: "fine" }, "result.status"],
    ["a count", { ...generals, counts: { ...generalsResult.counts, states: -1 } }, "result.counts.states"],
    ["a value", { ...generals, constants: [{ name: "N", value: { set: [1.5] } }] }, "result.constants[0].value"],
    ["a value of two kinds", { ...generals, constants: [{ name: "N", value: { set: [], variant: 1 } }] }, "result"],
    ["a claim", { ...generals, claims: [claim("a", "holds"), { name: "b" }] }, "result.claims[1].kind"],
    [
      "a state with too few values",
      {
        ...generals,
        claims: [
          claim("a", "fails", { trace: { ...mutexTrace, states: [{ step: undefined, values: [], shows: [] }] } }),
        ],
      },
      "result.claims[0].trace",
    ],
  ])("is refused when %s is wrong", (_, wrong, place) => {
    const path = packed({ result: wrong, source: { name: "a", text: "b" } });
    expect(() => loadRun(path)).toThrow(`is damaged: \`${place}`);
  });

  it.each([[7], [null], [[]], ["text"], [{}], [new Map([["result", 1]])]])("is refused when it holds %j", (content) => {
    expect(() => loadRun(packed(content))).toThrow("is damaged");
  });
});

it("a run whose values have several named fields is shown as it was", () => {
  const spec = `spec Letters
type Letter = Order(term: 0..2, from: 1..3) | Ack(term: 0..2)
channel post of Letter max 1
action Write { send Order(1, 2) to post }
invariant Quiet: post == []
`;
  const cwd = folderWith({ "a.steps": spec });
  const { stdout } = everystep(["check", "a.steps", "--out", "a.run"], { cwd });
  expect(stdout).toContain("sends Order(term: 1, from: 2) to post");
  expect(everystep(["trace", "a.run"], { cwd }).stdout).toBe(stdout);
});
