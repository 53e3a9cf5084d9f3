// How long the language service takes after a keystroke, in processor time: the median for texts of 300 and 1,000
// lines, with and without a syntax error. The exit status is 1 if a median reaches its limit.
// With `--quick`: at one place of each text instead of twelve.
// With `--server`: how much longer an editor waits for `everystep lsp`.
// With `--tla`: the same wait for the errors of TLA+ modules. The exit status is 1 if a key takes over 300 ms.
import { readFileSync } from "node:fs";
import { createLanguageService } from "everystep";
import { measureServer } from "./editor-server.mjs";
import { measureTla } from "./editor-tla.mjs";
import { median } from "./rounds.mjs";

const uri = "file:///edited.steps";
const PLACES = process.argv.includes("--quick") ? 1 : 12;
const read = (name) => readFileSync(new URL(`../specs/${name}.steps`, import.meta.url), "utf8");

/** Joins specs to one. Each has names of its own, and what a spec has only once is left out. */
function joined(names) {
  const texts = names.map((name, index) => withOwnNames(read(name), index));
  return `spec Joined\n${texts.join("\n").replace(/^(?:spec|done when|(?:step )?refines) .*(?:\n .*)*$/gm, "")}`;
}

function withOwnNames(text, index) {
  const service = createLanguageService();
  service.open(uri, text);
  const declared = new Set(
    service.symbols(uri).flatMap(({ name, children }) => [name, ...children.map((each) => each.name)]),
  );
  return text.replace(/\p{L}[\p{L}\d_]*/gu, (word) => (declared.has(word) ? `${word}_${index}` : word));
}

const requests = {
  diagnostics: (service) => service.diagnostics(uri),
  highlighting: (service) => service.semanticTokens(uri),
  completion: (service, position) => service.completion(uri, position),
};

/** Types each character of `typed` at an offset, asks after each, and removes them. */
function* keystrokes(service, text, offset, typed, request) {
  const lines = text.slice(0, offset).split("\n");
  const start = { line: lines.length - 1, character: lines.at(-1).length };
  let end = start;
  for (const character of typed) {
    const begun = process.cpuUsage();
    service.change(uri, [{ range: { start: end, end }, text: character }]);
    end = { ...end, character: end.character + 1 };
    request(service, end);
    const { user, system } = process.cpuUsage(begun);
    yield (user + system) / 1000;
  }
  service.change(uri, [{ range: { start, end }, text: "" }]);
}

/** The offsets behind some of the `=`, `:=` and `when` of a text, from its start to its end. */
function places(text, count) {
  const all = [...text.matchAll(/^ *[^/\n]*?(?:=|when) (?=[^\n]*$)/gm)].map((match) => match.index + match[0].length);
  return Array.from({ length: count }, (_, index) => all[Math.floor(((index + 0.5) * all.length) / count)]);
}

function measured(text, isBroken, request) {
  const service = createLanguageService();
  service.open(uri, text);
  const found = service.diagnostics(uri).filter(({ severity }) => severity === 1);
  if (found.length > 0) throw new Error(found[0].message);
  // A name that is half written leaves the text without a syntax error, and an operator without an operand does not.
  const typed = isBroken ? "max(1, " : "   ";
  const times = places(text, PLACES).flatMap((offset) => [...keystrokes(service, text, offset, typed, request)]);
  return median(times.slice(times.length / 4));
}

const texts = {
  300: read("oral_messages"),
  "1,000": joined(["oral_messages", "byzantine", "clocks", "vector_clocks", "membership", "two_generals"]),
};

if (process.argv.includes("--server")) await measureServer(Object.values(texts), places, requests);
else if (process.argv.includes("--tla")) await measureTla();
else measureService();

/** In milliseconds. */
function limitOf(request, lines) {
  if (request !== "diagnostics") return 90;
  return lines < 500 ? 180 : 900;
}

function measureService() {
  console.log("| lines | text | diagnostics | highlighting | completion |\n| ---: | --- | ---: | ---: | ---: |");
  for (const text of Object.values(texts)) {
    const lines = text.split("\n").length - 1;
    for (const isBroken of [false, true]) {
      const times = Object.entries(requests).map(([name, request]) => {
        const time = measured(text, isBroken, request);
        if (time >= limitOf(name, lines)) process.exitCode = 1;
        return `${time.toFixed(0)} ms`;
      });
      console.log(`| ${[lines, isBroken ? "broken" : "correct", ...times].join(" | ")} |`);
    }
  }
}
