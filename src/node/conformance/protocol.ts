import type { NamedValue } from "../../core/contracts/result.js";
import { sanitize, truncate } from "../../core/report/printable-text.js";
import { attempt } from "../attempt.js";
import { brokenProtocol, hintFor, quote } from "./errors.js";
import { isIntegerText } from "./match-value.js";
import { formatJson, isObject, type Members, toMembers } from "./plain-values.js";
import { isTooDeep } from "./read-log.js";

/*
 * The lines between `conform --program` and a program. Programs without a JSON library rely on the exact text of a
 * request: the order of its members, and no spaces.
 */

/** A line of the protocol of `everystep conform --program`. */
export type Message = StartRequest | StepRequest | Answer;

/** Everystep asks for a fresh system. */
export interface StartRequest {
  /** Counts the requests to a process, from 1. */
  readonly id: number;
  /** The variables of an initial state. */
  readonly start: Members;
}

/** Everystep asks for one step. */
export interface StepRequest {
  readonly id: number;
  readonly action: string;
  /** The parameters, in the order of their declaration. */
  readonly args: Members;
  /** The other names that the step binds in one of its outcomes. */
  readonly choices: Members;
}

/** The program answers each request once, with `state` or `error`. */
export type Answer = StateAnswer | ErrorAnswer;

export interface StateAnswer {
  /** That of the request. */
  readonly id: number;
  /**
   * At least one variable, part of a variable, or definition without parameters. All answers have the same names.
   *
   * @minProperties 1
   */
  readonly state: { readonly [name: string]: unknown };
  /** The names in `choices` or `start` whose values the program has used. */
  readonly follows?: readonly string[] | null;
  readonly error?: null;
}

export interface ErrorAnswer {
  readonly id: number;
  readonly state?: Members | null;
  readonly follows?: readonly string[] | null;
  /** Fails the test with this text, even if it is empty. */
  readonly error: string;
}

const MEMBERS = ["id", "state", "follows", "error"];
const FORM = 'an answer is one line like {"id":1,"state":{"x":0}}';

/** Returns the members of a request after `id`. Of equal names, the first counts. */
export function formatStart(variables: readonly NamedValue[]): string {
  return `"start":${formatValues(variables)}`;
}

export function formatStep(name: string, args: readonly NamedValue[], choices: readonly NamedValue[]): string {
  return `"action":${JSON.stringify(name)},"args":${formatValues(args)},"choices":${formatValues(choices)}`;
}

function formatValues(values: readonly NamedValue[]): string {
  return JSON.stringify(toMembers(values, true));
}

/** `JSON.parse` would round a large integer, so this writes it as ITF does. */
function withExactIntegers(json: string): string {
  if (!/\d{16}/.test(json)) return json;
  const isRounded = (token: string): boolean => isIntegerText(token) && !Number.isSafeInteger(Number(token));
  const tokens = /"[^"\\]*(?:\\.[^"\\]*)*"|-?\d[\d.eE+-]*/g;
  return json.replace(tokens, (token) => (isRounded(token) ? `{"#bigint":"${token}"}` : token));
}

/**
 * @param id that of the last request
 * @param isDue false if that request has its answer
 * @throws CallError E0797
 */
export function parseAnswer(text: string, id: number, isDue: boolean): Answer {
  const broken = (problem: string, hint = FORM) =>
    brokenProtocol(`${problem}: ${truncate(sanitize(text.slice(0, 1000)), 200)}`, hint);
  const line: unknown = attempt(() => JSON.parse(withExactIntegers(text)));
  if (!isObject(line) && /^\{\s*(["']?(id|state|follows|error)\b|$)/.test(text))
    throw broken("the program's answer is not JSON", `${FORM}, with double quotes, \`true\`, \`false\` and \`null\``);
  if (!isObject(line) || !MEMBERS.some((name) => name in line))
    throw broken("the program printed a line that is no answer", "send all other prints to standard error");
  if (typeof line.id !== "number") throw broken("the answer has no number `id`", "copy the `id` of the request");
  if (line.id === id && !isDue)
    throw broken(`the program answered request ${id} twice`, "answer once, and exit at the end of the input");
  if (line.id !== id)
    throw broken(`the last request has the \`id\` ${id}, but the answer has another`, "answer once, with that `id`");
  const unknown = Object.keys(line).find((name) => !MEMBERS.includes(name));
  if (unknown !== undefined) throw broken(`an answer has no member ${quote(unknown)}`, hintFor(unknown, MEMBERS));
  const { state, follows = null, error = null } = line;
  if (follows !== null && !(Array.isArray(follows) && follows.every((name) => typeof name === "string")))
    throw broken("`follows` is not an array of names", 'write "follows":["m"]');
  if (error !== null && typeof error !== "string") throw broken(`\`error\` is ${formatJson(error, 60)}, not a string`);
  if (error === null && (!isObject(state) || Object.keys(state).length === 0))
    throw broken("the answer has no `state` with a variable, so nothing can be compared");
  if (isTooDeep(state)) throw broken("the answer is nested too deeply");
  return line as unknown as Answer;
}
