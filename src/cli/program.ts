import { Command, Option } from "commander";
import type { TraceDisplay } from "../report/trace.js";
import { editorCheck, lsp } from "./editor-commands.js";
import type { ExitStatus } from "./exit-status.js";
import { explore, graph, step } from "./explore-commands.js";
import {
  addSpecOptions,
  collect,
  collectNames,
  type Done,
  type EngineName,
  engines,
  type Format,
  formatExamples,
  formatStatuses,
  formats,
  normalizeName,
  parseConstants,
  parseCount,
  parseDuration,
  parseMemory,
  parseSeed,
  parseShard,
  parseWorkers,
  type Shard,
  type SpecFlags,
  statusHelp,
} from "./options.js";
import type { Resources } from "./resource-limits.js";
import { version } from "./version.js";

/* The commands and their options. The code of a command is imported when it runs, so that help appears at once. */

const checkStatuses = formatStatuses({
  0: "all checked claims hold",
  1: "a claim fails",
  3: "incomplete: a limit or Ctrl-C ended the search, or a claim is undecided",
});

/** Creates the program. `done` gets the exit status of the command. */
export function program(done: (exit: ExitStatus) => void): Command {
  const everystep = new Command("everystep")
    .description("Check an algorithm: visit every state that any interleaving can reach.")
    .version(version(), "-V, --version", "print the version")
    .helpOption("-h, --help", "show the help of a command")
    .helpCommand("help [command]", "show the help of a command")
    .configureHelp({ helpWidth: 110 })
    .showHelpAfterError("(everystep --help lists the commands, everystep COMMAND --help their options)")
    .configureOutput({ outputError: (text, write) => write(withCheck(text)) })
    .exitOverride();
  const commands = [
    check(done),
    test(done),
    induct(done),
    simulate(done),
    explore(done),
    step(done),
    graph(done),
    layout(done),
    fmt(done),
    explain(done),
    trace(done),
    newSpec(done),
    lsp(),
  ];
  for (const command of commands) everystep.addCommand(command.copyInheritedSettings(everystep));
  everystep.addCommand(editorCheck(done).copyInheritedSettings(everystep), { hidden: true });
  return everystep.addHelpText(
    "after",
    formatExamples("everystep new First", "everystep check First.steps", "everystep test specs") + checkStatuses,
  );
}

/** Adds the likely command to commander's message about `everystep bakery.steps`. */
function withCheck(text: string): string {
  const file = /^error: unknown command '(.+\.steps)'/.exec(text)?.[1];
  return file === undefined ? text : `${text.trimEnd()}\n(Did you mean everystep check ${file}?)\n`;
}

function addTraceOptions(command: Command): Command {
  return command
    .option("--full", "show whole states in traces")
    .option("--lanes", "draw one column per participant (default: if there are messages)")
    .option("--no-lanes", "draw no columns");
}

interface TraceFlags {
  readonly full?: true;
  readonly lanes?: boolean;
}

const traceDisplayOf = ({ full, lanes }: TraceFlags): TraceDisplay => ({ full: full ?? false, lanes });

const formatOption = (): Option =>
  new Option("-f, --format <format>", "write this format").choices(formats).default("text");

const engineOption = (): Option =>
  new Option("--engine <engine>", "interpret or compile the spec; compiles by default").choices(engines);

function addResourceOptions(command: Command): Command {
  return command
    .option("--workers <n>", "search with n threads (default: one for each core)", parseWorkers)
    .option("--memory <size>", "limit the memory: 300m, 12g (default: 3/4 of the free memory)", parseMemory)
    .option("--spill <folder>", "write states here when memory is full (default: the temporary folder)")
    .option("--no-spill", "stop when memory is full instead of writing to disk");
}

interface ResourceFlags {
  readonly workers?: number;
  readonly memory?: number;
  readonly spill?: string | false;
}

