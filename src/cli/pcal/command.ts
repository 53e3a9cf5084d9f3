import { Command } from "commander";
import { formatExamples } from "../help-text.js";

const FLAGS = `
Flags of pcal.trans:
  -wf, -sf         assume weak or strong fairness of each process
  -wfNext, -nof    assume weak fairness of Next, or no fairness
  -termination     add PROPERTY Termination to the .cfg; implies -wf
  -noDoneDisjunct  make termination a deadlock
  -nocfg           do not write the .cfg
  -noold           do not keep the old module as .old
  -label           add missing labels; -reportLabels also lists them
  -labelRoot NAME  begin added labels with this (default: Lbl_)
  -lineWidth N     aim at lines of this width (default: 78)
  -unixEOL         end lines with LF (default: as in the file)
`;

const STATUSES = "\nExit status: 0 translated, 255 any error";

export function pcal(): Command {
  return new Command("pcal")
    .description("Write the translation of a PlusCal algorithm into its module, for TLC and proofs.")
    .argument("[arguments...]", "the flags and the module, as after `java pcal.trans`")
    .allowUnknownOption()
    .addHelpText("after", FLAGS + formatExamples("everystep pcal -nocfg Counter.tla") + STATUSES)
    .action(async (args: readonly string[], _: unknown, command: Command) => {
      if (args.includes("-help")) command.help();
      process.exitCode = await (await import("./run.js")).runPcal(args);
    });
}
