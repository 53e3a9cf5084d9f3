import { spawn } from "node:child_process";
import { createHash } from "node:crypto";
import { realpathSync } from "node:fs";
import { fileURLToPath } from "node:url";
import { dataNamesOf, formatDataNames } from "../check/report/sharing/data-names.js";
import { withShortPaths } from "../check/report/sharing/short-paths.js";
import { languageOfFile } from "../core/contracts/language.js";
import { attempt } from "../node/attempt.js";
import type { SpecOptions } from "../node/compile-file.js";
import { CallError, errorCode, portUnavailable } from "../node/errors.js";
import { refuseMissingFolder } from "../node/files.js";
import { type ExitStatus, status } from "./exit-status.js";
import { type ExplorerSpec, FollowedModule, FollowedSpec } from "./explorer-spec.js";
import { linkBaseOfEnvironment, ONE_FILE_PAGE } from "./format-html.js";
import { filesIn, type PageServer, servePage } from "./page-server.js";
import { writeError, writeOut } from "./terminal.js";

export interface ExploreCommand extends SpecOptions {
  /** True if a browser opens the page. */
  readonly open: boolean;
  readonly port?: number | undefined;
  /** The address of a hosted explorer, for the links that the page copies. */
  readonly linkBase?: string | undefined;
  readonly hideVerdict?: boolean | undefined;
}

/** The built explorer. */
const SITE = new URL("../site/", import.meta.url);
const PACKAGE = new URL("../../", import.meta.url);
/** The package has these folders once, outside the site. Each comes with its address. */
const SHARED_FOLDERS = { "docs/pictures/": "/manual/pictures", "specs/": "/specs", "examples/": "/examples" };
/** Milliseconds between two reads of the files. Polling detects a save in every editor and file system. */
const INTERVAL = 250;
/** The page learns of this many failed reads in a row. After a single one, an editor may be replacing the file. */
const REPORTED_FAILURE = 2;
/** The default ports. Systems hand out higher ones to other programs, and browsers refuse some lower ones. */
const PORTS = { first: 20_000, count: 10_000 };

/**
 * Runs `everystep explore [FILE]` until Ctrl-C.
 *
 * @throws CallError if the file cannot be read, or the port cannot be used
 */
export async function runExplore(path: string | undefined, command: ExploreCommand): Promise<ExitStatus> {
  if (path === undefined) {
    const server = await serve(command.port, PORTS.first - 1, "the front page");
    await showUntilStopped(new URL("/", server.address).href, command, "This is the front page, with the manual.");
    server.close();
  } else await exploreFile(path, command);
  return status.done;
}

async function exploreFile(path: string, command: ExploreCommand): Promise<void> {
  if (command.root !== undefined) refuseMissingFolder(command.root);
  const followed = languageOfFile(path) === "tla" ? new FollowedModule(path, command) : new FollowedSpec(path, command);
  const first = await followed.readIfChanged();
  const fileId = createHash("sha256")
    .update(attempt(() => realpathSync(path)) ?? path)
    .digest("hex")
    .slice(0, 16);
  const server = await serve(command.port, PORTS.first + (Number.parseInt(fileId.slice(0, 8), 16) % PORTS.count));
  const { linkBase = linkBaseOfEnvironment(), hideVerdict } = command;
  const send = (spec: ExplorerSpec | undefined, error?: string): void =>
    server.send({ spec, fileId, linkBase, verdict: hideVerdict ? "hidden" : undefined, error });
  send(first);
  const names = dataNamesOf(first && withShortPaths(first, undefined).spec.data);
  if (names !== undefined)
    writeError(`Links and saved pages contain ${formatDataNames(names)}, unless you leave that out.\n`);
  let latest = first;
  let failedReads = 0;
  const timer = setInterval(async () => {
    try {
      const next = await followed.readIfChanged();
      latest = next ?? latest;
      if (next !== undefined || failedReads >= REPORTED_FAILURE) send(latest);
      failedReads = 0;
    } catch (error) {
      if (!(error instanceof CallError)) throw error;
      failedReads += 1;
      if (failedReads === REPORTED_FAILURE) send(latest, error.message);
    }
  }, INTERVAL);
  await showUntilStopped(server.address, command, "Saving the file updates the page.");
  clearInterval(timer);
  server.close();
}

async function showUntilStopped(address: string, command: ExploreCommand, note: string): Promise<void> {
  writeOut(`${address}\n`);
  if (command.open) openBrowser(address);
  writeError(`${note} Ctrl-C ends this.\n`);
  await new Promise<void>((resolve) => {
    for (const signal of ["SIGINT", "SIGTERM"] as const) process.once(signal, () => resolve());
  });
}

/**
 * Listens on the given port, or else on the usual one of the file. A browser stores edits by port, so the same file has
 * the same port at each start.
 */
async function serve(given: number | undefined, usual: number, owner = "this file"): Promise<PageServer> {
  const others = new Map([["/one-file.html", fileURLToPath(ONE_FILE_PAGE)]]);
  for (const [folder, address] of Object.entries(SHARED_FOLDERS)) {
    const files = attempt(() => filesIn(fileURLToPath(new URL(folder, PACKAGE)))) ?? [];
    for (const [path, file] of files) others.set(address + path, file);
  }
  const listen = (port: number): Promise<PageServer> => servePage(fileURLToPath(SITE), port, others);
  try {
    return await listen(given ?? usual);
  } catch (error) {
    const code = errorCode(error);
    if (code !== "EADDRINUSE" && code !== "EACCES") throw error;
    if (given !== undefined) throw portUnavailable(given, code);
    writeError(
      `Port ${usual}, the usual one of ${owner}, is taken. ` +
        "The browser keeps edits by port, so download those that you make in this page.\n",
    );
    return listen(0);
  }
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
