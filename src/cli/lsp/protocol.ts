import type { Diagnostic } from "vscode-languageserver/node";
import type { CheckDocument } from "../../check/report/formats/json.js";
import type { CheckResult, Trace } from "../../index.js";
import type { ExplorerSpec } from "../explorer-spec.js";

/* What the language server adds to the protocol. docs/internals/language-server.md describes it. */

/** Commands for `workspace/executeCommand`. Their arguments are the URI of a document and the name of a model. */
export const commands = {
  /** Returns a `CheckReport` when the check has ended. */
  check: "everystep.check",
  /** Returns at once. Emacs takes no keys while it waits for a command, and other editors limit that time. */
  start: "everystep.start",
  cancel: "everystep.cancel",
} as const;

/** A notification to the client: the state of a check has changed. Its parameters are a `CheckState`. */
export const stateNotification = "everystep/state";

/** A request with a `uri` and a `model`. It returns the constants that `everystep prove --every` accepts. */
export const constantsRequest = "everystep/constantsForEvery";

export interface CheckState {
  readonly uri: string;
  /** Undefined for a spec without models. */
  readonly model: string | undefined;
  readonly running: boolean;
  /** What the lens says: `12,345 states …`, `holds: 765 states in 0.1 s`. */
  readonly text: string;
}

/** What `everystep.check` returns. */
export type CheckReport =
  /** The spec has errors, or the check could not run. */
  { readonly kind: "invalid"; readonly message: string } | { readonly kind: "cancelled" } | CheckedModel;

export interface CheckedModel {
  readonly kind: "checked";
  /** True if the result is what the model expects. */
  readonly passed: boolean;
  readonly text: string;
  /** Failed claims, errors and findings at their places. The steps of a counterexample are related information. */
  readonly diagnostics: readonly Diagnostic[];
  /** The document that `everystep check --format json` writes. */
  readonly document: CheckDocument;
  /** The result for the explorer, which then needs no check of its own. Absent after cancelling. */
  readonly result?: CheckResult;
  /** The counterexample to show first. A failure that the model expects comes after all others. */
  readonly trace: Trace | undefined;
  /** The texts that were checked, as the explorer takes them. */
  readonly spec: ExplorerSpec;
  /** The paths at which a TLA+ model has looked for data. */
  readonly dataFiles?: readonly string[] | undefined;
}

/** The command with which the language server checks a model. `--help` does not list it. */
export const EDITOR_CHECK = "editor-check";
