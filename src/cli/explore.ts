import { spawn } from "node:child_process";
import { fileURLToPath } from "node:url";
import type { SpecOptions } from "../node/compile-file.js";
import { CallError, errorCode, orCallError, portUnavailable } from "../node/errors.js";
import { refuseMissingFolder } from "../node/files.js";
import { type ExitStatus, status } from "./exit-status.js";
import { FollowedSpec } from "./explorer-spec.js";
import { servePage } from "./page-server.js";
import { writeError, writeOut } from "./terminal.js";

export interface ExploreCommand extends SpecOptions {
  /** True if a browser opens the page. */
  readonly open: boolean;
  readonly port?: number | undefined;
}

/** The built explorer. */
const SITE = new URL("../site/", import.meta.url);
/** Milliseconds between two reads of the files. Polling detects a save in every editor and file system. */
const INTERVAL = 250;

/**
 * Runs `everystep explore FILE` until Ctrl-C.
 *
 * @throws CallError if the file cannot be read, or the port cannot be used
 */
export async function runExplore(path: string, command: ExploreCommand): Promise<ExitStatus> {
  if (command.root !== undefined) refuseMissingFolder(command.root);
  const followed = new FollowedSpec(path, command);
  const first = followed.readIfChanged();
  const server = await servePage(fileURLToPath(SITE), command.port).catch((error: unknown) => {
    const code = errorCode(error);
    const isOfPort = code === "EADDRINUSE" || code === "EACCES";
    throw isOfPort && command.port !== undefined ? portUnavailable(command.port, code) : error;
  });
  server.send(first);
  const timer = setInterval(() => {
    // An editor may be about to replace the file. If it cannot be read, the page keeps the last text.
    const next = orCallError(() => followed.readIfChanged());
    if (next !== undefined && !(next instanceof CallError)) server.send(next);
  }, INTERVAL);
  writeOut(`${server.address}\n`);
  if (command.open) openBrowser(server.address);
  writeError("Saving the file updates the page. Ctrl-C ends this.\n");
  await new Promise<void>((resolve) => {
    for (const signal of ["SIGINT", "SIGTERM"] as const) process.once(signal, () => resolve());
  });
  clearInterval(timer);
  server.close();
  return status.holds;
}

/** Opens the address in the default browser, if there is one. */
function openBrowser(address: string): void {
  const [program, ...before] = { darwin: ["open"], win32: ["rundll32", "url.dll,FileProtocolHandler"] }[
    process.platform as string
  ] ?? ["xdg-open"];
  const child = spawn(program ?? "", [...before, address], { stdio: "ignore", detached: true });
  child.on("error", () => writeError("There is no browser to open. The address above is that of the page.\n"));
  child.unref();
}
