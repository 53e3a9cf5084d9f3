import { effect } from "@preact/signals";
import { isSameDatum } from "../../../src/core/report/plain-data.js";
import { proofChoices } from "../../proof/choices.js";
import { changedFiles, isTla, textOf, withFilesOf, withText } from "../../spec-texts.js";
import type { SpecInput } from "../../types.js";
import { bundledText } from "../../worker/spec-files.js";
import { nameOf, newSpec, stemOf } from "../files/local-files.js";
import { keepsEditor } from "../first-view.js";
import { activeTab, isCalm, isSceneTable, openTab, restoreTab, type Tab } from "../layout.js";
import { isSourceVisible } from "../panels.js";
import { MENU, openDialog } from "../widgets/dialog.jsx";
import { attempt, type Draft, type Origin, parseOrigin, unstored } from "./drafts.js";
import { forgetEarlierRun } from "./earlier-run.js";
import { editedFiles, mergeFile } from "./edits.js";
import { firstExerciseLine, withHandout } from "./lab.js";
import { forgetGame, type Game } from "./left-game.js";
import { optional, parsePath, parseSnapshot, readLink, type Snapshot, usableLinkTo } from "./link.js";
import { linkBase } from "./link-base.js";
import { followFile } from "./live.js";
import { type GivenFile, savedResultOf, savedRun } from "./saved-run.js";
import { messageOf, type Session } from "./session.js";
import { sharedSnapshot } from "./shared-snapshot.js";

/*
 * Connects the session to the browser's history. Each opened spec has an entry with a snapshot of the page, so that
 * reloading and going back lose nothing. The entry of a given file is merged with that file whenever it is read.
 */

interface Entry extends Snapshot {
  readonly origin?: Origin | undefined;
  /** The state of the run that a short link names. */
  readonly position?: number | undefined;
}

/** A short spec that fails. */
const DEFAULT_SPEC = "examples/01-counter.steps";
/** Safari allows 100 changes of the history in 30 seconds. */
const SAVE_DELAY_MS = 400;

const hasGivenFile = savedRun !== undefined || location.search === "?live";
let stopFollowing: (() => void) | undefined;
/** False while the session still has the spec of another history entry. */
let maySave = false;
/** The spec that stayed in the page when this entry could not be opened. Until it is edited, a reload tries again. */
let leftOver: SpecInput | undefined;
/** Counts the entries and files that were to be opened. Making a handout takes time, and only the latest is shown. */
let lastRequest = 0;

/** Opens the current history entry, and keeps it up to date. Resolves when the session has its spec, or an error. */
export function startNavigation(session: Session): Promise<void> {
  // If no spec can be opened, the empty editor still keeps what is typed into it.
  session.edits.start({ original: session.spec.peek() }, session.spec.peek());
  addEventListener("popstate", () => openEntry(session).catch(session.reportError));
  addEventListener("beforeunload", (event) => {
    save(session);
    if (unstored.peek().size > 0) event.preventDefault();
  });
  // A phone closes a page in the background without another event.
  addEventListener("visibilitychange", () => save(session));
  // A link within the page leaves this entry at once, perhaps before its latest move is saved.
  addEventListener("click", ({ target }) => target instanceof Element && target.closest("a[href]") && save(session));
  let isScheduled = false;
  effect(() => {
    takeEntry(session); // subscribes to its signals
    if (isScheduled) return;
    isScheduled = true;
    setTimeout(() => {
      isScheduled = false;
      save(session);
    }, SAVE_DELAY_MS);
  });
  return openEntry(session).catch(session.reportError);
}

/** Continues in a new history entry, so that Back returns to a game. Back must not undo an edit. */
export function addEntryOfGame(session: Session, { spec, walk }: Game): void {
  if (!maySave || changedFiles(spec, session.spec.peek()).length > 0) return;
  const entry = takeEntry(session);
  history.replaceState({ ...entry, spec, walk, run: undefined, tab: "Scene", isPlaying: true } satisfies Entry, "");
  history.pushState(entry, "");
}

/** Opens a spec, or the bundled spec with this path, in a new history entry. */
export function navigate(session: Session, spec: SpecInput | string, origin?: Origin, tab?: Tab): void {
  save(session);
  if (typeof spec === "string") history.pushState(null, "", `#${spec}`);
  else history.pushState({ spec, origin, tab }, "", "#draft");
  openEntry(session, isCalm.peek()).catch(session.reportError);
}

/** Opens a text that is in no file, so that it becomes a draft at once. */
export function openPasted(session: Session, spec: SpecInput): void {
  navigate(session, spec, { original: { ...spec, text: "" } }, "Spec");
}