const resourcesOf = ({ workers, memory, spill }: ResourceFlags): Resources => ({ workers, memory, spill });

interface CheckFlags extends SpecFlags, ResourceFlags, TraceFlags {
  readonly claim?: readonly string[];
  readonly continue?: true;
  readonly maxStates?: number;
  readonly maxDepth?: number;
  readonly time?: number;
  readonly strict?: true;
  readonly symmetry: boolean;
  readonly why?: true;
  readonly format: Format;
  readonly out?: string;
  readonly progress?: true;
  readonly profile?: true;
  readonly warn?: readonly string[];
  readonly checkpoint?: string;
  readonly every?: number;
  readonly resume?: string;
  readonly anew?: boolean;
  readonly engine?: EngineName;
}

function check(done: Done): Command {
  const command = new Command("check")
    .description("Check the claims in every reachable state. If one fails, show a counterexample.")
    .argument("[file]", "the spec, a file that ends in .steps; optional with --resume");
  return addTraceOptions(addResourceOptions(addSpecOptions(command)))
    .option("--claim <name>", "check only this claim; can be repeated", collectNames)
    .option("--continue", "go on after the first violation, and decide every claim")
    .option("--max-states <n>", "stop after n states", parseCount)
    .option("--max-depth <n>", "stop at depth n; an initial state has depth 1", parseCount)
    .option("--time <duration>", "stop after this time: 30s, 5m, 1h", parseDuration)
    .option("--strict", "fail on findings; count `holds within` as incomplete")
    .option("--no-symmetry", "visit every state, without symmetry reduction")
    .option("--why", "show where the failure became unavoidable")
    .addOption(formatOption())
    .option("-o, --out <file>", "save the run; `everystep trace` shows it again")
    .option("--checkpoint <file>", "save the search regularly; the same command resumes it")
    .option("--every <duration>", "save the checkpoint this often: 30s, 10m (default: 60s)", parseDuration)
    .option("--anew", "start again, and replace the file of --checkpoint")
    .option("--resume <file>", "resume a checkpoint, and save to it again")
    .option("--progress", "show the progress, even if the output is not a terminal")
    .option("--profile", "show where the time went, and what each step cost")
    .addOption(
      new Option("--warn <what>", "warn about steps that use several shared variables")
        .choices(["atomicity"])
        .argParser(collect),
    )
    .addOption(engineOption())
    .addHelpText(
      "after",
      formatExamples(
        "everystep check specs/dijkstra.steps",
        "everystep check specs/dijkstra.steps --model three --continue",
        "everystep check specs/bakery.steps --const N=2 --claim MutualExclusion",
        "everystep check specs/bakery.steps --time 30s --out bakery.run",
        "everystep check specs/bakery.steps --checkpoint bakery.saved",
        "everystep check --resume bakery.saved",
        "everystep check specs/broken/dijkstra_no_question.steps --why",
        "everystep check specs/broken/bakery_no_choosing.steps --format mermaid",
      ) + checkStatuses,
    )
    .action(async (file: string | undefined, flags: CheckFlags) => {
      if (file === undefined && flags.resume === undefined) command.error("error: missing required argument 'file'");
      const { runCheck } = await import("./check.js");
      done(
        await runCheck(file, {
          model: flags.model,
          constants: parseConstants(flags.const ?? []),
          root: flags.root,
          warn: flags.warn,
          claims: flags.claim,
          continue: flags.continue ?? false,
          maxStates: flags.maxStates,
          maxDepth: flags.maxDepth,
          seconds: flags.time,
          strict: flags.strict ?? false,
          symmetry: flags.symmetry,
          why: flags.why ?? false,
          format: flags.format,
          out: flags.out,
          progress: flags.progress ?? false,
          profile: flags.profile ?? false,
          engine: flags.engine,
          checkpoint: flags.checkpoint,
          every: flags.every,
          resume: flags.resume,
          anew: flags.anew ?? false,
          ...resourcesOf(flags),
          ...traceDisplayOf(flags),
        }),
      );
    });
}

