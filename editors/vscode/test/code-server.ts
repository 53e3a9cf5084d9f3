import { execFileSync, spawn } from "node:child_process";
import { once } from "node:events";
import { delimiter, dirname, join } from "node:path";
import { createInterface } from "node:readline";
import { chromium, type Page } from "playwright-core";
import { findChromium, QUIET_FLAGS } from "../../../explorer/test/browser.js";
import { writeFiles } from "../../../test/support/imports.js";

const SETTINGS = {
  "workbench.startupEditor": "none",
  "workbench.secondarySideBar.defaultVisibility": "hidden",
  "chat.disableAIFeatures": true,
  "editor.minimap.enabled": false,
  "terminal.integrated.gpuAcceleration": "off",
  "files.autoSave": "off",
  "remote.autoForwardPorts": false,
};

/**
 * Installs the extension in code-server, and opens `home/specs` in Chromium. Both stay on loopback.
 *
 * @param stops receives a function for each process that has to end
 */
export async function openVsCode(command: string, home: string, stops: (() => Promise<unknown>)[]): Promise<Page> {
  const archive = join(home, "everystep.vsix");
  const env = { HOME: home, PATH: dirname(command) + delimiter + process.env.PATH, EXTENSIONS_GALLERY: "{}" };
  const disabled = ["telemetry", "update-check", "proxy", "getting-started-override", "workspace-trust"];
  const args = ["--user-data-dir", join(home, "data"), ...disabled.map((name) => `--disable-${name}`)];
  writeFiles(home, { "data/User/settings.json": JSON.stringify(SETTINGS) });
  // code-server runs on the older Node beside it. Extensions get the PATH of the user's shell.
  writeFiles(home, { ".profile": `export PATH="${dirname(process.execPath)}:$PATH"\n` });
  execFileSync(process.execPath, ["scripts/vscode.mjs", archive]);
  execFileSync(command, [...args, "--install-extension", archive], { env });
  const server = spawn(command, [...args, "--bind-addr", "127.0.0.1:0", "--auth", "none"], { env, detached: true });
  const exit = once(server, "exit");
  stops.unshift(async () => server.pid && process.kill(-server.pid, "SIGKILL") && exit);
  const address = await addressIn(server.stdout);
  server.stdout.resume();
  server.stderr.resume();
  const browser = await chromium.launch({
    executablePath: findChromium() ?? "",
    args: [
      "--disable-gpu",
      ...QUIET_FLAGS,
      "--no-proxy-server",
      "--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE 127.0.0.1",
    ],
  });
  stops.unshift(() => browser.close());
  const page = await browser.newPage({ viewport: { width: 1400, height: 850 } });
  await page.goto(`${address}/?folder=${encodeURIComponent(join(home, "specs"))}`, { waitUntil: "commit" });
  await page.locator(".explorer-folders-view .monaco-list-row").first().waitFor({ timeout: 90_000 });
  page.setDefaultTimeout(45_000);
  return page;
}

async function addressIn(input: NodeJS.ReadableStream): Promise<string> {
  for await (const line of createInterface({ input })) {
    const [address] = /http:\/\/127\.0\.0\.1:\d+/.exec(line) ?? [];
    if (address !== undefined) return address;
  }
  throw new Error("code-server did not start");
}
