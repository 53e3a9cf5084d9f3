export {
  armsOf,
  bindersOf,
  bodyOf,
  childrenOf,
  guardsOf,
  isSameTree,
  isTemporal,
  namesBoundBy,
  nativeNameOf,
  reachedBy,
  reachedFrom,
  setsOf,
  subactionsOf,
  variableOf,
} from "../expressions.js";
export { UNREAD_WRITE } from "../library/index.js";
export type { AsymmetryWatch } from "./asymmetry.js";
export {
  accessOf,
  aroundSearch,
  expressionsOf,
  isWriting,
  listVariableNames,
  namesVariable,
  searchedIn,
  storeOf,
} from "./data.js";
export { describeMixture, type Mixture } from "./enabled/solved-variables.js";
export { type Case, Evaluator, type EvaluatorOptions } from "./evaluator.js";
export { is, part, type Scope, type Term, type TermOf } from "./scope.js";
export { Outcome, type StepTest, type StepTests } from "./step-tests.js";
export { Level } from "./summary.js";
export { type Nesting, nestingIn, parameterNames, type TrailEntry } from "./trail.js";
