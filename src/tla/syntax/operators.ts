/** An operator binds tighter than another if its whole range of precedence, `low` to `high`, is above the other's. */
export interface Operator {
  readonly name: string;
  readonly low: number;
  readonly high: number;
  readonly isLeftAssociative: boolean;
}

type Row = readonly [low: number, high: number, names: string, associativity?: "left"];

function table(rows: readonly Row[]): ReadonlyMap<string, Operator> {
  const operators = new Map<string, Operator>();
  for (const [low, high, names, associativity] of rows) {
    for (const name of names.split(" ")) {
      operators.set(name, { name, low, high, isLeftAssociative: associativity === "left" });
    }
  }
  return operators;
}

export const PREFIX = table([
  [4, 4, "~"],
  [4, 15, "[] <> ENABLED UNCHANGED"],
  [10, 13, "SUBSET UNION DOMAIN"],
  [12, 12, "-."],
]);

export const POSTFIX = table([[15, 15, "' ^+ ^* ^#"]]);

export const INFIX = table([
  [1, 1, "=>"],
  [2, 2, "<=> ~> -+->"],
  [3, 3, "/\\ \\/", "left"],
  [5, 5, "= # < > <= >= \\in \\notin \\subseteq \\subset \\supseteq \\supset |- |= -| =| := ::="],
  [5, 5, "\\prec \\preceq \\succ \\succeq \\sim \\simeq \\ll \\gg \\asymp \\approx \\cong \\doteq \\propto"],
  [5, 5, "\\sqsubset \\sqsubseteq \\sqsupset \\sqsupseteq"],
  [5, 14, "\\cdot", "left"],
  [6, 6, "@@", "left"],
  [7, 7, ":> <:"],
  [8, 8, "\\"],
  [8, 8, "\\cup \\cap", "left"],
  [9, 9, ".. ..."],
  [9, 13, "!!"],
  [9, 13, "$ $$ ?? ## \\uplus \\sqcap \\sqcup", "left"],
  [9, 14, "\\wr"],
  [10, 10, "+ ++ \\oplus", "left"],
  [10, 11, "%"],
  [10, 11, "| || %%", "left"],
  [10, 13, "\\X", "left"],
  [11, 11, "- -- \\ominus", "left"],
  [13, 13, "/ // \\div \\oslash"],
  [13, 13, "* ** & && \\o \\odot \\otimes \\star \\bigcirc \\bullet", "left"],
  [14, 14, "^ ^^"],
]);

export function isOperator(kind: string): boolean {
  return INFIX.has(kind) || PREFIX.has(kind) || POSTFIX.has(kind);
}

const PUNCTUATION = ", : :: . _ == ( ) [ ] ]_ { } << >> >>_ ! @ -> <- |-> \\A \\E \\AA \\EE";

const KEYWORDS =
  "ACTION ASSUME AXIOM BY CASE CHOOSE CONSTANT DEF DEFINE ELSE EXCEPT EXTENDS HAVE HIDE IF IN INSTANCE LAMBDA LET " +
  "LOCAL MODULE NEW OBVIOUS OMITTED ONLY OTHER PICK PROOF PROVE QED RECURSIVE STATE SUFFICES TAKE TEMPORAL THEN " +
  "THEOREM USE VARIABLE WITH WITNESS ASSUMPTION";

/** In each group, the canonical spelling comes first. */
const SYNONYMS =
  "/\\ \\land ∧; \\/ \\lor ∨; ~ \\lnot \\neg ¬; <=> \\equiv ≡ ⇔; => ⇒; # /= ≠; <= =< \\leq ≤; >= \\geq ≥; " +
  "\\X \\times ×; \\cap \\intersect ∩; \\cup \\union ∪; \\o \\circ ∘; \\oplus (+) ⊕; \\ominus (-) ⊖; \\odot (.) ⊙; " +
  "\\oslash (/) ⊘; \\otimes (\\X) ⊗; [] □; <> ◇; ~> ↝; -+-> ⇸; \\in ∈; \\notin ∉; \\approx ≈; := ≔; ::= ⩴; " +
  "\\asymp ≍; \\bigcirc ◯; \\bullet ●; \\cdot ⋅; \\cong ≅; \\div ÷; \\doteq ≐; .. ‥; ... …; !! ‼; ?? ⁇; || ‖; " +
  "\\gg ≫; \\ll ≪; =| ⫤; -| ⊣; |= ⊨; |- ⊢; \\prec ≺; \\preceq ⪯; \\succ ≻; \\succeq ⪰; \\propto ∝; \\sim ∼; " +
  "\\simeq ≃; \\sqcap ⊓; \\sqcup ⊔; \\sqsubset ⊏; \\sqsubseteq ⊑; \\sqsupset ⊐; \\sqsupseteq ⊒; \\star ⋆; " +
  "\\subset ⊂; \\subseteq ⊆; \\supset ⊃; \\supseteq ⊇; \\uplus ⊎; \\wr ≀; ^+ ⁺; \\A \\forall ∀; \\E \\exists ∃; " +
  ":: ∷; == ≜; << ⟨; >> ⟩; >>_ ⟩_; -> →; <- ←; |-> ↦; ASSUME []ASSUME; PROVE []PROVE; ACTION ACTIONS; " +
  "CONSTANT CONSTANTS; VARIABLE VARIABLES; TEMPORAL TEMPORALS; DEF DEFS; THEOREM LEMMA PROPOSITION COROLLARY";

/** The canonical spelling of every keyword, operator and punctuation mark, by each of its spellings. */
export const SPELLINGS: ReadonlyMap<string, string> = (() => {
  const own = [...PREFIX.keys(), ...INFIX.keys(), ...POSTFIX.keys(), ...`${PUNCTUATION} ${KEYWORDS}`.split(" ")];
  const spellings = new Map(own.map((spelling) => [spelling, spelling]));
  for (const group of SYNONYMS.split("; ")) {
    const [canonical = "", ...others] = group.split(" ");
    for (const other of others) spellings.set(other, canonical);
  }
  return spellings;
})();
