import { USUAL_LABELLING_LIMIT } from "../permutations.js";

/** Decides which state stands for an orbit. A stored search has to keep that. A new search leaves both members out. */
export interface RepresentativeChoice {
  /** For `.steps`. Default: `LOW_LABELLING_LIMIT` */
  readonly labellingLimit?: number | undefined;
  /** For TLA+: the indices of the variables as they are compared. Empty for the order of their declarations. */
  readonly variableOrder?: readonly number[] | undefined;
}

/** Returns the choice of a `Symmetry` or a checkpoint. These have only the members that differ from the first ones. */
export function choiceOf(noted: RepresentativeChoice | undefined): RepresentativeChoice {
  return { labellingLimit: noted?.labellingLimit ?? USUAL_LABELLING_LIMIT, variableOrder: noted?.variableOrder ?? [] };
}
