// SPDX-License-Identifier: Apache-2.0
const js = require("@eslint/js");
const globals = require("globals");

// The files of the console run in a browser, and all others in Node.js.
const served = "**/src/main/resources/**";

module.exports = [
  js.configs.recommended,
  { files: [`${served}/*.js`], languageOptions: { globals: globals.browser } },
  { ignores: [served], languageOptions: { globals: globals.node } },
];
