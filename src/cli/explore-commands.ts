import { Command, Option } from "commander";
import {
  addSpecOptions,
  collect,
  type Done,
  formatExamples,
  formatStatuses,
  type GraphFormat,
  graphFormats,
  parseConstants,
  parseCount,
  parseWorkers,
  type SpecFlags,
  statusHelp,
} from "./options.js";

/* Commands that look at single states, and at the graph of all. */

interface StepFlags extends SpecFlags {
  readonly from?: string;
}

export function step(done: Done): Command {
  const command = new Command("step")
    .description("Walk through a spec by hand: choose among the enabled steps, go back, evaluate expressions.")
    .argument("<file>", "the spec, a file that ends in .steps");
  return addSpecOptions(command)
    .option("--from <run>", "start at the end of the trace in a saved run")
    .addHelpText(
      "after",
      formatExamples(
        "everystep step examples/04-peterson.steps",
        "everystep step specs/bakery.steps --from bakery.run",
        "echo '1 2 1' | everystep step specs/bakery.steps",
      ) + statusHelp,
    )
    .action(async (file: string, { model, root, from, const: constants = [] }: StepFlags) => {
      const { runStep } = await import("./step.js");
      done(await runStep(file, { model, constants: parseConstants(constants), root, from }));
    });
}

interface ExploreFlags extends SpecFlags {
  readonly open: boolean;
}

export function explore(done: Done): Command {
  const command = new Command("explore")
    .description(
      "Open a spec in the browser: check it, walk through it, see its diagrams. Saving the file updates the page.",
    )
    .argument("<file>", "the spec, a file that ends in .steps");
  return addSpecOptions(command)
    .option("--no-open", "print the address, and open no browser")
    .addHelpText("after", formatExamples("everystep explore specs/bakery.steps") + statusHelp)
    .action(async (file: string, { const: constants = [], ...flags }: ExploreFlags) => {
      const { runExplore } = await import("./explore.js");
      done(await runExplore(file, { ...flags, constants: parseConstants(constants) }));
    });
}

interface GraphFlags extends SpecFlags {
  readonly by?: readonly string[];
  readonly format: GraphFormat;
  readonly maxNodes?: number;
  readonly workers?: number;
}

export function graph(done: Done): Command {
  const command = new Command("graph")
    .description("Draw the reachable states and the steps between them, or groups of states.")
    .argument("<file>", "the spec, a file that ends in .steps");
  return addSpecOptions(command)
    .option("--by <expression>", "group states by this expression; can be repeated", collect)
    .addOption(new Option("-f, --format <format>", "write this format").choices(graphFormats).default("dot"))
    .option("--max-nodes <n>", "refuse a larger graph (default: 300, for json 10000)", parseCount)
    .option("--workers <n>", "search with n threads (default: one for each core)", parseWorkers)
    .addHelpText(
      "after",
      formatExamples(
        "everystep graph examples/04-peterson.steps --format svg > peterson.svg",
        "everystep graph specs/bakery.steps --model three --by 'P(1) at cs' --by 'number[1]'",
      ) + formatStatuses({ 0: "success", 3: "the search ended early" }),
    )
    .action(async (file: string, { const: constants = [], ...flags }: GraphFlags) => {
      const { runGraph } = await import("./graph.js");
      done(await runGraph(file, { ...flags, constants: parseConstants(constants), by: flags.by ?? [] }));
    });
}
