import { computed, type ReadonlySignal, signal } from "@preact/signals";
import { isSameDatum } from "../../../src/core/report/plain-data.js";
import { changedFiles, editableFiles, isConfig, textOf, withFilesOf, withText } from "../../spec-texts.js";
import type { SpecInput } from "../../types.js";
import { type Draft, deleteDraft, type Origin, readDraft, readDrafts, saveDraft } from "./drafts.js";
import { usedFiles } from "./used-files.js";

/** The difference between the text in the page and the spec that was opened, and the draft that keeps it. */
export class Edits {
  /** Undefined until a spec is open, and in a page without an editor. */
  readonly origin = signal<Origin | undefined>(undefined);
  /** An earlier draft of the same file, which the page offers to restore. */
  readonly offered = signal<Draft | undefined>(undefined);
  /** The names of the files with edits. */
  readonly unsaved = computed(() => {
    const original = this.origin.value?.original;
    return original === undefined ? [] : editedFiles(this.spec.value, original);
  });
  readonly isUnsaved = computed(() => this.unsaved.value.length > 0);
  /** Those of them that have also changed outside the page. */
  readonly conflicts = computed(() =>
    this.unsaved.value.filter((name) => this.origin.value?.conflicts?.includes(name)),
  );
  /** The files that the editor offers. One with edits stays, even if the spec no longer includes it. */
  readonly files = computed(() => {
    const edited = this.unsaved.value.filter((name) => !isConfig(name));
    return [...new Set([...editableFiles(this.spec.value), ...edited])];
  });

  /** The spec after the latest fix of an error. Its check leaves the editor at that fix. */
  fixed: SpecInput | undefined;

  readonly #chosenFile = signal("");
  /** The name of the file that the editor shows. */
  readonly file = computed(() =>
    this.files.value.includes(this.#chosenFile.value) ? this.#chosenFile.value : this.spec.value.file,
  );

  /** The draft when this page last wrote or opened it. */
  #stored: SpecInput | undefined;

  constructor(private readonly spec: ReadonlySignal<SpecInput>) {}

  /** Starts on a text. Its draft, if the origin names one, is expected to have this text. */
  start(origin: Origin, spec: SpecInput): void {
    this.origin.value = origin;
    this.offered.value = undefined;
    this.#stored = spec;
  }

  /** Returns the tabs that a check of this spec does not read. */
  leftOutOf(spec: SpecInput): readonly string[] {
    return this.files.value.slice(1).filter((name) => !usedFiles(spec).has(name));
  }

  showFile(name: string): void {
    this.#chosenFile.value = name;
  }

  update(change: Partial<Origin>): void {
    const origin = this.origin.peek();
    if (origin !== undefined) this.origin.value = { ...origin, ...change };
  }

  /** Offers the latest draft of the open file that has another text. */
  offerDraft(): void {
    const spec = this.spec.peek();
    this.offered.value = readDrafts().find((draft) => this.isOfOpenFile(draft) && !isSameText(draft.spec, spec));
  }

  isOfOpenFile({ spec, origin }: Pick<Draft, "spec"> & { readonly origin: Origin }): boolean {
    const open = this.origin.peek();
    return open !== undefined && origin.fileId === open.fileId && spec.file === open.original.file;
  }

  /** Brings the draft up to date. If another tab has changed it meanwhile, this page starts a draft of its own. */
  store(spec = this.spec.peek()): void {
    const origin = this.origin.peek();
    if (origin === undefined) return;
    const stored = origin.draftId === undefined ? undefined : readDraft(origin.draftId);
    const ownId = stored && this.#stored && isSameText(stored.spec, this.#stored) ? stored.origin.draftId : undefined;
    if (editedFiles(spec, origin.original).length === 0) {
      if (ownId !== undefined) deleteDraft(ownId);
      if (origin.draftId !== undefined) this.update({ draftId: undefined, conflicts: [] });
      return;
    }
    const draftId = ownId ?? crypto.getRandomValues(new Uint32Array(2)).join("-");
    const time = stored && isSameText(stored.spec, spec) ? stored.time : Date.now();
    saveDraft({ spec, origin: { ...origin, draftId }, time });
    this.#stored = spec;
    if (draftId !== origin.draftId) this.update({ draftId });
  }

  /** Leaves only the edits of these files in the draft. Returns the other edited files, which then need a new one. */
  setAside(names: readonly string[]): readonly string[] {
    const others = this.unsaved.peek().filter((name) => !names.includes(name));
    const original = this.origin.peek()?.original;
    if (original !== undefined) this.store(withFilesOf(this.spec.peek(), original, others));
    return others;
  }
}

/**
 * Returns the spec of the page after its file was read again. Edits stay, and so do the model and the constants that
 * were chosen in the page, unless the command names others now.
 */
export function mergeFile(
  page: SpecInput,
  { original, conflicts = [] }: Origin,
  file: SpecInput,
): { readonly spec: SpecInput; readonly conflicts: readonly string[] } {
  const isOtherCommand = original.model !== file.model || !isSameDatum(original.constants, file.constants);
  const { model, constants } = isOtherCommand ? file : page;
  const [differing, saved] = [changedFiles(page, file), changedFiles(original, file)];
  const edited = editedFiles(page, original).filter((name) => differing.includes(name));
  const lab = page.lab === file.lab ? {} : { lab: file.lab };
  const same = page.sameFiles === file.sameFiles ? {} : { sameFiles: file.sameFiles };
  const followed: SpecInput = {
    ...page,
    ...lab,
    ...same,
    ...(page.pluscal !== file.pluscal && { pluscal: file.pluscal }),
    ...(page.data !== file.data && {
      data: file.data,
      missingData: file.missingData,
      withWholePaths: file.withWholePaths,
    }),
    file: file.file,
    text: file.text,
    model,
    constants,
    files: file.files,
  };
  return {
    spec: edited.reduce((spec, name) => withText(spec, name, textOf(page, name)), followed),
    conflicts: edited.filter((name) => conflicts.includes(name) || saved.includes(name)),
  };
}

/** A configuration that the page has proposed is no edit of an empty one. */
export function editedFiles(spec: SpecInput, original: SpecInput): readonly string[] {
  const isProposal = (name: string) => textOf(spec, name) === spec.proposal && textOf(original, name).trim() === "";
  return changedFiles(spec, original).filter((name) => !isProposal(name));
}

function isSameText(one: SpecInput, other: SpecInput): boolean {
  return changedFiles(one, other).length === 0;
}
