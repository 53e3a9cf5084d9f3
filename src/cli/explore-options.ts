import { type Command, InvalidArgumentError } from "commander";
import { readLinkBase } from "../check/report/formats/html-page.js";
import { parsePort } from "./option-values.js";

export function addExploreOptions(command: Command): Command {
  for (const file of command.registeredArguments) file.argOptional().description += " (default: the front page)";
  return command
    .hook("preAction", refuseOptionsWithoutFile)
    .option("--port <n>", "listen on this port (default: a fixed one for each file)", parsePort)
    .option("--link-base <address>", "point copied links to this hosted explorer", parseLinkBase)
    .option("--hide-verdict", "hide the verdict and its trace until you reveal them")
    .option("--no-open", "print the address, and open no browser");
}

function refuseOptionsWithoutFile(command: Command): void {
  if (command.args.length > 0) return;
  for (const option of command.options) {
    const name = option.attributeName();
    if (name !== "port" && name !== "open" && command.getOptionValueSource(name) === "cli")
      command.error(`error: option '${option.long}' needs the argument 'file'`);
  }
}

function parseLinkBase(text: string): string {
  const base = readLinkBase(text);
  if (base === undefined)
    throw new InvalidArgumentError("It must be an address such as https://example.org/everystep/.");
  return base;
}
