import type { Instance, Name, Sort } from "./terms.js";

/** A name, and the instances through which a scope reaches it. */
export interface Visible {
  readonly instances: readonly Instance[];
  readonly target: Name;
}

export interface Module {
  readonly name: string;
  readonly variables: readonly [Name, Name];
  readonly constants: readonly Name[];
  readonly definitions: readonly Visible[];
}

export interface Scope {
  readonly variables: readonly [Name, Name];
  /** The definitions and constants of the module. */
  readonly globals: readonly Visible[];
  /** Parameters, bound names and `LET` definitions. */
  readonly locals: readonly Visible[];
  /** The modules that a `LET` can instantiate. */
  readonly modules: readonly Module[];
  readonly depth: number;
  readonly isConstant?: boolean;
  /** True where both states are known, so that an action is only a test. */
  readonly isStep?: boolean;
  /** True in a recursive definition, which may not prime its parameters. */
  readonly isRecursive?: boolean;
}

export const isTemporal = (sort: Sort) => sort === "fairness" || sort === "temporal";

export const visible = (target: Name): Visible => ({ instances: [], target });

export const within = (scope: Scope, ...names: readonly Name[]): Scope => ({
  ...scope,
  locals: [...scope.locals, ...names.map(visible)],
});

export const exportsOf = (instance: Instance, { definitions }: Module): Visible[] =>
  definitions.map(({ instances, target }) => ({ instances: [instance, ...instances], target }));

/** True if a name of this sort assigns variables, or has an `ENABLED` of its own. */
export function needsRenaming(sort: Sort, { isStep }: Scope): boolean {
  return sort === "fairness" || (sort === "action" && !isStep);
}
