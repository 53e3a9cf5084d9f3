export interface Fence {
  readonly language: string;
  /** The rest of the opening line. */
  readonly rest: string;
  /** The line after the opening one, counted from 0. */
  readonly start: number;
  readonly lines: readonly string[];
}

export interface PageFile {
  readonly name: string;
  readonly text: string;
  /** The `start` of its block. */
  readonly start: number;
}

export function fencesOf(page: string): Fence[];
/** Returns the files that a page shows whole or as a diff. Their folder is the root of the repository. */
export function filesOf(page: string): PageFile[];
/** @throws Error unless the old lines of each hunk occur exactly once */
export function applyDiff(text: string, lines: readonly string[]): string;
/** Returns the images that have a command in a comment below them. Paths are relative to the page. */
export function picturesOf(page: string): { path: string; command: string }[];
