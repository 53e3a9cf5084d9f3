import type { Source } from "../../../core/base/source.js";
import type { Remark } from "../../../core/contracts/remark.js";
import { sanitize } from "../../../core/report/printable-text.js";
import type { Style } from "../../../core/report/style.js";
import { formatPlace } from "../findings.js";
import { LEVELS, levelOf } from "./levels.js";

/** `! Send is never taken  (queue.steps:4:1)`, without indentation. */
export function formatRemarkLine(remark: Remark, source: Source | undefined, style: Style): string {
  const sign = LEVELS[levelOf(remark)].qualifies ? style.caution("!") : "-";
  return `${sign} ${sanitize(remark.message)}${formatPlace(remark.span, source, style)}`;
}

/** Returns the message as a sentence, for a headline. The name of a claim keeps its spelling. */
export function formatRemarkSentence({ message, claims }: Pick<Remark, "message" | "claims">): string {
  const capitalize = (word: string): string =>
    claims.includes(word) ? word : word.charAt(0).toUpperCase() + word.slice(1);
  return `${sanitize(message).replace(/^[a-z]+\b/, capitalize)}.`;
}

/** Returns the message of a caveat on crashes or calls as a sentence. It begins with no name. */
export function formatCaveatSentence({ message }: Remark): string {
  return formatRemarkSentence({ message, claims: [] });
}
