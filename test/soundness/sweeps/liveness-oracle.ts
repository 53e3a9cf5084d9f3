/*
 * Decides temporal claims on a list of steps, without automata or components. Each state is paired with every guess of
 * which temporal subformulas are true from there on. A fixed point then removes the edges whose demands cannot be met.
 *
 * A claim is a text with `~`, `[]`, `<>`, and `&`, `|`, `=>`, `<=>`, `~>`, `U`, which all group to the right. The first
 * letter of an atom gives its kind:
 *
 *   p, q, r, s   a predicate of states
 *   a, b         a predicate of steps. After a stop, `[]` counts it and its negation as true, and `<>` as false
 *   t, u         a predicate of steps that is also evaluated after a stop, as `taken A` and `<<A>>_v` are
 */

export interface Step {
  readonly from: number;
  readonly to: number;
  readonly actor: number;
}

export interface Group {
  readonly strength: "weak" | "strong";
  isEnabled(state: number): boolean;
  isTaken(step: Step): boolean;
}

export interface System {
  readonly states: number;
  readonly initial: readonly number[];
  /** Those of open states do not count. */
  readonly steps: readonly Step[];
  readonly groups: readonly Group[];
  isOpen(state: number): boolean;
  isTrue(atom: string, state: number, step?: Step): boolean;
}

export type Claim =
  | { readonly atom: string }
  | { readonly prefix: string; readonly operand: Claim }
  | { readonly infix: string; readonly left: Claim; readonly right: Claim };

export const range = (length: number): number[] => [...Array(length).keys()];
export const isOfStates = (atom: string): boolean => "pqrs".includes(atom.charAt(0));
export const isEvaluatedAtStop = (atom: string): boolean => "tu".includes(atom.charAt(0));

export function parseClaim(text: string): Claim {
  const tokens: string[] = text.match(/\w+|<=>|=>|~>|<>|\[\]|\S/g) ?? [];
  const parseOperand = (): Claim => {
    const token = tokens.shift() ?? "";
    if (token === "(") return parseRest();
    return /^\w/.test(token) ? { atom: token } : { prefix: token, operand: parseOperand() };
  };
  const parseRest = (): Claim => {
    const [left, infix = ")"] = [parseOperand(), tokens.shift()];
    return infix === ")" ? left : { infix, left, right: parseRest() };
  };
  return parseRest();
}

/** Returns the group of some steps. It is enabled where one of them begins. */
export function groupOf(strength: Group["strength"], steps: readonly Step[]): Group {
  const [taken, enabled] = [new Set(steps), new Set(steps.map(({ from }) => from))];
  return { strength, isEnabled: (state) => enabled.has(state), isTaken: (step) => taken.has(step) };
}

/** A formula in negation normal form. */
type Term =
  | { readonly kind: "true" | "false" }
  | { readonly kind: "literal"; readonly atom: string; readonly sign: boolean; readonly atStop: boolean }
  | { readonly kind: "and" | "or" | "until" | "release"; readonly left: Term; readonly right: Term };

/** Returns the claim, or its negation if `sign` is false. */
function termOf(claim: Claim, sign: boolean, atStop: boolean): Term {
  if ("atom" in claim) return { kind: "literal", atom: claim.atom, sign, atStop };
  if ("prefix" in claim) {
    if (claim.prefix === "~") return termOf(claim.operand, !sign, atStop);
    if ((claim.prefix === "<>") === sign)
      return { kind: "until", left: { kind: "true" }, right: termOf(claim.operand, sign, false) };
    return { kind: "release", left: { kind: "false" }, right: termOf(claim.operand, sign, true) };
  }
  const { infix, left, right } = claim;
  const implies = (left: Claim, right: Claim): Claim => ({ infix: "|", left: { prefix: "~", operand: left }, right });
  const as = (same: Claim): Term => termOf(same, sign, atStop);
  if (infix === "=>") return as(implies(left, right));
  if (infix === "<=>") return as({ infix: "&", left: implies(left, right), right: implies(right, left) });
  if (infix === "~>") return as({ prefix: "[]", operand: implies(left, { prefix: "<>", operand: right }) });
  if (infix === "U")
    return { kind: sign ? "until" : "release", left: termOf(left, sign, sign), right: termOf(right, sign, !sign) };
  return { kind: (infix === "&") === sign ? "and" : "or", left: as(left), right: as(right) };
}

