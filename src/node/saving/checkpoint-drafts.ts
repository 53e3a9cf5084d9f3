/*
 * Replaces a checkpoint by way of a draft: `a.saved` is written as `.a.saved.PID_ID.tmp`, synced, and renamed. Unlike
 * other outputs, a checkpoint holds hours of work, and can be as large as the memory. So a complete draft that cannot
 * be renamed gets a spare name, and the drafts of killed processes are removed.
 */
import { readdirSync, rmSync, statSync } from "node:fs";
import { dirname, join } from "node:path";
import { draftStart, followLinks, replaceByDraft } from "../atomic-write.js";
import { attempt } from "../attempt.js";
import { errorCode } from "../errors.js";

/** Milliseconds after which an unchanged draft no longer belongs to a running process. */
const ABANDONED_MS = 60_000;

/**
 * Writes a complete checkpoint, or leaves the old one unchanged. The new one keeps its mode and owner.
 *
 * @param spare the path that the draft gets if it cannot replace the old checkpoint
 */
export function replaceCheckpoint(path: string, spare: string, write: (file: number) => void): void {
  const target = followLinks(path);
  attempt(() => removeDrafts(target));
  replaceByDraft(target, write, { isPrivateIfNew: true, spare });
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
