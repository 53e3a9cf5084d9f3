import type { Span } from "../base/source.js";
import type { Count } from "./datum.js";

/** A remark that is stored as facts. A report finds its words, and the claims that it is about. */
export type Finding = (Coded<UnplacedFinding> | WordedFinding) & {
  readonly span: Span;
  /** The code that a later release has given it. */
  readonly laterCode?: string | undefined;
  /** True if the step is taken, but never ends inside a rung. Only the search of that rung has such a finding. */
  readonly isOfRung?: true;
};

type Coded<F> = F extends UnplacedFinding
  ? Omit<F, "kind" | "code" | "hiddenFrom"> & { readonly code: F["kind"] }
  : never;

type WordedFinding = { readonly message: string } & (
  | { readonly code: "procedure never called"; readonly name: string }
  /** An assignment to `name` has no step of its own. Such a step would break the claims of `hiddenFrom`. */
  | { readonly code: "hidden race"; readonly name: string; readonly hiddenFrom: readonly string[] }
  | {
      readonly code: "calls never overlap" | "arm never used" | "result never checked" | "object never read";
      readonly claim: string;
      readonly text: string;
    }
);

/** The findings about a step that does nothing. */
export const IDLE_STEPS: readonly string[] = ["step never taken", "label never reached", "step changes nothing"];

export type UnplacedFinding =
  /** `step changes nothing`: no step of the action or label changed the state. */
  | {
      readonly kind: "step never taken" | "label never reached" | "step changes nothing";
      readonly name: string;
      /** The code of its remark, if `kind` does not describe it. */
      readonly code?: string | undefined;
      /** The finding in the terms of a PlusCal algorithm. */
      readonly message?: string | undefined;
      /** Present if an assignment to `name` has no step of its own: the claims that such a step would break. */
      readonly hiddenFrom?: readonly string[] | undefined;
    }
  /**
   * `leads from nowhere`: the left side of a `~>` is never true. `needs no step`: the property would also be true if no
   * step were ever taken.
   */
  | {
      readonly kind: "left side never true" | "leads from nowhere" | "needs no step" | "always over an empty set";
      readonly claim: string;
      readonly text: string;
      /** The code of its remark, if `kind` does not describe it. */
      readonly code?: string | undefined;
      /** The finding in the terms of TLA+. It names a string that occurs in no state. */
      readonly message?: string | undefined;
    }
  /** The claim would be true of any spec. */
  | {
      readonly kind: "true of every behaviour";
      readonly claim: string;
      readonly text: string;
      /** The code of its remark, if `kind` does not describe it. */
      readonly code?: string | undefined;
      readonly message?: string | undefined;
    }
  | {
      readonly kind: "no claim depends on";
      readonly what: "variable" | "channel" | "constant";
      readonly name: string;
    }
  /** No step of the `fairness` is ever enabled and changes the state, unless `unassigned` gives another reason. */
  | {
      readonly kind: "fair to nothing";
      readonly name: string;
      /** The variables of its subscript to which the TLA+ action `name` gives no value. */
      readonly unassigned?: readonly string[] | undefined;
      readonly message?: string | undefined;
    }
  /** No behaviour satisfies the temporal conjuncts of the specification `name`. */
  | { readonly kind: "no fair behaviour"; readonly name: string }
  /**
   * A branch of a fair label or action changes nothing, so it cannot put off the other branches. `instead`: for a
   * process, a `fairness` declaration that leaves the label out. `claims`: those that would then fail.
   */
  | {
      readonly kind: "fair branch only stutters";
      readonly name: string;
      readonly instead: string | undefined;
      readonly claims?: readonly string[] | undefined;
    }
  /** Numbers are added over a set, which merges equal values. `instead`: an expression that adds each. */
  | { readonly kind: "equal values add once"; readonly name: string; readonly instead: string }
  /** No model of the spec names the claim; or the chosen model expects counts and names no claim. */
  | { readonly kind: "no model checks" | "model checks no claim"; readonly name: string }
  /** An `EXCEPT` of TLA+ with a key outside the domain, which changes nothing. */
  | { readonly kind: "update outside domain"; readonly name: string; readonly message: string }
  /** A TLA+ spec tells apart values that its `SYMMETRY` permutes; or its `VIEW` decided which states were the same. */
  | {
      readonly kind: "symmetry broken" | "view assumed";
      readonly name: string;
      /** Present if the span is a place that reads what the view hides. */
      readonly message?: string | undefined;
    }
  /** The file `name` has Java code for a TLA+ module. TLC would run it in place of the module's definitions. */
  | { readonly kind: "class not used"; readonly name: string }
  | { readonly kind: "cut off by a constraint"; readonly name: string; readonly outside: Count };

/** True for the finding that the fairness of this step has no effect. */
export function isFairTo(finding: Finding, step: string): boolean {
  return finding.code === "fair to nothing" && finding.name.split(/[^\w!.]+/).includes(step);
}
