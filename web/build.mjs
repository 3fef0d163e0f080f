// Bundles the page, and writes it as a C++ source: node build.mjs OUTPUT.cpp
import {existsSync, readFileSync, writeFileSync} from "node:fs";
import {gzipSync} from "node:zlib";
import {build} from "esbuild";

/** @typedef {{path: string, type: string, content: Uint8Array}} PageFile */

/** @param {string[]} inputs the bundle's sources @returns {string} the licences of their packages */
function licences(inputs) {
  const packages = new Set(inputs.flatMap((path) => /^node_modules\/(?:@[^/]+\/)?[^/]+/.exec(path) ?? []));
  const notices = [...packages].sort().map((folder) => {
    const file = ["LICENSE", "LICENSE.md", "LICENSE.txt"].map((name) => `${folder}/${name}`).find(existsSync);
    if (!file) throw new Error(`${folder} has no licence file`);
    return `== ${folder.replace("node_modules/", "")} ==\n\n${readFileSync(file, "utf8")}`;
  });
  return ["The coastlines are from Natural Earth, in the public domain.\n", ...notices].join("\n");
}

/** @returns {Promise<PageFile[]>} */
async function pageFiles() {
  const bundle = await build({
    entryPoints: {app: "src/main.tsx"},
    outdir: "out",
    bundle: true,
    minify: true,
    write: false,
    metafile: true,
    format: "esm",
    target: "es2022",
    legalComments: "none",
  });
  const text = (/** @type {string} */ kind) => `text/${kind}; charset=utf-8`;
  return [
    {path: "/", type: text("html"), content: readFileSync("src/index.html")},
    {path: "/ui/icon.svg", type: "image/svg+xml", content: readFileSync("src/icon.svg")},
    {
      path: "/ui/licences.txt",
      type: text("plain"),
      content: Buffer.from(licences(Object.keys(bundle.metafile.inputs))),
    },
    ...bundle.outputFiles.map(({path, contents}) =>
      path.endsWith(".css")
        ? {path: "/ui/app.css", type: text("css"), content: contents}
        : {path: "/ui/app.js", type: text("javascript"), content: contents},
    ),
  ];
}

/** @param {string} name @param {Uint8Array} bytes @returns {string} */
function definition(name, bytes) {
  const values = Array.from(new Int8Array(bytes), (byte, at) => (at % 24 === 0 ? "\n" : "") + byte);
  return `const signed char ${name}[] = {${values.join(",")}};\n`;
}

/** @param {PageFile[]} files @returns {string} */
function cppSource(files) {
  const arrays = files.map(
    ({content}, at) => definition(`plain_${at}`, content) + definition(`gzipped_${at}`, gzipSync(content, {level: 9})),
  );
  const entries = files.map(({path, type}, at) => `{"${path}", "${type}", view(plain_${at}), view(gzipped_${at})}`);
  return `#include "web/embedded_page.hpp"
namespace {
${arrays.join("")}
template<std::size_t Size> std::string_view view(const signed char (&bytes)[Size]) {
  return {reinterpret_cast<const char*>(bytes), Size};
}
}
std::span<const cafnode::control::page_file> cafnode::web::embedded_page() {
  static const control::page_file files[] = {${entries.join(",\n")}};
  return files;
}
`;
}

const output = process.argv[2];
if (!output) throw new Error("usage: node build.mjs OUTPUT.cpp");
writeFileSync(output, cppSource(await pageFiles()));