interface TestFlags extends ResourceFlags {
  readonly time?: number;
  readonly shard?: Shard;
  readonly junit?: string;
  readonly root?: string;
  readonly symmetry: boolean;
  readonly engine?: EngineName;
}

function test(done: Done): Command {
  const command = new Command("test")
    .description("Check every model of every spec, and compare the result with what the model expects.")
    .argument("[paths...]", "spec files, and folders with spec files in them", ["specs"]);
  return addResourceOptions(command)
    .option("--time <duration>", "limit the check of each model: 30s, 5m", parseDuration)
    .option("--shard <part/parts>", "check one part of the models: 2/4 is the second of four", parseShard)
    .option("--junit <file>", "write a JUnit report to this file")
    .option("--root <folder>", "let `refines` read from this folder (default: each spec's)")
    .option("--no-symmetry", "visit every state; skip expected counts that assume symmetry")
    .addOption(engineOption())
    .addHelpText(
      "after",
      formatExamples(
        "everystep test",
        "everystep test specs/dijkstra.steps",
        "everystep test specs --junit results.xml",
        "everystep test specs --shard 2/4 --time 5m",
      ) + formatStatuses({ 0: "every model has the expected result", 1: "a model does not", 3: "interrupted" }),
    )
    .action(async (paths: readonly string[], flags: TestFlags) => {
      const { runTest } = await import("./test.js");
      const { junit, root, symmetry, engine, time, shard } = flags;
      done(await runTest(paths, { junit, root, symmetry, engine, seconds: time, shard, ...resourcesOf(flags) }));
    });
}

interface InductFlags extends SpecFlags, TraceFlags {
  readonly workers?: number;
  readonly claim: string;
  readonly samples?: number;
  readonly seed?: number;
  readonly maxStates?: number;
  readonly time?: number;
  readonly format: "text" | "json";
  readonly progress?: true;
}

function induct(done: Done): Command {
  const command = new Command("induct")
    .description(
      "Check whether an invariant is inductive: true initially, " +
        "and preserved by every step from every type-correct state.",
    )
    .argument("<file>", "the spec, a file that ends in .steps");
  return addTraceOptions(addSpecOptions(command))
    .requiredOption("--claim <name>", "check this invariant (required)", normalizeName)
    .option("--samples <n>", "draw n states at random instead of visiting all", parseCount)
    .option("--seed <n>", "draw the samples with this seed (default: 1)", parseSeed)
    .option("--max-states <n>", "visit at most n reachable states (default: 1000000)", parseCount)
    .option("--workers <n>", "search with n threads (default: one for each core)", parseWorkers)
    .option("--time <duration>", "stop after this time: 30s, 5m, 1h", parseDuration)
    .addOption(new Option("-f, --format <format>", "write this format").choices(["text", "json"]).default("text"))
    .option("--progress", "show the progress, even if the output is not a terminal")
    .addHelpText(
      "after",
      formatExamples("everystep induct specs/teaching.steps --claim Kept") +
        formatStatuses({ 0: "the invariant is inductive", 1: "it is not", 3: "undecided" }),
    )
    .action(async (file: string, flags: InductFlags) => {
      const { runInduct } = await import("./induct.js");
      const { model, root, claim, samples, maxStates, format } = flags;
      const constants = parseConstants(flags.const ?? []);
      const progress = flags.progress ?? false;
      const bounds = { samples, seed: flags.seed, maxStates, seconds: flags.time, workers: flags.workers };
      done(
        await runInduct(file, { model, constants, root, claim, ...bounds, ...traceDisplayOf(flags), format, progress }),
      );
    });
}

interface SimulateFlags extends SpecFlags, TraceFlags {
  readonly seed?: number;
  readonly runs: number;
  readonly steps: number;
  readonly engine?: EngineName;
}

