/*
 * Replaces a checkpoint by way of a draft: `a.saved` is written as `.a.saved.PID_ID.tmp`, synced, and renamed. Unlike
 * other outputs, a checkpoint holds hours of work, and can be as large as the memory. So a complete draft that cannot
 * be renamed gets a spare name, and the drafts of killed processes are removed.
 */
import { randomUUID } from "node:crypto";
import { fchmodSync, fchownSync, fsyncSync, readdirSync, renameSync, rmSync, statSync } from "node:fs";
import { basename, dirname, join } from "node:path";
import { followLinks, PRIVATE, withOpenFile } from "../atomic-write.js";
import { attempt } from "../attempt.js";
import { errorCode } from "../errors.js";

/** Milliseconds after which an unchanged draft no longer belongs to a running process. */
const ABANDONED_MS = 60_000;

/** Milliseconds before each further attempt to rename. On Windows, a scanner or an indexer may have the file open. */
const RENAME_DELAYS_MS = [10, 50, 200, 700];

/**
 * Writes a complete checkpoint, or leaves the old one unchanged. The new one keeps its mode and owner.
 *
 * @param spare the path that the draft gets if it cannot replace the old checkpoint
 */
export function replaceCheckpoint(path: string, spare: string, write: (file: number) => void): void {
  const target = followLinks(path);
  const old = statSync(target, { throwIfNoEntry: false });
  attempt(() => removeDrafts(target));
  const draft = join(dirname(target), `${draftStart(target)}${process.pid}_${randomUUID()}.tmp`);
  const fill = (file: number): void => {
    write(file);
    fsyncSync(file);
    if (old === undefined) return;
    attempt(() => fchownSync(file, old.uid, old.gid));
    fchmodSync(file, old.mode & 0o7777);
  };
  let isComplete = false;
  try {
    withOpenFile(draft, "wx", fill, PRIVATE);
    isComplete = true;
    renamePatiently(draft, target);
  } catch (error) {
    if (isComplete) attempt(() => renameSync(draft, spare));
    attempt(() => rmSync(draft, { force: true }));
    throw error;
  }
  // Syncing the folder makes the new name durable. Not every system supports it.
  attempt(() => withOpenFile(dirname(target), "r", fsyncSync));
}

function renamePatiently(from: string, to: string, [delay, ...later]: readonly number[] = RENAME_DELAYS_MS): void {
  try {
    renameSync(from, to);
  } catch (error) {
    if (delay === undefined || !["EACCES", "EPERM", "EBUSY"].includes(errorCode(error) ?? "")) throw error;
    Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, delay);
    renamePatiently(from, to, later);
  }
}

/**
 * Removes drafts that killed processes have left beside a file. A draft that still changes belongs to a running
 * process, which may be on another machine.
 */
export function removeDrafts(path: string): void {
  const target = followLinks(path);
  const [folder, start] = [dirname(target), draftStart(target)];
  for (const name of readdirSync(folder)) {
    const [rest, writer] = (name.startsWith(start) && /^(?:(\d+)_)?[^.]+\.tmp$/.exec(name.slice(start.length))) || [];
    if (rest === undefined) continue;
    const draft = join(folder, name);
    const changed = statSync(draft, { throwIfNoEntry: false })?.mtimeMs ?? 0;
    const isOrphan = changed < performance.timeOrigin && !isOtherProcess(Number(writer));
    if (isOrphan || Date.now() - changed > ABANDONED_MS) rmSync(draft, { force: true });
  }
}

function isOtherProcess(id: number): boolean {
  try {
    return id > 0 && id !== process.pid && process.kill(id, 0);
  } catch (error) {
    return errorCode(error) === "EPERM";
  }
}

/** Returns the start of the names of drafts. It is short enough for file systems that allow 255 bytes. */
function draftStart(target: string): string {
  return `.${basename(target).slice(0, 40)}.`;
}
