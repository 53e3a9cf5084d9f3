import { Command } from "commander";
import { formatExamples } from "../help-text.js";

const FLAGS = `
Flags of TLC, before or after the module:
  -config FILE            use this configuration (default: the module's .cfg)
  -workers N|auto         search with N threads (default: 1)
  -deadlock               do not check for deadlock
  -continue               show every violation of an invariant or action property
  -difftrace              show only the variables that change
  -view                   show the VIEW of each state
  -lncheck final          check temporal properties only after the search
  -nowarning              show only the warnings about the verdict
  -tool                   frame each message with its code
  -suppressMessages N,N   leave out the messages with these codes
  -coverage MINUTES       count the states that each action finds, at the end
  -userFile FILE          write the output of Print to this file
  -dump [dot[,…]] FILE    write all states, or the state graph
  -dumpTrace FORMAT FILE  write the counterexample as json, tla, tlcplain or dot
  -simulate [num=N]       take random steps, with -depth N and -seed N
  -simulate num=N,file=F  also write the runs to F_0_0, F_0_1, …
  -Xmx4g                  limit the memory
  -DTLA-Library=FOLDERS   look for modules here, too
  -Dtlc2.tool.queue.IStateQueue=StateDeque  search depth first
  --allow-write FOLDER    let the module write files here (not a flag of TLC)
Flags that change no result are ignored, such as -metadir, -cleanup, -fp and -cp. All others are refused.

\`everystep tlc tla2sany.SANY [-s] [-l] [-error-codes] FILES\` only reports the errors of modules.
`;

const STATUSES = `
Exit status: 0 no error, 1 wrong flag, 10 assumption or postcondition, 11 deadlock, 12 invariant,
             13 temporal or action property, 14 Assert, 75 to 77 error in an evaluation,
             150 error in a module, 151 error in the configuration, 255 any other error, or no verdict`;

export function tlc(): Command {
  return new Command("tlc")
    .description("Check a TLA+ module with the flags, output and exit statuses of TLC, for existing scripts.")
    .argument("[arguments...]", "the module and the flags, as after `java tlc2.TLC`")
    .allowUnknownOption()
    .addHelpText("after", FLAGS + formatExamples("everystep tlc -workers auto -config Small.cfg Paxos.tla") + STATUSES)
    .action(async (args: readonly string[], _: unknown, command: Command) => {
      if (args.includes("-help")) command.help();
      process.exitCode = await (await import("./run.js")).runTlc(args);
    });
}
