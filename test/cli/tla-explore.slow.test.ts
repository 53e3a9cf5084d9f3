import { rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, it } from "vitest";
import { FollowedModule } from "../../src/cli/explorer-spec.js";
import { everystep, needs } from "../support/command.js";
import { temporaryFolder } from "../support/files.js";

needs("explorer", "manual", "page");

const FILES = {
  "Room.tla": "---- MODULE Room ----\nEXTENDS Lamp\nDark == ~lit\n====",
  "Lamp.tla": "---- MODULE Lamp ----\nCONSTANT On\nVARIABLE lit\nInit == lit = FALSE\nPress == lit' = On\n====",
  "Other.cfg": "INIT Init NEXT Press INVARIANT Dark CONSTANT On = TRUE",
};

function folderOfModel(): string {
  const folder = temporaryFolder();
  for (const [name, text] of Object.entries(FILES)) writeFileSync(join(folder, name), text);
  return folder;
}

describe("TLA+ in the commands that explore", () => {
  const run = (command: string, ...options: string[]) =>
    everystep([command, join(folderOfModel(), "Room.tla"), "--config", "Other", ...options]);

  it("draws the graph with the constants of the command", () => {
    expect(run("graph").stdout).toContain("lit = TRUE");
    expect(run("graph", "--const", "On=FALSE").stdout).not.toContain("lit = TRUE");
  });

  it("writes a page with all files, and without their folder", () => {
    const [, json = ""] = /id="run">([^<]*)/.exec(run("check", "--format", "html").stdout) ?? [];
    const { "Room.tla": text, ...files } = FILES;
    expect(JSON.parse(json).spec).toEqual({ file: "Room.tla", text, files, constants: {} });
  });

  it("draws a space-time diagram", () => {
    expect(run("check", "--format", "svg")).toMatchObject({
      status: 1,
      stdout: expect.stringContaining("lit: FALSE → TRUE"),
    });
  });

  it("follows the configuration, and a module that appears", async () => {
    const folder = folderOfModel();
    rmSync(join(folder, "Lamp.tla"));
    const followed = new FollowedModule(join(folder, "Room.tla"), { config: "Other" });
    const files = async () => (await followed.readIfChanged())?.files;
    expect(await files()).toEqual({ "Other.cfg": FILES["Other.cfg"] });
    expect(await files()).toBeUndefined();
    writeFileSync(join(folder, "Lamp.tla"), FILES["Lamp.tla"]);
    expect((await files())?.["Lamp.tla"]).toBe(FILES["Lamp.tla"]);
    writeFileSync(join(folder, "Other.cfg"), "INIT Init");
    expect((await files())?.["Other.cfg"]).toBe("INIT Init");
  });
});
