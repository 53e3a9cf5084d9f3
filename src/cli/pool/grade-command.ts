import { Command, Option } from "commander";
import { formatExamples, formatStatuses } from "../help-text.js";
import { parseDuration, parseMemory, parseWorkers } from "../option-values.js";

const gradeFormats = ["table", "csv", "json", "junit"] as const;
export type GradeFormat = (typeof gradeFormats)[number];

export function grade(): Command {
  const command = new Command("grade")
    .description("Grade answers to a lab: check the declarations that students wrote inside the teacher's file.")
    .argument("<lab>", "a spec with `// @answer` marks")
    .argument("[answers...]", "a file or a folder for each student, or one folder of these (default: check the lab)");
  const ofGrading = ["format", "hints", "name", "time", "memory", "workers"];
  return command
    .addOption(new Option("-f, --format <format>", "write this format").choices(gradeFormats).default("table"))
    .option("-o, --output <file>", "write the report or the handout to this file")
    .option("--hints", "show errors and traces (default: for a single answer)")
    .option("--name <file>", "take this file from a student's folder (default: the lab's name)")
    .addOption(
      new Option("--time <duration>", "limit the processor time of each answer")
        .argParser(parseDuration)
        .default(10, "10s, proofs 1m"),
    )
    .addOption(
      new Option("--memory <size>", "limit the memory of each answer").argParser(parseMemory).default(2 ** 30, "1g"),
    )
    .option("--workers <n>", "grade n answers at once (default: one for each core)", parseWorkers)
    .option("--root <folder>", "read other specs from this folder (default: the lab's)")
    .addOption(new Option("--handout", "write the lab without its solution and hidden parts").conflicts(ofGrading))
    .addHelpText(
      "after",
      formatExamples(
        "everystep grade lab.steps",
        "everystep grade lab.steps --handout --output handout/lab.steps",
        "everystep grade lab.steps answer.steps",
        "everystep grade lab.steps class --format csv --output grades.csv",
      ) + formatStatuses({ 0: "every answer is right", 1: "an answer is not", 3: "interrupted" }),
    )
    .action(async (lab: string, answers: readonly string[], flags) => {
      if (flags.handout && answers.length > 0) command.error("error: option '--handout' takes no answers");
      const isTimeGiven = command.getOptionValueSource("time") !== "default";
      process.exitCode = await (await import("./grade.js")).runGrade(lab, answers, { ...flags, isTimeGiven });
    });
}
