import { mkdirSync, symlinkSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { ExecuteCommandRequest } from "vscode-languageserver-protocol/node";
import { normalizeUri, pathOf, uriOf } from "../../../src/cli/lsp/uris.js";
import { resolveUri } from "../../../src/tools/editor/document.js";
import { run } from "../../support/command.js";
import { Editor } from "../../support/editor.js";
import { temporaryFolder } from "../../support/files.js";

const folder = temporaryFolder(afterAll);
const fileUri = (name: string) => pathToFileURL(join(folder, name)).href;
let editor: Editor;

beforeAll(async () => {
  ({ editor } = await Editor.start(folder));
});
afterAll(() => editor.close());

const check = (uri: string) =>
  editor.connection.sendRequest(ExecuteCommandRequest.type, { command: "everystep.check", arguments: [uri] });
const bounded = (bound: number) => `spec C\nvar x: 0..1 = 0\naction Up { x := 1 }\ninvariant Low: x <= ${bound}\n`;
const counter = (name: string, value = 1) => `spec B\nvar ${name}: 0..1 = 0\naction Up { ${name} := ${value} }\n`;
const refining = (file: string) => `${counter("x")}refines B from "${file}" with { y = x }\n`;

describe("a check in the editor", () => {
  it("takes the text of its own document, whatever else is open under the same name", async () => {
    const file = fileUri("c.steps");
    mkdirSync(join(folder, "sub"));
    symlinkSync(folder, join(folder, "sub/link"));
    await editor.open(file, bounded(0));
    await editor.open("review://1/c.steps", bounded(0));
    const others = ["review://2/c.steps", "untitled:c.steps", `${file}?old`, "file://host/c.steps", "odd:%"];
    for (const other of [...others, fileUri("sub/link/c.steps")]) await editor.open(other, bounded(1));
    expect(await check(file)).toMatchObject({ kind: "checked", passed: false });
    expect(await check("review://1/c.steps")).toMatchObject({ kind: "checked", passed: false });
    expect(await check("review://2/c.steps")).toMatchObject({ kind: "checked", passed: true });
  });

  it("does not mix files and other documents in a refinement", async () => {
    writeFileSync(join(folder, "b.steps"), counter("y", 0));
    await editor.open("review://1/b.steps", counter("y"));
    for (const uri of [fileUri("a.steps"), "untitled:b.steps"]) {
      await editor.open(uri, refining("b.steps"));
      expect(await check(uri)).toMatchObject({ kind: "checked", passed: false });
    }
    await editor.open("review://1/a.steps", refining("b.steps"));
    expect(await check("review://1/a.steps")).toMatchObject({ kind: "invalid" });
  });

  it("reads the refined files again, if the editor does not report their changes", async () => {
    const uri = fileUri("unwatched.steps");
    writeFileSync(join(folder, "later.steps"), counter("z"));
    expect(await editor.open(uri, refining("later.steps"))).not.toEqual([]);
    writeFileSync(join(folder, "later.steps"), counter("y"));
    expect(await check(uri)).toMatchObject({ passed: true });
    await editor.diagnostics(uri, ({ diagnostics }) => diagnostics.every(({ severity }) => severity !== 1));
  });
});

describe("URIs", () => {
  it("have one form for each file, which the language service also makes", () => {
    const name = "(1) it's 100%*!+é~.steps";
    const uri = uriOf(join(folder, name));
    expect([normalizeUri(fileUri(name)), resolveUri(uriOf(join(folder, "a")), name)]).toEqual([uri, uri]);
    expect(pathOf(uri.replace("file://", "file://localhost"))).toBe(join(folder, name));
    for (const other of [`${uri}?old`, `${uri}%2Fa`, "untitled:a"]) expect(pathOf(other)).toBeUndefined();
  });
});

describe("URIs on Windows", () => {
  /** Calls a function in a process of its own, because the library looks at the platform when it is loaded. */
  function onWindows(name: "normalizeUri" | "pathOf" | "uriOf", text: string): string {
    const script = `import path from "node:path";
      import { syncBuiltinESMExports } from "node:module";
      Object.defineProperty(process, "platform", { value: "win32" });
      const { ${name} } = await import("./.modules/cli/lsp/uris.js");
      path.resolve = path.win32.resolve;
      syncBuiltinESMExports();
      console.log(${name}(${JSON.stringify(text)}));`;
    return run(process.execPath, ["--input-type=module", "-e", script]).stdout.trimEnd();
  }

  it("have one form for each file", () => {
    const forms = ["file:///C:/a%20b/x+y.steps", "file:///c:/a b/x+y.steps", "file:///C%3A/a%20b/x%2By.steps"];
    for (const uri of forms) expect(onWindows("normalizeUri", uri)).toBe("file:///c%3A/a%20b/x%2By.steps");
  });

  it.each(["file://", "file:////", "file://///"])("name a share after %s", (start) => {
    expect(onWindows("pathOf", `${start}server/share/x.steps`)).toBe("\\\\server\\share\\x.steps");
    expect(onWindows("normalizeUri", `${start}server/share/x.steps`)).toBe("file://server/share/x.steps");
  });

  it.each(["\\\\server\\share\\a b\\", "c:\\100%\\"])("lead back to the files in %s", (at) => {
    const uri = onWindows("uriOf", `${at}a.steps`);
    expect(onWindows("pathOf", uri)).toBe(`${at}a.steps`);
    expect(resolveUri(uri, "x+y.steps")).toBe(onWindows("uriOf", `${at}x+y.steps`));
  });
});
