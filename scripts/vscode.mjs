// Packs the extension for VS Code into one file: `node scripts/vscode.mjs [FILE.vsix]`. It needs a built package, whose
// command and explorer it takes along.
import { readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { strToU8, zipSync } from "fflate";
import { rolldown } from "rolldown";
import { licences } from "./licences.mjs";

const root = fileURLToPath(new URL("..", import.meta.url));
const source = join(root, "editors/vscode");
const { version } = JSON.parse(readFileSync(join(root, "package.json"), "utf8"));
const manifest = { ...JSON.parse(readFileSync(join(source, "package.json"), "utf8")), version };

/** The files of the extension, by their paths in it. */
async function contents() {
  // This runs on the Node inside VS Code, and all else on that of the user.
  const { code, modules } = await bundle(join(source, "src/extension.ts"), "cjs", "node22");
  // The prover loads Z3 at run time, so the bundle has none.
  const prover = await bundle(join(root, "dist/node/proof-thread.js"), "esm", "esnext");
  const files = {
    "package.json": strToU8(JSON.stringify(manifest, undefined, 2)),
    "extension.js": strToU8(code),
    "LICENSES.txt": strToU8(licences(Object.keys({ ...modules, ...prover.modules }))),
    // The command consists of ES modules, and VS Code loads the extension as CommonJS.
    "dist/package.json": strToU8('{ "type": "module" }'),
    "LICENSE.txt": readFileSync(join(root, "LICENSE")),
    "dist/node/validators.cjs": readFileSync(join(root, "dist/node/validators.cjs")),
    "dist/node/proof-thread.js": strToU8(prover.code),
    "dist/site.html": readFileSync(join(root, "dist/site.html")),
  };
  const copied = [
    "README.md",
    "language-configuration.json",
    "tla-configuration.json",
    "markdown.tmLanguage.json",
    "preview.css",
  ];
  for (const name of readdirSync(join(root, "grammar")).filter((name) => name.endsWith(".tmLanguage.json")))
    files[name] = readFileSync(join(root, "grammar", name));
  for (const name of copied) files[name] = readFileSync(join(source, name));
  for (const name of readdirSync(join(root, "dist/cli")).filter((name) => !name.includes(".cache")))
    files[`dist/cli/${name}`] = readFileSync(join(root, "dist/cli", name));
  return files;
}

/** The module `vscode` is there only in VS Code. */
async function bundle(input, format, target) {
  const made = await rolldown({ input, cwd: root, platform: "node", external: ["vscode"], transform: { target } });
  const { output } = await made.generate({ format, codeSplitting: false });
  await made.close();
  return output[0];
}

/** The manifest of the archive, which repeats that of the extension. */
function archiveManifest({ name, publisher, displayName, description, categories, keywords, engines }) {
  const text = (value) => value.replace(/[<&"]/g, (sign) => `&#${sign.charCodeAt(0)};`);
  return `<?xml version="1.0" encoding="utf-8"?>
<PackageManifest Version="2.0.0" xmlns="http://schemas.microsoft.com/developer/vsx-schema/2011">
  <Metadata>
    <Identity Language="en-US" Id="${name}" Version="${version}" Publisher="${publisher}"/>
    <DisplayName>${text(displayName)}</DisplayName>
    <Description xml:space="preserve">${text(description)}</Description>
    <Tags>${text(keywords.join(","))}</Tags>
    <Categories>${text(categories.join(","))}</Categories>
    <Properties>
      <Property Id="Microsoft.VisualStudio.Code.Engine" Value="${text(engines.vscode)}"/>
      <Property Id="Microsoft.VisualStudio.Code.ExtensionKind" Value="workspace"/>
    </Properties>
    <License>extension/LICENSE.txt</License>
  </Metadata>
  <Installation><InstallationTarget Id="Microsoft.VisualStudio.Code"/></Installation>
  <Dependencies/>
  <Assets>
    <Asset Type="Microsoft.VisualStudio.Code.Manifest" Path="extension/package.json" Addressable="true"/>
    <Asset Type="Microsoft.VisualStudio.Services.Content.Details" Path="extension/README.md" Addressable="true"/>
  </Assets>
</PackageManifest>
`;
}

const contentTypes = `<?xml version="1.0" encoding="utf-8"?>
<Types xmlns="http://schemas.openxmlformats.org/package/2006/content-types">
${["json", "js", "cjs", "css", "html", "md", "txt", "vsixmanifest"].map((ending) => `  <Default Extension=".${ending}" ContentType="application/octet-stream"/>`).join("\n")}
</Types>
`;

const files = await contents();
const archive = zipSync({
  "extension.vsixmanifest": strToU8(archiveManifest(manifest)),
  "[Content_Types].xml": strToU8(contentTypes),
  ...Object.fromEntries(Object.entries(files).map(([path, bytes]) => [`extension/${path}`, bytes])),
});
const path = process.argv[2] ?? join(root, `everystep-${version}.vsix`);
writeFileSync(path, archive);
console.log(`${path}: ${(archive.length / 1e6).toFixed(1)} MB`);
