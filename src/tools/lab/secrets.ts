import type { Diagnostic } from "../../core/base/diagnostic.js";
import { lineAt } from "../../core/base/sources/locate.js";
import { emptiedClaimOf } from "../../core/contracts/finding.js";
import type { Remark } from "../../core/contracts/remark.js";
import type {
  ClaimResult,
  FaultResult,
  NamedValue,
  Trace,
  TraceState,
  TraceStep,
  Wait,
} from "../../core/contracts/result.js";
import type { Fault, Part } from "../../core/contracts/transition-system.js";
import type { Model } from "../../core/language/model.js";
import type { Declaration } from "../../core/language/syntax/ast.js";
import { joinWords } from "../../core/report/phrases.js";
import { sanitize } from "../../core/report/printable-text.js";
import { hiddenFiles } from "./hidden-imports.js";
import type { Lab } from "./lab.js";

/**
 * Removes the text of hidden declarations, and the values of their sub-expressions, from results of a model. The model
 * is the lab with an answer in it, so it contains no other part of the solution.
 */
export class Secrets {
  readonly #model: Model;
  readonly #hidden: readonly Declaration[];

  constructor(lab: Lab, model: Model) {
    const keys = new Set(lab.hidden.map((each) => `${each.kind} ${nameOf(each) ?? lab.source.slice(each.span)}`));
    for (const { name } of lab.tests) keys.add(`action ${name.text}`);
    this.#model = model;
    const files = hiddenFiles(lab);
    this.#hidden = model.tree.spec.declarations.filter((each) => {
      const { path } = model.source.fileAt(each.span.start);
      if (path !== undefined) return files.has(path);
      return keys.has(`${each.kind} ${nameOf(each) ?? model.source.slice(each.span)}`);
    });
  }

  constants(constants: readonly NamedValue[]): readonly NamedValue[] {
    return constants.filter(({ name }) => !this.#hasName(name, "const"));
  }

  claim(claim: ClaimResult): ClaimResult {
    const { name, trace, induction, waits, why } = claim;
    const isHidden = claim.kind !== "deadlock" && this.#hasName(name, "claim", "refines", "linearizable");
    // The message of an error can quote any declaration that the step or the claim uses.
    const error = induction?.error && {
      message: isHidden || this.#hasStep(induction.error.step) ? CANNOT_EVALUATE : induction.error.message,
      step: this.#step(induction.error.step),
    };
    return {
      ...claim,
      ...(isHidden
        ? { span: undefined, why: undefined, reason: undefined }
        : { why: why && { ...why, parts: this.#parts(why.parts) } }),
      trace: trace && this.trace(trace),
      induction: induction && { ...induction, error },
      waits: waits && this.waits(waits),
      choices: undefined,
    };
  }

  fault({ fault, during, subject, step, trace }: FaultResult): FaultResult {
    return { fault: this.error(fault), during, subject, step: step && this.#step(step), trace: this.trace(trace) };
  }

  error(fault: Fault): Fault {
    const message = fault.kind === "assert" ? "a hidden assertion is false" : CANNOT_EVALUATE;
    if (this.#covers(fault)) return { kind: fault.kind, message, span: { start: 0, end: 0 }, parts: [] };
    return { ...fault, parts: this.#parts(fault.parts) };
  }

  /** A parameter of a visible procedure can stand for the text of a hidden argument. */
  #parts(parts: readonly Part[]): readonly Part[] {
    const { source, tree } = this.#model;
    const compact = (text: string): string => text.replace(/\/\/.*|[\s…]/g, "");
    return parts.filter(({ text }) => {
      const owners = tree.spec.declarations.filter(({ span }) => compact(source.slice(span)).includes(compact(text)));
      const isHiddenName = this.#hidden.some((each) => nameOf(each) === text);
      const isHiddenText = owners.length > 0 && owners.every((each) => this.#hidden.includes(each));
      return !isHiddenName && !isHiddenText;
    });
  }

  /** Returns the sentence of a finding. */
  finding(finding: Remark): string {
    if (!this.#covers(finding)) return sanitize(finding.message);
    const subject = emptiedClaimOf(finding) ?? "a hidden part of the lab";
    return `${subject} has the finding "${finding.code}"`;
  }

  /** Returns the sentence of a remark. Its message can quote any declaration but a model, wherever its span is. */
  remark({ code, claims, message }: Remark): string {
    if (this.#hidden.every(({ kind }) => kind === "model")) return message;
    const visible = claims.filter((name) => !this.#hasName(name, "claim", "refines", "linearizable"));
    return `a check reports "${code}"${visible.length === 0 ? "" : ` on ${joinWords(visible)}`}`;
  }

  /** True if the lines of an argument, and their flaws, quote nothing that is hidden. */
  showsArgument(claim: string): boolean {
    const isHidden = this.#hidden.some((each) => each.kind === "progress" && each.claim.text === claim);
    return !isHidden && !this.#hasName(claim, "claim");
  }

  /** Returns why the prover refuses the model. */
  refusal({ span, message }: Diagnostic): string {
    return span && this.#covers({ span }) ? "the prover refuses a hidden part of the lab" : message;
  }

  #covers({ span: { start } }: Pick<Fault, "span">): boolean {
    return this.#hidden.some(({ span }) => span.start <= start && start < span.end);
  }

  waits(waits: readonly Wait[]): readonly Wait[] {
    const { source } = this.#model;
    const lines = this.#hidden.map(({ span }) => ({ ...lineAt(source, span.start), last: source.lineOf(span.end) }));
    const visible = waits.filter(
      (wait) => !lines.some(({ file, line, last }) => file === wait.file && line <= wait.line && wait.line <= last),
    );
    // A wait in a visible procedure names the arguments of a hidden caller.
    const hasHiddenName = ({ text, ways }: Wait): boolean => {
      const texts = [text, ...ways.flatMap(({ parts }) => parts.map((part) => part.text))];
      const words = texts.join(" ").split(/[^\p{L}\p{M}\d_]+/u);
      return this.#hidden.some((each) => each.kind === "var" && words.includes(each.name.text));
    };
    return visible
      .filter((wait) => !hasHiddenName(wait))
      .map((wait) => ({
        ...wait,
        ways: wait.ways.map((way) => ({ ...way, parts: this.#parts(way.parts) })),
      }));
  }

  trace(trace: Trace): Trace {
    const { states, loop } = trace;
    const idle = loop?.idle?.flatMap((each) =>
      this.#hasStep(each.step) ? [] : { ...each, waits: this.waits(each.waits) },
    );
    const rising = loop?.rising && { ...loop.rising, to: this.#state(loop.rising.to) };
    const back = loop?.back && this.#step(loop.back);
    return {
      ...trace,
      states: states.map((state) => this.#state(state)),
      loop: loop && { ...loop, back, ...(idle && { idle }), ...(rising && { rising }) },
    };
  }

  #state(state: TraceState): TraceState {
    return {
      ...state,
      step: state.step && this.#step(state.step),
      // `clock(1)` is a line of a `show`, and `Mutex.inside` one of a refinement.
      shows: state.shows.filter(({ name }) => !this.#hasName(name.replace(/[(.].*/s, ""), "show", "refines")),
    };
  }

  #step(step: TraceStep): TraceStep {
    return this.#hasStep(step) ? withoutText(step) : step;
  }

  #hasStep({ name }: TraceStep): boolean {
    return this.#hasName(name, "action", "process");
  }

  #hasName(name: string, ...kinds: readonly Declaration["kind"][]): boolean {
    return this.#hidden.some((each) => kinds.includes(each.kind) && nameOf(each) === name);
  }
}

const CANNOT_EVALUATE = "a hidden part of the lab cannot be evaluated here";

/** Keeps the name of a step and its messages, without its narration, calls, reads and the names that it binds. */
export function withoutText(step: TraceStep): TraceStep {
  return {
    ...step,
    says: undefined,
    calls: undefined,
    effects: undefined,
    accesses: undefined,
    readSpans: undefined,
    known: undefined,
    variables: undefined,
    mark: undefined,
    actor: undefined,
    lane: undefined,
    bindings: [],
    witnesses: undefined,
  };
}

function nameOf(declaration: Declaration): string | undefined {
  return "name" in declaration ? declaration.name.text : undefined;
}
