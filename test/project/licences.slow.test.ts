import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { strFromU8, unzipSync } from "fflate";
import { describe, expect, it } from "vitest";
import { builtCommand, everystep, needs, root, run } from "../support/command.js";
import { temporaryFolder } from "../support/files.js";

needs("command", "library", "validators", "explorer", "manual", "page");

const read = (path: string): string => readFileSync(join(root, path), "utf8");

const checker = ["get-east-asian-width", "immutable", "ohm-js"];
const protocol = ["vscode-jsonrpc", "vscode-languageserver-protocol", "vscode-languageserver-types"];
const plumbing = ["@exodus/bytes", "ansi-styles", "diff", "vscode-uri"];
const command = [...checker, ...protocol, ...plumbing, "aws4fetch", "commander", "msgpackr", "vscode-languageserver"];
const explorer = [
  ...checker,
  ...["autocomplete", "commands", "language", "lint", "search", "state", "view"].map((name) => `@codemirror/${name}`),
  ...["@lezer/common", "@lezer/highlight", "@marijn/find-cluster-break", "crelt", "style-mod", "w3c-keyname"],
  ...["preact", "@preact/signals", "@preact/signals-core", "@dagrejs/dagre", "@dagrejs/graphlib"],
];

/** Returns those of Everystep and these packages whose name or whole licence is not in the text. */
function missingFrom(text: string, packages: readonly string[]): string[] {
  return [".", ...packages.map((name) => `node_modules/${name}`)].filter((folder) => !hasLicence(text, folder));
}

function hasLicence(text: string, folder: string): boolean {
  const { name, version } = JSON.parse(read(`${folder}/package.json`));
  const file = readdirSync(join(root, folder)).find((each) => /^licen[cs]e/i.test(each));
  return text.includes(`${name} ${version}\n\n${read(`${folder}/${file}`).trim()}`);
}

function licencesIn(html: string): string {
  const [, text = ""] = /<template id="licences">([^<]*)<\/template>/.exec(html) ?? [];
  return text.replace(/&#(\d+);/g, (_, code) => String.fromCharCode(Number(code)));
}

describe("the licences of what it bundles are in", () => {
  it("the command and the language server", () => {
    expect(missingFrom(readFileSync(join(builtCommand(), "../LICENSES.txt"), "utf8"), command)).toEqual([]);
  });

  it("the validators", () => {
    expect(hasLicence(read("dist/node/validators.cjs"), "node_modules/ajv")).toBe(true);
  });

  it.each(["dist/site/explorer.html", "dist/site.html"])("%s", (path) => {
    expect(missingFrom(licencesIn(read(path)), explorer)).toEqual([]);
  });

  it("the manual", () => {
    expect(missingFrom(read("dist/site/manual/licences.txt"), ["minisearch", "stemmer"])).toEqual([]);
  });

  it("a report in HTML", () => {
    const { stdout } = everystep(["check", "examples/01-counter.steps", "--format", "html"], { cwd: root });
    expect(missingFrom(licencesIn(stdout), explorer)).toEqual([]);
  });

  it("the extension for VS Code", () => {
    const archive = join(temporaryFolder(), "everystep.vsix");
    expect(run(process.execPath, ["scripts/vscode.mjs", archive], { cwd: root }).status).toBe(0);
    const files = unzipSync(readFileSync(archive));
    const textOf = (path: string): string => strFromU8(files[`extension/${path}`] ?? new Uint8Array());
    expect(missingFrom(textOf("LICENSES.txt"), [...protocol, "vscode-languageclient", "minimatch"])).toEqual([]);
    expect(missingFrom(textOf("dist/cli/LICENSES.txt"), command)).toEqual([]);
    expect(missingFrom(licencesIn(textOf("dist/site.html")), explorer)).toEqual([]);
  });
});
