import { isInside, type Span } from "../../../../core/base/source.js";
import type { Outline } from "../../../../core/contracts/outline.js";
import type { Listing, Rewording } from "../../../../core/contracts/step-code.js";
import { sanitize } from "../../../../core/report/printable-text.js";

export interface Code {
  readonly procedure: string | undefined;
  readonly lines: readonly CodeLine[];
}

/** A line of a process or a procedure. Its span can cover several lines of the spec. */
export interface CodeLine extends Span {
  readonly label: string;
  readonly text: string;
  /** The number of blocks around it. */
  readonly depth: number;
  /** The `within` of its label, and what the constants do to it. It can be empty. */
  readonly note: string;
  /** True if it differs from the line that the declared values of the constants give. */
  readonly isChanged: boolean;
}

const COMMENT = /\/\/|\\\*/;
const LABEL = /^(\S+?)(?: (within .+?))? ?:(?!=)[+-]? ?/;

/** Leaves out lines without code. A label joins the next line, and a closing brace the previous one. */
export function codeOf({ span, procedure, labels, blocks, rewordings }: Listing, { source }: Outline): Code {
  const lines: CodeLine[] = [];
  let [from, label, deadline] = [span.start, "", ""];
  for (const { index, 0: rest } of source.slice(span).matchAll(/\S.*/g)) {
    const [start, end] = [span.start + index, span.start + index + rest.length];
    if (rewordings.some((each) => each.start < end && end < each.end)) continue;
    const first = from + source.slice({ start: from, end }).search(/\S/);
    const own = rewordings.filter((each) => isInside(each, { start: first, end }));
    const textWith = (choose: (each: Rewording) => string): string => {
      const pieces = own.map(
        (each, at) => source.slice({ start: own[at - 1]?.end ?? first, end: each.start }) + choose(each),
      );
      return sanitize((pieces.join("") + source.slice({ start: own.at(-1)?.end ?? first, end })).replace(/\s+/g, " "));
    };
    const whole = textWith(({ text }) => text);
    const [head = "", name = label, within = deadline] =
      (labels.some((each) => each.start === first) && LABEL.exec(whole)) || [];
    const [text, previous] = [whole.slice(head.length).trim(), lines.at(-1)];
    [from, label, deadline] = [end, name, within];
    if (text === "" || text.search(COMMENT) === 0) continue;
    if (/^[}; ]+$/.test(text) && label === "" && previous !== undefined && !COMMENT.test(previous.text)) {
      lines.splice(-1, 1, { ...previous, end, text: `${previous.text} ${text}` });
      continue;
    }
    const changed = own.filter(({ usual }) => usual !== undefined);
    const was = changed.flatMap(({ text, usual }) => (usual === text ? [] : `; usually “${usual}”`));
    const given = [...new Set(own.flatMap(({ settings }) => settings))].join(", ");
    const note = sanitize([deadline, given && `with ${given}${was.join("")}`].filter(Boolean).join("; "));
    const depth = blocks.filter((block) => block.start <= start && start < block.end).length;
    lines.push({ start: previous?.end ?? span.start, end, label, text, depth, note, isChanged: changed.length > 0 });
    [label, deadline] = ["", ""];
  }
  return { procedure, lines };
}
