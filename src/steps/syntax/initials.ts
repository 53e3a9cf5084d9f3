import { type Grammar, pexprs } from "ohm-js";
import { cached } from "../../base/cached.js";

/* Finds the rules that fail at a character without reading further. The fields are internals of ohm-js 17.5.0. */

interface Expression {
  readonly obj?: string;
  readonly from?: string;
  readonly to?: string;
  readonly expr?: Expression;
  readonly minNumMatches?: number;
  readonly terms?: readonly Expression[];
  readonly factors?: readonly Expression[];
  readonly args?: readonly Expression[];
  readonly ruleName?: string;
}

/** `empty`: the expression matches, and takes no character. */
type Outcome = "fails" | "empty" | "unknown";

const ASCII_CODES = 128;

/** A syntactic rule may skip these characters. */
const isSkippable = (initial: string): boolean => initial <= " " || initial === "/";

export class Initials {
  readonly #tests = new Map<string, (code: number) => boolean>();

  /** @param grammar must have no left recursion */
  constructor(readonly grammar: Grammar) {}

  /** Returns a test that is true only if the rule fails at the character with that code. */
  rejectedBy(rule: string): (code: number) => boolean {
    return cached(this.#tests, rule, () => {
      const body = this.grammar.rules[rule]?.body as Expression;
      const answers = new Array<boolean>(ASCII_CODES);
      const isRejected = (initial: string) =>
        !(isSyntactic(rule) && isSkippable(initial)) && this.#outcomeOf(body, initial) === "fails";
      return (code) => {
        if (code < answers.length) answers[code] ??= isRejected(String.fromCharCode(code));
        return answers[code] === true;
      };
    });
  }

  #outcomeOf(expression: Expression, initial: string): Outcome {
    const { obj, from, to, expr, minNumMatches, terms, factors, args, ruleName } = expression;
    if (obj) return obj[0] === initial ? "unknown" : "fails";
    if (from && to) return from <= initial && initial <= to ? "unknown" : "fails";
    if (terms) return this.#firstBut("fails", terms, initial);
    if (factors) return this.#firstBut("empty", factors, initial);
    if (ruleName === "word" && args?.[0]) return this.#outcomeOf(args[0], initial);
    if (ruleName) return this.rejectedBy(ruleName)(initial.charCodeAt(0)) ? "fails" : "unknown";
    if (expr === undefined || this.#outcomeOf(expr, initial) !== "fails") return "unknown";
    return minNumMatches === 0 || expression instanceof pexprs.Not ? "empty" : "fails";
  }

  /** Returns the first outcome that differs from `skipped`, or else that one. */
  #firstBut(skipped: Outcome, parts: readonly Expression[], initial: string): Outcome {
    for (const part of parts) {
      const outcome = this.#outcomeOf(part, initial);
      if (outcome !== skipped) return outcome;
    }
    return skipped;
  }
}

const SMALL_A = "a".charCodeAt(0);

/** Names of rules are ASCII, so a capital shows without a conversion. */
export function isSyntactic(rule: string): boolean {
  return rule.charCodeAt(0) < SMALL_A;
}
