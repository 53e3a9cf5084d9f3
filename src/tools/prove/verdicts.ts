import { present } from "../../core/base/present.js";
import type { Source, Span } from "../../core/base/source.js";
import type { Model } from "../../core/language/model.js";
import { selectClaims } from "../../core/verdict/select-claims.js";
import { assumeWholeTicks } from "../../features/time/time.js";
import type { Sizes } from "./check/every.js";
import { isProvable } from "./check/obligations.js";
import { unprovableClaim, unprovableLinearizable, unprovableWithTime } from "./errors.js";
import { checkedClaims } from "./progress/select.js";
import { type ClaimProof, type ProofResult, type ProofVerdict, provedIn, worstOf } from "./result.js";
import { scopeOf } from "./scope.js";

/** What gets a verdict: a claim by its index, or the absence of errors. */
export type Subject = number | "errors";

export const UNFINISHED: ProofVerdict = {
  status: "undecided",
  reason: "the proof is not finished",
  cause: "unfinished",
};

/** What is known so far, also about the claims that are not selected. */
export class Verdicts {
  readonly selected: readonly number[];
  readonly #verdicts = new Map<Subject, ProofVerdict>();
  readonly #abandoned = new Set<string | undefined>();
  readonly #start = performance.now();

  /**
   * @param argued the claims that their premises stand for
   * @throws RangeError if the spec has no claim with one of the names
   * @throws ProofRefused if induction cannot prove a claim of its kind
   */
  constructor(
    private readonly model: Model,
    names: readonly string[] | undefined,
    argued: readonly string[] = [],
  ) {
    const provable = (claims: Iterable<number>) => [...claims].filter((claim) => isProvable(claim, model));
    const premises = [...model.claims.keys()].filter((claim) => model.claims[claim]?.premiseOf !== undefined);
    const chosen = provable(names?.length ? selectClaims(model, names) : checkedClaims(model));
    const wanted = [...new Set([...chosen, ...premises])];
    const other = names?.find((name) => !argued.includes(name) && !wanted.some((claim) => this.nameOf(claim) === name));
    const objects = model.claims.filter(({ linearizable }) => linearizable).map(({ name }) => name);
    if (other !== undefined && model.proof?.deadlines) throw unprovableWithTime(other);
    if (other !== undefined) throw objects.includes(other) ? unprovableLinearizable(other) : unprovableClaim(other);
    this.selected = wanted.length + argued.length > 0 ? wanted : provable(model.claims.keys());
    // A proof only that there are no errors would look like one of the claim.
    if (objects[0] !== undefined && this.selected.length + argued.length === 0)
      throw unprovableLinearizable(objects[0]);
  }

  /** The selected subjects that are undecided, and still of use. */
  get open(): readonly Subject[] {
    const wanted = this.selected.filter((claim) => !this.isAbandoned(claim));
    return [...wanted, "errors" as const].filter((subject) => this.of(subject).status === "undecided");
  }

  /** Gives up the premises of a property or of `deadlock`. */
  abandon(argued: string): void {
    this.#abandoned.add(argued);
  }

  isAbandoned(claim: number): boolean {
    return this.#abandoned.has(this.model.claims[claim]?.premiseOf);
  }

  of(subject: Subject): ProofVerdict {
    return this.#verdicts.get(subject) ?? UNFINISHED;
  }

  nameOf(claim: number): string {
    return present(this.model.claims[claim]).name;
  }

  /** `source`: the file table of the verdict's spans. The first violation stays, and so does a proof. */
  set(subject: Subject, verdict: ProofVerdict, source = this.model.source): void {
    const { status } = this.of(subject);
    if (status !== "undecided" && verdict.status !== "undecided" && status !== verdict.status)
      throw new Error("internal error: a claim has both a proof and a violation");
    if (status === "fails" || (status === "proved" && verdict.status === "undecided")) return;
    this.#verdicts.set(subject, withSpansIn(this.model.source, verdict, source));
    const argued = subject === "errors" ? undefined : this.model.claims[subject]?.premiseOf;
    if (argued !== undefined && verdict.status === "fails") this.abandon(argued);
  }

