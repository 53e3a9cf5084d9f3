// Makes the pages of a site offer its downloads. The Markdown says how to build each file, between `<!-- site: NAME -->`
// and `<!-- /site -->`. That text stays in the package, which has no downloads.
import { createHash } from "node:crypto";
import { readFileSync, writeFileSync } from "node:fs";

/** Writes the checksums of the files in downloads/, and links to them in the manual. `site` is the URL of a folder. */
export function offerDownloads(site, version) {
  const tarball = `everystep-${version}.tgz`;
  const extension = `everystep-${version}.vsix`;
  const read = (name) => readFileSync(new URL(`downloads/${name}`, site));
  const checksumLine = (name) => `${createHash("sha256").update(read(name)).digest("hex")}  ${name}\n`;
  const linkWithSize = (name) => `${linkTo(name)} (${(read(name).length / 1e6).toFixed(1)} MB)`;
  const checksums = checksumLine(tarball) + checksumLine(extension);
  writeFileSync(new URL("downloads/SHA256SUMS.txt", site), checksums);

  // Only the browser knows the address of the site: website/manual/browser/downloads.ts.
  const address = `<span data-download="../downloads/${tarball}">./${tarball}</span>`;
  replaceParts(new URL("manual/install.html", site), {
    package: `<noscript><p>Download ${linkTo(tarball)} into your project.</p></noscript>
      ${block("In the folder of your project", `npm install -D --allow-remote=root ${address}`)}`,
    checksums: `<p>This site has only the newest release, so the next one replaces these files:</p>
      <ul>
        <li>${linkWithSize(tarball)}: the command and the library</li>
        <li>${linkWithSize(extension)}: <a href="editors.html#vs-code">the extension for VS Code</a></li>
      </ul>
      <p>To verify a download, save ${linkTo("SHA256SUMS.txt")} beside it, and run:</p>
      ${block("Terminal", "sha256sum -c --ignore-missing SHA256SUMS.txt")}
      ${block("SHA256SUMS.txt", checksums)}`,
  });
  replaceParts(new URL("manual/editors.html", site), {
    extension: `<p>Download ${linkWithSize(extension)}, and install it.
      <a href="install.html#the-tarball">Install</a> has its checksum.</p>
      ${block("Terminal", `code --install-extension ${extension}`)}`,
  });
}

function linkTo(name) {
  return `<a href="../downloads/${name}" download="${name}">${name}</a>`;
}

function block(title, html) {
  return `<div class="block download"><div class="bar"><span>${title}</span></div><pre>${html}</pre></div>`;
}

function replaceParts(page, parts) {
  let html = readFileSync(page, "utf8");
  for (const [name, replacement] of Object.entries(parts)) {
    const part = new RegExp(`<!-- site: ${name} -->.*?<!-- /site -->`, "s");
    if (!part.test(html)) throw new Error(`${page} has no part \`<!-- site: ${name} -->\``);
    html = html.replace(part, () => replacement);
  }
  writeFileSync(page, html);
}
