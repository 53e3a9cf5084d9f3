import type { CheckedModel } from "../../../src/cli/lsp/protocol.js";
import { relativePath, resolvePath } from "../../../src/core/base/sources/paths.js";
import type { SpecFiles } from "./spec-files.js";

/** Keeps the latest report on each model, for the explorer. */
export class Reports {
  /** By the URI of the document, the latest first. */
  readonly #reports = new Map<string, readonly CheckedModel[]>();

  add(uri: string, report: CheckedModel): void {
    const others = this.#reports.get(uri)?.filter(({ spec }) => spec.model !== report.spec.model) ?? [];
    this.#reports.set(uri, [report, ...others]);
  }

  /** Returns the latest report on a document. Without a model, it can be on any of them. */
  get(uri: string, model: string | undefined): CheckedModel | undefined {
    return this.#reports.get(uri)?.find(({ spec }) => model === undefined || spec.model === model);
  }
}

/** True if the files of a check still have its texts. A report has fewer folders in its paths than the workspace. */
export function isCurrent({ spec }: CheckedModel, now: SpecFiles): boolean {
  const textOf = (name: string) => now.files[resolvePath(now.path, relativePath(spec.file, name))];
  return spec.text === now.text && Object.entries(spec.files).every(([name, text]) => textOf(name) === text);
}
