import { beforeEach, describe, expect, it } from "vitest";
import { everystep, root } from "../support/command.js";
import { files, ROUNDS } from "./hunt.js";
import { folderWith } from "./specs.js";

let cwd: string;
beforeEach(() => {
  cwd = folderWith(files);
});

const hunt = (line: string, folder = cwd) =>
  everystep(["check", "--hunt", "--workers", "1", "--seed", "0", ...line.split(" ")], { cwd: folder });

describe("check --hunt", () => {
  it("ends all workers at a find", () => {
    const { status, stdout } = hunt(`${ROUNDS} --workers 2`, root);
    expect(stdout).toContain("Fails: Agreement.");
    expect(status).toBe(1);
  });

  it("ends by itself on a small spec, without a verdict, also in a saved run", () => {
    const { status, stdout } = hunt("small.steps --workers 2 --out small.run");
    const verdict = `Incomplete: the hunt found no violation, and has nothing left to try.
That is no verdict: a hunt skips states and loops.
`;
    expect(
      stdout.replace(/took .*,/, "took TIME,").replace(/(?<=Up {2}|took |had |after )[\d,]+( steps?)?/g, "N"),
    ).toBe(`S

Steps of the hunt
  Up  N

Claims
  ? undecided: no deadlock, Never

${verdict}The hunt took TIME, with --seed 0.
It took N, and its longest run had N. It last found something new after N.
Next: Check the model without \`--hunt\`. Only that gives a verdict.
`);
    expect(status).toBe(3);
    expect(everystep(["trace", "small.run"], { cwd }).stdout).toContain(verdict);
  });
});
