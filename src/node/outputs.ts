import { readSync, statSync } from "node:fs";
import { beginsAsSpec, specOfPart } from "../core/language/syntax/references.js";
import { followLinks, withOpenFile } from "./atomic-write.js";
import { attempt } from "./attempt.js";
import { decodeLoosely } from "./decode-text.js";
import { type CallError, cannotWrite, foreignFile } from "./errors.js";
import { isSameFile, isStandardOutput, orCannotWrite, refuseUnwritable } from "./files.js";

/*
 * Decides what an output may replace. Only the commands whose job is to write a spec do without it: `fmt`, `new`,
 * `pcal` and `grade --handout`.
 */

/** A kind of file that a command writes. */
export interface Output {
  /** True if a file that starts with this text is an earlier output of the kind. Its name then does not count. */
  readonly isOwn?: (start: string) => boolean;
  /** If true, the output replaces only its own files, and empty ones. */
  readonly isExclusive?: boolean;
  /** If given, the output replaces only its own files, and this is the error for any other. */
  readonly foreign?: (path: string) => CallError;
  /** Names that the output never gets, not even as a new file. */
  readonly refusedNames?: RegExp;
}

export const SPEC_NAME = /\.(steps|tla|cfg)$/i;

export const SAVED_RUN: Output = { isOwn: (start) => start.startsWith("everystep run\n"), isExclusive: true };

/** Bytes of an existing file that are examined. Long comments may precede the first line of a spec. */
const START_BYTES = 2 ** 16;

/**
 * Refuses an output that cannot be written, or that would replace a spec or one of `inputs`.
 *
 * @throws CallError E0702, E0710, E0711, E0795, and `output.foreign`
 */
export function refuseOutput(path: string, output: Output, inputs: readonly string[] = []): void {
  refuseUnwritable(path);
  if (output.refusedNames?.test(path)) throw cannotWrite(path, "it names a spec");
  const existing = statSync(path, { throwIfNoEntry: false });
  // A device or a pipe loses nothing.
  if (existing?.isFile() === false) return;
  const target = orCannotWrite(path, () => followLinks(path));
  if (inputs.some((input) => isSameFile(target, input))) throw cannotWrite(path, "the command reads it");
  if (existing === undefined) return;
  const start = attempt(() => withOpenFile(target, "r", readStart));
  if (start !== undefined && output.isOwn?.(start)) return;
  if (output.foreign !== undefined) throw output.foreign(path);
  if (SPEC_NAME.test(path) || SPEC_NAME.test(target) || isSpecText(start ?? ""))
    throw cannotWrite(path, "it is a spec");
  // A script may have created the file empty, or redirected the output to it.
  if (output.isExclusive && existing.size > 0 && !isStandardOutput(path)) throw foreignFile(path);
}

/** A spec or a part may have any name. */
function isSpecText(text: string): boolean {
  return beginsAsSpec(text) || specOfPart(text) !== undefined;
}

function readStart(file: number): string {
  const buffer = Buffer.alloc(START_BYTES);
  return decodeLoosely(buffer.subarray(0, readSync(file, buffer)));
}
