import { abbreviate } from "../vocabulary/names.js";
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
  const { premises, conclusion } = implicationOf(sorted, atoms);
  const binders = bound.map(({ name, set }) => `${name} in ${set}`);
  const body = formatImplication(premises, conclusion);
  const text = binders.length === 0 ? body : `forall ${binders.join(", ")}: ${body}`;
  return { text, binders, premises, conclusion, cost, origin: { scope, cube } };
}

/** Negates the last literal. It states a guard only if the premises before it do not imply it. */
function implicationOf(cube: Cube, atoms: readonly Atom[]): Pick<Lemma, "premises" | "conclusion"> {
  const premises: string[] = [];
  const implied = new Set<string>();
  for (const literal of cube) {
    const { guards, text, negated } = atomOf(literal, atoms).guarded ?? {
      guards: [],
      text: formatLiteral({ ...literal, is: true }, atoms),
      negated: formatLiteral({ ...literal, is: false }, atoms),
    };
    const needed = neededGuards(
      guards.filter((guard) => !implied.has(guard)),
      text,
    );
    if (literal === cube.at(-1))
      return literal.is
        ? { premises: [...premises, ...needed], conclusion: negated }
        : { premises, conclusion: [...needed, text].join(" and ") };
    if (literal.is) premises.push(...needed, text);
    else premises.push(needed.length === 0 ? negated : `(${formatImplication(needed, negated)})`);
    for (const each of literal.is ? [...guards, text] : [premises.at(-1) as string]) implied.add(each);
  }
  return { premises, conclusion: "false" };
}

/** Leaves out `x != none` for one side of `x == v`, unless `v` or another guard uses `x`. */
function neededGuards(guards: readonly string[], text: string): readonly string[] {
  const sides = text.split(" == ");
  const uses = (side: string) => [...sides, ...guards].filter((part) => part.includes(side));
  const side = sides.findLast((each) => guards.includes(`${each} != none`) && uses(each).length === 2);
  return sides.length === 2 && side !== undefined ? guards.filter((guard) => guard !== `${side} != none`) : guards;
}

function atomOf(literal: Literal, atoms: readonly Atom[]): Atom {
  return atoms[literal.atoms[0] as number] as Atom;
}

/** Returns all the members if none is reachable. */
function reachable(members: readonly Atom[]): readonly Atom[] {
  const kept = members.filter(({ group }) => !group?.isUnreachable);
  return kept.length > 0 ? kept : members;
}

/** If `is` is false, the text says that all the atoms are false. An unreachable label goes to the unlisted side. */
function formatLiteral(literal: Literal, atoms: readonly Atom[]): string {
  const { group, text, negated } = atomOf(literal, atoms);
  if (group === undefined) return literal.is ? text : negated;
  const listed = literal.atoms.map((atom) => atoms[atom] as Atom);
  const others = atoms.filter((atom) => atom.group?.subject === group.subject && !listed.includes(atom));
  const [allowed, excluded] = literal.is
    ? [reachable(listed), reachable(others)]
    : [reachable(others), reachable(listed)];
  if (allowed.length === 0 || excluded.length === 0) return `${allowed.length > 0}`;
  const namesOf = (some: readonly Atom[]): readonly string[] =>
    abbreviate(
      some.flatMap((atom) => atom.group?.member ?? []),
      group.abbreviations,
    );
  const isPositive = namesOf(allowed).length <= 2 * namesOf(excluded).length;
  const members = isPositive ? allowed : excluded;
  if (members.length === 1 && !group.abbreviations) return (members[0] as Atom)[isPositive ? "text" : "negated"];
  const names = namesOf(members);
  const set = names.length === 1 ? names[0] : `{${names.join(", ")}}`;
  if (isPositive) return `${group.subject} ${set}`;
  return group.subject.endsWith(" in") ? `${group.subject.slice(0, -2)}not in ${set}` : `not ${group.subject} ${set}`;
}
