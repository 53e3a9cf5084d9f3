import type { Count } from "../../../core/contracts/datum.js";
import type { Status } from "../../../core/contracts/result.js";
import type { DiagnosticJson } from "../../../core/report/diagnostics.js";
import type { CheckDocument } from "./json.js";

/* The document for several values of constants. `npm run schema` generates docs/each.schema.json from these types. */

/** What `everystep check --format json` writes with `--each`, or for a model with `N in …`. */
export interface EachDocument {
  readonly format: "everystep-each";
  readonly version: 1;
  readonly file: string;
  /** `holds` only if each combination holds or is skipped. */
  readonly status: Status | "error";
  /** The seed of a hunt. The seeds of its turns follow from it. */
  readonly seed?: Count | undefined;
  /** Small ones first. */
  readonly combinations: readonly CombinationJson[];
}

export interface CombinationJson {
  /** The values, as `--const` takes them. */
  readonly constants: { readonly [name: string]: string };
  /** With `--strict`, it can be worse than the status in `check`. */
  readonly status: Status | "skipped" | "error" | "not checked";
  /** The time of all its turns, each at most its limit. */
  readonly seconds: number;
  /** The assumption that excludes it. */
  readonly assumption?: string | undefined;
  /** The errors that the spec has with these values. */
  readonly diagnostics?: readonly DiagnosticJson[] | undefined;
  /** The result of its latest turn. A hunt includes the counts and finds of earlier turns. */
  readonly check?: CheckDocument | undefined;
  /** The command that repeats that turn, without a time limit. */
  readonly command?: string | undefined;
}