/** Opens a draft. One of the given file takes the place of the text, so that the page still follows the file. */
export function openDraft(session: Session, draft: Draft): void {
  const open = session.edits.origin.peek();
  if (open !== undefined && draft.origin.draftId === open.draftId) return;
  if (open === undefined || !isFileEntry() || !session.edits.isOfOpenFile(draft)) {
    navigate(session, draft.spec, draft.origin);
    return;
  }
  save(session);
  const { edits } = session;
  const drafted = mergeFile(draft.spec, draft.origin, open.original);
  const names = editedFiles(drafted.spec, open.original);
  const isReplacing = edits.unsaved.peek().some((name) => names.includes(name));
  const kept = edits.setAside(names);
  const spec = withFilesOf(drafted.spec, session.spec.peek(), kept);
  const conflicts = [...drafted.conflicts, ...kept.filter((name) => open.conflicts?.includes(name))];
  edits.start({ ...open, draftId: draft.origin.draftId, conflicts }, draft.spec);
  session.open(spec).catch(session.reportError);
  save(session);
  if (isReplacing) edits.offerDraft();
}

/** Returns to the original texts of these files. Their edits stay as a draft, which the page offers to restore. */
export function revert(session: Session, names: readonly string[]): void {
  const origin = session.edits.origin.peek();
  if (origin === undefined) return;
  const kept = session.edits.setAside(names);
  const spec = withFilesOf(session.spec.peek(), origin.original, names);
  const conflicts = kept.filter((name) => origin.conflicts?.includes(name));
  session.edits.start({ original: origin.original, fileId: origin.fileId, conflicts }, spec);
  session.open(spec).catch(session.reportError);
  save(session);
  session.edits.offerDraft();
}

/** Gives the text of a tab to another file, which has no edits. */
export function moveEdits(session: Session, from: string, to: string): void {
  const [spec, origin] = [session.spec.peek(), session.edits.origin.peek()];
  if (origin === undefined) return;
  const own = textOf(spec, from);
  const text = isTla(spec) ? own.replace(/(-{4}\s*MODULE\s+)\w+/, (_, head) => head + stemOf(to)) : own;
  session.edits.update({ conflicts: session.edits.conflicts.peek().filter((name) => name !== from) });
  session.open(withText(withFilesOf(spec, origin.original, [from]), to, text)).catch(session.reportError);
  session.edits.showFile(to);
}

export function takeSnapshot(session: Session): Snapshot {
  const { spec, linkedWalk, expressions, groupBy, comparison, verdict, isPlaying } = session;
  return {
    spec: spec.value,
    walk: linkedWalk.value,
    run: linkedWalk.value && session.shown.value?.run?.name,
    tab: activeTab.value,
    expressions: expressions.value,
    groupBy: groupBy.value,
    comparison: comparison.value,
    verdict: verdict.value,
    proof: proofChoices.value,
    isPlaying: isPlaying.value || undefined,
    isSceneTable: isSceneTable.value || undefined,
    isCalm: isCalm.value || undefined,
  };
}

/** True if the page shows the file of `everystep explore` or the run of `--format html`. A reload reads it again. */
export function isFileEntry(): boolean {
  return location.hash === "" && hasGivenFile;
}

function takeEntry(session: Session): Entry {
  return { ...takeSnapshot(session), origin: session.edits.origin.value };
}

function save(session: Session): void {
  session.edits.store();
  const isLeftOverEdited = leftOver !== undefined && leftOver !== session.spec.peek();
  if (maySave || isLeftOverEdited) history.replaceState(takeEntry(session), "");
}

/** @param mayBeCalm false to keep the editor. An entry that the page has saved returns as it was. */
async function openEntry(session: Session, mayBeCalm = history.state !== null || !keepsEditor(session)): Promise<void> {
  if (location.hash === "#open") {
    history.replaceState(null, "", location.pathname + location.search);
    openDialog(MENU);
  }
  const request = ++lastRequest;
  stopFollowing?.();
  maySave = false;
  leftOver = undefined;
  session.edits.store();
  if (isFileEntry()) return openGivenFile(session);
  const { hash } = location;
  try {
    const read = await readEntry(session);
    // An entry with an origin is the page's own. Marks in its text were typed into the editor.
    const entry = read.origin === undefined ? await withHandout(read, session.workers) : read;
    if (request !== lastRequest) return;
    show(session, mayBeCalm ? entry : { ...entry, isCalm: undefined });
    if (read.origin === undefined && entry.spec.lab !== undefined) session.edits.offerDraft();
  } catch (error) {
    if (!hasGivenFile && request === lastRequest) leftOver = session.spec.peek();
    if (!hasGivenFile || hash !== location.hash) throw error;
    history.replaceState(null, "", location.pathname + location.search);
    openGivenFile(session, `${messageOf(error)} The page shows its own file instead.`);
  }
}

