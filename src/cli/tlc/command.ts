import { Command } from "commander";
import { readVersion } from "../../node/version.js";
import { formatExamples } from "../help-text.js";
import { pcal } from "../pcal/command.js";
import { writeError } from "../terminal.js";

const FLAGS = `
Flags of TLC, before or after the module:
  -config FILE            use this configuration (default: the module's .cfg)
  -workers N|auto         search with N threads (default: 1)
  -deadlock               do not check for deadlock
  -inv EXPRESSION         check this invariant, too
  -invlevel N             report a trace of N states as a violation
  -postCondition M!Op     evaluate Op of the module M after the search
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
  -dumpTrace FORMAT FILE  write the counterexample as json, tla, tlcplain, tlcaction, tlcTESpec or dot
  -loadTrace json FILE    follow a counterexample that -dumpTrace json has written
  -simulate [num=N]       take random steps, with -depth N and -seed N
  -simulate num=N,file=F  also write the runs to F_0_0, F_0_1, …
  -generate [num=N]       simulate, and check only the successor that is taken
  -Xmx4g                  limit the memory
  -DTLA-Library=FOLDERS   look for modules here, too
  -Dtlc2.tool.queue.IStateQueue=StateDeque  search depth first
  -metadir FOLDER         create this folder, which stays empty (default: states)
  --allow-write FOLDER    let the module write files here (not a flag of TLC)
Flags that change no result are ignored, such as -cleanup, -fp and -jar. All others are refused.
Modules are also found in the folders of -cp or CLASSPATH. JAVA_TOOL_OPTIONS counts as in Java.

\`everystep tlc tla2sany.SANY [-s] [-l] [-error-codes] FILES\` only reports the errors of modules.
\`everystep tlc pcal.trans …\` runs \`everystep pcal …\`, and \`everystep tlc -version\` answers as Java does.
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
      const translator = args.indexOf("pcal.trans");
      if (args.includes("-help")) (translator < 0 ? command : pcal()).help();
      if (translator >= 0)
        process.exitCode = await (await import("../pcal/run.js")).runPcal(args.slice(translator + 1));
      // Scripts take the number from the third word, or from between the quotes.
      else if (args.includes("-version"))
        writeError(`java version "21.0.0" is replaced by Everystep ${readVersion()}\n`);
      else process.exitCode = await (await import("./run.js")).runTlc(args);
    });
}
