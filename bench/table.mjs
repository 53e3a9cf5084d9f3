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
  const align = head.map((_, column) => (column < 2 ? "---" : "---:"));
  return [head, align, ...rows].map((cells) => `| ${cells.join(" | ")} |`).join("\n");
}

function row(model, outcomes, outcome) {
  const { name, skipped, seconds, processor, memory } = outcome;
  const title = outcome === outcomes[0] ? model.name : "";
  if (skipped !== undefined) return [title, name, skipped.split("\n")[0], "", "", "", "", "", ""];
  // A run of TLC is compared with ours with the same workers and claims.
  const compared = name.startsWith("TLC, ") ? name.slice("TLC, ".length) : nameOfRun(model.workers[0]);
  const ours = outcomes.find((each) => each.name === compared);
  return [
    title,
    name,
    seconds.toFixed(2),
    ours?.all === undefined ? "" : ratio(outcome, ours).toFixed(2),
    processor?.toFixed(2) ?? "",
    grouped(model.states / seconds),
    grouped(model.steps / seconds),
    memory === undefined ? "" : grouped(memory / 1e6),
    memory === undefined || model.states < 1e6 ? "" : (memory / model.states).toFixed(1),
  ];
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

function grouped(number) {
  return number === undefined ? "" : Math.round(number).toLocaleString("en");
}
