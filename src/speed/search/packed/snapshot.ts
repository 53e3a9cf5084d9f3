import type { Engine } from "../../../core/contracts/engine.js";
import type { CompiledModel } from "../../abi/abi.js";
import { Checksum, checksumOf } from "../storage/checksum.js";
import type { Checkpoint, Names, SavedBytes, SearchEvent, SearchHead, Snapshot } from "./checkpoint.js";
import { fingerprint } from "./checkpoint.js";

/* Protects snapshots by checksums, and by names for all numbers, since another release may number differently. */

/** Adds checksums to a snapshot. `isCurrent` returns false once the search has gone on. */
export function createSnapshot(
  head: Omit<SearchHead, "sum">,
  pieces: () => Iterable<Uint8Array>,
  isCurrent: () => boolean,
): Snapshot {
  const sum = sumOf(head);
  return {
    head: { ...head, sum },
    *pieces(isBorrowed) {
      const checksum = new Checksum().add(bytesOf(sum));
      for (const piece of pieces()) {
        if (!isCurrent()) throw new Error("the search has gone on: a snapshot is to be saved before `keep` returns");
        checksum.add(piece);
        yield isBorrowed ? piece : piece.slice();
      }
      yield checksum.end();
    },
  };
}

/** Reads a snapshot and verifies its checksums. */
export class VerifiedCheckpoint implements SavedBytes {
  /** The head, with the numbers of this release. */
  readonly head: SearchHead;
  readonly #from: Checkpoint;
  readonly #checksum: Checksum | undefined;

  /** @throws the error of `from` if the snapshot is damaged or foreign */
  constructor(from: Checkpoint, names: Names) {
    const { sum, ...head } = from.head;
    if (sum !== undefined && sum !== sumOf(head)) throw from.damaged("its head is not the one that was saved");
    this.#from = from;
    this.#checksum = sum === undefined ? undefined : new Checksum().add(bytesOf(sum));
    this.head = head.names === undefined ? head : this.#renumber(head, head.names, names);
  }

  take(into: Uint8Array): void {
    this.#from.take(into);
    this.#checksum?.add(into);
  }

  /** Verifies the checksum of the bytes. Must be called when all are read. */
  end(): void {
    if (this.#checksum !== undefined) {
      const [found, right] = [new Uint8Array(8), this.#checksum.end()];
      this.#from.take(found);
      if (found.some((byte, at) => byte !== right[at])) throw this.damaged("its bytes are not those that were saved");
    }
    this.#from.end();
  }

  damaged(what: string): Error {
    return this.#from.damaged(what);
  }

  foreign(what: string): Error {
    return this.#from.foreign?.(what) ?? this.damaged(what);
  }

  #renumber({ told, search, spec }: SearchHead, then: Names, now: Names): SearchHead {
    /** Maps each number of this release to the saved one. */
    const savedNumbers = (kind: keyof Names): readonly number[] => {
      const numbers = new Map(then[kind]?.map((name, at) => [name, at]));
      return (now[kind] ?? []).map((name) => {
        const at = numbers.get(name);
        if (at === undefined) throw this.foreign(`it knows no ${name}`);
        return at;
      });
    };
    const [transitions, sites, constraints] = [
      savedNumbers("transitions"),
      savedNumbers("sites"),
      savedNumbers("constraints"),
    ];
    const claims = [savedNumbers("invariants"), savedNumbers("reachables"), constraints];
    const stepClaims = then.stepInvariants?.map((name) => now.stepInvariants?.indexOf(name) ?? -1) ?? [];
    const { taken, changed, tried, evaluated, witnessed, excluded } = search.counted;
    const reorder = (order: readonly number[], counted: readonly number[]) => order.map((at) => counted[at] ?? 0);
    const counted = {
      taken: reorder(transitions, taken),
      changed: reorder(transitions, changed),
      tried: reorder(transitions, tried),
      evaluated: reorder(sites, evaluated),
      witnessed: reorder(sites, witnessed),
      excluded: constraints.flatMap((at) => [excluded[2 * at] ?? 0, excluded[2 * at + 1] ?? 0]),
    };
    const renumber = ([what, first = 0, second = 0, third = 0, fourth = 0]: SearchEvent): SearchEvent => {
      if (what === "stuck") return [what, first, second];
      if (what === "step") return [what, first, second, stepClaims[third] ?? -1, fourth];
      if (what === "faulted") return [what, first, second, transitions.indexOf(third), fourth];
      return [what, first, claims[first]?.indexOf(second) ?? -1, third, fourth];
    };
    // A claim that this search does not check has no index.
    const isChecked = ([what, , second, third]: SearchEvent): boolean =>
      !(what === "verdict" && second === -1) && !(what === "step" && third === -1);
    return { spec, told: told.map(renumber).filter(isChecked), search: { ...search, counted } };
  }
}

