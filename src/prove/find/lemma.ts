import type { Atom, Scope } from "../vocabulary/vocabulary.js";
import type { Cube, Literal } from "./view-table.js";

/** A condition about one state, which may or may not be an invariant. */
export interface Lemma {
  /** The whole expression. */
  readonly text: string;
  /** The binders of its `forall`, such as `p in Proc`. */
  readonly binders: readonly string[];
  readonly premises: readonly string[];
  readonly conclusion: string;
  readonly cost: number;
  /** What it forbids, with the index of the scope. Undefined for a lemma that came as a text. */
  readonly origin?: { readonly scope: number; readonly cube: Cube };
}

export function lemmaOfText(text: string, cost: number): Lemma {
  return { text, binders: [], premises: [], conclusion: text, cost };
}

export function formatImplication(premises: readonly string[], conclusion: string): string {
  return premises.length === 0 ? conclusion : `${premises.join(" and ")} => ${conclusion}`;
}

/** Words the negation of a cube as an implication. Labels come first, and the conclusion avoids a negation. */
export function lemmaOfCube(scopes: readonly Scope[], scope: number, cube: Cube, cost: number): Lemma {
  const { atoms, binders: bound } = scopes[scope] as Scope;
  const rankOf = (literal: Literal): number => (atomOf(literal, atoms).group ? 0 : literal.is ? 1 : 2);
  const sorted = cube.toSorted((a, b) => rankOf(a) - rankOf(b) || (a.atoms[0] as number) - (b.atoms[0] as number));
  const last = sorted.pop();
  const premises = sorted.map((literal) => formatLiteral(literal, atoms));
  const conclusion = last === undefined ? "false" : formatLiteral({ ...last, is: !last.is }, atoms);
  const binders = bound.map(({ name, set }) => `${name} in ${set}`);
  const body = formatImplication(premises, conclusion);
  const text = binders.length === 0 ? body : `forall ${binders.join(", ")}: ${body}`;
  return { text, binders, premises, conclusion, cost, origin: { scope, cube } };
}

function atomOf(literal: Literal, atoms: readonly Atom[]): Atom {
  return atoms[literal.atoms[0] as number] as Atom;
}

/** If `is` is false, the text says that all the atoms are false. */
function formatLiteral(literal: Literal, atoms: readonly Atom[]): string {
  const { group, text, negated } = atomOf(literal, atoms);
  if (group === undefined) return literal.is ? text : negated;
  const listed = literal.atoms.map((atom) => atoms[atom] as Atom);
  const others = atoms.filter((atom) => atom.group?.subject === group.subject && !listed.includes(atom));
  const [allowed, excluded] = literal.is ? [listed, others] : [others, listed];
  if (allowed.length === 0 || excluded.length === 0) return `${allowed.length > 0}`;
  const isPositive = allowed.length <= 2 * excluded.length;
  const members = isPositive ? allowed : excluded;
  if (members.length === 1) return (members[0] as Atom)[isPositive ? "text" : "negated"];
  const set = `{${members.map((atom) => atom.group?.member).join(", ")}}`;
  if (isPositive) return `${group.subject} ${set}`;
  return group.subject.endsWith(" in") ? `${group.subject.slice(0, -2)}not in ${set}` : `not ${group.subject} ${set}`;
}
