import { meter, OutOfWork, withinUnits } from "../../core/base/meter.js";
import type { Datum } from "../../core/contracts/datum.js";
import type { Engine } from "../../core/contracts/engine.js";
import { listRemarks, type Remark, replaceRemarks } from "../../core/contracts/remark.js";
import type { CheckResult } from "../../core/contracts/result.js";
import type { TimeSliced } from "../../core/contracts/time-slices.js";
import type { CompiledModel } from "../../speed/abi/abi.js";
import { noNodes } from "../../speed/abi/stored-layout.js";
import { languageOf } from "../../speed/language.js";
import { InterpretedWalker } from "../../speed/search/walk/interpreted-walker.js";
import { Walk } from "../../speed/search/walk/random-walk.js";
import type { FastWalker, Simulation, SimulationSettings } from "../../speed/search/walk/simulation.js";
import { type Gain, growthInRun, labelOf, type RunGrowth, withoutGrowth } from "./growth.js";
import { notePumps } from "./pumps.js";

/* Near its start, a finite model grows like an endless one. Random runs go deeper, and correct the notes on growth. */

/** If processes may quit after each round, all runs of an endless model end too. But some far exceed the mean. */
const MAX_SPREAD = 4;

/** The states of a run that are measured. */
const SAMPLE_SIZE = 24;

const MIN_LONG_RUNS = 4;

/** The first states of a run, in which a pump is sought. */
const PUMP_STATES = 200;

/** A state of TLA+ may have twice the parts of the first, and these. A cheap step can double shared parts. */
const MAX_PARTS = 1 << 17;

/** A bounded variable can by chance gain this much more in the second half of a run than in the first. */
const MAX_STEADY_GAIN = 1.25;

/** Runs outweigh the growth in a search only if they are this many times as deep. */
const MIN_LEAD = 2;

/**
 * `depth`: the states of the longest run. `mayRepeat`: all runs end, but nothing shows that a step cannot repeat which
 * raises a number without a guard. `isShort`: it has too few long runs to show that a growth ends.
 */
type Survey =
  | (RunGrowth & { readonly depth: number; readonly isShort: boolean })
  | { readonly endWithin: number; readonly mayRepeat: boolean };

export interface Walked {
  readonly result: CheckResult;
  readonly survey?: Survey | undefined;
}

export interface Round {
  readonly simulation: Simulation;
  readonly settings: SimulationSettings;
}

/** The last round allows the longest runs. The engine that has taken them repeats some. */
export function* surveyRuns<S>(
  engine: Engine<S>,
  rounds: readonly Round[],
  walker: FastWalker | undefined,
  compiled: CompiledModel | undefined,
  stop: () => boolean,
): TimeSliced<Survey | undefined> {
  const last = rounds.at(-1);
  if (last === undefined) return undefined;
  const { endings, runs, steps } = last.simulation;
  const endWithin = Math.max(...rounds.map(({ simulation }) => simulation.longest[0]?.draws ?? 0)) - 1;
  const haveAllEnded = endings.done + endings.constraint === runs;
  const finite = haveAllEnded && endWithin <= (MAX_SPREAD * steps) / runs ? { endWithin, mayRepeat: false } : undefined;
  if (!languageOf(engine.model).unbounded(engine.model).length) return finite;
  const interpreted = new InterpretedWalker(engine.system);
  const values = valuesOfWalker(engine, interpreted, walker, compiled);
  const risen: Remark[] = [];
  const filling: Remark[] = [];
  const settled: string[] = [];
  const gains: Gain[] = [];
  const beginnings: (readonly Datum[])[][] = [];
  const { longest } = last.simulation;
  let hasCounter = false;
  for (const { start, draws, ending } of longest) {
    if (stop()) return undefined;
    const walk = new Walk(walker ?? interpreted, last.settings, start);
    const sample = Array.from({ length: SAMPLE_SIZE }, (_, at) => () => {
      // The first half is denser at its start, where a mailbox may fill and drain.
      const share = Math.min(at / SAMPLE_SIZE, 2 * (at / SAMPLE_SIZE) ** 2);
      walk.advance(1 + Math.floor(share * draws) - walk.draws);
      return values();
    });
    try {
      const growth = growthInRun(engine, sample);
      risen.push(...growth.rising);
      if (ending === "length") settled.push(...growth.settled);
      if (ending === "length") filling.push(...growth.filling);
      gains.push(...growth.gains);
      hasCounter ||= growth.hasCounter;
      if (haveAllEnded && growth.isComplete) {
        const again = new Walk(walker ?? interpreted, last.settings, start);
        const next = () => {
          again.advance(1);
          return values();
        };
        beginnings.push(Array.from({ length: Math.min(draws, PUMP_STATES) }, next));
      }
    } catch (error) {
      if (walker === undefined && !(error instanceof OutOfWork)) throw error;
      walker?.recoverFrom(error);
    }
    yield undefined;
  }
  const pumped = haveAllEnded ? notePumps(engine, beginnings) : [];
  // The runs of a randomised algorithm all end soon too, but at no common length.
  const hasCeiling = longest.length > 1 && longest.every(({ draws }) => draws === longest[0]?.draws);
  if (finite && pumped.length === 0) return { ...finite, mayRepeat: hasCounter && !hasCeiling };
  const isInMost = (name: string, names: readonly string[]) =>
    names.filter((each) => each === name).length > longest.length / 2;
  const isUsual = (name: string) => isInMost(name, settled);
  const steady = longest.every(({ ending }) => ending === "length") ? listSteady(gains) : [];
  const ended = haveAllEnded ? gains.map(({ name }) => name) : [];
  // A counter that wraps around can seem to rise in one run.
  const isChance = (name: string) =>
    steady.includes(name) && risen.filter((each) => labelOf(each) === name).length === 1;
  const rising = new Map(
    [...pumped, ...risen.filter((note) => !isChance(labelOf(note)))].map((note) => [labelOf(note), note]),
  );
  // With the greatest of all runs, a copy of a number does not exceed it.
  const reachedBy = (note: Remark | undefined): number => note?.details?.reached ?? Infinity;
  for (const note of risen) if (reachedBy(note) > reachedBy(rising.get(labelOf(note)))) rising.set(labelOf(note), note);
  for (const note of filling)
    if (isInMost(labelOf(note), filling.map(labelOf)) && !rising.has(labelOf(note))) rising.set(labelOf(note), note);
  // Runs say nothing about a variable that only a rare order of steps raises.
  const isRaised = (name: string) => gains.some((each) => each.name === name && each.first > 0);
  const bounded = [...settled.filter(isUsual), ...steady, ...ended].filter(
    (name) => isRaised(name) && !rising.has(name),
  );
  const isShort = rounds.length < 2 || runs < MIN_LONG_RUNS;
  return { rising: [...rising.values()], settled: bounded, depth: longest[0]?.draws ?? 0, isShort };
}