function simulate(done: Done): Command {
  const command = new Command("simulate")
    .description("Take random steps. This finds some bugs quickly, but is not a proof.")
    .argument("<file>", "the spec, a file that ends in .steps");
  return addTraceOptions(addSpecOptions(command))
    .option("--seed <n>", "repeat the run with this seed (default: a random one)", parseSeed)
    .option("--runs <n>", "make n random runs", parseCount, 100)
    .option("--steps <n>", "take at most n steps in each run", parseCount, 100)
    .addOption(engineOption())
    .addHelpText(
      "after",
      formatExamples(
        "everystep simulate specs/bakery.steps",
        "everystep simulate specs/bakery.steps --seed 7 --runs 1 --steps 30",
      ) + formatStatuses({ 0: "no violation was found", 1: "a claim fails", 3: "interrupted" }),
    )
    .action(async (file: string, flags: SimulateFlags) => {
      const { runSimulate } = await import("./simulate.js");
      const { model, root, seed, runs, steps, engine } = flags;
      const constants = parseConstants(flags.const ?? []);
      done(await runSimulate(file, { model, constants, root, seed, runs, steps, engine, ...traceDisplayOf(flags) }));
    });
}

function fmt(done: Done): Command {
  return new Command("fmt")
    .description("Format specs, and replace pasted symbols such as ≤ with ASCII.")
    .argument("[paths...]", "spec files, and folders with spec files in them", ["."])
    .option("--check", "change nothing; exit with 1 if a file is not formatted")
    .addHelpText(
      "after",
      formatExamples("everystep fmt specs/dijkstra.steps", "everystep fmt --check specs") +
        formatStatuses({ 0: "success", 1: "--check found a file that is not formatted" }),
    )
    .action(async (paths: readonly string[], flags: { check?: true }) => {
      const { runFmt } = await import("./fmt.js");
      done(runFmt(paths, { check: flags.check ?? false }));
    });
}

function layout(done: Done): Command {
  const command = new Command("layout")
    .description("Show how many bits of a state each variable takes.")
    .argument("<file>", "the spec, a file that ends in .steps");
  return addSpecOptions(command)
    .addHelpText("after", formatExamples("everystep layout specs/dijkstra.steps --model three") + statusHelp)
    .action(async (file: string, { model, const: constants = [], root }: SpecFlags) => {
      const { runLayout } = await import("./layout.js");
      done(runLayout(file, { model, constants: parseConstants(constants), root }));
    });
}

function explain(done: Done): Command {
  return new Command("explain")
    .description("Explain an error with an example, or list all errors.")
    .argument("[code]", "the code of the error, like E0203")
    .addHelpText("after", formatExamples("everystep explain E0203", "everystep explain") + statusHelp)
    .action(async (code: string | undefined) => {
      const { runExplain } = await import("./explain.js");
      done(runExplain(code));
    });
}

function trace(done: Done): Command {
  const command = new Command("trace")
    .description("Show a run that `everystep check --out` saved, in any format.")
    .argument("<file>", "the saved run");
  return addTraceOptions(command)
    .addOption(formatOption())
    .addHelpText(
      "after",
      formatExamples("everystep trace bakery.run", "everystep trace bakery.run --format itf > bakery.itf.json") +
        statusHelp,
    )
    .action(async (file: string, flags: TraceFlags & { readonly format: Format }) => {
      const { runTrace } = await import("./trace.js");
      done(runTrace(file, { format: flags.format, ...traceDisplayOf(flags) }));
    });
}

function newSpec(done: Done): Command {
  return new Command("new")
    .description("Write NAME.steps, a commented spec to start from.")
    .argument("<name>", "a letter, followed by letters, digits or _")
    .addHelpText("after", formatExamples("everystep new First") + statusHelp)
    .action(async (name: string) => {
      const { runNew } = await import("./new.js");
      done(runNew(name));
    });
}