function openGivenFile(session: Session, notice?: string): void {
  const stored = attempt(() => parseEntry(history.state));
  let isFirst = true;
  const open = async (given: GivenFile): Promise<void> => {
    const request = ++lastRequest;
    const file = await withHandout(given, session.workers);
    if (request !== lastRequest) return;
    if (!isFirst) save(session);
    showFile(session, file, isFirst ? stored : takeEntry(session), isFirst);
    if (isFirst && notice !== undefined) session.notice.value = notice;
    isFirst = false;
  };
  const receive = (file: GivenFile): void => void open(file).catch(session.reportError);
  if (savedRun === undefined) stopFollowing = followFile(receive);
  else receive(savedRun);
}

/** Shows the given file with the edits and the walk of an entry, if that is about the same file. */
function showFile(session: Session, file: GivenFile, entry: Entry | undefined, isFirst: boolean): void {
  const { spec: original, fileId } = file;
  if (file.linkBase !== undefined) linkBase.value = file.linkBase;
  if (entry?.origin === undefined || entry.origin.fileId !== fileId || entry.spec.file !== original.file) {
    show(session, { ...file, origin: { original, fileId } });
    session.edits.offerDraft();
    return;
  }
  const { spec, conflicts } = mergeFile(entry.spec, entry.origin, original);
  const isSame = isSameDatum(spec, entry.spec);
  if (isFirst) {
    const origin = { ...entry.origin, original, conflicts };
    show(session, { ...entry, spec, walk: isSame ? entry.walk : undefined, origin });
    if (!session.edits.isUnsaved.peek()) session.edits.offerDraft();
    return;
  }
  session.edits.update({ original, conflicts });
  if (!isSame) session.open(spec).catch(session.reportError);
}

function show(session: Session, entry: Entry): void {
  const { spec, walk, run, tab, expressions = [], groupBy, comparison, verdict, proof, isPlaying, origin } = entry;
  restoreTab(tab ?? (spec.lab === undefined ? undefined : "Spec"), entry.isCalm === true && spec.lab === undefined);
  if (spec.text === newSpec().text && walk === undefined) openTab("Spec");
  isSceneTable.value = entry.isSceneTable === true;
  session.expressions.value = expressions;
  session.groupBy.value = groupBy;
  session.comparison.value = comparison;
  proofChoices.value = proof;
  session.edits.start(origin ?? { original: spec }, spec);
  maySave = true;
  // A link to another model of this spec shows what it announces, and no replay.
  if (run !== undefined || isPlaying || (origin === undefined && spec.file === session.spec.peek().file))
    forgetEarlierRun();
  forgetGame();
  const position = entry.position ?? walk?.position;
  const opening = session.open(spec, { walk, run, position, verdict, isPlaying, result: savedResultOf(spec) });
  opening.then(() => renewAddress(session, spec)).catch(session.reportError);
  const line = spec.lab === undefined || !isSourceVisible.peek() ? undefined : firstExerciseLine(spec.text);
  session.line.value = line === undefined ? undefined : { line, isAtEnd: true };
}

/** Puts a link into the address bar. Without one, the address bar keeps no earlier link either. */
export function showInAddress(link: string | undefined): void {
  if (!isFileEntry()) history.replaceState(history.state, "", link === undefined ? "#draft" : new URL(link).hash);
}

/** A link of release 0.5.0 can have unread variables and whole paths, and users copy links from the address bar. */
async function renewAddress(session: Session, opened: SpecInput): Promise<void> {
  if (opened.data === undefined || opened.data !== session.spec.peek().data) return;
  const { hash } = location;
  const linked = await readLink(hash).catch(() => undefined);
  if (typeof linked !== "object" || linked.spec.data === undefined) return;
  const shared = await sharedSnapshot(session, takeSnapshot(session));
  if (isSameDatum(shared.spec.data, linked.spec.data)) return;
  const link = await usableLinkTo(shared, location.href);
  if (hash === location.hash) showInAddress(link);
}

async function readEntry({ workers }: Session): Promise<Entry> {
  if (history.state !== null) return parseEntry(history.state);
  if (location.hash === "#draft")
    throw new Error("This address does not contain the spec. To share one, use Copy link.");
  if (location.hash === "#new") return { spec: newSpec(), tab: "Spec" };
  const linked = (await readLink(location.hash)) ?? DEFAULT_SPEC;
  if (typeof linked !== "string") return linked;
  const { file, model, ...named } = parsePath(linked);
  const view = { ...named, isCalm: location.hash !== "" || undefined };
  const text = await bundledText(file);
  if (text === undefined) throw new Error(`There is no spec ${file}.`);
  const spec = { file: isTla({ file }) ? nameOf(file) : file, text, model, constants: {} };
  if (view.run === undefined) return { spec, ...view };
  return { spec: { ...spec, model: await workers.stepper.call("modelOfRun", { spec, name: view.run }) }, ...view };
}

function parseEntry(data: { readonly origin?: unknown }): Entry {
  return { ...parseSnapshot(data), origin: optional(data.origin, parseOrigin) };
}
