import { withinStack } from "../../../core/base/limits.js";
import { isOverlapping, Source, type Span } from "../../../core/base/source.js";
import { type Line, lineAt } from "../../../core/base/sources/locate.js";
import { resolvePath } from "../../../core/base/sources/paths.js";
import type { SymmetricType, SymmetryGoal, SymmetryObstacle } from "../../../core/contracts/symmetric-types.js";
import type { Model } from "../../../core/language/model.js";
import { parseOnce } from "../../../core/language/modules/load.js";
import { type Candidate, type Edit, editsOf, listCandidates, type Place, type SpecFile } from "./candidates.js";
import { editSpec, isStoredIn, type Objection, runTrial, withoutIncidentals } from "./trial.js";

/* Finds the types that can be `symmetric`, by compiling the spec with each. See docs/internals/symmetry.md. */

/** The work of all attempts. Each counts the characters of all files, and the size of the lowered model. */
const MAX_WORK = 500_000;
const WORK_PER_ATTEMPT = 5000;
const WORK_PER_LABEL = 20;
/** A larger range is data, and testing its permutations takes long. */
const MAX_VALUES = 100;
/** With more lines in its way, a type is not tried without the parts that the check does not need. */
const MAX_INCIDENTAL_LINES = 8;

export function findSymmetricTypes(model: Model, goal: SymmetryGoal): readonly SymmetricType[] {
  const characters = model.tree.files.reduce((sum, { text = "" }) => sum + text.length, model.source.text.length);
  const labels = model.processes.reduce((sum, each) => sum + each.labels.length, 0);
  const attempts = Math.floor(MAX_WORK / (WORK_PER_ATTEMPT + characters + model.bindings + WORK_PER_LABEL * labels));
  if (attempts === 0) return [];
  const found = withinStack(() => {
    const [main] = parseFile(undefined, model.source);
    if (main === undefined) return [];
    const others = model.tree.files.flatMap(({ path, text }) =>
      text === undefined ? [] : parseFile(path, new Source(resolvePath(model.source.name, path), text)),
    );
    return new TypeFinder(model, goal, [main, ...others], attempts).find();
  });
  return found ?? [];
}

function parseFile(path: string | undefined, source: Source): SpecFile[] {
  const { spec } = parseOnce(source.text);
  return spec === undefined ? [] : [{ path, source, spec }];
}

class TypeFinder {
  /** The edits of the proposals so far. Each attempt includes them, so all proposals compile together. */
  readonly #accepted: Edit[] = [];
  readonly #tried = new Set<string>();
  #incidental: readonly Line[] = [];

  constructor(
    private readonly model: Model,
    private readonly goal: SymmetryGoal,
    private readonly files: readonly [SpecFile, ...SpecFile[]],
    private readonly maxAttempts: number,
  ) {}

  find(): readonly SymmetricType[] {
    return listCandidates(this.files[0], this.files).flatMap((candidate) => {
      let nearest: SymmetricType | undefined;
      for (const repeats of candidate.attempts) {
        const found = this.#attempt(candidate, repeats);
        if (found?.kind === "proposal") return found;
        // Before the last attempt, the only obstacle may be a repeat that hides others.
        if (found !== undefined && !isBlockedByRepeat(found, candidate, repeats)) nearest = found;
      }
      return nearest ?? [];
    });
  }

  #attempt(candidate: Candidate, repeats: readonly Place[]): SymmetricType | undefined {
    const { model: original, goal } = this;
    const edits = editsOf(candidate, repeats, this.files[0]);
    const edited = this.#mayTry(edits) ? editSpec(original, [...this.#accepted, ...edits]) : undefined;
    if (edited === undefined) return undefined;
    const whole = runTrial(edited, candidate, original);
    const all = this.#obstaclesOf(whole.objections);
    const added = all.filter((each) => !this.#incidental.some((old) => isSameLine(old, each)));
    if (whole.size === 1 || (whole.size ?? 0) > MAX_VALUES || added.length > MAX_INCIDENTAL_LINES) return undefined;

    const { name, values, declaration, replaced, isIndex } = candidate;
    const subject = replaced.length > 0 ? name : values;
    const { model, objections } = whole.model
      ? whole
      : runTrial(withoutIncidentals(edited, goal.claims, original), candidate, original);
    if (model === undefined) {
      const [obstacle, ...others] = this.#obstaclesOf(objections);
      if (obstacle === undefined || others.length > 0 || added.length > 1) return undefined;
      // Other values that are counted or compared are meant as numbers.
      const isWorthNaming = isIndex || obstacle.isSilent || obstacle.hint !== undefined || /^var\b/.test(obstacle.text);
      return isWorthNaming ? { kind: "blocked", subject, obstacle } : undefined;
    }
    if (!model.variables.some((each) => isStoredIn(each, candidate))) return undefined;
    const reason = goal.whyUnreduced(model);
    if (reason !== undefined) return isIndex ? { kind: "unreduced", subject, reason } : undefined;

    this.#accepted.push(...edits);
    this.#incidental = all;
    return {
      kind: "proposal",
      subject,
      name,
      declaration,
      replaced: replaced.map((each) => ({ ...lineOf(each), lastLine: each.file.source.lineOf(each.span.end) })),
      values,
      repeats: repeats.map(lineOf),
      loops: findUnorderedLoops(model, candidate).map(({ start }) => lineAt(model.source, start)),
      incidental: added,
    };
  }

  /** Counts an attempt, unless the work is spent, or its places were tried or belong to a proposal. */
  #mayTry(edits: readonly Edit[]): boolean {
    const key = edits.map(({ file, span }) => `${file.path} ${span.start}`).join();
    const isTaken = ({ file, span }: Edit): boolean =>
      this.#accepted.some((each) => each.file === file && isOverlapping(each.span, span));
    if (this.#tried.size >= this.maxAttempts || this.#tried.has(key) || edits.some(isTaken)) return false;
    this.#tried.add(key);
    return true;
  }

  /** Returns one obstacle for each line, with its original text. */
  #obstaclesOf(objections: readonly Objection[]): readonly SymmetryObstacle[] {
    const obstacles = objections.map(({ source: edited, span, isSilent, hint }) => {
      const { source = edited } = this.files.find((each) => [each.source.name, each.path].includes(edited.name)) ?? {};
      const line = edited.lineOf(span.start);
      const file = source === this.model.source ? undefined : source.name;
      return { line, file, text: source.line(line).trim(), isSilent, hint };
    });
    return [...new Map(obstacles.map((each) => [`${each.file} ${each.line}`, each])).values()];
  }
}

function isBlockedByRepeat(found: SymmetricType, { attempts }: Candidate, repeats: readonly Place[]): boolean {
  const isOnObstacle = (place: Place): boolean => found.kind === "blocked" && isSameLine(lineOf(place), found.obstacle);
  return attempts.flat().some(isOnObstacle) && !repeats.some(isOnObstacle);
}

/** A loop with labels over a set of symmetric values stores the pending ones in a hidden variable. */
function findUnorderedLoops({ variables, processes }: Model, candidate: Candidate): readonly Span[] {
  return variables.flatMap(({ role, type: whole, scope, span }) => {
    if (role.kind !== "local" || scope?.kind !== "hidden") return [];
    const type = processes[role.process]?.parameter && whole.kind === "function" ? whole.value : whole;
    return type.kind === "set" && isStoredIn({ type }, candidate) ? span : [];
  });
}

function lineOf({ file: { path, source }, span }: Place): Line {
  return { line: source.lineOf(span.start), file: path && source.name };
}

function isSameLine(one: Line, other: Line): boolean {
  return one.line === other.line && one.file === other.file;
}
