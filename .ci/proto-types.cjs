// SPDX-License-Identifier: Apache-2.0
// @ts-check
// Prints TypeScript declarations of the JSON in which the console's API sends the messages of the given .proto files.
const fs = require("node:fs");
const { Enum, MapField, Root, Type, parse } = require("protobufjs");

/** @param {import("protobufjs").Field} field */
function declaration(field) {
  const type = field.resolve().resolvedType;
  const scalar = field.type === "bool" ? "boolean" : /32$|float|double/.test(field.type) ? "number" : "string";
  const one = type instanceof Enum ? `("${Object.keys(type.values).join('" | "')}")` : (type?.name ?? scalar);
  if (field instanceof MapField) {
    return `${field.name}: Record<string, ${one}>`;
  }
  const mayBeUnset = field.partOf || type instanceof Type;
  return field.repeated ? `${field.name}: ${one}[]` : `${field.name}${mayBeUnset ? "?" : ""}: ${one}`;
}

/** @type {(scope: import("protobufjs").NamespaceBase) => string[]} */
const interfaces = scope => scope.nestedArray.filter(each => each instanceof Type).flatMap(type =>
  [`interface ${type.name} { ${type.fieldsArray.map(declaration).join("; ")} }`, ...interfaces(type)]);

const root = new Root();
for (const file of process.argv.slice(2)) {
  parse(fs.readFileSync(file, "utf8"), root, { keepCase: true });
}
console.log(["declare namespace v1 {", ...interfaces(root.define("holdfast.v1")), "}"].join("\n"));
