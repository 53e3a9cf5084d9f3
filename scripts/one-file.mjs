// Makes the explorer a single document, which opens without a server and without a network. `everystep check --format html`
// puts a run into it.
import { createHash } from "node:crypto";
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { build } from "vite";

const configFile = fileURLToPath(new URL("../explorer/one-file.config.ts", import.meta.url));

/** Returns the document. `outDir` is a folder for what the build makes on the way. */
export async function oneFile(outDir) {
  await build({ configFile, logLevel: "error", build: { outDir } });
  const assets = join(outDir, "assets");
  const names = readdirSync(assets);
  const read = (pattern) => {
    const found = names.filter((name) => pattern.test(name));
    if (found.length !== 1) throw new Error(`${found.length} assets match ${pattern}`);
    return readFileSync(join(assets, found[0]), "utf8");
  };
  const [page, worker, style] = [inScript(read(/^explorer.*\.js$/)), inScript(read(/^worker.*\.js$/)), read(/\.css$/)];
  const [licences] = /<template id="licences">.*<\/template>/s.exec(
    readFileSync(join(outDir, "explorer.html"), "utf8"),
  );
  // The worker inherits the policy. The checker compiles a spec to WebAssembly.
  const policy = [
    "default-src 'none'",
    `script-src ${hashOf(page)} 'wasm-unsafe-eval'`,
    "worker-src blob:",
    `style-src ${hashOf(style)}`,
    "img-src data:",
    "base-uri 'none'",
    "form-action 'none'",
  ].join("; ");
  return [
    '<!doctype html>\n<html lang="en"><head><meta charset="utf-8">',
    '<meta name="viewport" content="width=device-width, initial-scale=1">',
    `<meta http-equiv="Content-Security-Policy" content="${policy}">`,
    '<meta name="referrer" content="no-referrer"><meta name="color-scheme" content="light dark">',
    `<title>Everystep</title><style>${style}</style>${licences}</head><body>`,
    '<script type="application/json" id="run"></script>',
    `<script type="text/plain" id="worker">${worker}</script>`,
    `<script type="module">${page}</script></body></html>\n`,
  ].join("\n");
}

/** Escapes what would end a script element or begin a comment in it. The script means the same. */
function inScript(script) {
  return script.replace(/<(?=\/script|script|!--)/gi, "\\x3C");
}

function hashOf(text) {
  return `'sha256-${createHash("sha256").update(text).digest("base64")}'`;
}
