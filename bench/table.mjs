// The figures as tables in Markdown.
import { cpus, totalmem } from "node:os";
import { nameOfRun } from "./ours.mjs";
import { ratio } from "./rounds.mjs";

/** Describes the machine. */
export function machine() {
  const [first] = cpus();
  return {
    node: process.version,
    processor: first?.model ?? "unknown processor",
    cores: cpus().length,
    memory: totalmem(),
    date: new Date().toISOString().slice(0, 10),
  };
}

/**
 * @param {readonly {
 *   model: import("./models.mjs").Model, outcomes: readonly import("./rounds.mjs").Outcome[]
 * }[]} results
 * @returns {string}
 */
export function table(results) {
  const head = [
    "model",
    "checked by",
    "seconds",
    "× our time",
    "processor s",
    "states/s",
    "successors/s",
    "peak MB",
    "bytes a state",
  ];
  const rows = results.flatMap(({ model, outcomes }) => outcomes.map((outcome) => row(model, outcomes, outcome)));
  return markdown(head, rows, 2);
}

/** @param {number} texts how many columns are aligned to the left */
export function markdown(head, rows, texts) {
  const align = head.map((_, column) => (column < texts ? "---" : "---:"));
  return [head, align, ...rows].map((cells) => `| ${cells.join(" | ")} |`).join("\n");
}

function row(model, outcomes, outcome) {
  const { name, skipped, seconds, processor, memory, reduced } = outcome;
  const title = outcome === outcomes[0] ? model.name : "";
  if (skipped !== undefined) return [title, name, skipped.split("\n")[0], "", "", "", "", "", ""];
  const ours = baseline(model, outcomes, name);
  const states = reduced ?? model.states;
  return [
    title,
    reduced === undefined ? name : `${name}: ${grouped(reduced)} states`,
    seconds.toFixed(2),
    ours?.all === undefined ? "" : ratio(outcome, ours).toFixed(2),
    processor?.toFixed(2) ?? "",
    grouped(states / seconds),
    reduced === undefined ? grouped(model.steps / seconds) : "",
    memory === undefined ? "" : grouped(memory / 1e6),
    memory === undefined || states < 1e6 ? "" : (memory / states).toFixed(1),
  ];
}

/** A run on TLA+ is compared with ours with the same workers and claims; TLC with ours on the same file, if any. */
function baseline(model, outcomes, name) {
  const named = (wanted) => outcomes.find((each) => each.name === wanted);
  const [, checker, run = nameOfRun(model.workers[0])] = /^(TLC|TLA\+), (.*)/.exec(name) ?? [];
  return (checker === "TLC" ? named(`TLA+, ${run}`) : undefined) ?? named(run);
}

/** Returns the table of the expected counts and their sources. */
export function numbers(results) {
  const head = "| model | states | steps | depth | numbers from |\n| --- | ---: | ---: | ---: | --- |";
  const rows = results.map(({ model: { name, states, steps, depth, source } }) =>
    [name, ...[states, steps, depth].map(grouped), source].join(" | "),
  );
  return [head, ...rows.map((cells) => `| ${cells} |`)].join("\n");
}

export function about({ node, processor, cores, memory, date }, command, rounds) {
  const size = `${Math.round(memory / 2 ** 30)} GiB`;
  const turns = rounds === 1 ? "1 round" : `${rounds} rounds`;
  return `\`${command}\` on ${date}: Node ${node}, ${processor}, ${cores} cores, ${size}, ${turns}.`;
}

export function moduleLine({ name, lines, bytes, model, ready }) {
  const [first, second] = [model, ready].map((time) => `${time.toFixed(0)} ms`);
  return (
    `Of the specs in \`specs/\`, ${name} (${lines} lines) compiles to the most WebAssembly: ${grouped(bytes)} bytes. ` +
    `It takes ${first} from the text to the model, and ${second} more until the search starts.`
  );
}

export function grouped(number) {
  return number === undefined ? "" : Math.round(number).toLocaleString("en");
}

export const RUN_HEAD = ["model", "checked by", "states", "seconds", "processor s", "peak MB"];

export function cellsOfRun(model, { name, skipped, states = model.states, seconds, processor, memory }) {
  if (skipped !== undefined) return [model.name, name, skipped.split("\n")[0], "", "", ""];
  return [
    model.name,
    name,
    grouped(states),
    seconds.toFixed(2),
    processor?.toFixed(2),
    grouped(memory && memory / 1e6),
  ];
}
