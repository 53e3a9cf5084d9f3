import { crc32 } from "node:zlib";
import { expect, it } from "vitest";
import { computeCrc32 } from "../../src/core/base/crc32.js";
import { builtCommand, run } from "../support/command.js";

function checkAs(version: string, runtime = "node") {
  const pretend = `data:text/javascript,Object.defineProperty(process.versions,"${runtime}",{value:"${version}"})`;
  return run(process.execPath, ["--import", pretend, builtCommand(), "check", "examples/04-peterson.steps"]);
}

it.each(["18.20.5", "20.19.0", "22.15.1", "25.9.0"])(
  "on Node %s, the command names the version that it needs",
  (version) => {
    const stderr = `error: Everystep needs Node 26 or newer, and this is Node ${version}\n`;
    expect(checkAs(version)).toEqual({ status: 2, stdout: "", stderr });
  },
);

it("under Bun, the command asks for Node", () => {
  const stderr = "error: Everystep needs Node 26 or newer, and this is Bun: run it with Node\n";
  expect(checkAs("1.3.11", "bun")).toEqual({ status: 2, stdout: "", stderr });
});

it("the command accepts the first release of Node 26", () => {
  expect(checkAs("26.0.0")).toMatchObject({ status: 0, stderr: "" });
});

it("a browser computes the same checksums", () => {
  const bytes = Uint8Array.from({ length: 1000 }, (_, at) => at * at);
  for (const start of [0, 1, 2 ** 32 - 1]) expect(computeCrc32(bytes, start)).toBe(crc32(bytes, start));
});