  /** Replaces a violation by a smaller one. */
  replace(subject: Subject, verdict: ProofVerdict, source: Source): void {
    if (this.of(subject).status === "fails") this.#verdicts.delete(subject);
    this.set(subject, verdict, source);
  }

  result(parts: Pick<ProofResult, "lemmas" | "conjectures" | "cut" | "smt" | "stages">, sizes?: Sizes): ProofResult {
    const { model } = this;
    const proofOf = (claim: number): ClaimProof => {
      const { kind, name, doc, span } = present(model.claims[claim]);
      return { kind, name, doc, span, ...this.of(claim) };
    };
    const claims = this.selected.map(proofOf);
    const errors = this.of("errors");
    const awaited = [...claims, errors].flatMap(({ waitsFor = [] }) => waitsFor);
    const openLemmas = [...model.claims.keys()]
      .filter((claim) => !this.selected.includes(claim) && awaited.includes(this.nameOf(claim)))
      .map(proofOf);
    const used = [...claims, errors].flatMap(({ uses = [] }) => uses);
    const open = model.claims.filter(({ name }, claim) => !this.selected.includes(claim) && !used.includes(name));
    const others = checkedClaims(model).flatMap((claim) =>
      isProvable(claim, model) ? [] : present(model.claims[claim]),
    );
    const leftOut = [...open.filter((claim) => !others.includes(claim)), ...others];
    return {
      spec: model.name,
      file: model.source.name,
      remarks: assumeWholeTicks(model, provedIn({ claims })),
      model: model.chosen?.name || undefined,
      ...scopeOf(model, sizes),
      status: worstOf([...claims, errors]).status,
      claims,
      errors,
      ...(openLemmas.length > 0 && { openLemmas }),
      notProved: [{ kind: "deadlock", name: "deadlock" }, ...leftOut.map(({ kind, name }) => ({ kind, name }))],
      ignoredConstraints: model.constraints.map(({ name }) => name),
      ...boundedChannelsOf(model),
      seconds: (performance.now() - this.#start) / 1000,
      ...parts,
    };
  }
}

export function boundedChannelsOf({ channels }: Model): Pick<ProofResult, "boundedChannels"> {
  const boundedChannels = channels.flatMap(({ name, max }) => (max === undefined ? [] : name));
  return boundedChannels.length === 0 ? {} : { boundedChannels };
}

/** Returns a test that excludes what the chosen model does not check, and another expects to fail. */
export function mayBeLemma(model: Model): (claim: number) => boolean {
  const checked = checkedClaims(model);
  const failing = model.tree.spec.declarations
    .flatMap((each) => (each.kind === "model" ? each.expectations : []))
    .flatMap((each) => (each.kind === "fails" ? each.claims.map(({ text }) => text) : []));
  return (claim) => {
    const { kind, name } = present(model.claims[claim]);
    if (checked.includes(claim) || kind === "inductive invariant") return true;
    return kind !== "step refines" && !failing.includes(name);
  };
}

/** Added lemmas and other constants shift the offsets of imported files. */
export function withSpansIn(target: Source, verdict: ProofVerdict, source: Source): ProofVerdict {
  const move = <T extends { readonly span?: Span }>(owner: T): T => {
    if (owner.span === undefined || source === target) return owner;
    const from = source.fileAt(owner.span.start);
    const to = target.others.find(({ path, source: { text } }) => path === from.path && text === from.source.text);
    const shift = (to?.start ?? 0) - from.start;
    return { ...owner, span: { start: owner.span.start + shift, end: owner.span.end + shift } };
  };
  const { fault, counterexample, obstacle } = verdict;
  const error = counterexample?.error;
  return {
    ...verdict,
    ...(fault && { fault: { ...fault, fault: move(fault.fault) } }),
    ...(obstacle?.conjunct && { obstacle: { ...obstacle, conjunct: move(obstacle.conjunct) } }),
    ...(error && { counterexample: { ...counterexample, error: { ...error, fault: move(error.fault) } } }),
  };
}
