// Run from the project's root by scripts/lint.py, on the page and its tests.
import js from "@eslint/js";
import globals from "globals";
import typescript from "typescript-eslint";

export default [
  js.configs.recommended,
  ...typescript.configs.recommended,
  {
    languageOptions: {globals: {...globals.browser, ...globals.node}},
    rules: {
      eqeqeq: ["error", "always", {null: "ignore"}],
      // Names, IDs and the exchange's words stay text.
      "no-restricted-syntax": [
        "error",
        {
          selector: ":matches(Identifier, JSXIdentifier)[name=/^(innerHTML|outerHTML|dangerouslySetInnerHTML)$/]",
          message: "Render text, not markup.",
        },
      ],
    },
  },
  {files: ["**/*.ts", "**/*.tsx"], rules: {"@typescript-eslint/explicit-module-boundary-types": "error"}},
];
