import type { CompileTlaOptions } from "../../../src/features/assembly/tla/index.js";
import { modelOf } from "./modules.js";

/** Views of `waits` that hide only `last`, and do not commute with the permutations. */
export const ORDERED_VIEWS = {
  "by position": "[i \\in DOMAIN Order |-> waits[Order[i]]]",
  "by name": "<<waits[a], waits[b], waits[c]>>",
  "by CHOOSE": "LET p == CHOOSE q \\in DOMAIN waits : TRUE IN <<waits[p], List(P \\ {p})>>",
  "through a constant": "[first |-> waits[First], others |-> List(P \\ {First})]",
  "by recursion": "List(DOMAIN waits)",
  "by a fold": "Ext!FoldSet(LAMBDA p, list : Append(list, waits[p]), <<>>, P)",
  "as text": "ToString(waits)",
  "only in deep states": "IF \\E p \\in P : waits[p] = p THEN <<0, waits>> ELSE <<1, List(P)>>",
  "with values of two kinds": 'IF waits[a] = a THEN <<"self", List(P)>> ELSE <<0, List(P)>>',
};

/** The functions from three values to themselves, up to isomorphism. */
export const ORBITS = 7;

export const waitsWith = (view: string): string => String.raw`CONSTANTS P, a, b, c, First
VARIABLES waits, last
Ext == INSTANCE FiniteSetsExt
Seqs == INSTANCE SequencesExt
Perms == Permutations(P)
Order == Seqs!SetToSeq(P)
RECURSIVE List(_)
List(S) == IF S = {} THEN <<>> ELSE LET p == CHOOSE q \in S : TRUE IN <<waits[p]>> \o List(S \ {p})
Init == waits = [p \in P |-> p] /\ last = 0
Next == \E p, q \in P : waits' = [waits EXCEPT ![p] = q] /\ last' = 1
NoRing == \E p \in P : waits[waits[p]] = p
Seen == ${view}`;

export const WAITS_CONFIG = "CONSTANTS P = {a, b, c} a = a b = b c = c First = b SYMMETRY Perms VIEW Seen";

export function waitsModel(view: string, options: Partial<CompileTlaOptions> = {}, config = "") {
  return modelOf(waitsWith(view), `${WAITS_CONFIG} INVARIANT NoRing ${config}`, options);
}
