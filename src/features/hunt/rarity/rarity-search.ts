import type { Account } from "../../../check/agenda/account.js";
import type { Find } from "../../../check/agenda/finds.js";
import { keepFailures } from "../../../check/agenda/keep-failures.js";
import { COSTS, WEIGHTS } from "../../../check/agenda/work.js";
import type { Options } from "../../../check/options.js";
import { describeRun } from "../../../check/simulation/describe-walks.js";
import { walkedModelOf } from "../../../check/simulation/properties.js";
import { MAX_STEPS } from "../../../check/simulation/shorten-walk.js";
import { attempt, confirmRun, groundOf, metered } from "../../../check/simulation/shortening/by-likeness.js";
import { Grace } from "../../../check/simulation/shortening/grace.js";
import { finish, SIMULATED, simulatedClaims } from "../../../check/simulation/simulate.js";
import { present } from "../../../core/base/present.js";
import { mix } from "../../../core/contracts/draws.js";
import type { Outline } from "../../../core/contracts/outline.js";
import { isExhaustion } from "../../../core/contracts/time-slices.js";
import { claimOf } from "../../../core/verdict/claim-outcome.js";
import { selectClaims } from "../../../core/verdict/select-claims.js";
import { engineFactoryOf, languageOf } from "../../../speed/language.js";
import type { Ground } from "../../../speed/search/walk/likeness/ground.js";
import { Round } from "./rounds/round.js";

/*
 * Runs the rounds of the search by rarity on one model, and confirms what they find. TLA+ begins on interned code. It
 * goes on with the evaluator if that code is refused, fails, must sample a wide step, or has a run that is not real.
 */

/** One call of `advance` does this much `Ground.work`, which takes a few milliseconds. */
const SLICE = 500;

type Code = keyof typeof WEIGHTS.rarity;

export class RaritySearch {
  /** In the unit of check/agenda/work.ts. */
  work = 0;
  isOver = false;
  readonly #given: Outline;
  readonly #options: Options;
  readonly #account: Account | undefined;
  readonly #seed: number;
  #claims: readonly string[] | undefined;
  #code: Code;
  #rounds = 0;
  #running: { readonly prepared: Prepared; readonly ground: Ground; round: Round } | undefined;

  constructor(given: Outline, options: Options, account?: Account) {
    this.#given = given;
    this.#account = account;
    this.#options = options;
    // A resumed check has other seeds.
    this.#seed = mix(options.request.seed ?? 0, options.session.from?.head.search.counts.states ?? 0);
    this.#claims = options.request.claims;
    this.#code = languageOf(given).evaluating ? "interned" : "compiled";
  }

  /** Does a slice of work. If memory or the stack runs out, the search is over. */
  async advance(secondsLeft = Infinity): Promise<Find | undefined> {
    try {
      return await this.#advance(secondsLeft);
    } catch (error) {
      if (!isExhaustion(error)) throw error;
      this.#running = undefined;
      this.isOver = true;
      return undefined;
    }
  }

  async #advance(secondsLeft: number): Promise<Find | undefined> {
    const running = this.#running;
    if (running === undefined) return void this.#start();
    const { prepared, ground, round } = running;
    const before = ground.work;
    let end: ReturnType<Round["advance"]> | "failed";
    round.listener = this.#account;
    const decode = () => ground.valuesOf(present(round.path.at(-1)));
    while (end === undefined && ground.work < before + SLICE) {
      end = attempt(ground, () => round.advance(), "failed");
      if (end === undefined) this.#account?.offer(prepared.model, decode);
    }
    if (end === "spent") running.round = this.#nextRound(ground);
    const weight = WEIGHTS.rarity[this.#code];
    const find = end === "found" ? await this.#describe(prepared, ground, round, secondsLeft) : undefined;
    this.work += weight * (ground.work - before);
    if (end === "found") return find;
    if (end === "failed" || (round.isSampling && this.#code === "interned")) this.#giveUpCode();
    else this.isOver = end === "empty";
    return undefined;
  }

  #start(): void {
    const prepared = prepare(this.#given, this.#claims);
    const ground = groundOf(prepared.model, prepared.claims, this.#code === "interned");
    this.work += this.#code === "interned" ? COSTS.interning : COSTS.compiling;
    if (ground === undefined) this.#giveUpCode();
    else this.#running = { prepared, ground, round: this.#nextRound(ground) };
  }

  #nextRound(ground: Ground): Round {
    const number = this.#rounds++;
    // A longer run could not be shortened, and its replay would take unbounded memory.
    const maxDepth = Math.min(MAX_STEPS, this.#options.request.maxDepth ?? Infinity);
    return new Round(ground, mix(this.#seed, number), number, maxDepth);
  }

  #giveUpCode(): void {
    this.#running = undefined;
    this.isOver = this.#code !== "interned";
    this.#code = "evaluated";
  }

  async #describe({ model, claims, restate }: Prepared, ground: Ground, { run }: Round, seconds: number) {
    const { signal } = this.#options.session;
    const { engine: name } = this.#options.request;
    const engine = engineFactoryOf(model, name)(model, claims);
    const walker = await finish(metered(ground, confirmRun(engine, ground, run)));
    if (!walker) return void this.#giveUpCode();
    const described = describeRun(engine, walker, new Grace(signal, seconds), { ground, run });
    const find = await keepFailures({ engine, restate }, this.#options.session, () => finish(described));
    this.#goOnAfter(find);
    return find;
  }

  /** Leaves out the claims that have failed. A deadlock or an error would end each further round. */
  #goOnAfter({ claims, faults }: Pick<Find, "claims" | "faults">): void {
    const names = selectClaims(this.#given, this.#claims).map((claim) => claimOf(claim, this.#given).name);
    this.#claims = names.filter((name) => claims.every((each) => each.name !== name));
    this.#running = undefined;
    this.isOver =
      !this.#options.request.continue || faults.length > 0 || claims.some(({ kind }) => kind === "deadlock");
  }
}

type Prepared = ReturnType<typeof prepare>;

function prepare(given: Outline, names: readonly string[] | undefined) {
  const { model, restate } = walkedModelOf(given, names, SIMULATED);
  return { model, restate, claims: simulatedClaims(model, selectClaims(model, names)) };
}
