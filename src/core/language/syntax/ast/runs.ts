import type { Expr, Name, Node } from "./expressions.js";

/** `run late_grant in model careful { … }` */
export interface RunDeclaration extends Node {
  readonly kind: "run";
  readonly name: Name;
  readonly doc: string | undefined;
  /** Without it, the run belongs to the first model. */
  readonly model: Name | undefined;
  readonly lines: readonly RunLine[];
}

export type RunLine = Node &
  /** `count` is present for `repeat 3 times Tick`. */
  (
    | { readonly kind: "step" | "refused"; readonly step: RunStep; readonly count?: Expr }
    | { readonly kind: "until" | "expect"; readonly condition: Expr }
    | { readonly kind: "fails"; readonly claim: Name }
  );

/** A step as a trace names it. What is left out may be anything. */
export interface RunStep extends Node {
  /** `Take`, `P`, `lose road`, `flush P` */
  readonly name: Name;
  /** Undefined stands for `_`. Those of a loss are the parts of the mailbox's key. */
  readonly arguments: readonly (Expr | undefined)[];
  /** The message of a loss. */
  readonly message?: Expr | undefined;
  readonly from?: Name | undefined;
  readonly to?: Name | undefined;
  /** True for `P: in label`. */
  readonly isUnfinished?: boolean;
  /** A crash has the branch `crash`. */
  readonly branches: readonly Name[];
  readonly choices: readonly { readonly name: Name; readonly value: Expr }[];
}