/** A position of a behaviour: a state and what follows it. `from` and `to` link the positions. */
interface Move {
  readonly from: number;
  readonly to: number;
  readonly state: number;
  readonly step: Step | "stop" | "unknown";
}

/** Evaluates a term at a position. A guess has a bit for each different `until` and `release`. */
class Tableau {
  readonly untils: number[] = [];
  guesses = 1;
  /** Operands come first, and the whole term last. */
  readonly #parts: { term: Term; kind: Term["kind"]; left: number; right: number; bit: number; isTrue: boolean }[] = [];
  readonly #indices = new Map<string, number>();

  constructor(term: Term) {
    this.#add(term);
  }

  /** Returns an edge for each guess about the next position. Nothing is true after the end of a prefix. */
  edgesOf(move: Move, system: System): Edge[] {
    for (const part of this.#parts) part.isTrue = isLiteralTrue(part.term, move, system);
    const edges: Edge[] = [];
    for (let next = move.step === "unknown" ? 0 : this.guesses - 1; next >= 0; next--)
      edges.push(this.#edge(move, next));
    return edges;
  }

  #edge(move: Move, next: number): Edge {
    let guess = 0;
    let postponed = 0;
    let isTrue = false;
    for (const part of this.#parts) {
      const left = this.#parts[part.left]?.isTrue === true;
      const right = this.#parts[part.right]?.isTrue === true;
      if (part.kind === "and") part.isTrue = left && right;
      else if (part.kind === "or") part.isTrue = left || right;
      else if (part.kind === "until") part.isTrue = right || (left && (next & part.bit) !== 0);
      else if (part.kind === "release") part.isTrue = right && (left || (next & part.bit) !== 0);
      isTrue = part.isTrue;
      if (isTrue) guess |= part.bit;
      if (isTrue && !right) postponed |= part.bit;
    }
    return { from: move.from * this.guesses + guess, to: move.to * this.guesses + next, move, postponed, isTrue };
  }

  #add(term: Term): number {
    const key = JSON.stringify(term);
    const known = this.#indices.get(key);
    if (known !== undefined) return known;
    const [left, right] = "left" in term ? [this.#add(term.left), this.#add(term.right)] : [0, 0];
    const bit = term.kind === "until" || term.kind === "release" ? this.guesses : 0;
    this.guesses += bit;
    if (term.kind === "until") this.untils.push(bit);
    this.#indices.set(key, this.#parts.length);
    return this.#parts.push({ term, kind: term.kind, left, right, bit, isTrue: false }) - 1;
  }
}

interface Edge {
  readonly from: number;
  readonly to: number;
  readonly move: Move;
  /** The bits of the `until`s that are true although their right side is not. */
  readonly postponed: number;
  readonly isTrue: boolean;
}

function isLiteralTrue(term: Term, { state, step }: Move, system: System): boolean {
  if (term.kind !== "literal") return term.kind === "true";
  if (isOfStates(term.atom)) return system.isTrue(term.atom, state) === term.sign;
  if (step === "unknown") return false;
  if (step !== "stop") return system.isTrue(term.atom, state, step) === term.sign;
  return isEvaluatedAtStop(term.atom) ? system.isTrue(term.atom, state) === term.sign : term.atStop;
}

const tableaus = new Map<string, readonly Tableau[]>();

/** Returns one for each disjunct of the negation. */
function tableausAgainst(claim: string): readonly Tableau[] {
  const split = (term: Term): Tableau[] =>
    term.kind === "or" ? [...split(term.left), ...split(term.right)] : [new Tableau(term)];
  const all = tableaus.get(claim) ?? split(termOf(parseClaim(claim), false, false));
  tableaus.set(claim, all);
  return all;
}

type Link = Pick<Step, "from" | "to">;

/** Returns the vertices that the roots reach, in breadth-first order, or those that reach a root. */
export function closureOf(roots: readonly number[], links: readonly Link[], isBackwards = false): Set<number> {
  const neighbours = new Map<number, number[]>();
  for (const { from, to } of links) {
    const known = neighbours.get(isBackwards ? to : from);
    if (known === undefined) neighbours.set(isBackwards ? to : from, [isBackwards ? from : to]);
    else known.push(isBackwards ? from : to);
  }
  const found = new Set(roots);
  for (const vertex of found) for (const next of neighbours.get(vertex) ?? []) found.add(next);
  return found;
}

/** A behaviour that raises it infinitely often has to meet it infinitely often. By default, every edge raises it. */
interface Demand {
  isRaised?(edge: Edge): boolean;
  isMet(edge: Edge): boolean;
}

function demandOf({ strength, isEnabled, isTaken }: Group): Demand {
  const isRaised = ({ move }: Edge): boolean => isEnabled(move.state);
  const isMet = ({ move }: Edge): boolean => typeof move.step === "object" && isTaken(move.step);
  return strength === "strong" ? { isRaised, isMet } : { isRaised, isMet: (edge) => isMet(edge) || !isRaised(edge) };
}

/** If edges remain, a walk that repeats all edges of a last component meets all demands. */
function hasFairLoop(edges: readonly Edge[], demands: readonly Demand[]): boolean {
  const sources = new Set(edges.map(({ from }) => from));
  let kept = edges.filter(({ to }) => sources.has(to));
  for (const { isRaised = () => true, isMet } of demands) {
    if (kept.length < edges.length || kept.every((edge) => !isRaised(edge) || isMet(edge))) continue;
    const goals = kept.filter(isMet).map(({ from }) => from);
    const mayMeet = closureOf(goals, kept, true);
    kept = kept.filter((edge) => !isRaised(edge) || mayMeet.has(edge.to));
  }
  return kept.length > 0 && (kept.length === edges.length || hasFairLoop(kept, demands));
}

/** `prefix`: only a path to an open state refutes the claim, whatever follows it. */
export type Verdict = "holds" | "lasso" | "prefix";

function verdictOn(moves: readonly Move[], initial: readonly number[], system: System, claim: string): Verdict {
  let verdict: Verdict = "holds";
  for (const tableau of tableausAgainst(claim)) {
    const all: Edge[] = [];
    for (const move of moves) all.push(...tableau.edgesOf(move, system));
    const first = all.filter(({ move, isTrue }) => isTrue && initial.includes(move.from));
    const roots = first.map(({ to }) => to);
    const reached = closureOf(roots, all);
    const edges = all.filter(({ from }) => reached.has(from));
    const untils = tableau.untils.map((bit): Demand => ({ isMet: ({ postponed }) => (postponed & bit) === 0 }));
    if (hasFairLoop(edges, [...untils, ...system.groups.map(demandOf)])) return "lasso";
    if (reached.has(END * tableau.guesses)) verdict = "prefix";
  }
  return verdict;
}

/** The position after a prefix. */
const END = -1;

export function verdictOf(system: System, claim: string): Verdict {
  const steps = system.steps.filter(({ from }) => !system.isOpen(from));
  const moves = steps.map((step): Move => ({ from: step.from, to: step.to, state: step.from, step }));
  for (const state of closureOf(system.initial, steps)) {
    const stopped = system.states + state;
    if (system.isOpen(state)) moves.push({ from: state, to: END, state, step: "unknown" });
    else if (!system.groups.some((group) => group.isEnabled(state)))
      for (const from of [state, stopped]) moves.push({ from, to: stopped, state, step: "stop" });
  }
  return verdictOn(moves, system.initial, system, claim);
}

export interface Behaviour {
  readonly states: readonly number[];
  /** The index at which the loop begins. For a prefix, the number of states. */
  readonly start: number;
  /** The step out of each state, or undefined for a stop. By default, any step to the next state. */
  readonly steps?: readonly (Step | undefined)[];
}

/** Returns the verdict that a behaviour proves: `holds` unless it is a fair counterexample in the system. */
export function verdictAlong({ states, start, steps }: Behaviour, system: System, claim: string): Verdict {
  const moves = states.flatMap((state, from): Move[] => {
    const to = from + 1 < states.length ? from + 1 : start;
    if (to === states.length) return [{ from, to: END, state, step: "unknown" }];
    if (system.isOpen(state)) return [];
    if (to === from && steps?.[from] === undefined) return [{ from, to, state, step: "stop" }];
    return (steps === undefined ? system.steps : [steps[from]])
      .filter((step): step is Step => step?.from === state && step.to === states[to])
      .map((step) => ({ from, to, state, step }));
  });
  return verdictOn(moves, system.initial.includes(states[0] ?? END) ? [0] : [], system, claim);
}