/** Returns `SearchHead.spec`. */
export function specChecksum<S>(engine: Engine<S>, own = engine.identity?.()): string {
  const { source, reduction } = engine.model;
  const identity = own ?? [source.text, engine.constants, ...source.others.map((each) => each.source.text)];
  const resets = reduction ? [{ ...reduction, original: undefined }] : [];
  // A release that does not know the limit has to refuse the snapshot.
  const limit = engine.reducedBy?.labellingLimit ?? [];
  return checksumOf(bytesOf(JSON.stringify([...identity, ...resets].concat(limit))));
}

/** True if the saved search is known to be of another spec. A change that leaves the code the same does not count. */
export function isOfOtherSpec<S>({ spec, search }: SearchHead, engine: Engine<S>, model: CompiledModel): boolean {
  if (spec === undefined || spec === specChecksum(engine) || search.code === fingerprint(model)) return false;
  const former = engine.formerIdentity?.();
  return !former?.hasSameStates || spec !== specChecksum(engine, former.identity);
}

/** True if the saved search is of this spec, but a correction may have changed its steps since. */
export function hasFormerMeaning<S>(head: SearchHead, engine: Engine<S>, model: CompiledModel): boolean {
  const former = engine.formerIdentity?.();
  if (former === undefined || head.spec !== specChecksum(engine, former.identity)) return false;
  return isOfOtherSpec(head, engine, model);
}

/** True if release 0.2.0, which mapped some states wrongly, has checked the saved steps with other code. */
export function hasOldStepChecks({ spec, names, search }: SearchHead, model: CompiledModel): boolean {
  return spec === undefined && names?.stepInvariants !== undefined && search.code !== fingerprint(model);
}

/** True if the saved search did not check all of these claims about steps. Older releases did so at the end. */
export function hasUncheckedSteps({ stepInvariants = [] }: Names, saved: Checkpoint | undefined): boolean {
  const checked = new Set(saved?.head.names?.stepInvariants);
  return saved !== undefined && stepInvariants.some((name) => !checked.has(name));
}

/**
 * Returns names that depend only on the text of the spec.
 *
 * @param refinements the claims that the search checks on steps after the step invariants
 */
export function namesOf<S>(
  { model, system, invariants, reachables, stepInvariants }: Engine<S>,
  refinements: readonly number[] = [],
): Names {
  const claims = (numbers: readonly number[]) => numbers.map((claim) => model.claims[claim]?.name ?? "");
  return {
    transitions: distinct(system.transitions.map(({ kind, name }) => `${kind} ${name}`)),
    sites: distinct(model.sites.map(({ kind, span }) => `${kind} ${span.start} ${span.end}`)),
    invariants: claims(invariants),
    reachables: claims(reachables),
    constraints: model.constraints.map(({ name }) => name),
    stepInvariants: claims([...stepInvariants, ...refinements]),
  };
}

/** Numbers equal names. */
function distinct(names: readonly string[]): string[] {
  const counts = new Map<string, number>();
  return names.map((name) => {
    const count = counts.get(name) ?? 0;
    counts.set(name, count + 1);
    return count === 0 ? name : `${name} ${count}`;
  });
}

/** The checksum of a head. It ignores the order of members and undefined ones, which storage may not preserve. */
function sumOf(head: Omit<SearchHead, "sum">): string {
  const ordered = (_: string, value: unknown): unknown =>
    typeof value === "object" && value !== null && !Array.isArray(value)
      ? Object.fromEntries(Object.entries(value).sort(([one], [other]) => (one < other ? -1 : 1)))
      : value;
  return checksumOf(bytesOf(JSON.stringify(head, ordered)));
}

function bytesOf(text: string): Uint8Array {
  return new TextEncoder().encode(text);
}
