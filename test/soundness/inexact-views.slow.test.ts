import { describe, expect, it } from "vitest";
import { check } from "../../src/features/assembly/check.js";
import { folderWith } from "../cli/specs.js";
import { everystep, needs } from "../support/command.js";
import { modelOf } from "../tla/packed/modules.js";
import { accepting, ENDLESS, retry, SAFE, SMALL } from "./inexact-views.js";

describe("the search without a view", () => {
  it("gives up a log that grows with each step", async () => {
    const body = "VARIABLES x, log Init == x = 0 /\\ log = <<>> View == x Next == Len(log) >= 0 /\\ x' = x /\\";
    const { status, remarks } = await check(modelOf(`${body} log' = Append(log, x)`, "VIEW View"));
    expect(status).toBe("incomplete");
    expect(remarks).toContainEqual(expect.objectContaining({ message: expect.stringMatching(/after \d,\d+ states/) }));
  });
});

describe("the budget of that search", () => {
  const noteOf = async (body: string, config: string) =>
    (await check(modelOf(body, config))).remarks.find(({ code }) => code === "search without view")?.message;

  it("grows with the first search", async () => {
    const body = retry("2").replace("% 3", "% 110000").replace("tries = 2", "tries = 2 /\\ a = 50000");
    const { status, counts } = await check(modelOf(body.replace("tries < 2", "a = 0 /\\ tries < 2"), SAFE));
    expect([status, counts.states]).toEqual(["fails", 110_000]);
  });

  it.each([
    ["an invariant", "INVARIANT Wide"],
    ["a property", "PROPERTY Often"],
  ])("counts the work of %s", async (_, claim) => {
    const body = `VARIABLES x, n Init == x = 0 /\\ n = 0 Next == x' = 1 - x /\\ n' = n + 1 View == x
      Wide == \\A i, j, k \\in 1..n : i + j + k > x  Often == []<>Wide`;
    expect(await noteOf(body, `VIEW View ${claim}`)).toMatch(/cut off after 1?\d\d states/);
  });
});

describe("the command", () => {
  needs("command");
  const statusOf = (command: string, config: string) => {
    const module = `---- MODULE M ----\nEXTENDS Naturals\n${retry(ENDLESS)}\n====`;
    const cwd = folderWith({ "M.tla": module, "M.cfg": `INIT Init NEXT Next ${config}` });
    return everystep([command, command === "tlc" ? "M.tla" : "M.cfg"], { cwd }).status;
  };

  it.each([
    ["check", SMALL, 3],
    ["check", SMALL + accepting("Small"), 0],
    ["test", `${SMALL}\n\\* @everystep holds Small`, 3],
    ["test", `${SMALL}${accepting("Small")}\\* @everystep states 3`, 0],
    ["test", SAFE + accepting("Safe"), 1],
    ["test", `${SAFE}\n\\* @everystep fails Safe in 3 steps`, 0],
    ["tlc", SAFE, 0],
  ])("%s with %j has the status %i", (command, config, status) => {
    expect(statusOf(command, config)).toBe(status);
  });
});
