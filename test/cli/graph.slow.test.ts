import { join } from "node:path";
import { describe, expect, it } from "vitest";
import { everystep, root } from "../support/command.js";
import { folderWith } from "./specs.js";

describe("everystep graph --format mermaid", () => {
  it.each([
    // An initial state has an arrow too.
    [500, "Up", /^$/],
    [501, "Up", /^warning: the graph has 501 edges, and Mermaid draws at most 500 .*\n.*--by.*svg/],
    [490, "U".repeat(100), /^warning: the graph has [\d,]+ characters, and Mermaid draws at most 50,000 /],
  ])("warns if Mermaid would refuse a path of %i states", (states, name, warning) => {
    const cwd = folderWith({
      "a.steps": `spec A\nvar x: 1..${states} = 1\naction ${name} { when x < ${states} x := x + 1 }`,
    });
    const { status, stdout, stderr } = everystep(["graph", "a.steps", "-f", "mermaid", "--max-nodes", "999"], { cwd });
    expect([status, stdout.match(/-->/g)?.length, stderr]).toEqual([0, states, expect.stringMatching(warning)]);
  });
});

describe("everystep graph --format svg", () => {
  it.each([
    [20, [], false],
    [21, [], true],
    [21, ["--labels"], false],
    [21, ["--by", "x"], false],
    [2, ["--no-labels"], true],
  ])("of %i states with %j is a slide: %s", (states, options, isSlide) => {
    const cwd = folderWith({ "a.steps": `spec A\nvar x: 1..${states} = 1\naction Up { x := x mod ${states} + 1 }` });
    const { status, stdout } = everystep(["graph", "a.steps", "-f", "svg", ...options], { cwd });
    expect([status, stdout.includes('viewBox="0 0 1280 720"')]).toEqual([0, isSlide]);
  });
});

describe("everystep graph of a spec whose numbers grow for ever", () => {
  const shop = `spec Shop
var drawn: int = 0
var served: int = 0
action Draw { when drawn < served + 2  drawn += 1 }
action Serve { when served < drawn  served += 1 }
`;
  const graph = (more: string, ...options: readonly string[]) =>
    everystep(["graph", "a.steps", "-f", "json", ...options], { cwd: folderWith({ "a.steps": shop + more }) });

  it("draws the renumbered states, marks a violation, and says so", () => {
    const { status, stdout, stderr } = graph("invariant Near: drawn < served + 2", "--by", "drawn - served");
    expect([status, stderr]).toEqual([0, expect.stringContaining("`drawn` and `served` are renumbered")]);
    expect(JSON.parse(stdout).nodes).toMatchObject([
      { label: ["drawn - served: 0"], breaks: [] },
      { label: ["drawn - served: 1"], breaks: [] },
      { label: ["drawn - served: 2"], breaks: ["Near"] },
    ]);
  });

  it("keeps the real numbers within a constraint", () => {
    const { status, stdout, stderr } = graph("constraint Few: drawn <= 40", "--by", "drawn");
    expect([status, stderr, JSON.parse(stdout).nodes.length]).toEqual([0, "", 42]);
  });

  it.each([
    ["an invariant needs the true values", "invariant Odd: drawn mod 50 != 49"],
    ["a log grows too", "var log: seq of bool = []\naction Note { when drawn > served + 1  log := append(log, true) }"],
  ])("refuses at once if %s", (_, more) => {
    const { status, stderr } = graph(more, "--max-nodes", "20");
    expect([status, stderr]).toEqual([2, expect.stringMatching(/E0742: the graph (is infinite|has more)/)]);
  });

  it("merges the repeats in mailboxes, also in a projection", () => {
    const file = join(root, "specs/alternating_bit.steps");
    const { stdout, stderr } = everystep(["graph", file, "-f", "json"]);
    expect([JSON.parse(stdout).nodes.length, stderr]).toEqual([64, expect.stringContaining("for all its copies")]);
    expect(JSON.parse(everystep(["graph", file, "-f", "json", "--by", "bit"]).stdout).states).toBe(64);
  });

  it("says that a variant with owners has too many nodes", () => {
    const { stderr } = everystep(["graph", join(root, "specs/vector_clocks_endless.steps")]);
    expect(stderr).toContain("the graph has more than 300 nodes");
  });

  it("has as many nodes for the bakery as a check has states", () => {
    const { status, stdout } = everystep(["graph", join(root, "examples/bakery.steps"), "-f", "json"]);
    expect([status, JSON.parse(stdout).nodes.length]).toEqual([0, 288]);
  });
});
