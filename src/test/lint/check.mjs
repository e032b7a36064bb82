// Lints all scripts with ESLint, and checks the JSDoc types of those in src/main with tsc. The scripts in exempt.txt are left out.
import { spawnSync } from 'node:child_process';
import { readdirSync, readFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import js from '@eslint/js';
import { ESLint } from 'eslint';
import globals from 'globals';

const here = import.meta.dirname;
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

// tsc cannot leave out a file that a checked one imports, so its findings about the exempt ones are dropped
function typeProblems(exempt) {
  const tsc = spawnSync(join(here, 'node_modules/.bin/tsc'), ['--project', here, '--pretty', 'false'], { cwd: root, encoding: 'utf8', maxBuffer: Infinity });
  if (tsc.status !== 0 && !tsc.stdout) return `tsc has failed: ${tsc.error ?? tsc.stderr}\n`;
  return tsc.stdout.split(/^(?=\S)/m).filter(finding => !exempt.includes(basename(finding.split('(')[0]))).join('');
}

const exempt = readFileSync(join(here, 'exempt.txt'), 'utf8').split('\n').filter(line => line && !line.startsWith('#'));
const all = scriptsBelow(join(root, 'src'));
const linted = all.filter(path => !exempt.includes(basename(path)));
const typed = linted.filter(path => path.startsWith(join(root, 'src/main')));
const problems = listProblems(exempt, all) + await lintProblems(linted) + typeProblems(exempt);
console.log(problems || `ESLint has passed ${linted.length} scripts, and TypeScript ${typed.length}.`);
process.exitCode = problems ? 1 : 0;
