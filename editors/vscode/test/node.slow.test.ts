import { readFileSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { strFromU8, unzipSync } from "fflate";
import { afterEach, beforeEach, describe, expect, it, vi } from "vitest";
import { needs, run } from "../../../test/support/command.js";
import { temporaryFolder } from "../../../test/support/files.js";
import { DELETE_NEW_BUILT_INS } from "../../../test/support/old-host.js";
import { findNode } from "../src/node.js";
import { fake, Uri, workspace } from "./vscode.js";

needs("command", "library", "validators", "page");

describe.skipIf(process.platform === "win32")("the extension looks for the user's Node", () => {
  let project = "";
  beforeEach(() => {
    project = temporaryFolder();
    fake.errors = [];
    Object.assign(workspace, { isTrusted: true, workspaceFolders: [{ uri: Uri.parse(`file://${project}`) }] });
  });
  afterEach(() => void vi.unstubAllEnvs());

  /** Puts nothing on the PATH but a `node` with this script. */
  function findAmong(script: string | undefined, extensionPath = temporaryFolder()) {
    const folder = temporaryFolder();
    if (script !== undefined) writeFileSync(join(folder, "node"), `#!/bin/sh\n${script}\n`, { mode: 0o755 });
    vi.stubEnv("PATH", folder);
    return findNode(extensionPath);
  }

  it("and finds it on the PATH", async () => {
    vi.stubEnv("PATH", dirname(process.execPath));
    expect([await findNode(temporaryFolder()), fake.errors]).toEqual([process.execPath, []]);
  });

  it("and takes a later release, whatever else it prints", async () => {
    expect(await findAmong("echo Now using 100; echo 100.1.0-nightly /my tools/node")).toBe("/my tools/node");
  });

  it.each([
    [undefined, "there is no `node` on the PATH"],
    ["echo 24.15.0 /usr/bin/node", "/usr/bin/node is Node 24.15.0"],
    ["echo no version is set >&2; exit 1", "`node` fails (no version is set)"],
    ["true", "`node` does not tell its version"],
  ])("and says what is wrong with %s", async (script, reason) => {
    expect(await findAmong(script)).toBeUndefined();
    expect(fake.errors).toEqual([
      `Everystep needs Node 26 or newer, but ${reason}. Install it from nodejs.org, and restart VS Code.`,
    ]);
  });

  it("and lets only a trusted workspace choose it", async () => {
    const [script, extension] = ["echo 26.0.0 $PWD", temporaryFolder()];
    expect(await findAmong(script, extension)).toBe(project);
    workspace.isTrusted = false;
    expect(await findAmong(script, extension)).toBe(extension);
  });
});

it("the packed extension loads on a Node without the new built-ins and without `using`", () => {
  const folder = temporaryFolder();
  const [archive, script] = [join(folder, "everystep.vsix"), join(folder, "extension.cjs")];
  expect(run(process.execPath, ["scripts/vscode.mjs", archive]).status).toBe(0);
  writeFileSync(script, strFromU8(unzipSync(readFileSync(archive))["extension/extension.js"] ?? new Uint8Array()));
  const host = `const Module = require("node:module");
    const load = Module._load;
    const vscode = new Proxy({}, { get: () => class {} });
    Module._load = (name, ...rest) => (name === "vscode" ? vscode : load(name, ...rest));
    ${DELETE_NEW_BUILT_INS}
    console.log(typeof require(process.argv[1]).activate, new Map().getOrInsert(1, "inserted"));`;
  expect(readFileSync(script, "utf8")).not.toMatch(/^\s*(await )?using \w+ =/m);
  expect(run(process.execPath, ["-e", host, script])).toEqual({ status: 0, stdout: "function inserted\n", stderr: "" });
});
