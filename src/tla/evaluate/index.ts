export type { AsymmetryWatch } from "./asymmetry.js";
export { childrenOf, setsOf } from "./children.js";
export { type Case, Evaluator, type EvaluatorOptions } from "./evaluator.js";
export { is, part, type Scope, type Term, type TermOf } from "./scope.js";
export { describeMixture, type Mixture } from "./solved-variables.js";
export { Outcome, type StepTest, type StepTests } from "./step-tests.js";
export { Level } from "./summary.js";
export { type Nesting, nestingIn, parameterNames, type TrailEntry } from "./trail.js";
export type { WholeAction } from "./whole-action.js";
