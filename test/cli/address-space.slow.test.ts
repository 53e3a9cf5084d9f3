import { spawn } from "node:child_process";
import { once } from "node:events";
import { beforeEach, describe, expect, it } from "vitest";
import { builtCommand, run } from "../support/command.js";

/** A shell command that runs everystep, as `"$@"`, with a number of kilobytes of address space. */
function limited(kilobytes: number, ...args: readonly string[]): readonly string[] {
  return ["-c", `ulimit -v ${kilobytes} && exec "$@"`, "sh", process.execPath, builtCommand(), ...args];
}

describe("with a limit on the address space", () => {
  beforeEach((context) => {
    if (process.platform !== "linux") context.skip("only Linux observes `ulimit -v`");
  });

  it.each([40_000_000, 10_000_000, 4_000_000, 2_500_000])(
    "of %i kB specs are checked, tested and simulated",
    (kilobytes) => {
      const check = run("sh", limited(kilobytes, "check", "specs/mutex.steps", "--workers", "64"));
      expect(check.stdout).toContain("3 states, 4 transitions, depth 2, in ");
      expect(check.stderr).toBe("");
      expect(check.status).toBe(0);
      const test = run("sh", limited(kilobytes, "test", "specs/conformance/peterson.steps", "specs/mutex.steps"));
      expect(test.stdout).toContain(" passed");
      expect(test.status).toBe(0);
      expect(run("sh", limited(kilobytes, "simulate", "specs/mutex.steps", "--runs", "3")).status).toBe(0);
      expect(run("sh", limited(kilobytes, "check", "examples/01-counter.steps")).status).toBe(1);
    },
  );

  it("of 6000000 kB a proof finds its lemmas", () => {
    const args = ["prove", "specs/proofs/ticket_lock.steps", "--claim", "MutualExclusion", "--every", "N"];
    expect(run("sh", limited(6_000_000, ...args)).status).toBe(0);
  });

  it.each([
    [2_500_000, 1, "memory ran out"],
    [7_000_000, 0, " passed"],
    [10_000_000, 0, " passed"],
  ])("of %i kB a proof after a search has the status %i", (kilobytes, wanted, text) => {
    const { status, stdout } = run("sh", limited(kilobytes, "test", "specs/proofs/account.steps"));
    expect(stdout).toContain(text);
    expect(status).toBe(wanted);
  });

  it("of 2000000 kB the search is refused", () => {
    const { status, stderr } = run("sh", limited(2_000_000, "check", "specs/mutex.steps"));
    expect(stderr).toMatch(/^error: the address space is limited .*\n$/);
    expect(status).toBe(3);
  });

  it("Ctrl-C ends a search with its report", async () => {
    const args = ["check", "specs/conformance/dij.steps", "--const", "N=4", "--progress", "--memory", "200m"];
    const command = spawn("sh", limited(40_000_000, ...args), { stdio: ["ignore", "pipe", "pipe"] });
    let report = "";
    command.stdout.on("data", (text) => {
      report += text;
    });
    await once(command.stderr, "data");
    command.kill("SIGINT");
    const [status] = await once(command, "close");
    expect(report).toContain("Incomplete: ");
    expect(status).toBe(3);
  });
});

it.each([
  ["a restarted check", ["--disable-wasm-trap-handler"], ["check"]],
  ["an editor's check", [], ["editor-check", "--uri", "file:///mutex.steps", "--root", ".", "--workers", "1"]],
])("%s ends if its parent is gone before it has started", async (_, flags, command) => {
  const args = [...flags, builtCommand(), ...command, "specs/mutex.steps"];
  const child = spawn(process.execPath, args, { stdio: ["ignore", "ignore", "ignore", "ipc"] });
  child.disconnect();
  expect(await once(child, "exit")).toEqual([null, "SIGKILL"]);
});
