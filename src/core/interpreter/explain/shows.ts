import { present } from "../../base/present.js";
import { datumText } from "../../contracts/datum-text.js";
import type { ShowLine, Shown } from "../../contracts/result.js";
import { catchFault } from "../../contracts/transition-system.js";
import type { Show } from "../../model/ir.js";
import { toDatum } from "../../model/values/datum.js";
import type { Value } from "../../model/values/value.js";
import { choicePointsOf, choicesAt } from "../semantics/binders.js";
import { evaluate } from "../semantics/expressions.js";
import type { Frame } from "../semantics/frame.js";
import { formatTemplate } from "../semantics/templates.js";
import { TOO_COSTLY, withinTextWork } from "../semantics/work.js";

/** Of one `show` with parameters. */
const MAX_LINES = 256;

/** Returns the lines of a `show` in the state of the frame. Their names are the same in every state. */
export function linesOf(show: Show, frame: Frame): readonly ShowLine[] {
  const { name, parameters } = show;
  if (parameters.length === 0) return [{ name, value: evaluateShow(show, frame) }];
  const lines: ShowLine[] = [];
  const addLines = (): string | undefined => {
    for (const values of choicesAt(choicePointsOf(parameters, frame))) {
      if (lines.length === MAX_LINES) return `a \`show\` has at most ${MAX_LINES} lines`;
      const data = (values as readonly Value[]).map(toDatum);
      const key = data.length === 1 ? (data[0] ?? null) : { tuple: data };
      lines.push({ name: `${name}(${data.map(datumText).join(", ")})`, key, value: evaluateShow(show, frame) });
    }
    return undefined;
  };
  const fault = catchFault(addLines, ({ message }) => message);
  return fault === undefined ? lines : [...lines, { name, value: { fault } }];
}

function evaluateShow(show: Show, frame: Frame): Shown {
  const [shown = { fault: TOO_COSTLY }] = withinTextWork(show, () => [evaluateFully(show, frame)]) ?? [];
  return shown;
}

function evaluateFully({ value, says }: Show, frame: Frame): Shown {
  if (says !== undefined) return { said: formatTemplate(says, frame) ?? "" };
  return catchFault(
    () => toDatum(evaluate(present(value), frame)),
    ({ message }) => ({ fault: message }),
  );
}
