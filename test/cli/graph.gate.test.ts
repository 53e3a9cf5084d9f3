import { describe, expect, it } from "vitest";
import { everystep } from "../support/command.js";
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
