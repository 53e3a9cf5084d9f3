import { signal } from "@preact/signals";
import type { SpecInput } from "../../types.js";
import { optional, parseSpec, record, string, strings } from "./link.js";

/*
 * Keeps edited texts in the browser's storage. Each draft has a key of its own, so that one tab never overwrites the
 * draft of another. Only the user deletes a draft.
 */

const PREFIX = "everystep-draft-";
/** Version 0.2.0 keeps a list of specs here. */
const LIST_KEY = "everystep-drafts";

/** The relation of a text to the spec that it started from. */
export interface Origin {
  /** The spec as it was opened, or as its file has it. An empty text is unknown. */
  readonly original: SpecInput;
  /** Identifies the file of `everystep explore`. */
  readonly fileId?: string | undefined;
  /** The files that have changed under their edits, until the user chooses a text. */
  readonly conflicts?: readonly string[] | undefined;
  readonly draftId?: string | undefined;
}

export interface Draft {
  readonly spec: SpecInput;
  readonly origin: Origin & { readonly draftId: string };
  /** Milliseconds since 1970; 0 if unknown. */
  readonly time: number;
}

/** The drafts that the storage has refused, by their ids. They last as long as the page. */
export const unstored = signal<ReadonlyMap<string, Draft>>(new Map());

/** Returns the drafts, the latest first. */
export function readDrafts(): readonly Draft[] {
  attempt(convertList);
  const keys = attempt(() => Object.keys(localStorage)) ?? [];
  const ids = keys.filter((key) => key.startsWith(PREFIX)).map((key) => key.slice(PREFIX.length));
  const all = [...new Set([...ids, ...unstored.peek().keys()])].flatMap((id) => readDraft(id) ?? []);
  return all.sort((one, other) => other.time - one.time);
}

export function readDraft(id: string): Draft | undefined {
  const read = (): Draft => {
    const { spec, origin, time } = record(JSON.parse(localStorage.getItem(PREFIX + id) ?? ""));
    return { spec: parseSpec(spec), origin: { ...parseOrigin(origin), draftId: id }, time: Number(time) || 0 };
  };
  return unstored.peek().get(id) ?? attempt(read);
}

export function saveDraft(draft: Draft): void {
  const id = draft.origin.draftId;
  try {
    // A text that is too long to be read again counts as refused.
    localStorage.setItem(PREFIX + id, JSON.stringify({ ...draft, spec: parseSpec(draft.spec) }));
    dropUnstored(id);
  } catch {
    unstored.value = new Map(unstored.peek()).set(id, draft);
  }
}

export function deleteDraft(id: string): void {
  attempt(() => localStorage.removeItem(PREFIX + id));
  dropUnstored(id);
}

/** `25 Dec, 14:02` */
export function formatTime(time: number): string {
  return new Date(time).toLocaleString("en-GB", { day: "numeric", month: "short", hour: "2-digit", minute: "2-digit" });
}

/** @throws TypeError if the data is not an origin */
export function parseOrigin(data: unknown): Origin {
  const { original, fileId, conflicts, hasConflict, draftId } = record(data);
  const spec = parseSpec(original);
  return {
    original: spec,
    fileId: optional(fileId, string),
    // A draft of a release up to 0.13.0 does not say which file has the conflict.
    conflicts: hasConflict === true ? [spec.file, ...Object.keys(spec.files ?? {})] : optional(conflicts, strings),
    draftId: optional(draftId, string),
  };
}

function convertList(): void {
  const specs: readonly SpecInput[] = JSON.parse(localStorage.getItem(LIST_KEY) ?? "[]").map(parseSpec);
  for (const spec of specs)
    saveDraft({ spec, origin: { original: { ...spec, text: "" }, draftId: spec.file }, time: 0 });
  if (!specs.some(({ file }) => unstored.peek().has(file))) localStorage.removeItem(LIST_KEY);
}

function dropUnstored(id: string): void {
  if (unstored.peek().has(id)) unstored.value = new Map([...unstored.peek()].filter(([other]) => other !== id));
}

/** Returns undefined if the storage is forbidden or its content is damaged. */
export function attempt<Value>(read: () => Value): Value | undefined {
  try {
    return read();
  } catch {
    return undefined;
  }
}