/** Returns a function that reads the current state of `walker`, or else of `interpreted`. */
export function valuesOfWalker<S>(
  engine: Engine<S>,
  interpreted: InterpretedWalker<S>,
  walker: FastWalker | undefined,
  compiled: CompiledModel | undefined,
): () => readonly Datum[] {
  const storage = compiled?.storage?.();
  const read = () =>
    walker && storage
      ? storage.values(walker.wordsOf(), { ...noNodes, words: (node) => walker.wordsOfNode(node) })
      : engine.values(interpreted.state);
  let limit: number | undefined;
  return () => {
    const { spent } = meter;
    const values = withinUnits(limit ?? Infinity, read);
    limit ??= 2 * (meter.spent - spent) + MAX_PARTS;
    return values;
  };
}

/** Returns the variables that go up and down below one size in all runs, as a mailbox with few messages does. */
function listSteady(gains: readonly Gain[]): readonly string[] {
  const mostOf = (name: string, half: "first" | "second"): number =>
    Math.max(...gains.filter((each) => each.name === name).map((each) => each[half]));
  return gains
    .map(({ name }) => name)
    .filter((name) => mostOf(name, "second") <= MAX_STEADY_GAIN * mostOf(name, "first"));
}

export function hasLongRuns(survey: Survey | undefined): boolean {
  return survey !== undefined && ("endWithin" in survey || !survey.isShort);
}

/** Marks the notes on growth as early, for a result that no long runs have corrected. */
export function withEarlyGrowth(result: CheckResult): CheckResult {
  const notes = listRemarks("note", result);
  const marked = notes.map((note) =>
    note.code === "variable grows" ? { ...note, details: { ...note.details, isEarly: true } } : note,
  );
  return replaceRemarks("note", result, marked);
}

function asEvident(note: Remark): Remark {
  const { isEarly, ...details } = note.details ?? {};
  return { ...note, details };
}

export function withSurvey(result: CheckResult, survey: Survey | undefined): CheckResult {
  const notes = listRemarks("note", result);
  const { walks, counts, status } = result;
  if (survey === undefined || status === "fails") return result;
  if ("endWithin" in survey)
    return counts.depth > survey.endWithin + 1
      ? result
      : {
          ...withoutGrowth(result),
          ...(walks && !survey.mayRepeat && { walks: { ...walks, endWithin: survey.endWithin } }),
        };
  const evident = notes.filter(({ code, details }) => code === "variable grows" && !details?.isEarly);
  const added = survey.rising.filter((note) => !evident.map(labelOf).includes(labelOf(note)));
  const dropped = [...added.map(labelOf), ...(survey.depth >= MIN_LEAD * counts.depth ? survey.settled : [])];
  const kept = notes.filter((note) => note.code !== "variable grows" || !dropped.includes(labelOf(note)));
  const shown = [...kept.filter(({ details }) => !details?.isEarly), ...added];
  const early = kept.filter(({ details }) => details?.isEarly);
  // A slow counter beside a fast mailbox needs a bound too.
  const hasGrowth = shown.some(({ code }) => code === "variable grows");
  return replaceRemarks("note", result, [...shown, ...(hasGrowth ? early.map(asEvident) : early)]);
}
