import { runInNewContext } from "node:vm";
import { expect, it } from "vitest";
import { minify } from "../../scripts/trim.mjs";

it("keeps the names of a stack trace in a minified script", () => {
  const script = minify(`
    var Search, describeState;
    describeState = (longName) => new Error(longName).stack;
    Search = class {
      #expand() { return describeState("#text"); }
      run() { return #expand in this && this.#expand(); }
    };
    function startSearch() { return new Search().run(); }
    startSearch();`);
  expect(script).not.toContain("longName");
  expect(runInNewContext(script)).toMatch(
    /^Error: #text\n.* describeState .*\n.*#expand .*\n.* Search\.run .*\n.* startSearch /,
  );
});
