// Lints all scripts with ESLint, and checks the JSDoc types of those in src/main as "tsc --checkJs --strict" does. The scripts in
// exempt.txt are left out. tsc's own command cannot do that, as it also reports on the files that a checked one imports.
import { readdirSync, readFileSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import js from '@eslint/js';
import { ESLint } from 'eslint';
import globals from 'globals';
import ts from 'typescript';

const here = dirname(fileURLToPath(import.meta.url));
const root = join(here, '../../..');

function scriptsBelow(folder) {
  return readdirSync(folder, { withFileTypes: true }).flatMap(entry => {
    const path = join(folder, entry.name);
    if (entry.isDirectory()) return entry.name === 'node_modules' ? [] : scriptsBelow(path);
    return /\.[cm]?js$/.test(entry.name) ? [path] : [];
  });
}

// a new script must not become exempt by taking the name of an old one
function listProblems(exempt, scripts) {
  return exempt.map(name => {
    const count = scripts.filter(path => basename(path) === name).length;
    return count === 1 ? '' : `exempt.txt: expected one script named ${name}, found ${count}\n`;
  }).join('');
}

async function lintProblems(scripts) {
  const eslint = new ESLint({
    cwd: root,
    overrideConfigFile: true,
    overrideConfig: [
      js.configs.recommended,
      { files: ['**/*.js'], languageOptions: { globals: globals.browser } },
      { files: ['**/*.mjs', '**/*.cjs'], languageOptions: { globals: globals.node } },
    ],
  });
  return (await eslint.loadFormatter()).format(await eslint.lintFiles(scripts));
}

function typeProblems(scripts) {
  const program = ts.createProgram(scripts, {
    allowJs: true,
    checkJs: true,
    strict: true,
    noEmit: true,
    types: [],
    target: ts.ScriptTarget.ES2023,
    module: ts.ModuleKind.ES2022,
    moduleResolution: ts.ModuleResolutionKind.Bundler,
    // the server adds the folder lib to the web UI, and its types are here
    rootDirs: [join(root, 'src/main/resources/io/tocsin/page'), here],
  });
  const found = scripts.flatMap(path => ts.getPreEmitDiagnostics(program, program.getSourceFile(path)));
  return ts.formatDiagnostics(found, ts.createCompilerHost({}));
}

const exempt = readFileSync(join(here, 'exempt.txt'), 'utf8').split('\n').filter(line => line && !line.startsWith('#'));
const all = scriptsBelow(join(root, 'src'));
const linted = all.filter(path => !exempt.includes(basename(path)));
const typed = linted.filter(path => path.startsWith(join(root, 'src/main')));
const problems = listProblems(exempt, all) + await lintProblems(linted) + typeProblems(typed);
console.log(problems || `ESLint has passed ${linted.length} scripts, and TypeScript ${typed.length}.`);
process.exitCode = problems ? 1 : 0;
