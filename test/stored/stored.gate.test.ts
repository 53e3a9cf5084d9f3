import { join } from "node:path";
import { describe, expect, it } from "vitest";
import { everystep, needs } from "../support/command.js";
import { missingFacts } from "./facts.js";
import { here, LATEST, releases, testStoredFiles } from "./stored.js";

needs("library", "validators", "page");

it("there is a release to compare with", () => {
  expect(releases).toEqual(
    expect.arrayContaining([
      "c39dd7a",
      "a5797dd",
      "9f7f34f",
      "5454a6d7",
      "121a01e9",
      "c896862c",
      "cb69f6fd",
      "197e6e62",
      "88e6d12f",
      "182b76f8",
      "902c2683",
      "6cf72bf3",
      "ce4a41b9",
      "aa419f5a",
      "4034bb3c",
      "f5db1740",
    ]),
  );
});

it("a sentence may change, and the message of a channel may not", () => {
  expect(missingFacts({ message: "old words" }, { message: "new words" })).toEqual([]);
  expect(missingFacts({ message: 1 }, { message: 2 })).toEqual([".message: was 1, is 2"]);
});

describe.each([LATEST])("what is stored in %s", testStoredFiles);

describe("the release 182b76f8", () => {
  const cwd = join(here, "182b76f8/specs");

  it.each([
    ["intended_stop", ["scene"], "Arrives is violated"],
    ["behind_deadlock", ["csv", "--column", "4708 + size(bag)"], ",4711"],
    ["symmetric_int", ["csv", "--column", "4708 + epoch"], ",4711"],
  ])("has a run %s that is shown as %j", (name, format, word) => {
    const { status, stdout } = everystep(["trace", join(cwd, `../runs/${name}.run`), "--format", ...format]);
    expect([status, stdout.includes(word)]).toEqual([0, true]);
  });
});

describe("the release 902c2683", () => {
  const cwd = join(here, "902c2683/specs");

  it.each([
    ["lost_order", ["csv", "--column", "4710 + size(owners)"], ",4711"],
    ["parts_failure", ["scene"], "OneOwner is violated"],
    ["rung_failure", ["csv", "--column", "4708 + size(heard[1])"], ",4711"],
  ])("has a run %s that is shown as %j", (name, format, word) => {
    const { status, stdout } = everystep(["trace", join(cwd, `../runs/${name}.run`), "--format", ...format]);
    expect([status, stdout.includes(word)]).toEqual([0, true]);
  });
});

describe("the release 6cf72bf3", () => {
  it.each([
    ["events_failure", ["scene"], "OneWinner is violated"],
    ["events_failure", ["csv", "--column", "4710 + size(won[1] intersect won[2])"], ",4711"],
    ["interned_failure", ["csv", "--column", "4707 + Len(filed)"], ",4711"],
    ["refused", ["text"], "Win(1) is not enabled"],
    ["events", ["text"], "at most 4 events, each with at most 1 message in flight"],
  ])("has a run %s that is shown as %j", (name, format, word) => {
    const { status, stdout } = everystep(["trace", join(here, `6cf72bf3/runs/${name}.run`), "--format", ...format]);
    expect([status, stdout.includes(word)]).toEqual([0, true]);
  });
});

describe("the release ce4a41b9", () => {
  it.each([
    ["hunt_find", ["text"], "search by rarity"],
    ["hunt_find", ["csv", "--column", "4705 + Top"], ",4711"],
    ["hunt_steps", ["scene"], "Alone is violated"],
    ["hunt_nothing", ["text"], "the hunt found no violation"],
    ["view_inexact", ["text"], "hides `pressed`"],
    ["sample", ["text"], "`RandomElement`"],
    ["prime", ["text"], "W0106"],
  ])("has a run %s that is shown as %j", (name, format, word) => {
    const { status, stdout } = everystep(["trace", join(here, `ce4a41b9/runs/${name}.run`), "--format", ...format]);
    expect([status, stdout.includes(word)]).toEqual([0, true]);
  });
});

describe("the release aa419f5a", () => {
  it.each([
    ["ticks", ["text"], "6 ticks pass"],
    ["ticks", ["csv", "--column", "4705 + Patience"], ",4711"],
    ["half_ticks", ["text"], "With ticks of half the length"],
    ["hang", ["text"], "the search for hangs"],
    ["gap", ["text"], "`RandomElement`"],
  ])("has a run %s that is shown as %j", (name, format, word) => {
    const { status, stdout } = everystep(["trace", join(here, `aa419f5a/runs/${name}.run`), "--format", ...format]);
    expect([status, stdout.includes(word)]).toEqual([0, true]);
  });
});
