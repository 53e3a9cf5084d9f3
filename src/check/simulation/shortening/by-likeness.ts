import { OutOfWork, withinUnits } from "../../../core/base/meter.js";
import type { Draw } from "../../../core/contracts/draws.js";
import type { Engine } from "../../../core/contracts/engine.js";
import { asUnsupported } from "../../../core/contracts/language/unsupported.js";
import type { Outline } from "../../../core/contracts/outline.js";
import type { Atom } from "../../../core/contracts/spec-parts.js";
import type { TimeSliced } from "../../../core/contracts/time-slices.js";
import type { CompiledModel } from "../../../speed/abi/abi.js";
import { languageOf } from "../../../speed/language.js";
import { walkerIfSupported } from "../../../speed/search/walk/compiled-walker.js";
import { InterpretedWalker } from "../../../speed/search/walk/interpreted-walker.js";
import { Ground, type Stop } from "../../../speed/search/walk/likeness/ground.js";
import { Shortener } from "../../../speed/search/walk/likeness/shorten.js";
import { expandUntilCertain } from "../../../speed/search/walk/random-walk.js";
import { walkCode } from "../../../speed/search/walk/walk-code.js";
import type { Grace } from "./grace.js";

/*
 * Carries runs between compiled code and the interpreter, for features/hunt/rarity/rounds/. Only the interpreter makes
 * a failure.
 */

/** The iterations of loops, and the units of core/base/meter.ts, in one piece of work. More end it with an error. */
export const STEP_LIMITS = { iterations: 1 << 26, units: 1 << 23 };

/** The seconds of grace after which the trials end. */
const GRACE_SECONDS = 3;

/** The iterations in a step whose branches the interpreter will list too. */
const LISTED_ITERATIONS = 1 << 22;

/**
 * Returns undefined if the compiled engine does not support the model. `isInterned`: see `LoweringLimits`.
 *
 * @param atoms see `EmitTarget.atoms`. With them, the code lists all branches, as the interpreter does for fairness
 */
export function groundOf(
  model: Outline,
  claims: readonly number[],
  isInterned = false,
  atoms?: readonly Atom[],
): Ground | undefined {
  const language = languageOf(model);
  const limits = { isInterned, maxNodes: Infinity, isOver: () => false };
  let code: CompiledModel | undefined;
  const walker = walkerIfSupported(() => {
    const lower = () => language.evaluating?.lowering(model, claims, limits).lower().compiled;
    code =
      (isInterned ? withinUnits(STEP_LIMITS.units, lower) : undefined) ??
      language.compile(model, claims, { effects: "thrown" });
    const { write } = code;
    if (atoms)
      return walkCode({ ...code, write: (target) => write({ ...target, atoms }) }, false, true, LISTED_ITERATIONS);
    // Interned code lists each branch of a wide choice.
    return walkCode({ ...code, passed: model.passed }, !isInterned, true, STEP_LIMITS.iterations);
  });
  return walker && code?.storage && new Ground(walker, code.storage(), code.stepInvariants > 0);
}

/** Runs a piece of work on a ground. Returns `otherwise` after an effect, or if it needs too much work or memory. */
export function attempt<T>({ walker }: Ground, work: () => T, otherwise: T): T {
  try {
    return withinUnits(STEP_LIMITS.units, work);
  } catch (error) {
    if (!(error instanceof OutOfWork) && asUnsupported(error) === undefined) walker.recoverFrom(error);
    return otherwise;
  }
}

/** Does each slice of the work as an `attempt`. Returns false if one fails. */
export function* metered<T>(ground: Ground, work: TimeSliced<T>): TimeSliced<T | false> {
  for (; ; yield undefined) {
    const next = attempt(ground, () => work.next(), undefined);
    if (next === undefined) return false;
    if (next.done) return next.value;
  }
}

/** Takes a run in the interpreter, up to its first violation. Returns undefined if it has none, or is no run. */
export function* confirmRun<S>(
  engine: Engine<S>,
  ground: Ground,
  run: readonly Stop[],
): TimeSliced<InterpretedWalker<S> | undefined> {
  const walker = InterpretedWalker.of(engine, run.length);
  let isInside = true;
  for (const [at, { draw }] of run.entries()) {
    if (!isInside) return undefined;
    walker.draws.set(draw);
    const branches = expandUntilCertain(walker);
    const mayBeStuck = at > 0 && (branches === 0 || walker.hasCrashes);
    if (mayBeStuck && walker.violations.length === 0) walker.checkDeadlock();
    if (walker.violations.length > 0) return walker;
    const words = run[at + 1]?.words;
    if (words === undefined) return undefined;
    const wanted = engine.stateOf(ground.valuesOf(words));
    let branch = walker.branchTo(wanted);
    // A step that a constraint forbids marks its state, which then differs from one with the same values.
    if (branch < 0) branch = walker.branchTo(wanted, (state) => engine.stateOf(engine.values(state)));
    if (branch < 0) return undefined;
    isInside = walker.check(branch);
    walker.move(branch);
    if (walker.violations.length > 0) return walker;
    yield undefined;
  }
  return undefined;
}

export interface CompiledRun {
  readonly ground: Ground;
  readonly run: readonly Stop[];
}

/** Takes the branches of a walk in compiled code, which numbers them as the interpreter does. */
export function compileWalk<S>(engine: Engine<S>, { path, draws }: InterpretedWalker<S>): CompiledRun | undefined {
  const ground = groundOf(engine.model, [...engine.invariants, ...engine.stepInvariants]);
  if (ground === undefined) return undefined;
  const drawAfter = (at: number): Draw => path[at + 1]?.draw ?? draws.last;
  const run: Stop[] = [{ words: undefined, draw: drawAfter(-1) }];
  for (const [at, { branch }] of path.entries()) {
    if (branch >= attempt(ground, () => ground.expand(run[at] as Stop), 0)) return undefined;
    run.push({ words: ground.walker.wordsOf(branch), draw: drawAfter(at) });
  }
  return { ground, run };
}

/** Returns a walker with the violations of `found`, and a path that is no longer. Undefined if that has not worked. */
export function* shortenByLikeness<S>(
  engine: Engine<S>,
  found: InterpretedWalker<S>,
  { ground, run }: CompiledRun,
  grace: Grace,
): TimeSliced<InterpretedWalker<S> | undefined> {
  const shortener = new Shortener(ground);
  const isIntact = (yield* grace.allow(metered(ground, shortener.shorten(run)), GRACE_SECONDS)) !== false;
  const short = isIntact && shortener.run ? yield* confirmRun(engine, ground, shortener.run) : undefined;
  const isAlike = short?.violations.join() === found.violations.join();
  return isAlike && short.path.length <= found.path.length ? short : undefined;
}
