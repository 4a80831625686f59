// Checks that the grammar highlights exactly the words that the parser reads as keywords.
// SPECTRACE_TOKENS is the path of a file with the parser's tokens for each shipped spec.
// tests/editors/test_vscode.py writes it.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { createRequire } from "node:module";
import { test } from "node:test";
import oniguruma from "vscode-oniguruma";
import textmate from "vscode-textmate";

const KEYWORD = /^(keyword|storage|constant\.language|variable\.language|support\.constant)/;
const file = new URL("../syntaxes/spectrace.tmLanguage.json", import.meta.url);

async function loadGrammar() {
  const main = createRequire(import.meta.url).resolve("vscode-oniguruma");
  const wasm = readFileSync(main.replace(/main\.js$/, "onig.wasm"));
  await oniguruma.loadWASM(wasm);
  const registry = new textmate.Registry({
    onigLib: Promise.resolve({
      createOnigScanner: (patterns) => new oniguruma.OnigScanner(patterns),
      createOnigString: (text) => new oniguruma.OnigString(text),
    }),
    loadGrammar: async () => textmate.parseRawGrammar(readFileSync(file, "utf8"), "grammar.json"),
  });
  return registry.loadGrammar("source.spectrace");
}

test("keywords are those of the parser", async () => {
  const specs = JSON.parse(readFileSync(process.env.SPECTRACE_TOKENS, "utf8"));
  const grammar = await loadGrammar();
  const mismatches = [];
  for (const { name, text, words } of specs) {
    let state = textmate.INITIAL;
    const lines = text.split("\n").map((line) => {
      const result = grammar.tokenizeLine(line, state);
      state = result.ruleStack;
      return result.tokens;
    });
    for (const { line, column, word, keyword } of words) {
      const token = lines[line].find((t) => t.startIndex <= column && column < t.endIndex);
      const scope = token.scopes.at(-1);
      if (KEYWORD.test(scope) !== keyword) {
        mismatches.push(`${name}:${line + 1}: ${word} is ${scope}`);
      }
    }
  }
  assert.ok(specs.length > 0);
  assert.deepEqual(mismatches, []);
});
