import { Checker, FIRST_ROOM, MORE_ROOM } from "./check/checker.js";
import type { Effort } from "./check/induction.js";
import { isHypothesis, isPremise } from "./check/obligations.js";
import type { Deadline } from "./deadline.js";
import type { System } from "./encode/encode.js";
import { BAGS, LISTS, unlessRefused } from "./encode/system.js";
import { describeGrowth } from "./explain-growth.js";
import { type Found, LemmaFinder } from "./find/find-lemmas.js";
import type { Size } from "./problem.js";
import {
  announce,
  type Basis,
  candidatesOf,
  lacksAnswer,
  type ProofState,
  problemAt,
  provedClaims,
  tryProof,
} from "./proof-state.js";
import { longestReached, outgrows, roomNeeded } from "./refute/growth.js";
import { mayBeLemma } from "./verdicts.js";

const MAX_SIZES = 4;
const MAX_ROOM = 16;

/** Runs the finder, and has the checker prove what it prints. */
export class LemmaStage {
  /** True if more work might find more. */
  isCut = false;
  readonly #finder: LemmaFinder;
  /** The current size, and those that come after it. */
  readonly #sizes: Size[];
  /** Undefined while it is that of the checker. */
  #room: number | undefined;
  #isGrowing: boolean | undefined;
  /** The greatest lengths that walks have reached, by the size and by whether bags were left out. */
  readonly #lengths = new Map<string, number>();

  /** With the lean vocabulary, it offers only lemmas that reach all goals. */
  constructor(
    private readonly state: ProofState,
    private readonly isLean = false,
  ) {
    const integers = Object.keys(state.sizes?.least[0] ?? {});
    this.#finder = new LemmaFinder(state.solver, { every: state.sizes?.range.name, isLean, integers });
    this.#sizes = state.sizes?.growing.slice(0, MAX_SIZES) ?? [];
  }

  /** Returns true if another call may do better, at the next size or with more room. */
  search(goals: readonly number[], { deadline, querySeconds }: Effort): boolean {
    const { state } = this;
    if (this.#isRoomTooSmall()) {
      this.isCut = false;
      if (this.isLean) return false;
      if (this.#takeMoreRoom()) return true;
      if (state.proof === undefined) state.growth ??= describeGrowth(state);
      return false;
    }
    const seconds = deadline.secondsLeft;
    const found = this.#find(goals, deadline);
    this.isCut = found?.isCut ?? false;
    const isReached = (goal: number) => found?.claims.includes(goal) || provedClaims(state).includes(goal);
    if (this.isLean && !(found?.isErrorFree && goals.every(isReached))) return false;
    if (found === undefined) return this.#mayNeedBound() && this.#takeMoreRoom();
    if (!found.isErrorFree) {
      const proposal = this.#basisWith(found.lemmas);
      if (proposal?.lemmas) state.proposal = proposal;
      return !found.isCut && this.#takeMoreRoom();
    }
    const { proof, verdicts } = state;
    const isCovered = provedClaims(state).every((each) => !verdicts.of(each).usesLemmas || found.claims.includes(each));
    const lemmas = [...new Set([...(isCovered ? [] : (proof?.lemmas?.texts ?? [])), ...found.lemmas])];
    const effort = { deadline: deadline.renewed(2 * seconds), querySeconds };
    announce(state, "checking the lemmas");
    if (this.#check(lemmas, found.claims, effort)) return !found.isCut && this.#takeMoreRoom();
    const kept = this.#inductivePart(lemmas, found.claims, { deadline: deadline.renewed(seconds / 2), querySeconds });
    if (kept.length < lemmas.length && this.#check(kept, found.claims, effort))
      return this.#room === LISTS && this.#takeMoreRoom();
    if ((this.#room ?? LISTS) === LISTS && this.#mayNeedBound() && this.#sizes.length <= 1) return this.#takeMoreRoom();
    if (this.#sizes.length <= 1 || state.doubt !== undefined) return false;
    this.#sizes.shift();
    return true;
  }

  get #system(): System | undefined {
    return (this.state.proof ?? this.state.written)?.induction.obligations.system;
  }

  get #finderRoom(): number | undefined {
    return this.#room ?? (this.#mayNeedBound() ? FIRST_ROOM : this.#system?.room);
  }

  /** True if a walk refutes the finder's goal that all sequences fit. Without that goal, it reaches no other. */
  #isRoomTooSmall(): boolean {
    const { proof, written } = this.state;
    const room = this.#finderRoom;
    const isProved = room === this.#system?.room && !(proof ?? written)?.failures.has("room");
    if (room === undefined || room === LISTS || isProved) return false;
    const [size] = this.#sizes;
    const hasBags = room === BAGS;
    const length = this.#lengths.getOrInsertComputed(JSON.stringify([size, hasBags]), () =>
      roomNeeded(hasBags ? FIRST_ROOM : MAX_ROOM, problemAt(this.state, size).model, hasBags),
    );
    return length > (hasBags ? FIRST_ROOM : room);
  }

  /** True if the checker has taken bags or lists only for lack of a bound. Lemmas about lengths may give it one. */
  #mayNeedBound(): boolean {
    const system = this.#system;
    if (system === undefined || system.room < BAGS || system.hasUnlistedLoop) return false;
    this.#isGrowing ??=
      system.room === LISTS ? this.#doListsGrow() : outgrows(MAX_ROOM, problemAt(this.state, this.#sizes[0]).model);
    return !this.#isGrowing;
  }

  /** True if a sequence seems to grow for ever, or with the size. */
  #doListsGrow(): boolean {
    const sizes = this.state.sizes?.growing.slice(0, MAX_SIZES).slice(-2) ?? [undefined];
    const [small = 0, large = small] = sizes.map((size) => longestReached(MAX_ROOM, problemAt(this.state, size).model));
    return large > Math.min(small, MAX_ROOM);
  }

