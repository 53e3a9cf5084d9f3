import { type Diagnostic, error, type Note } from "../../base/diagnostic.js";
import { isInside, type Span } from "../../base/source.js";
import {
  type AnySymbol,
  type Control,
  declarationNote,
  describeKind,
  firstNote,
  type LabelName,
  type Routine,
} from "../names/symbols.js";
import { mayTakeNoStep } from "../processes/paths.js";
import type * as ast from "../syntax/ast.js";
import { unknownLabel } from "./names.js";

/* E05xx: labels, goto, while. */

/** One label satisfies the compiler, but joins all that follows it into one step. */
export const ATOMIC_STEPS = "Label each further operation too: the real system must run each step atomically";

export function noFirstLabel({ kind, span }: ast.Statement, process: ast.Name, label: string): Diagnostic {
  return error("E0501", span, `the first statement of \`${process.text}\` needs a label: a process starts at a label`, {
    hint:
      kind === "let"
        ? `put a label before it, or declare a local with \`var x: T = e\`. ${ATOMIC_STEPS}`
        : `write a label before it, such as \`${label}:\`. ${ATOMIC_STEPS}`,
  });
}

/** A label at the call, or at the loop, would add a step to each iteration. */
export function noLabelBeforeLoop(call: ast.Statement, process: ast.Name, label: string): Diagnostic {
  const hint = `write \`${label}: skip\` before \`while true\`, so that this step is taken only once`;
  return { ...noFirstLabel(call, process, label), hint };
}

export function noSteps(process: ast.Name): Diagnostic {
  return error("E0501", process.span, `\`${process.text}\` has no steps: a process goes from label to label`, {
    hint: "give it at least one: `start: skip`",
  });
}

/** `where`: "an action", "`init`". */
export function labelNotAllowed(label: ast.Name, where: string): Diagnostic {
  return error("E0502", label.span, `${where} cannot contain labels: it runs within one step`, {
    hint: where.startsWith("a `")
      ? "for several steps, write `procedure` in place of `def`. Its head and its calls always have parentheses"
      : "for several steps, declare a `process`. Without the labels, the real system must run all of it atomically",
  });
}

/** True for the error about a label or a call in a body that is one step. */
export function isStepInSingleStep({ code }: Diagnostic): boolean {
  return code === "E0502" || code === "E0516";
}

export function isAfterJump({ code }: Diagnostic): boolean {
  return code === "E0507";
}

export function isLackOfLabel({ code }: Diagnostic): boolean {
  return code === "E0508" || code === "E0517";
}

export function labelTwice(label: ast.Name, first: Span): Diagnostic {
  return error("E0503", label.span, `the label \`${label.text}\` appears twice`, { notes: firstNote(first) });
}

export function labelTaken(label: ast.Name, other: AnySymbol | LabelName): Diagnostic {
  const kind = other.kind === "binding" ? "the parameter of the process" : describeKind(other);
  return error("E0504", label.span, `the label \`${label.text}\` has the name of ${kind}`, {
    notes: declarationNote(other),
    hint: "choose another name: a name cannot shadow another",
  });
}

export function gotoUnknown(label: ast.Name, process: Routine, owner: Routine | undefined): Diagnostic {
  if (process.kind === "procedure" && (owner !== undefined || label.text === "done"))
    return error("E0505", label.span, `\`goto\` stays inside the procedure \`${process.name}\``, {
      hint: "leave the procedure with `return`. Its caller can test the result, and then jump",
    });
  if (owner === undefined) return { ...unknownLabel(label, process, owner), code: "E0505" };
  const message = `\`${label.text}\` is a label of \`${owner.name}\`, and \`goto\` stays inside \`${process.name}\``;
  return error("E0505", label.span, message, {
    hint:
      owner.kind === "procedure"
        ? "a procedure is entered by a call"
        : "a process can only affect another one through shared variables and channels",
  });
}

export function gotoOutside(span: Span, where: string): Diagnostic {
  return error("E0506", span, `${where} is one step: \`goto\` is allowed only in processes and procedures`, {
    hint: "to leave out the rest of a step, use `if`; to restart a process, end it with `on crash { goto start }`",
  });
}

export function afterJump(span: Span, { kind, span: goto }: ast.Statement): Diagnostic {
  const asResult = ". To return it as a value, declare the type of the result in the head of the procedure";
  if (kind !== "goto")
    return error("E0507", span, `this is never reached: it follows \`${kind}\``, {
      hint: `remove it, or put the \`${kind}\` into an \`if\`${kind === "return" ? asResult : ""}`,
    });
  return error("E0507", span, "this is never reached: `goto` ends the step", {
    notes: [{ message: "the step ends here", span: goto }],
    hint: "if another `goto` leads here, put a label before it",
  });
}

/** `path`: the part of the loop that passes no label; undefined if the loop contains no label. */
export function loopWithoutLabel(span: Span, path: Span | undefined, control: Control): Diagnostic {
  if (path === undefined)
    return error("E0508", span, "this loop has no label, so its step might never end", {
      hint: `put a label before \`while\`, which makes each iteration a step. ${ATOMIC_STEPS}`,
    });
  return error("E0508", span, "this loop has a path without a label, so its step might never end", {
    notes: [pathNote(path, control)],
    hint: `put a label before \`while\`, or inside it on every path. ${ATOMIC_STEPS}`,
  });
}

export function pathNote(path: Span, control: Control): Note {
  const call = [...control.calls.values()].find(
    ({ use, procedure }) => isInside(use.span, path) && mayTakeNoStep(procedure.declaration, control),
  );
  if (call === undefined) return { message: "this path has none", span: path };
  return {
    message: `\`${call.name.text}\` takes no step if its \`for\` has no elements`,
    span: call.use.span,
  };
}

export function loopInStep(span: Span, where: string): Diagnostic {
  const message = `${where} is one step, and a \`while\` needs a label at which one step ends and the next begins`;
  return error("E0510", span, message, {
    hint:
      where === "`init`"
        ? "iterate with `for x in S { … }` or a `fold`"
        : "move the loop to a `process` or a `procedure`. " +
          "With `for x in S { … }` or a `fold` instead, the real system must run the whole loop atomically",
  });
}

export function nameAcrossLabel(span: Span, symbol: AnySymbol, label: ast.Name, { calls }: Control): Diagnostic {
  const call = [...calls.values()].find(({ name }) => name === label);
  const place = `${call ? "the call of" : "the label"} \`${label.text}\``;
  // Only a loop leads back to an earlier use. The target of `a[k] := f()` is evaluated after the call.
  const isRepeated = span.start < (call?.statement ?? label).span.start || (call && isInside(span, call.use.span));
  const but = isRepeated ? ", but the next iteration of the loop needs it" : "";
  const message = call ? "the procedure has steps of its own" : "a new step starts here";
  return error("E0511", span, `\`${symbol.name}\` goes out of scope at ${place}${but}`, {
    notes: [...declarationNote(symbol), { message, span: label.span }],
  });
}
