import type { TextDocument } from "vscode";
import type { CheckedModel } from "../../../src/cli/lsp/protocol.js";

/** Keeps the latest report on each model, for the explorer. */
export class Reports {
  /** By the URI of the document, the latest first. */
  readonly #reports = new Map<string, readonly CheckedModel[]>();

  add(uri: string, report: CheckedModel): void {
    const others = this.#reports.get(uri)?.filter(({ spec }) => spec.model !== report.spec.model) ?? [];
    this.#reports.set(uri, [report, ...others]);
  }

  /** Returns the latest report on the present text of a document. Without a model, it can be on any of them. */
  get(document: TextDocument, model: string | undefined): CheckedModel | undefined {
    return this.#reports
      .get(document.uri.toString())
      ?.find(({ spec }) => spec.text === document.getText() && (model === undefined || spec.model === model));
  }
}
