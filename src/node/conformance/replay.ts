import { formatBindings } from "../../core/report/values.js";
import { hintFor, listSome, quote } from "./errors.js";
import type { Edge } from "./graph.js";
import { Run, type Subject } from "./run.js";
import type { Tour } from "./tour.js";

/* A replay is a list of calls, each with the choices that the driver has read: `Deliver(2) with m = 1, no reply`. */

const WITH = " with ";

export function replayOf({ made, subject }: Run): readonly string[] {
  const { root } = subject.graph;
  return made.flatMap(({ edge, read }) => {
    const choices = choicesOf(edge, subject, (name) => read.has(name));
    if (edge.from === root && (choices.length === 0 || root.edges.length === 1)) return [];
    return [choices.length === 0 ? edge.call.text : edge.call.text + WITH + choices.join(", ")];
  });
}

function choicesOf(edge: Edge, subject: Subject, isWanted = (_: string) => true): readonly string[] {
  const { graph } = subject;
  return subject
    .namesOfChoices(edge)
    .filter(isWanted)
    .map((name) => {
      const choice = graph.choices(edge).find((each) => each.name === name);
      return choice === undefined ? `no ${name}` : graph.format(() => formatBindings([choice]));
    });
}

function withoutSpaces(text: string): string {
  return text.replace(/("(?:[^"\\]|\\.)*")|\s+/g, "$1");
}

function isDescribed(edge: Edge, text: string, subject: Subject): boolean {
  const [call, head] = [withoutSpaces(edge.call.text), withoutSpaces(edge.call.text + WITH)];
  const given = withoutSpaces(text);
  if (!given.startsWith(head)) return given === call;
  let rest = `${given.slice(head.length)},`;
  for (const choice of choicesOf(edge, subject).map(withoutSpaces))
    if (rest.startsWith(`${choice},`)) rest = rest.slice(choice.length + 1);
  return rest === "";
}

/**
 * Makes the calls of a replay, up to a failure.
 *
 * @throws RangeError if one cannot be made
 */
export async function repeat(subject: Subject, tour: Tour, replay: readonly string[]): Promise<Run> {
  const run = new Run(subject);
  const hasStart = subject.graph.root.edges.length > 1 && /^\s*start\s+with\s/.test(replay[0] ?? "");
  const texts = hasStart ? replay : ["start", ...replay];
  try {
    for (const [at, text] of texts.entries()) {
      const edge = run.enabled.find((each) => isDescribed(each, text, subject));
      const reply = edge === undefined ? "refused" : await run.take(edge);
      if (run.failure !== undefined) break;
      if (edge !== undefined && typeof reply !== "string") tour.record(edge, reply);
      else throw notRepeatable(text, at + 1 + replay.length - texts.length, run);
    }
  } finally {
    await run.stop();
  }
  tour.endPath();
  tour.isCut = true;
  return run;
}

function notRepeatable(text: string, number: number, { subject, enabled }: Run): RangeError {
  const place = `${quote(text)}, call ${number} of \`replay\`,`;
  const names = new Set(subject.graph.edges.map(({ call }) => call.name));
  const [name = ""] = text.trim().split(/\s*\(|\s+with\s/);
  const skipped = subject.graph.skipped > 0 ? ", or `skip` leaves it out" : "";
  if (!names.has(name)) return new RangeError(`${place} is no step of the model${skipped}; ${hintFor(name, names)}`);
  const calls = listSome([...new Set(enabled.map(({ call }) => quote(call.text)))]) || "none";
  return new RangeError(
    `${place} is not enabled in every state that the program can be in${skipped}; enabled: ${calls}`,
  );
}