  #takeMoreRoom(): boolean {
    const { proof, written } = this.state;
    const rooms = [
      ...(this.#mayNeedBound() ? [this.#system?.room] : []),
      ...MORE_ROOM.filter((each) => each <= MAX_ROOM),
    ];
    const room = rooms[rooms.indexOf(this.#room ?? FIRST_ROOM) + 1];
    const lacksRoom = this.#mayNeedBound() || (proof === undefined && written?.failures.has("room"));
    if (room === undefined || !lacksRoom) return false;
    this.#room = room;
    return true;
  }

  #find(goals: readonly number[], deadline: Deadline): Found | undefined {
    const { state } = this;
    const [size] = this.#sizes;
    const problem = problemAt(state, size);
    const settled = provedClaims(state).filter((claim) => !state.verdicts.of(claim).usesLemmas);
    const known = settled.filter((claim) => isHypothesis(claim, problem.model));
    const claims = [...new Set([...goals, ...provedClaims(state)])].filter((claim) => !settled.includes(claim));
    const hasPremises = claims.some((claim) => isPremise(claim, problem.model));
    const hints = (hasPremises ? candidatesOf(state) : [])
      .filter(mayBeLemma(problem.model))
      .filter((claim) => isHypothesis(claim, problem.model) && !claims.includes(claim) && !known.includes(claim));
    const room = this.#finderRoom;
    announce(state, "searching for lemmas", size);
    const finder = this.#finder;
    return unlessRefused(() => finder.find(problem, { claims, known, hints, room, deadline }));
  }

  /** True if the printed lemmas and all the claims are proved. */
  #check(texts: readonly string[], claims: readonly number[], effort: Effort): boolean {
    const { state } = this;
    const basis = this.#basisWith(texts);
    if (basis === undefined) return false;
    const oneQuery = effort.deadline.renewed(effort.querySeconds / 2);
    const attempt = tryProof(state, basis, claims, effort);
    this.isCut ||= lacksAnswer(attempt) && oneQuery.isOver;
    return attempt.failures.size === 0 && state.proof?.checker === basis.checker;
  }

  #basisWith(texts: readonly string[]): Basis | undefined {
    if (texts.length === 0) return { checker: this.state.checker };
    const declared = this.#finder.declare(this.state.problem, texts);
    const checker = this.#checkerWith([declared.text]);
    return checker && { checker, lemmas: { texts, declared } };
  }

  #inductivePart(lemmas: readonly string[], claims: readonly number[], effort: Effort): readonly string[] {
    const { problem } = this.state;
    const { name } = this.#finder.declare(problem, lemmas);
    const checker = this.#checkerWith(lemmas.map((lemma, index) => `invariant ${name}_${index}: ${lemma}`));
    const first = problem.model.claims.length;
    const candidates = new Set([...lemmas.map((_, index) => first + index), ...claims, ...provedClaims(this.state)]);
    const attempt = checker?.attempt(
      [...candidates].filter((claim) => !isPremise(claim, checker.problem.model)),
      effort,
    );
    return lemmas.filter((_, index) => attempt?.claims.includes(first + index));
  }

  /** Returns undefined unless each text compiles to one more claim, after those of the spec, and to nothing else. */
  #checkerWith(invariants: readonly string[]): Checker | undefined {
    const { problem, solver, sizes, options } = this.state;
    const extended = problem.withText(invariants.join("\n"));
    const { model } = extended.compilation;
    const { claims, tree } = problem.model;
    const isExtension =
      model?.claims.length === claims.length + invariants.length &&
      model.tree.spec.declarations.length === tree.spec.declarations.length + invariants.length &&
      claims.every(({ name }, index) => model.claims[index]?.name === name);
    return isExtension
      ? new Checker(extended, solver, { original: this.state.checker, sizes, smt: options.smt, isScreening: true })
      : undefined;
  }
}
