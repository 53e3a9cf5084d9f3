import { effect } from "@preact/signals";
import type { SpecInput } from "../types.js";
import { bundledText } from "../worker/spec-files.js";
import { saveDraft } from "./drafts.js";
import { activeTab, TABS } from "./layout.js";
import { parseSnapshot, readLink, type Snapshot } from "./link.js";
import { followFile } from "./live.js";
import { savedRun } from "./saved-run.js";
import type { Session } from "./session.js";

/*
 * Connects the session to the browser's history. Each opened spec has an entry with a snapshot of the page, so that
 * reloading and going back lose nothing.
 */

/** A short spec that fails. */
const DEFAULT_SPEC = "examples/01-counter.steps";
/** Safari allows 100 changes of the history in 30 seconds. */
const SAVE_DELAY_MS = 300;

const run = savedRun();
let stopFollowing: (() => void) | undefined;
/** False while the session still has the spec of another history entry. */
let maySave = false;

/** Opens the current history entry, and keeps it up to date. */
export function startNavigation(session: Session): void {
  addEventListener("popstate", () => openEntry(session).catch(session.reportError));
  addEventListener("beforeunload", () => save(session));
  effect(() => {
    takeSnapshot(session); // subscribes to its signals
    const timer = setTimeout(() => save(session), SAVE_DELAY_MS);
    return () => clearTimeout(timer);
  });
  openEntry(session).catch(session.reportError);
}

/** Opens a spec, or the bundled spec with this path, in a new history entry. */
export function navigate(session: Session, spec: SpecInput | string): void {
  save(session);
  if (typeof spec === "string") history.pushState(null, "", `#${spec}`);
  else history.pushState({ spec }, "", "#draft");
  openEntry(session).catch(session.reportError);
}

export function takeSnapshot({ spec, linkedWalk, expressions, groupBy }: Session): Snapshot {
  return {
    spec: spec.value,
    walk: linkedWalk.value,
    tab: activeTab.value,
    expressions: expressions.value,
    groupBy: groupBy.value,
  };
}

/** True if the page shows the file of `everystep explore` or the run of `--format html`. A reload reads it again. */
export function isFileEntry(): boolean {
  return location.hash === "" && (run !== undefined || location.search === "?live");
}

function save(session: Session): void {
  if (session.isEdited) saveDraft(session.spec.peek());
  if (maySave) history.replaceState(takeSnapshot(session), "");
}

async function openEntry(session: Session): Promise<void> {
  stopFollowing?.();
  maySave = false;
  if (isFileEntry()) {
    if (run === undefined) stopFollowing = followFile(session);
    else await session.open(run.spec, { result: run.result });
    return;
  }
  const { hash } = location;
  const { spec, walk, tab, expressions = [], groupBy } = await readEntry();
  if (hash !== location.hash) return;
  activeTab.value = TABS.find((name) => name === tab) ?? "Spec";
  session.expressions.value = expressions;
  session.groupBy.value = groupBy;
  maySave = true;
  await session.open(spec, { walk });
}

async function readEntry(): Promise<Snapshot> {
  if (history.state !== null) return parseSnapshot(history.state);
  if (location.hash === "#draft")
    throw new Error("This address does not contain the spec. To share one, use Copy link.");
  const linked = (await readLink(location.hash)) ?? DEFAULT_SPEC;
  if (typeof linked !== "string") return linked;
  const text = await bundledText(linked);
  if (text === undefined) throw new Error(`There is no spec ${linked}.`);
  return { spec: { file: linked, text, model: undefined, constants: {} } };
}
