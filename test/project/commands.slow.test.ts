import { documents, FIRST_PAGES, testCommandsOf } from "./documents.js";

testCommandsOf(documents.filter((name) => !FIRST_PAGES.test(name)));
